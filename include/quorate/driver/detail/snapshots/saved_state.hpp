// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SAVED_STATE_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SAVED_STATE_HPP

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/disk/space_monitor.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>

/// Takes the state of a machine to a snapshot store and back, a chunk at a time. Both directions
/// block as long as the machine and the store do, and never throw.
namespace quorate::inline v1::driver {

/// How many bytes a save may write to its store, and has written. Linked files take no space, so
/// these may be far fewer than the state has. Other threads use both numbers during the save.
struct save_limit {
    std::atomic<std::uint64_t> bytes_max{~std::uint64_t{0}};
    std::atomic<std::uint64_t> written{0};
};

/// A draft that may keep immutable files as hard links, as `snapshot_stores::file_draft` does.
template <class Draft>
concept linking_draft = requires { &Draft::write_reused; };

/// Hands what a machine writes to a draft. A writer cannot be stopped. So after a failure of the
/// store the rest is dropped, and beyond the limit it is only counted.
template <snapshot_stores::chunk_taker Draft>
class state_taker {
public:
    state_taker(Draft& to, work_progress& progress, save_limit& limit)
        : to_{to}, progress_{progress}, limit_{limit} {}

    codecs::piece_taker pieces() {
        if constexpr (linking_draft<Draft>) return {this, &take, &announce_file};
        else return {this, &take};
    }
    /// Why the draft is incomplete, given the failure of the machine, if any.
    failure result(failure const& of_machine) const {
        if (failed_) return failed_;
        return of_machine || !exceeded_ ? of_machine : lack_of_space(needed() - *exceeded_);
    }

private:
    static void take(void* self, bytes_view piece) {
        auto& t = *static_cast<state_taker*>(self);
        if (!t.failed_) t.failed_ = t.progress_.pass(piece.size());
        auto const at = std::exchange(t.bytes_, t.bytes_ + piece.size());
        if (t.failed_ || t.exceeded_) return;
        if (auto const bytes_max = t.limit_.bytes_max.load(); bytes_max < t.needed()) {
            t.exceeded_ = bytes_max;
            return;
        }
        t.failed_ = t.write(at, piece);
        t.limit_.written = t.needed();
    }
    failure write([[maybe_unused]] std::uint64_t at, bytes_view piece) {
        if constexpr (linking_draft<Draft>)
            if (at < reused_end_) return to_.write_reused(piece);
        return to_.write({to_.chunks(), codecs::crc32c(0, piece), piece});
    }
    static bool announce_file(void* self, std::size_t pending, std::uint64_t size,
                              char const* path) {
        auto& t = *static_cast<state_taker*>(self);
        if (t.failed_) return true;
        auto const at = t.bytes_ + pending;
        auto const how = t.to_.link_range(at, size, path);
        using link_result = decltype(how);
        if (how != link_result::copied) {
            t.linked_ += size;
            t.linked_end_ = at + size;
        }
        if (how == link_result::reused) t.reused_end_ = at + size;
        return how == link_result::reused || t.exceeded_;
    }
    /// The space for the pieces so far. The checksums of linked files take a thousandth of theirs.
    std::uint64_t needed() const {
        auto const linked = linked_ - (std::max(linked_end_, bytes_) - bytes_);
        return bytes_ - linked + (linked / 1000);
    }

    Draft& to_;
    work_progress& progress_;
    save_limit& limit_;
    std::uint64_t bytes_ = 0;
    std::uint64_t linked_ = 0;      ///< the sizes of all linked files, also of one that has begun
    std::uint64_t linked_end_ = 0;  ///< in the state, of the last linked file
    std::uint64_t reused_end_ = 0;  ///< of the last one whose checksums are reused
    std::optional<std::uint64_t> exceeded_;  ///< the limit that ended the writing
    failure failed_;
};

/// Writes all chunks of a draft that has none yet. `save(writer&)` is save_machine for a machine.
/// Fails with store_full if that would exceed the limit.
template <class Save, snapshot_stores::chunk_taker Draft>
failure save_state(Save save, Draft& to, work_progress& progress, save_limit* limit = nullptr) {
    save_limit none;
    state_taker<Draft> taker{to, progress, limit ? *limit : none};
    writer out{taker.pieces(), to.head().chunk_bytes};
    codecs::field_access::filter(out).has_fields_of_0_3 = has_fields_of_0_3(to.head());
    return taker.result(save(out));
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
    codecs::field_access::filter(in).has_fields_of_0_3 = has_fields_of_0_3(from.head());
    auto f = load(in, from.head().version);
    if (giver.failed) return giver.failed;
    if (f.code == errc::store_version) return refuse(f.code, f.text);
    if ((f || !in.done()) && codecs::field_access::skipped_field_of_0_3(in))
        return refuse(
            errc::machine_failed,
            codecs::concat({"the state does not load, and has a struct of the library, such as "
                            "member_report; if quorate 0.3 saved it, compile this program with "
                            "QUORATE_ENCODINGS_OF_0_3 defined, and otherwise check that load reads "
                            "what save wrote",
                            f ? "; " : "", f.text}));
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
             codecs::save_notes* notes = nullptr, save_limit* limit = nullptr,
             bool keeps_frozen = false) {
    auto const write = [&](writer& out) {
        auto bad = machine.save(out, keeps_frozen);
        if (notes) *notes = codecs::field_access::notes(out);
        return bad;
    };
    return save_state(write, to, progress, limit);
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
