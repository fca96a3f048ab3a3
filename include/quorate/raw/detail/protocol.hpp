// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_PROTOCOL_HPP
#define QUORATE_RAW_DETAIL_PROTOCOL_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/contradiction_text.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/core/detail/rule_guard.hpp>
#include <quorate/entropy.hpp>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/raw/detail/import.hpp>
#include <quorate/raw/detail/key_index.hpp>
#include <quorate/raw/detail/packet.hpp>
#include <quorate/raw/detail/record.hpp>
#include <quorate/raw/detail/record_log.hpp>
#include <quorate/raw/detail/requests.hpp>
#include <quorate/raw/options.hpp>
#include <quorate/raw/recovery.hpp>
#include <quorate/time.hpp>
#include <span>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::raw {

/// Gets old entries back from the caller's storage, one range of records at a time.
class record_loader {
public:
    /// The entry for which a load runs; none if the loader is idle.
    log_index wanted() const { return wanted_; }
    std::uint64_t first_key() const { return first_key_; }
    std::uint64_t last_key() const { return first_key_ + records_.size() - 1; }
    instant deadline() const { return wanted_ ? ask_at_ : instant::max(); }
    /// The entries of the last finished load. The log may have replaced some of them.
    log_stores::memory_tail const& entries() const { return entries_; }

    /// Precondition: a durable record in the range has the entry.
    void begin(log_index wanted, key_index::range const& range, std::uint64_t durable_key) {
        assert(range.first_key <= std::min(range.last_key, durable_key));
        wanted_ = wanted;
        first_key_ = range.first_key;
        missing_ = std::min(range.last_key, durable_key) + 1 - first_key_;
        records_.clear();
        records_.resize(missing_);
        ask_at_ = instant::min();
    }
    void ask_again_at(instant at) { ask_at_ = at; }
    void cancel() { wanted_ = {}; }

    /// Takes records in any order, and ignores those that it does not wait for. A key always has
    /// the same record, so an answer to an earlier load is as good as a new one.
    failure add(std::uint64_t key, bytes_view bytes, incarnation store) {
        if (!wanted_ || key < first_key_ || last_key() < key || records_[key - first_key_].first)
            return {};
        record r;
        if (auto bad = read_record(key, bytes, r)) return bad;
        if (r.head.store != store.low) return bad_record(key, "belongs to another store");
        records_[key - first_key_] = std::move(r.entries);
        if (--missing_ != 0) return {};
        wanted_ = {};
        entries_.reset({}, records_.front().first - 1);
        for (auto& run : records_)
            if (run.count != 0 && run.first == next(entries_.last()))
                entries_.append(std::move(run));
        return {};
    }

private:
    log_index wanted_;
    std::uint64_t first_key_ = 0;
    std::vector<entry_run> records_;  // by key; `first` is 0 until the record has come
    std::size_t missing_ = 0;
    instant ask_at_;
    log_stores::memory_tail entries_{~std::uint64_t{0}};
};

/// Decides when a node frees its spare buffers. Under a steady load it never does, because it would
/// allocate them again at once.
class load_meter {
public:
    explicit load_meter(instant now) : period_end_{now} {}

    /// Counts bytes that have passed through a buffer.
    void add(std::uint64_t bytes) { bytes_ += bytes; }

    /// True once for each period with less than a quarter of the peak load. Each such period halves
    /// the peak, so the node retries a few times for buffers that were in use, and then stops.
    bool take_quiet_period(instant now, duration election_timeout) {
        if (now < period_end_) return false;
        period_end_ = now + period_timeouts * election_timeout;
        if (peak_ < bytes_) peak_ = bytes_;
        bool const is_quiet = std::exchange(bytes_, 0) < peak_ / 4;
        if (is_quiet) peak_ /= 2;
        return is_quiet;
    }

private:
    static constexpr int period_timeouts = 10;

    instant period_end_;
    std::uint64_t bytes_ = 0;  // in this period
    std::uint64_t peak_ = 0;
};

/// The state with which a run begins. A store's UUID never comes from the caller's seed, or else a
/// wiped node could get its old UUID, and vote twice (rule: node-is-its-store).
[[gnu::cold]] inline hard_state next_start(stored_log const& found, raw_options const& options) {
    system_entropy const random;
    auto state = found.state.value_or(hard_state{});
    if (!found.state) state.self = {options.id, {random(), random()}};
    if (!is_importing(state) && (state.cluster ? state.cluster == found.lost : found.has_data)) {
        state.self.store = as_importer(state.self.store);
        state.joined = {};
    }
    state.name = options.cluster;
    state.start = {state.start.value + 1};
    state.nonce = random();
    return state;
}

/// Feeds the core, and queues its effects for `flush`. It never calls the user's code, so that
/// callbacks may give inputs. The inputs must not be called after a failure.
template <class Rules>
class protocol {
public:
    using quorum = typename Rules::quorum;
    using raft_type = core::raft<quorum, typename Rules::terms>;

    [[gnu::cold]] protocol(raw_options options, stored_log& found, std::uint64_t seed, instant now)
        : options_{std::move(options)},
          error_{check_start(found)},
          log_{found, next_start(found, options_), options_.cache_bytes_max},
          raft_{options_.core, start_state(found), seed + options_.id.value, now},
          now_{now},
          sealed_at_{now},
          load_{now} {
        auto const names = codecs::concat({quorum::name, " ", Rules::terms::name});
        policies_ = codecs::crc32c(0, std::as_bytes(std::span{names}));
        if constexpr (!quorums::is_shipped<quorum>)
            if (auto const* const c = raft_.configuration();
                !error_ && c && driver::may_decide_by(*c, raft_.self()))
                error_ = membership::check_rules<typename Rules::terms>(*c);
    }

    raw_options const& options() const { return options_; }
    raft_type const& raft() const { return raft_; }
    record_log& log() { return log_; }
    record_log const& log() const { return log_; }
    pending_requests& requests() { return requests_; }
    failure const& error() const { return error_; }
    instant now() const { return now_; }
    bool is_importing() const { return raw::is_importing(log_.state()); }
    raw::first_snapshot& first_snapshot() { return first_snapshot_; }
    /// A survivor has left the cluster to which its log belongs.
    raw::envelope envelope() const {
        return {options_.cluster, policies_, is_importing() ? cluster_id{} : log_.state().cluster};
    }
    bool is_loading() const { return static_cast<bool>(loader_.wanted()); }
    bool leads() const { return raft_.current_role() == role::leader; }

    /// `flush` has something to look at.
    void wake() { is_awake_ = true; }
    bool take_wake() { return std::exchange(is_awake_, false); }
    /// Begins an input. False if the node has stopped.
    bool advance(instant now) {
        if (error_) return false;
        now_ = std::max(now_, now);
        wake();
        return true;
    }

    instant deadline() const {
        if (is_awake_) return now_;
        if (error_) return instant::max();
        return commit_waits_ ? now_ : std::min(raft_.deadline(), loader_.deadline());
    }

    /// Stops the node. The first failure is kept.
    [[gnu::cold]] void fail(failure why) {
        if (!error_) error_ = std::move(why);
        requests_.end_all();
        wake();
    }

    /// Calls `f(raft, effects)`, and carries out the effects.
    template <class F>
    void step(F f) {
        f(raft_, effects_);
        obey({}, {});
    }

    /// Begins a request, or says why it is rejected (rule: what-waits-is-bounded).
    errc admit(instant now) {
        if (!advance(now)) return errc::not_running;
        load_.add(entry_header_size);  // about what a waiting request takes
        return requests_.size() < options_.requests_max ? errc::ok : errc::queue_full;
    }

    errc propose(bytes_view command, std::uint64_t tag) {
        // (rule: limits-reject-before-the-append)
        if (options_.pending_bytes_max <= requests_.bytes() || is_log_full())
            return errc::queue_full;
        auto const [index, why] = raft_.propose(1, now_, effects_);
        if (why != errc::ok) return why;
        requests_.add_write({raft_.current_term(), index}, tag, command.size());
        obey(command, {});
        return errc::ok;
    }

    /// Takes a message for the core that has passed `check_address`.
    failure receive(packet const& p) {
        if (is_importing())  // (rule: initial-states-agree)
            return refusal(errc::wrong_cluster, p.message.from.id,
                           "would overwrite this node's data; bootstrap here, or empty this node");
        if (queue_max <= std::max(outbox_.size(), log_.pending_records()))
            return request_error(errc::queue_full);
        entry_runs entries;
        if (auto const* a = std::get_if<messages::append>(&p.message.body)) {
            if (a->count != 0 && is_log_full()) return request_error(errc::queue_full);
            auto run = log_.borrow(*a, p.attachment);
            if (!run) return bad_packet();
            entries.push_back(std::move(*run));
            failure fatal;
            if (!driver::describe_entries<Rules>(*a, p.message.term, entries, received_, fatal))
                return bad_packet();
            if (fatal) fail(std::move(fatal));
        } else if (auto const* offer = std::get_if<messages::snapshot_offer>(&p.message.body)) {
            received_.terms = core::decode_history(p.attachment, offer->snapshot.at);
        }
        if (error_) return error_;
        if (!log_.state().cluster) log_.bind(p.envelope.cluster);
        raft_.receive(p.message, received_, now_, effects_);
        obey({}, entries);
        return error_ ? error_ : failure{};
    }

    void durable(std::uint64_t key) {
        if (log_.given_key() < key)
            return fail({errc::request_invalid,
                         codecs::concat({"durable: record ", key,
                                         " was never stored; pass a key that store has got"})});
        if (auto const write = log_.note_durable(key)) raft_.durable(write, now_, effects_);
        log_.cache().synced_upto(raft_.state().stored.last);
        obey({}, {});
    }

    /// An attempt that the core no longer counts as progress must not be interrupted either.
    void fetched(std::uint64_t total) {
        raft_.fetched(total, total, now_);
        if (std::exchange(fetch_.total, total) != total)
            fetch_.stalls_at = now_ + core::stall_timeouts * options_.core.election_timeout;
    }
    void end_fetch() { fetch_ = {}; }

    /// An importer's state is ahead of its log.
    void applied(log_index upto) { raft_.applied(std::min(upto, raft_.commit())); }

    void loaded(std::uint64_t key, bytes_view record) {
        auto const wanted = loader_.wanted();
        load_.add(record.size());
        if (auto bad = loader_.add(key, record, raft_.self().store)) return fail(std::move(bad));
        if (wanted && !loader_.wanted() && !read(wanted, 1, 1, runs_))
            fail(bad_record(key, "or one near it differs from what was stored"));
    }

    void send(probe const& p) {
        if (queue_max <= outbox_.size()) return;
        write_packet(outbox_.buffer(), envelope(), p);
        outbox_.push(p.to.id.value);
    }

    /// Sets `out` to the entries from `first` on. False if they must be loaded first.
    bool read(log_index first, std::uint32_t count_max, std::uint64_t bytes_max, entry_runs& out) {
        out.clear();
        if (log_.cache().load(first, count_max, bytes_max, out) != 0) return true;
        loader_.entries().load(first, count_max, bytes_max, out);
        // (rule: apply-what-the-log-holds)
        out = driver::still_in_log(out, raft_, raft_.last_index());
        return !out.empty();
    }

    // The steps of a flush.

    /// A commit index waits for one flush, because the next proposal can take it along.
    void begin_flush() {
        commit_may_wait_ = !commit_waits_;
        if (commit_waits_) wake();
    }

    void replicate() {
        if (auto const token = requests_.take_read_token()) raft_.read(token, now_, effects_);
        else if (!leads() && !commit_waits_ && unserved_.empty()) return;
        for (bool has_more = true; has_more && !error_;) {
            raft_.replicate(effects_, commit_may_wait_);
            commit_waits_ = effects_.commit_waits;
            obey({}, {});
            has_more = false;
            std::erase_if(unserved_, [&](auto const& l) { return serve(l, has_more); });
        }
    }

    /// Nothing leaves before the node would remember who has sent it (rule: bound-by-name).
    template <class F>
    void drain_messages(F send) {
        if (log_.is_identity_durable()) load_.add(outbox_.drain(send));
    }
    /// The node from which a snapshot should be fetched; none if there is nothing to fetch.
    node_id take_fetch() {
        return log_.is_identity_durable() ? std::exchange(fetch_from_, {}) : node_id{};
    }

    /// An idle node also stores its commit index (rule: committed-entries-stay).
    template <class F>
    void drain_records(F store) {
        bool const is_idle = sealed_at_ + options_.core.election_timeout <= now_;
        if (log_.has_staged() || (is_idle && log_.stored_commit() < raft_.commit())) seal();
        load_.add(log_.drain(store));
    }

    /// Calls `load(first_key, last_key)` if entries are missing. The followers take turns with
    /// `apply`, which waits for `to_apply`, if any (rule: disk-is-shared).
    template <class F>
    void request_load(log_index to_apply, F load) {
        if (auto const readers = unserved_.size() + (to_apply ? 1 : 0);
            readers != 0 && !loader_.wanted()) {
            auto const turn = load_turn_++ % readers;
            auto const index = turn < unserved_.size() ? unserved_[turn].first : to_apply;
            if (is_in_log(index) && !read(index, 1, 1, runs_))
                loader_.begin(index, *log_.keys().after(index - 1), log_.durable_key());
        }
        if (now_ < loader_.deadline()) return;
        loader_.ask_again_at(now_ + options_.core.election_timeout);
        load(loader_.first_key(), loader_.last_key());
    }

    /// Gives back the memory that a burst has taken (rule: what-waits-is-bounded).
    void end_flush() {
        if (load_.take_quiet_period(now_, options_.core.election_timeout)) shrink();
    }

private:
    [[gnu::cold]] void shrink() {
        log_.shrink(options_.cache_bytes_max);
        raft_.release_memory();
        outbox_.shrink();
        requests_.shrink();
        runs_.clear();
        if (!is_loading()) loader_ = {};
    }

    /// After a failure, the other members are made from an empty store and valid options.
    [[gnu::cold]] failure check_start(stored_log& found) {
        auto bad = check_options(options_);
        if (!bad) bad = found.finish(options_);
        if (bad) found = {};
        if (bad) options_.core = {};
        return bad;
    }

    [[gnu::cold]] core::start_state<quorum> start_state(stored_log& found) {
        auto const& s = log_.state();
        return {.self = s.self,
                .start = s.start,
                .ballot = s.ballot,
                .base = s.base.at,
                .last = found.newest.last(),
                .terms = std::move(found.outline.terms),
                .configurations =
                    driver::decode_configurations<Rules>(found.outline.configurations, error_),
                .joined = s.joined,
                // A survivor treats its whole log as committed.
                .held = is_importing() ? found.newest.last() : found.applied,
                .commit = found.newest.commit};
    }

    bool is_log_full() const { return options_.pending_bytes_max <= log_.pending_bytes(); }
    bool is_in_log(log_index i) const { return raft_.base().index < i && i <= raft_.last_index(); }

    void seal() {
        log_.seal(raft_.state().known_commit());
        sealed_at_ = now_;
    }

    /// Sends the entries that a follower lacks. False if they must be loaded first.
    bool serve(core::load_request const& l, bool& has_more) {
        runs_.clear();
        bool const is_current = leads() && l.term == raft_.current_term() && is_in_log(l.first);
        if (is_current && !read(l.first, l.entries_max, l.bytes_max, runs_)) return false;
        auto const count = driver::count_entries(runs_);
        auto const m = raft_.loaded(l, count, driver::count_bytes(runs_));
        if (m) send(*m, {runs_.data(), runs_.size()});
        has_more = has_more || (count != 0 && (!m || l.first + count <= raft_.last_index()));
        return true;
    }

    /// The core bounds the entries in flight. Any other message may be lost.
    void send(message const& m, std::span<entry_run const> entries) {
        if (entries.empty() && queue_max <= outbox_.size()) return;
        auto const attachment = core::attachment_of(raft_.state(), m);
        write_packet(outbox_.buffer(), envelope(), m, entries, attachment.view());
        outbox_.push(m.to.id.value);
    }

    void obey(bytes_view command, entry_runs const& received) {
        auto& e = effects_;
        if (e.fatal != errc::ok)
            return fail(
                {e.fatal, driver::to_text(e.shown, raft_.current_term(), raft_.last_index())});
        if constexpr (!quorums::is_shipped<quorum>)
            if (auto bad = driver::check_rules_after<typename Rules::terms>(e, raft_))
                return fail(std::move(bad));
        for (auto const& w : e.writes) {
            log_.stage(w, command, received);
            if (std::holds_alternative<core::writes::truncate_after>(w.what)) loader_.cancel();
        }
        if (!is_in_log(loader_.wanted())) loader_.cancel();
        if (log_.has_full_record()) seal();
        for (auto const& m : e.messages) send(m, {});
        for (auto const& l : e.loads) unserved_.push_back(l);
        for (auto const& r : e.reads) requests_.on_released(r);
        if (!e.reads.empty()) wake();
        if (e.fetch && fetch_.stalls_at <= now_) fetch_from_ = e.fetch->from.id;
        if (e.office_changed) requests_.end_uncommitted(raft_.state().log, raft_.commit());
        if (e.transfer_ended) requests_.end(requests_.transfer, request_error(*e.transfer_ended));
        if (e.change_ended) requests_.end(requests_.change, change_error(*e.change_ended));
        if (e.fallback_ended)
            requests_.end(requests_.fallback, raft_.take_fallback_result().value_or(failure{}));
        e.clear();
    }

    [[gnu::cold]] static failure change_error(core::change_end const& end) {
        if (end.why != errc::catch_up_failed) return request_error(end.why);
        return {end.why, codecs::concat({"node ", end.who.id.value,
                                         " did not catch up, so the members are as before; check "
                                         "that node, and try again"})};
    }

    struct fetch_progress {
        std::uint64_t total = 0;
        instant stalls_at = instant::min();
    };

    /// Bounds the messages that wait for `flush`, and the records that wait for `durable`.
    static constexpr std::size_t queue_max = 65536;

    raw_options options_;
    failure error_;
    record_log log_;
    raft_type raft_;
    instant now_;
    instant sealed_at_;
    load_meter load_;
    std::uint32_t policies_ = 0;
    core::effects effects_;  // empty between inputs
    core::received_entries<quorum> received_;
    entry_runs runs_;  // scratch, like received_
    pending_requests requests_;
    frame_queue outbox_;
    record_loader loader_;
    std::vector<core::load_request> unserved_;
    std::size_t load_turn_ = 0;
    node_id fetch_from_;
    fetch_progress fetch_;
    raw::first_snapshot first_snapshot_;
    bool is_awake_ = true;
    bool commit_waits_ = false;
    bool commit_may_wait_ = true;
};

}  // namespace quorate::inline v1::raw

#endif
