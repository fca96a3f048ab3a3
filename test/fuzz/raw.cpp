// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: impossible-messages-are-dropped)
// No message, record or snapshot header crashes a raw node, even if its checksums are right. Each
// request completes at most once, and only stored records are loaded.
//
// Input: steps of a running cluster. Some of them change bytes that a node has sent or stored.

#include <cstddef>
#include <cstdint>
#include <fuzz/input.hpp>
#include <fuzz/require.hpp>
#include <iterator>
#include <library/raw/rig.hpp>
#include <string>
#include <vector>

namespace {

using namespace quorate;
using namespace raw_rig;

std::byte* data_of(std::string& s) { return reinterpret_cast<std::byte*>(s.data()); }

void write_checksum(std::string& frame) {
    auto const size = frame.size() - 4;
    codecs::store_little(data_of(frame) + size, codecs::crc32c(0, view(frame).first(size)));
}

/// Overwrites, cuts or extends a frame, and corrects its checksum and those of its entries.
void forge(std::string& frame, fuzz::input& in) {
    constexpr std::size_t size_min = 18;
    if (frame.size() < size_min) return;
    std::vector<std::size_t> entries;
    for (std::size_t at = 0; at < frame.size(); ++at)
        if (codecs::checked_entry_size(view(frame).subspan(at)) != 0) entries.push_back(at);
    auto const at = in.u16() % frame.size();
    auto const how = in.u8();
    auto const patch = text(in.bytes(1 + how % 8U));
    frame.replace(at, how < 240 ? patch.size() : in.u8(), patch);
    if (frame.size() < size_min) frame.resize(size_min);
    for (auto const entry : entries) {
        if (frame.size() < entry) break;
        auto const header = codecs::peek_entry(view(frame).subspan(entry));
        if (header && entry + header->encoded_size() <= frame.size())
            codecs::write_entry_checksum(data_of(frame) + entry, header->length);
    }
    write_checksum(frame);
}

void forge_record(test_node& s, fuzz::input& in) {
    if (s.disk.empty()) return;
    auto record = std::prev(s.disk.end(), static_cast<long>(1 + in.u8() % s.disk.size()));
    forge(record->second, in);
    for (auto next = std::next(record); next != s.disk.end(); record = next++) {
        next->second.replace(10, 4, record->second, record->second.size() - 4);  // the chain
        write_checksum(next->second);
    }
}

void step(cluster& c, fuzz::input& in) {
    auto const choice = in.u8();
    auto& s = c[1 + choice % 4U];
    auto const other = [&] { return node_id{1 + in.u8() % 4U}; };
    auto const tag = ++c.last_tag;
    failure refused;
    switch (choice / 4U % 20) {
        case 0: c.run(1); break;
        case 1: c.run(6); break;
        case 2: c.now += s.options.core.heartbeat_interval * (in.u8() % 24); break;
        case 3: s.propose("x", tag); break;
        case 4: refused = s.raft->read(tag, c.now); break;
        case 5: refused = s.raft->bootstrap(three, tag, c.now); break;
        case 6: refused = s.raft->change_membership({majority::of(1, 2, 4)}, tag, c.now); break;
        case 7: refused = s.raft->replace_member(other(), tag, c.now); break;
        case 8: refused = s.raft->transfer_leadership(other(), tag, c.now); break;
        case 9: s.raft->request_snapshot(); break;
        case 10: s.keep(c[other().value].snapshot); break;
        case 11: s.is_cut_off = !s.is_cut_off; break;
        case 12: s.syncs = !s.syncs; break;
        case 13: s.answers_loads = !s.answers_loads; break;
        case 14: s.start({in.u8() / 16U}); break;
        case 15: s.wipe(); break;
        case 16: forge_record(s, in); break;
        case 17: forge(s.snapshot.header, in); break;
        default:
            if (!c.wire.empty()) forge(c.wire[in.u8() % c.wire.size()].bytes, in);
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    fuzz::input in{data, size};
    cluster c{{.cache_bytes_max = 0}};
    c.begin_bootstrap(1);
    c.run(in.u8() % 24);
    for (int i = 0; i < 100 && !in.empty(); ++i) step(c, in);
    c.run(4);
    if (!c[1].state.empty()) fuzz::went_deep();
    return 0;
}
