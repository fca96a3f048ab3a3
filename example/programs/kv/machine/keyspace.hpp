// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_KEYSPACE_HPP
#define QUORATE_EXAMPLE_KV_KEYSPACE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include "operations.hpp"
#include "record.hpp"
#ifdef QUORATE_KV_ROCKSDB
#include "../values/rocks_values.hpp"
#else
#include "../values/memory_values.hpp"
#endif

namespace kv {

// What keeps the values: the program kv has them in memory, and kv_rocksdb on the disk.
#ifdef QUORATE_KV_ROCKSDB
using kept_values = rocks_values;
#else
using kept_values = memory_values;
#endif

/// The keys that there are. A key with a deadline ends when the time of the state reaches it
/// (example/programs/kv/README.md#expiration). From then on it is not there, wherever one looks,
/// though its memory comes back a little later.
class keyspace {
public:
#ifdef QUORATE_KV_ROCKSDB
    explicit keyspace(rocks_values values) : values_{std::move(values)}, now_{values_.now()} {}
#endif

    /// Clocks differ and may go back; the time of the state does not.
    void begin_command(std::int64_t time) {
        now_.time = std::max(now_.time, time);
        ++now_.revision;
        values_.free_some();
    }
    /// One without a time. Revisions begin with the first command that has one: before that, each
    /// node may have begun with a snapshot that has none, and would count from another command on.
    void begin_old_command() { now_.revision += now_.revision == 0 ? 0 : 1; }
    moment now() const { return now_; }

    /// With the ended ones whose memory has not come back.
    std::size_t size() const { return values_.size(); }
#ifndef QUORATE_KV_ROCKSDB
    /// Those that have a deadline.
    std::size_t ending() const { return values_.ending(); }
#endif
    /// Its value is null if there is no such key.
    record find(std::string_view key) const {
        auto r = values_.get(key);
        return has_ended(r) ? record{} : r;
    }
    /// Says that keys with these hashes are looked up next.
    void prefetch([[maybe_unused]] std::span<std::uint32_t const> hashes) const {
#ifndef QUORATE_KV_ROCKSDB
        values_.prefetch(hashes);
#endif
    }
    bool has_ended(record const& r) const { return r.deadline != 0 && r.deadline <= now_.time; }
    /// Calls visit(key, record) for all whose hash is not smaller, also for those that have ended,
    /// in the order of the hashes, as long as that is true.
    template <class Visit>
    void visit_from(std::uint32_t hash, Visit&& visit) const {
        values_.visit_from(hash, visit);
    }

    // For a command.
    void put(std::string_view key, std::string_view value, std::int64_t deadline = 0) {
        put(key, record{{key, value}, deadline, 0});
    }
    /// Precondition: the value has this key, as one that `find` gave for it.
    void put(std::string_view key, record r) {
        r.revision = short_revision();
        values_.put(key, std::move(r));
    }
    void append(std::string_view key, std::string const& tail) {
        if (size_of(key) == 0) put(key, tail, find(key).deadline);
        else values_.append(key, tail, short_revision());
    }
    std::size_t size_of(std::string_view key) const {
        auto const r = find(key);
        return r.value ? r.value.size() : 0;
    }
    /// Whether it was there.
    bool erase(std::string_view key) {
        bool const was_there = bool{find(key).value};
        return values_.erase(key) && was_there;
    }
    void clear() { values_.clear(); }
    /// Frees the memory of ended keys, of at most so many. Gives their number.
    std::size_t drop_ended(std::size_t most) {
        std::size_t dropped = 0;
        for (; dropped < most; ++dropped) {
            auto const first = values_.first_ending();
            if (!first || first->deadline > now_.time) break;
            values_.erase(first->key);
        }
        return dropped;
    }
    /// Whether a key ends until then.
    bool is_due(std::int64_t time) const {
        auto const first = values_.first_ending();
        return first && first->deadline <= time;
    }
    /// Whether commands would bring memory back at this time.
    bool can_free(std::int64_t time) const {
        return values_.is_freeing() || is_due(std::max(time, now_.time));
    }

    /// Whether a key is as it was. One that was not there and is not there counts so, whatever
    /// happened between.
    bool is_unchanged(watched_key const& w) const {
        auto const r = find(w.key);
        if (!r.value || !w.was_there) return !r.value && !w.was_there;
        // A key has 32 bits of a revision. So ages are compared, and nothing old counts as changed
        // but, once in four billion commands, by chance.
        auto const age = now_.revision - w.revision;
        auto const age_of_change = static_cast<std::uint32_t>(now_.revision) - r.revision;
        return age <= std::numeric_limits<std::uint32_t>::max() && age <= age_of_change;
    }

    /// The keys as they are now, for another thread.
    struct frozen {
        decltype(std::declval<kept_values const&>().freeze()) values;
        moment now;
        void save(quorate::writer& out) const { save_keys(values, now, out); }
    };
    frozen freeze() const { return {values_.freeze(), now_}; }
    void save(quorate::writer& out) const { save_keys(values_, now_, out); }
    /// `has_times`: false for a state of a version in which no key could end.
    void load(quorate::reader& in, bool has_times) {
        values_.clear();
        now_ = {};
        if (has_times) {
            now_.time = static_cast<std::int64_t>(in.u64());
            now_.revision = in.u64();
            if (now_.time < 0) return in.fail();
        }
        for (auto left = in.u64(); left > 0 && in.ok(); --left) {
            std::string const key{in.text()};  // a copy, since reading goes on
            record r{{key, in.text()}, 0, 0};
            if (has_times) {
                r.deadline = static_cast<std::int64_t>(in.u64());
                r.revision = in.u32();
            }
            if (!in.ok()) return;
            if (!values_.insert(key, std::move(r))) return in.fail();  // no key is saved twice
        }
    }

#ifdef QUORATE_KV_ROCKSDB
    /// For commits, and for what else has to be one unit with the keys.
    rocks_values& database() { return values_; }
    rocks_values const& database() const { return values_; }
    keyspace fresh() const { return keyspace{values_.fresh()}; }
#endif

private:
    template <class Values>
    static void save_keys(Values const& values, moment const& now, quorate::writer& out) {
        out.u64(static_cast<std::uint64_t>(now.time));
        out.u64(now.revision);
        out.u64(values.size());
        values.visit_from(0, [&out](std::string_view key, record const& r) {
            out.text(key);
            out.text(*r.value);
            out.u64(static_cast<std::uint64_t>(r.deadline));
            out.u32(r.revision);
            return true;
        });
    }
    std::uint32_t short_revision() const { return static_cast<std::uint32_t>(now_.revision); }

    kept_values values_;
    moment now_;
};

}  // namespace kv

#endif
