// SPDX-License-Identifier: Apache-2.0
// Renders a state in Prometheus's text format 0.0.4.
//
// Most of the page depends only on the state. This part is rendered and compressed once for each
// state, when a scrape first needs it. Each scrape renders and compresses only the values that
// change with time.
//
// Threads: any may call text() and gzip().
#pragma once

#include <memory>
#include <string>

#include "base/gzip.h"
#include "base/mutex.h"
#include "exposition/families.h"
#include "model/cluster_state.h"

namespace corosync_exporter::exposition {

// A page with what corosync reports now. It has no values that only a running exporter can collect.
[[nodiscard]] std::string glance(const model::ClusterState& state, SteadyTime now,
                                 const Build& build, const checks::Policy& policy = {});

class Renderer {
 public:
  explicit Renderer(const Build& build, checks::Policy policy = {});

  // `now` must not be earlier than the publication of `state`. `self` and `process` describe the
  // exporter at this moment. `process` is the text of the process's families, and may be empty.
  [[nodiscard]] std::string text(const std::shared_ptr<const model::ClusterState>& state,
                                 SteadyTime now, const Self& self, const std::string& process);
  // The same text, compressed.
  [[nodiscard]] std::string gzip(const std::shared_ptr<const model::ClusterState>& state,
                                 SteadyTime now, const Self& self, const std::string& process);

 private:
  // The part that depends only on the state, as text. It keeps its state alive, so that no other
  // state can get the same address.
  struct Lasting {
    std::shared_ptr<const model::ClusterState> state;
    model::Known known;
    std::shared_ptr<const SharedBeginning> text;
  };
  struct Page {
    std::shared_ptr<const SharedBeginning> lasting;
    std::string momentary;
  };
  [[nodiscard]] Page page(const std::shared_ptr<const model::ClusterState>& state, SteadyTime now,
                          const Self& self, const std::string& process);

  const std::string build_;
  const checks::Policy policy_;
  Mutex mutex_;
  Lasting lasting_ GUARDED_BY(mutex_);
  // A loss of quorum ends at the time of its callback, a moment before the new state is published.
  // A scrape in between may have shown a longer loss. The counter must not fall afterwards, because
  // Prometheus would take that for a restart.
  Duration lost_shown_ GUARDED_BY(mutex_){};
};

}  // namespace corosync_exporter::exposition
