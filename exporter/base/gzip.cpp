// SPDX-License-Identifier: Apache-2.0
#include "base/gzip.h"

// libdeflate is faster, but cannot append to a compressed stream, so it would compress the whole
// page for each answer.
#define ZLIB_CONST  // its input is const
#include <zlib.h>

#include <array>
#include <memory>
#include <new>

namespace corosync_exporter {
namespace {

const Bytef* bytes_of(std::string_view text) { return reinterpret_cast<const Bytef*>(text.data()); }

constexpr int quick = 2;     // of zlib's levels, for what is compressed for each answer
constexpr int thorough = 4;  // a tenth shorter, in twice the time

// `flush`: Z_FINISH if the stream ends with `text`, Z_SYNC_FLUSH if more follows.
void append_deflated(std::string& stream, std::string_view text, int level, int flush) {
  // 64 KiB of memory for each call. The default takes 256 KiB, which malloc gets from the system
  // and gives back each time: a short text then takes three times as long, and becomes no shorter.
  constexpr int window_bits = 13;
  constexpr int memory_level = 6;
  z_stream zlib{};
  // A negative window stands for the bare stream, without zlib's own header.
  if (deflateInit2(&zlib, level, Z_DEFLATED, -window_bits, memory_level, Z_DEFAULT_STRATEGY) !=
      Z_OK) {
    throw std::bad_alloc{};
  }
  const std::unique_ptr<z_stream, decltype(&deflateEnd)> owner{&zlib, deflateEnd};
  zlib.next_in = bytes_of(text);
  zlib.avail_in = static_cast<uInt>(text.size());
  constexpr std::size_t chunk_size = 4096;
  std::array<char, chunk_size> chunk{};
  do {
    zlib.next_out = reinterpret_cast<Bytef*>(chunk.data());
    zlib.avail_out = chunk_size;
    deflate(&zlib, flush);
    stream.append(chunk.data(), chunk_size - zlib.avail_out);
  } while (zlib.avail_out == 0);
}

void append_number(std::string& gzip, std::uint32_t number) {
  constexpr unsigned bits = 8;
  for (unsigned i = 0; i < sizeof(number); ++i) {
    gzip += static_cast<char>(number >> (i * bits));
  }
}

}  // namespace

std::string SharedBeginning::gzip_with(std::string_view rest) const {
  std::call_once(once_, [this] {
    // Deflated; no name, no time; made on an unknown system.
    std::string member{"\x1f\x8b\x08\0\0\0\0\0\0\xff", 10};
    append_deflated(member, text_, thorough, Z_SYNC_FLUSH);
    compressed_ = std::move(member);
    checksum_ = static_cast<std::uint32_t>(crc32_z(0, bytes_of(text_), text_.size()));
  });
  std::string member = compressed_;
  append_deflated(member, rest, quick, Z_FINISH);
  append_number(member,
                static_cast<std::uint32_t>(crc32_z(checksum_, bytes_of(rest), rest.size())));
  append_number(member, static_cast<std::uint32_t>(text_.size() + rest.size()));
  return member;
}

std::string gzip(std::string_view text) { return SharedBeginning{{}}.gzip_with(text); }

}  // namespace corosync_exporter
