// SPDX-License-Identifier: Apache-2.0
// Controls a browser for browser.py. Each line on stdin is a request, and each line on stdout its
// answer, both as JSON.
'use strict';

const readline = require('node:readline');
const {chromium} = require('playwright-core');

let browser;
let context;
let page;
let faults;

const requests = {
  // Opens `url` in a new context.
  async open({url, script = true, width = 1280, height = 900, dark = false, media = null, zone}) {
    await context?.close();
    context = await browser.newContext({
      javaScriptEnabled: script,
      viewport: {width, height},
      colorScheme: dark ? 'dark' : 'light',
      timezoneId: zone,
    });
    page = await context.newPage();
    await page.emulateMedia({media});
    faults = [];
    // The browser also reports styles and scripts here that the policy refuses.
    page.on('console', (message) => {
      if (message.type() === 'error') faults.push(`console: ${message.text()}`);
    });
    page.on('pageerror', (error) => faults.push(`uncaught: ${error.message}`));
    page.on('dialog', (dialog) => {
      faults.push(`dialog: ${dialog.message()}`);
      dialog.dismiss();
    });
    await page.goto(url);
  },

  evaluate: ({expression}) => page.evaluate(expression),
  // Clicks a link and waits for the page that it leads to.
  async follow({selector}) {
    const before = page.url();
    await page.locator(selector).first().click({timeout: 15000});
    await page.waitForURL((url) => url.href !== before, {timeout: 10000});
  },
  // As a person does it: the pointer stays there, and nothing scrolls first.
  async click({selector}) {
    const {x, y, height} = await page.locator(selector).first().boundingBox({timeout: 15000});
    await page.mouse.click(x + height, y + height / 2);
  },
  press: ({key}) => page.keyboard.press(key),
  title: () => page.title(),
  text: ({selector}) => page.locator(selector).first().innerText({timeout: 15000}),
  count: ({selector}) => page.locator(selector).count(),
  faults: () => faults,
  screenshot: async ({path, fullPage}) => {
    await page.screenshot({path, fullPage, caret: 'initial'});
  },
};

async function main() {
  browser = await chromium.launch({
    executablePath: process.argv[2],
    args: ['--no-sandbox'],  // necessary as root; it only opens our own pages
  });
  for await (const line of readline.createInterface({input: process.stdin})) {
    const {request, ...options} = JSON.parse(line);
    let answer;
    try {
      answer = {result: (await requests[request](options)) ?? null};
    } catch (error) {
      answer = {error: String(error)};
    }
    process.stdout.write(JSON.stringify(answer) + '\n');
  }
  await browser.close();
}

main();
