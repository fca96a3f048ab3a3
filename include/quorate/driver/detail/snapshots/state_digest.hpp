// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_STATE_DIGEST_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_STATE_DIGEST_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/message.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <string>

/// Keeps a machine's `state_digest` with its snapshot (rule: loads-match-the-digest). It is a last
/// row of `snapshot_head::state_types` without a name or a type, which 0.3.0 ignores.
namespace quorate::inline v1::driver {

inline void write_digest_row(writer& out, std::uint64_t digest) {
    writer place;
    place.u64(0x7473'6567'6964'FFFF);  // no type has a part there
    place.u64(digest);
    out.text({reinterpret_cast<char const*>(place.view().data()), place.size()});
    out.text({});
    out.text({});
}

/// The two parts of `snapshot_head::state_types`. `types` points into the head.
struct state_description {
    bytes_view types;
    std::optional<std::uint64_t> digest;
};
[[gnu::cold]] inline state_description description_of(snapshot_head const& head) {
    auto const all = head.state_types.view();
    writer row;
    write_digest_row(row, 0);
    if (all.size() < row.size()) return {all, {}};
    auto const last = all.last(row.size());
    auto const place = reader{last}.text();
    if (place.size() != 16) return {all, {}};
    auto const digest = reader{{reinterpret_cast<std::byte const*>(place.data()) + 8, 8}}.u64();
    writer expected;
    write_digest_row(expected, digest);
    if (!std::ranges::equal(last, expected.view())) return {all, {}};
    return {all.first(all.size() - last.size()), digest};
}

/// Whether a snapshot has this program's newest version and release. Any other may lack parts of
/// the state, or come from a program that computes its digest differently.
inline bool is_digest_comparable(machine_traits const& machine, snapshot_head const& head) {
    return machine.has_digest && head.version == machine.newest_version();
}

/// Adds the digest of the state that is about to be saved, if it can be compared later.
[[gnu::cold]] inline void record_digest(machine_traits const& machine, std::uint64_t digest,
                                        snapshot_head& head) {
    auto const types = description_of(head).types;
    // 0.3.0 would take the row alone for the types of a state that is saved automatically.
    if (!is_digest_comparable(machine, head) || (machine.state && types.empty())) return;
    writer all;
    all.bytes(types);
    write_digest_row(all, digest);
    if (all.size() <= snapshot_head::state_types_max)
        head.state_types = shared_bytes::copy_of(all.view());
}

/// The digest that this program must have after it has loaded the snapshot, if that is known.
inline std::optional<std::uint64_t> expected_digest(machine_traits const& machine,
                                                    snapshot_head const& head) {
    return is_digest_comparable(machine, head) ? description_of(head).digest : std::nullopt;
}

/// What members compare of a snapshot; nothing if the machine's `digest` is needed and unknown.
/// Only digests that were computed in one way have one version.
inline messages::state_report report_of(machine_traits const& machine, snapshot_head const& head,
                                        snapshot_id const& id,
                                        std::optional<std::uint64_t> digest) {
    if (!machine.is_comparable() || (machine.has_digest && !digest)) return {};
    // Until an upgrade resets them, new fields differ by when each node got the program.
    if (digest && machine.has_markers && !is_digest_comparable(machine, head)) return {};
    // Before an upgrade, programs write one version, although a newer one may have another digest.
    auto const of_program = (machine.newest_version() - head.version) * 0x9E37'79B1U;
    if (digest) return {id.at.index, ~(head.version + of_program), *digest};
    return {id.at.index, head.version * 31 + head.chunk_bytes,
            (std::uint64_t{id.digest.checksum} << 32U) ^ id.digest.bytes};
}

/// Returns one line if the machine that has just loaded this snapshot, or else the one at work, has
/// another digest than the saved one had. A machine that throws is not compared.
[[gnu::cold]] inline std::string digest_difference(hosted_machine& machine,
                                                   snapshot_head const& head,
                                                   bool of_loaded = true) {
    auto const expected = expected_digest(machine.traits(), head);
    std::uint64_t found = 0;
    if (!expected || machine.state_digest(found, of_loaded) || found == *expected) return {};
    return codecs::concat(
        {"the state that was loaded from the snapshot at entry ", head.base.at.index.value,
         " differs from the saved one: its state_digest is ", found, ", not ", *expected,
         ", so save or load misses data, or the digest's code has changed"});
}
/// For a start that has loaded a snapshot of this node.
inline char const* refused_start_advice(machine_traits const& machine) {
    if (machine.state)
        return "; if you have edited state_digest, start once without that function, and take a "
               "snapshot; otherwise see doc/repair.md";
    return "; if you have edited state_digest, raise snapshot_version, and let load(reader&, "
           "std::uint32_t) read the older version; otherwise restart no other node, and see "
           "doc/repair.md";
}
inline constexpr char const* refused_state_advice =
    "; this node does not serve that state; keep the sender's data, and see doc/repair.md";

}  // namespace quorate::inline v1::driver

#endif
