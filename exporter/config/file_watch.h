// SPDX-License-Identifier: Apache-2.0
// Keeps corosync.conf and the addresses of its names up to date: when the file or /etc/hosts
// changes, and once a minute.
//
// Threads: the loop's. One thread of its own reads, and another resolves. They may hang in the disk
// or a name server, so nobody waits for them, not even the destructor.
#pragma once

#include <functional>
#include <memory>

#include "config/disk.h"
#include "config/host_lookup.h"

namespace corosync_exporter::config {

class FileWatch {
 public:
  // `wake` is called on one of those when newest() has changed, but not after the destructor.
  explicit FileWatch(std::function<void()> wake, HostLookup::Resolve resolve = HostLookup::resolve);
  ~FileWatch();
  FileWatch(const FileWatch&) = delete;
  FileWatch& operator=(const FileWatch&) = delete;
  FileWatch(FileWatch&&) = delete;
  FileWatch& operator=(FileWatch&&) = delete;

  // Call it for each new connection to corosync. It reads nothing before the first call.
  void follow(const Search& search);

  // Never null.
  [[nodiscard]] std::shared_ptr<const File> newest() const;

 private:
  class Worker;
  std::shared_ptr<Worker> worker_;
};

}  // namespace corosync_exporter::config
