// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SNAPSHOTS_SAVED_STATE_HPP
#define QUORATE_DRIVER_SNAPSHOTS_SAVED_STATE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/driver/snapshots/state_types.hpp>
#include <quorate/driver/space_monitor.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/work_progress.hpp>
#include <string>

/// Takes the state of a machine to a snapshot store and back, a chunk at a time. Both directions
/// block as long as the machine and the store do, and never throw.
namespace quorate::inline v1::driver {

/// Hands what a machine writes to a draft. A writer cannot be stopped. So after a failure of the
/// store the rest is dropped, and `failed` says why.
template <snapshot_stores::chunk_taker Draft>
struct state_taker {
    Draft& to;
    work_progress& progress;
    std::uint64_t bytes_max;  ///< further bytes are only counted
    std::uint64_t bytes = 0;
    failure failed{};

    static void take(void* self, bytes_view piece) {
        auto& t = *static_cast<state_taker*>(self);
        if (!t.failed) t.failed = t.progress.pass(piece.size());
        t.bytes += piece.size();
        if (t.bytes_max < t.bytes) return;
        if (!t.failed) t.failed = t.to.write({t.to.chunks(), codecs::crc32c(0, piece), piece});
    }
    static void announce_file(void* self, std::size_t pending, std::uint64_t size,
                              char const* path) {
        auto& t = *static_cast<state_taker*>(self);
        auto const at = std::uint64_t{t.to.chunks()} * t.to.head().chunk_bytes + pending;
        if (!t.failed) t.to.link_range(at, size, path);
    }
};

/// Writes all chunks of a draft that has none yet. `save(writer&)` is save_machine for a machine.
/// Fails with store_full if the state has more than `bytes_max`.
template <class Save, snapshot_stores::chunk_taker Draft>
failure save_state(Save save, Draft& to, work_progress& progress,
                   std::uint64_t bytes_max = ~std::uint64_t{0}) {
    state_taker<Draft> taker{to, progress, bytes_max};
    codecs::piece_taker pieces{&taker, &state_taker<Draft>::take};
    if constexpr (requires { &Draft::link_range; })
        pieces.announce_file = &state_taker<Draft>::announce_file;
    writer out{pieces, to.head().chunk_bytes};
    auto f = save(out);
    if (!f && bytes_max < taker.bytes) f = lack_of_space(taker.bytes - bytes_max);
    return taker.failed ? taker.failed : f;
}

/// Gives a machine the chunks of a source, and counts them.
template <snapshot_stores::chunk_giver Source>
struct state_giver {
    Source& from;
    work_progress& progress;
    snapshot_stores::digest_builder given{};
    failure failed{};
    std::string found_path{};

    static char const* find_file(void* self, std::uint64_t remaining, std::uint64_t size) {
        auto& g = *static_cast<state_giver*>(self);
        g.found_path = g.from.range_path(g.from.id().digest.bytes - remaining, size);
        return g.found_path.empty() ? nullptr : g.found_path.c_str();
    }
    static bytes_view next(void* self) {
        auto& g = *static_cast<state_giver*>(self);
        snapshot_chunk c;
        if (!g.failed) g.failed = g.from.read(g.given.digest().chunks, c);
        if (g.failed) return {};
        g.failed = g.progress.pass(c.bytes.size());
        if (g.failed) return {};
        g.given.add(c);
        return c.bytes;
    }
};

/// Loads a machine, which should be a fresh one: after a failure nobody knows its state, and it
/// must not be used. `machine_failed` if the machine does not read what one of its kind has
/// written: neither less nor more. `load(reader&, version)` is load_machine for a machine.
template <class Load, snapshot_stores::chunk_giver Source>
failure load_state(Source& from, Load load, work_progress& progress) {
    auto const& id = from.id();
    auto const refuse = [&](errc code, std::string const& why) {
        return failure{code, codecs::concat({"the snapshot at index ", id.at.index.value,
                                             " of term ", id.at.term.value, ": ", why})};
    };
    state_giver<Source> giver{from, progress};
    codecs::piece_giver pieces{&giver, &state_giver<Source>::next, id.digest.bytes};
    if constexpr (requires { &Source::range_path; })
        pieces.find_file = &state_giver<Source>::find_file;
    reader in{pieces};
    auto f = load(in, from.head().version);
    if (giver.failed) return giver.failed;
    if (f.code == errc::store_version) return refuse(f.code, f.text);
    if (f) return f;
    auto const saved = codecs::concat({id.digest.bytes, " bytes that were saved"});
    if (!in.ok())
        return refuse(errc::machine_failed,
                      codecs::concat({"the state machine's load reads more than the ", saved,
                                      ", or rejects them as invalid"}));
    if (in.remaining() != 0)
        return refuse(errc::machine_failed,
                      codecs::concat({"the state machine's load does not read ", in.remaining(),
                                      " of the ", saved}));
    if (giver.given.digest() != id.digest)
        return refuse(errc::store_corrupt, "its content does not match its checksum");
    return {};
}

/// The same for the machine of a node. `notes` gets what the writer has noticed.
template <snapshot_stores::chunk_taker Draft>
failure save(hosted_machine& machine, Draft& to, work_progress& progress,
             codecs::save_notes* notes = nullptr, std::uint64_t bytes_max = ~std::uint64_t{0}) {
    auto const write = [&](writer& out) {
        auto bad = machine.save(out);
        if (notes) *notes = codecs::field_access::notes(out);
        return bad;
    };
    return save_state(write, to, progress, bytes_max);
}
template <snapshot_stores::chunk_giver Source>
failure load(hosted_machine& machine, Source& from, work_progress& progress) {
    if (auto f = check_state_types(machine.traits(), from.head())) return f;
    auto bad = load_state(
        from, [&](reader& in, std::uint32_t version) { return machine.load(in, version); },
        progress);
    return bad ? bad : machine.keep_loaded(from.id().at, from.head().payload_bytes);
}

}  // namespace quorate::inline v1::driver

#endif
