// SPDX-License-Identifier: Apache-2.0
#include "config/device_locator.h"

#include <algorithm>
#include <string>

#include "config/this_machine.h"

namespace corosync_exporter::config {

void DeviceLocator::locate(model::DeviceConfiguration& device, SteadyTime now) {
  const auto addresses = lookup_.addresses_of(device.host, now);
  device.is_lookup_pending = !addresses;
  device.addresses = addresses.value_or(HostLookup::Addresses{});
  const auto is_here = [this](const std::string& host) {
    return is_this_machine(host).value_or(is_here_);
  };
  is_here_ = is_here(device.host) || std::ranges::any_of(device.addresses, is_here);
  device.is_this_machine = is_here_;
}

}  // namespace corosync_exporter::config
