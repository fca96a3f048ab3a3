// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_RECOVERY_HPP
#define QUORATE_RAW_RECOVERY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/printable.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/log_outline.hpp>
#include <quorate/raw/detail/import.hpp>
#include <quorate/raw/detail/key_index.hpp>
#include <quorate/raw/detail/record.hpp>
#include <quorate/raw/options.hpp>
#include <utility>

namespace quorate::inline v1::raw {

/// What the records and the snapshot of a store say.
struct stored_log {
    std::optional<hard_state> state;  ///< none in a new store
    record_head newest;               ///< its key is 0 in a new store
    std::uint32_t checksum = 0;       ///< of that record
    std::uint64_t chain_begin = 0;    ///< no key is missing from here on
    log_index missing;                ///< the chain lacks the entries up to here
    log_stores::log_outline outline;
    key_index keys;
    snapshot_header snapshot;
    log_index applied;
    bool has_data = false;  ///< see `raw_recovery::import_state`
    cluster_id lost;        ///< see `raw_recovery::recover_from_lost_quorum`
    failure error;

    failure add(std::uint64_t key, bytes_view bytes) {
        record r;
        if (auto bad = read_record(key, bytes, r)) return bad;
        if (key <= newest.key)
            return {errc::store_corrupt,
                    codecs::concat({"record ", key, " comes after record ", newest.key,
                                    "; pass each record once, in the order of the keys"})};
        if (newest.key != 0 && r.head.store != newest.store)
            return bad_record(key, "belongs to another store than the one before it");
        // Obsolete records may be deleted in any order, so only `finish` can judge a gap.
        bool const follows = newest.key != 0 && key == newest.key + 1;
        if (follows && r.head.previous != checksum)  // (rule: cut-tail-stays-cut)
            return bad_record(key, "was not written after the one before it");
        if (!follows) chain_begin = key;
        if (!follows || newest.last() < r.head.kept || r.head.kept < missing) {
            missing = r.head.kept;
            outline = {};
            keys = {};
        }
        outline.truncate_after(r.head.kept);
        for_each_entry(r.entries, [&](entry_view const& e) {
            outline.append(e.header.id());
            if (e.header.kind == entry_kind::configuration)
                outline.append_configuration(e.header.id(), shared_bytes::copy_of(e.payload));
        });
        keys.add(r.head, r.entries.bytes.size());
        if (r.state) state = std::move(r.state);
        newest = r.head;
        checksum = r.checksum;
        return {};
    }

    /// Drops what is compacted, and checks that the rest is whole, and this node's.
    [[gnu::cold]] failure finish(raw_options const& options) {
        if (error) return error;
        if (newest.key != 0)
            if (auto bad = finish_log()) return bad;
        if (state && (state->self.id != options.id || state->name != options.cluster))
            return {errc::store_foreign,
                    codecs::concat({"the storage belongs to node ", state->self.id.value,
                                    " of the cluster \"", codecs::printable(state->name),
                                    "\"; use these options, or another storage"})};
        if (state && snapshot.base.at.index < state->base.at.index)
            return {
                errc::store_corrupt,  // (rule: snapshot-within-the-log)
                codecs::concat({"the log needs a snapshot of entry ", state->base.at.index.value,
                                " or later; pass its header to add_snapshot, or copy the "
                                "snapshot of another member"})};
        bool const imports = (has_data && !cluster()) || (state && is_importing(*state));
        if (newest.last() < applied && !imports)
            return {errc::store_corrupt,
                    codecs::concat({"the state has entry ", applied.value, ", but the log ends at ",
                                    newest.last().value,
                                    "; empty both, and replace the member, or begin a new cluster ",
                                    "with import_state"})};
        if (auto const* const problem = import_problem()) return {errc::store_foreign, problem};
        return {};
    }

private:
    cluster_id cluster() const { return state ? state->cluster : cluster_id{}; }

    /// Why the program's declarations do not fit this store; null if they do.
    char const* import_problem() const {
        bool const is_marked = state && is_importer(state->self.store);
        bool const has_imported = is_marked && state->joined;
        bool const is_repeat =
            has_imported && cluster() == imported_cluster(state->self.store, lost);
        if (lost && !is_repeat && (lost != cluster() || !newest.last()))
            return "recover_from_lost_quorum: the storage has no log of that cluster; check the "
                   "storage, and pass the survivor's status().cluster";
        if (has_data && cluster() && !applied && !has_imported)
            return "import_state: this node already has a cluster, whose log does not fit that "
                   "data; start with an empty state, or with empty storage at all nodes";
        if (!has_data && is_marked && !cluster() && !snapshot.cluster)
            return "an import was interrupted; load the data and call import_state again, or "
                   "empty the storage";
        return nullptr;
    }

    [[gnu::cold]] failure finish_log() {
        if (!state || state->first_key < chain_begin)  // (rule: lost-is-not-compacted)
            return bad_record(chain_begin - 1, "is missing");
        auto const base = state->base.at;
        bool is_valid = missing <= base.index && base.index <= newest.last() &&
                        state->self.store.low == newest.store && state->first_key <= newest.key &&
                        (state->cluster || (!newest.last() && !state->ballot.term));
        if (base.index < newest.last()) outline.compact_to(state->base);
        else outline.reset_to(state->base);
        keys.compact(base.index, state->first_key);
        if (auto const* const oldest = keys.after(base.index))
            is_valid = is_valid && oldest->first_key <= oldest->last_key;
        auto last_term = base.term;
        for (auto const& run : outline.terms)
            is_valid = is_valid && std::exchange(last_term, run.term) <= run.term;
        if (is_valid && last_term <= state->ballot.term) return {};
        return bad_record(newest.key, "ends a log that contradicts itself");
    }
};

struct access;

}  // namespace quorate::inline v1::raw

namespace quorate::inline v1 {

/// Collects what a node's storage holds, for the constructor of `raw_node`. An unused one stands
/// for empty storage. It keeps no commands, so a log need not fit into memory.
///
/// All that it is given must be durable, so sync the storage first (rule: found-is-not-durable).
/// It accepts any bytes, and keeps no reference to them. Its first error is final, and also stops
/// the node that is made from it, so a damaged record is never skipped.
class raw_recovery {
public:
    /// Takes each stored record, in the order of the keys. Errors: store_corrupt, store_version.
    failure add(std::uint64_t key, bytes_view record) {
        if (!log_.error) log_.error = log_.add(key, record);
        return log_.error;
    }

    /// Takes the header of a stored snapshot. Of several, the newest counts.
    /// Errors: store_corrupt, store_version.
    failure add_snapshot(bytes_view header) {
        raw::snapshot_header found;
        if (!log_.error) log_.error = raw::read_snapshot_header(header, found);
        if (log_.snapshot.base.at.index < found.base.at.index) log_.snapshot = std::move(found);
        return log_.error;
    }

    /// For a state that survives restarts: the index of the last `apply`, `save_snapshot` or
    /// `restore_snapshot` that it includes. `apply` continues after it.
    void set_applied(log_index index) { log_.applied = index; }

    /// Declares that the state has existing data. Until the node has a cluster, it then joins none,
    /// and its `bootstrap` creates one from a snapshot of the state. All other members must be
    /// empty. Call it at each start until `bootstrap` has succeeded; later calls do nothing.
    /// The node stops with store_foreign if it has a cluster whose log would overwrite the data.
    void import_state() { log_.has_data = true; }

    /// Leaves the cluster `lost` for good, which is the node's `status().cluster`. The node applies
    /// its whole log, including uncommitted entries, and then acts as after `import_state`. Writes
    /// that this log lacks are lost. The call does nothing if this node's last recovery was from
    /// `lost`. Otherwise the node stops with store_foreign unless it has a log of that cluster.
    void recover_from_lost_quorum(cluster_id lost) {
        if (!lost && !log_.error)
            log_.error = {errc::option_invalid,
                          "recover_from_lost_quorum: pass the survivor's status().cluster"};
        log_.lost = lost;
    }

    /// Whether a record matches its checksum. It helps to find the torn end of a file.
    static bool is_intact(bytes_view record) {
        return raw::open_frame(record, raw::frame_type::record).has_value();
    }

    /// Whether `later` is an intact record that was made after the record `key` was durable. If
    /// that one is not intact, it is then damaged, and not torn (rule: damage-is-no-torn-tail).
    static bool proves_durable(bytes_view later, std::uint64_t key) {
        auto const whole = raw::open_frame(later, raw::frame_type::record);
        if (!whole) return false;
        reader in{whole->body};
        return whole->version != raw::format_version || key <= raw::read_head(in).durable_key;
    }

private:
    friend raw::access;
    raw::stored_log log_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
