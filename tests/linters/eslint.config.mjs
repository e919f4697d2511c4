// SPDX-License-Identifier: Apache-2.0
// The rules of eslint for tests/lint. tsc checks the types (dashboards/run).
import javascript from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

export default [
  javascript.configs.recommended,
  ...typescript.configs.recommended.map((config) => ({ ...config, files: ["**/*.{ts,tsx,mts,cts}"] })),
  // Scripts run in node, and send some of their functions to a browser.
  { languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
