// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_OPERATION_ORDER_HPP
#define QUORATE_EXAMPLE_KV_OPERATION_ORDER_HPP

#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <iterator>
#include <limits>
#include <span>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "pipeline.hpp"

/// Which operations of one connection may run at the same time. Pure decisions;
/// operation_runner.hpp carries them out.
namespace kv {

/// The keys that an operation touches, as hashes. Keys with the same hash wait for each other
/// without need, and nothing worse happens. An empty list stands for all keys.
using key_hashes = boost::container::small_vector<std::size_t, 2>;

inline key_hashes keys_of(operation const& o) {
    std::hash<std::string> const hash;
    key_hashes keys;
    if (auto const* const removal = std::get_if<delete_keys>(&o))
        std::ranges::transform(removal->keys, std::back_inserter(keys), hash);
    else if (auto const* const many = std::get_if<set_many>(&o))
        for (auto const& one : many->values) keys.push_back(hash(one.first));
    else if (auto const* const set = std::get_if<set_value>(&o)) keys.push_back(hash(set->key));
    else if (auto const* const expiring = std::get_if<set_for>(&o))
        keys.push_back(hash(expiring->what.key));
    else if (auto const* const add = std::get_if<add_number>(&o)) keys.push_back(hash(add->key));
    else if (auto const* const text = std::get_if<append_text>(&o)) keys.push_back(hash(text->key));
    else if (auto const* const limit = std::get_if<limit_life>(&o))
        keys.push_back(hash(limit->key));
    else if (auto const* const take = std::get_if<take_value>(&o)) keys.push_back(hash(take->key));
    return keys;
}
/// A transaction counts as one of all keys. So it waits for all that its client has watched.
inline key_hashes keys_of(log_command const& c) {
    auto const* const n = std::get_if<numbered>(&c);
    auto const* const one = n ? std::get_if<timed>(&n->what) : std::get_if<timed>(&c);
    return one ? keys_of(one->what) : key_hashes{};
}
inline key_hashes keys_of(waiting_read const& r) {
    key_hashes keys;
    if (r.what->keys != key_words::none)
        std::transform(r.words.begin() + 1, r.words.end(), std::back_inserter(keys),
                       std::hash<std::string>{});
    return keys;
}

/// Remembers for each key the newest operation that touches it.
class newest_by_key {
public:
    using ticket = reply_queue::ticket;

    /// What a new operation of the other kind on these keys has to wait for: the end of all
    /// operations with a smaller ticket than this.
    ticket bound(key_hashes const& keys) const {
        if (keys.empty()) return newest_;
        auto bound = newest_of_all_keys_;
        for (auto const key : keys)
            if (auto const at = of_key_.find(key); at != of_key_.end())
                bound = std::max(bound, at->second);
        return bound;
    }
    /// `oldest`: all operations with a smaller ticket have ended, so they need not be remembered.
    void note(key_hashes const& keys, ticket t, ticket oldest) {
        newest_ = t + 1;
        if (keys.empty()) newest_of_all_keys_ = newest_;
        for (auto const key : keys) of_key_[key] = newest_;
        if (of_key_.size() < tidy_at_) return;
        boost::unordered::erase_if(of_key_, [&](auto const& one) { return one.second <= oldest; });
        tidy_at_ = std::max(tidy_size_min, 2 * of_key_.size());
    }
    /// No operation of this kind waits or runs, so nothing need be remembered.
    void forget() {
        if (of_key_.empty()) return;
        if (tidy_size_min <= of_key_.bucket_count()) *this = {};
        else of_key_.clear();
    }
    /// The memory that it takes, roughly.
    std::size_t bytes() const { return of_key_.size() * entry_bytes; }

private:
    static constexpr std::size_t entry_bytes = 48;
    static constexpr std::size_t tidy_size_min = 1024;

    boost::unordered_flat_map<std::size_t, ticket> of_key_;
    ticket newest_ = 0;
    ticket newest_of_all_keys_ = 0;
    std::size_t tidy_at_ = tidy_size_min;
};

/// Writes overlap each other: the log orders them as they were proposed. Reads run in batches, one
/// after the other. Both kinds flow side by side, except where they meet at a key. There a read
/// waits for the writes before it, or it could miss a write of its own client; and a write waits
/// for the reads before it, or they could see it too early.
class operation_order {
public:
    using ticket = reply_queue::ticket;

    void push(waiting_write w) {
        auto const keys = keys_of(w.command);
        auto const t = w.slot.ticket;
        writes_.push_back({std::move(w), reads_by_key_.bound(keys)});
        writes_by_key_.note(keys, t, oldest_write());
    }
    void push(waiting_read r) {
        auto const keys = keys_of(r);
        auto const t = r.slot.ticket;
        reads_.push_back({std::move(r), writes_by_key_.bound(keys)});
        reads_by_key_.note(keys, t, oldest_read());
    }

    /// The next write, if it may begin; valid until it ends. None begins while a refused one has
    /// not been taken back, or it would overtake that one.
    waiting_write* start_write() {
        if (begun_ == writes_.size() || refused_ > 0) return nullptr;
        if (oldest_read() < writes_[begun_].bound) return nullptr;
        ++running_;
        return &writes_[begun_++].operation;
    }
    void end_write(ticket t) {
        --running_;
        auto& w = find_write(t);
        w.state = progress::ended;
        w.operation.command = {};  // it may be large, and others before it may take long
        drop_ended();
    }

    /// This write was not executed, and is to be tried again.
    void refuse_write(ticket t) {
        --running_;
        ++refused_;
        find_write(t).state = progress::refused;
    }
    /// Once no write runs any more, the refused ones are next. But if a later write was executed
    /// meanwhile, an earlier one must not follow it: those end, and are given back.
    std::vector<reply_slot> take_back_refused() {
        std::vector<reply_slot> overtaken;
        if (refused_ == 0 || running_ > 0) return overtaken;
        refused_ = 0;
        while (begun_ > 0 && writes_[begun_ - 1].state == progress::refused)
            writes_[--begun_].state = progress::open;
        for (std::size_t i = 0; i < begun_; ++i) {
            if (writes_[i].state == progress::refused)
                overtaken.push_back(writes_[i].operation.slot);
            writes_[i].state = progress::ended;
        }
        drop_ended();
        return overtaken;
    }

    /// Whether there are reads that do not run yet.
    bool has_waiting_reads() const { return !reads_.empty(); }
    /// Moves the next reads that may run to `batch`, unless others still run. False if there are
    /// none.
    bool start_reads(std::vector<waiting_read>& batch) {
        if (first_running_read_ != none) return false;
        while (!reads_.empty() && reads_.front().bound <= oldest_write()) {
            batch.push_back(std::move(reads_.front().operation));
            reads_.pop_front();
        }
        if (batch.empty()) return false;
        first_running_read_ = batch.front().slot.ticket;
        return true;
    }
    /// `unfinished`: the reads of a batch that did not run yet; they are next.
    void end_reads(std::span<waiting_read> unfinished) {
        first_running_read_ = none;
        for (auto at = unfinished.rbegin(); at != unfinished.rend(); ++at)
            reads_.push_front({std::move(*at), 0});
        if (reads_.empty()) reads_by_key_.forget();
    }

    /// What it takes to know the keys of all that waits or runs; the operations themselves do not
    /// count.
    std::size_t bytes() const { return writes_by_key_.bytes() + reads_by_key_.bytes(); }

private:
    static constexpr ticket none = std::numeric_limits<ticket>::max();

    enum class progress : std::uint8_t { open, refused, ended };

    template <class Operation>
    struct ordered {
        Operation operation;
        ticket bound;  ///< operations of the other kind with a smaller ticket must have ended
        progress state = progress::open;
    };

    ordered<waiting_write>& find_write(ticket t) {
        auto const ticket_of = [](auto const& w) { return w.operation.slot.ticket; };
        return *std::ranges::lower_bound(writes_, t, {}, ticket_of);
    }
    void drop_ended() {
        while (!writes_.empty() && writes_.front().state == progress::ended) {
            writes_.pop_front();
            --begun_;
        }
        if (writes_.empty()) writes_by_key_.forget();
    }

    ticket oldest_write() const {
        return writes_.empty() ? none : writes_.front().operation.slot.ticket;
    }
    ticket oldest_read() const {
        if (first_running_read_ != none) return first_running_read_;
        return reads_.empty() ? none : reads_.front().operation.slot.ticket;
    }

    std::deque<ordered<waiting_write>> writes_;  // the first `begun_` of them run or have ended
    std::size_t begun_ = 0;
    std::size_t running_ = 0;
    std::size_t refused_ = 0;
    std::deque<ordered<waiting_read>> reads_;  // those that do not run
    ticket first_running_read_ = none;
    newest_by_key writes_by_key_;
    newest_by_key reads_by_key_;
};

}  // namespace kv

#endif
