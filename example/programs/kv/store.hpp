// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_STORE_HPP
#define QUORATE_EXAMPLE_KV_STORE_HPP

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "machine/kept_answer.hpp"
#include "machine/key_view.hpp"
#include "machine/keyspace.hpp"
#include "machine/operations.hpp"
#include "machine/result.hpp"
#include "machine/server_clock.hpp"
#include "machine/session_words.hpp"
#include "protocol/commands.hpp"

/// The replicated state machine: what the log means. Its results depend only on the state and the
/// command. So all nodes get the same results, and so does a node that applies its log again.
namespace kv {

/// What the commands do, whatever keeps the values.
class store {
public:
    using command = log_command;
    using result = kv::result;
    /// 0 was the state without deadlines and revisions, 1 that without sessions.
    static constexpr std::uint32_t snapshot_version = 2;
    static std::uint32_t snapshot_version_at(std::uint32_t level) {
        return level < session_level ? 1 : 2;
    }
    static constexpr std::uint32_t level_at_first = first_level;
    static constexpr std::uint64_t trial_load_bytes = 64U << 20U;
    void use_level(std::uint32_t level) { has_sessions_ = session_level <= level; }

    static bool frees_space(timed const& c) { return adds_nothing(c); }
    static bool frees_space(transaction const& c) { return adds_nothing(c); }
    static bool frees_space(numbered const& c) {
        return std::visit([](auto const& what) { return adds_nothing(what); }, c.what);
    }
    static bool frees_space(begin_session const&) { return true; }

    result apply(command c, quorate::entry_place const& at = {}) {
        if (auto const* const s = std::get_if<begin_session>(&c)) return open(*s, at.cluster);
        return std::visit([this](auto& one) { return execute(std::move(one)); }, c);
    }

    /// `clock`: hears of all commands, and changes nothing of what they do; may be null.
#ifdef QUORATE_KV_ROCKSDB
    explicit store(rocks_values values, server_clock* clock = nullptr)
        : keys_{std::move(values)}, clock_{clock} {
        time_told_ = keys_.database().note();
        keys_.database().load_aside(sessions_);
        if (clock_) clock_->recall(time_told_);
    }
    // It keeps its state itself (state_machine.hpp). What the log said of the time up to there is
    // not read again, so it is kept, too.
    void commit(quorate::machine_position const& p, std::uint64_t payload_bytes = 0) {
        sessions_.save_changes([this](std::uint32_t place, quorate::bytes_view part) {
            keys_.database().put_aside(place, part);
        });
        keys_.database().commit(p, keys_.now(), time_told_, payload_bytes);
    }
    std::uint64_t payload_bytes() const { return keys_.database().payload_bytes(); }
    quorate::machine_position position() const { return keys_.database().position(); }
    store fresh() const { return store{keys_.fresh(), clock_}; }
#else
    store() = default;
    explicit store(server_clock* clock) : clock_{clock} {}
    store fresh() const { return store{clock_}; }
#endif

    keyspace const& keys() const { return keys_; }
    /// Null if there is none.
    shared_value find(std::string_view key) const { return keys_.find(key).value; }
    std::size_t size() const { return keys_.size(); }

    auto freeze() const {
        if (clock_) clock_->note_save();
        struct frozen {
            decltype(std::declval<keyspace const&>().freeze()) keys;
            std::optional<session_table> sessions;
            void save(quorate::writer& out) const {
                keys.save(out);
                if (sessions) sessions->save(out);
            }
        };
        return frozen{keys_.freeze(), has_sessions_ ? std::optional{sessions_} : std::nullopt};
    }
    void save(quorate::writer& out) const {
        keys_.save(out);
        if (has_sessions_) sessions_.save(out);
    }
    void load(quorate::reader& in) { load(in, snapshot_version); }
    void load(quorate::reader& in, std::uint32_t version) {
        keys_.load(in, version > 0);
        sessions_ = {};
        if (version > 1) sessions_.load(in);
#ifdef QUORATE_KV_ROCKSDB
        sessions_.change_all();
#endif
    }

private:
    using session_table = quorate::machines::session_table<kept_answer>;

#ifdef QUORATE_KV_ROCKSDB
    store(keyspace keys, server_clock* clock) : keys_{std::move(keys)}, clock_{clock} {}
#endif
    static result ok() { return {}; }
    static result nil() { return {.kind = result_kind::nil, .number = 0, .text = {}}; }
    static result integer(std::int64_t n) {
        return {.kind = result_kind::integer, .number = n, .text = {}};
    }
    static result integer(std::size_t n) { return integer(static_cast<std::int64_t>(n)); }
    result text_or_nil(shared_value const& v) const {
        if (!v) return nil();
        if (v.size() > answer_max_) return error(reply_too_large);
        return {.kind = result_kind::text, .number = 0, .text = std::string{*v}};
    }
    static result error(char const* t) {
        return {.kind = result_kind::error, .number = 0, .text = t};
    }

    // --- commands

    void begin(std::int64_t time) {
        keys_.begin_command(time);
        if (clock_) clock_->note(keys_.now().time);
    }
    result execute(timed&& c) {
        begin(c.time);
        return std::visit([this](auto& one) { return on(std::move(one)); }, c.what);
    }
    template <class Operation>
    result execute(Operation&& old) {
        keys_.begin_old_command();
        return on(std::forward<Operation>(old));
    }

    result open(begin_session const& s, quorate::cluster_id const& cluster) {
        begin(s.time);
        quorate::session_id given;
        if (sessions_.open(cluster, s.time, given) == quorate::session_outcome::busy)
            return error(
                "TRYAGAIN the limit of sessions is reached, and all were used within a minute");
        return {.kind = result_kind::text, .number = 0, .text = name_of(given)};
    }
    result execute(begin_session&& s) { return open(s, {}); }
    result execute(bound_sessions&& b) {
        keys_.begin_old_command();
        sessions_.limit(b.most);
        return ok();
    }
    result execute(numbered&& n) {
        auto const time = std::visit([](auto const& one) { return one.time; }, n.what);
        auto const v = sessions_.take(n.session, n.number, n.digest, time);
        if (!v.runs) {
            begin(time);
            return v.answer ? v.answer->get() : error(text_of(v.outcome));
        }
        auto const* const t = std::get_if<transaction>(&n.what);
        bool const has_reads = t && std::ranges::any_of(t->steps, [](auto const& s) {
                                   return std::holds_alternative<look>(s);
                               });
        auto r = std::visit([this](auto& one) { return execute(std::move(one)); }, n.what);
        bool const is_kept = !has_reads && r.text.size() <= kept_answer::text_max;
        *v.answer = kept_answer{is_kept ? r : error(answer_not_kept)};
        return r;
    }
    /// What a read answers is no part of the state: servers of two versions may answer otherwise.
    static constexpr char const* answer_not_kept =
        "PASSED it was executed before; replies of more than 16 KiB, or with reads, are not kept";

    result execute(transaction&& t) {
        begin(t.time);
        auto const version = t.protocol == 3 ? protocol::resp3 : protocol::resp2;
        result all{.kind = result_kind::written, .number = 0, .text = {}};
        auto const is_unchanged = [this](auto const& w) { return keys_.is_unchanged(w); };
        if (!std::ranges::all_of(t.watched, is_unchanged)) {
            reply::no_array(all.text, version);
            return all;
        }
        reply::array(all.text, t.steps.size());
        key_view view{keys_, keys_.now().time, clock_ ? clock_->estimate.shift() : 0};
        for (auto& step : t.steps) {
            answer_max_ = transaction_reply_max - std::min(all.text.size(), transaction_reply_max);
            auto const text = std::visit(
                [&](auto& one) { return reply_to(std::move(one), view, version); }, step);
            if (text.size() <= answer_max_) all.text += text;
            else reply::error(all.text, reply_too_large);
        }
        answer_max_ = value_bytes_max;
        return all;
    }
    static constexpr char const* reply_too_large =
        "ERR executed, but the replies of a transaction have at most 16 MiB";

    std::string reply_to(operation&& o, key_view&, protocol p) {
        return to_reply(std::visit([this](auto& one) { return on(std::move(one)); }, o), p);
    }
    static std::string reply_to(answered&& a, key_view&, protocol) { return std::move(a.reply); }
    std::string reply_to(look&& l, key_view& view, protocol p) {
        if (view.steps_left <= 0) return error_reply(reply_too_large);
#ifdef QUORATE_KV_ROCKSDB
        if (tells_time(l.words)) time_told_ = boost::algorithm::join(l.words, ",");
#endif
        if (clock_)
            if (auto const time = clock_->hear(l.words); !time.empty()) return simple_reply(time);
        std::string error;
        auto const* const spec = l.words.empty() ? nullptr : find_command(l.words, error);
        auto const* const read = spec ? std::get_if<read_handler>(&spec->handler) : nullptr;
        // An entry of a newer version may have a read that this one does not know.
        if (!read) return error_reply("ERR this server does not know a command of the transaction");
        reply_text reply;
        (*read)(view, l.words, p, reply);
        view.take_bytes(reply.size());
        if (reply.size() > answer_max_) return error_reply(reply_too_large);
        std::string text;
        reply.take(text, reply.size());
        return text;
    }

    // --- operations

    result on(set_value&& c) { return set(std::move(c), {}); }
    result on(set_for&& c) { return set(std::move(c.what), c.life); }
    result set(set_value&& c, lifetime const& life) {
        if (c.when == set_if::always && !c.get && life.kind != lifetime_kind::unchanged) {
            keys_.put(c.key, c.value, deadline_of(life, 0));
            return ok();
        }
        auto const old = keys_.find(c.key);
        bool const present = bool{old.value};
        bool const wanted = c.when == set_if::always || present == (c.when == set_if::present);
        if (wanted) keys_.put(c.key, c.value, deadline_of(life, old.deadline));
        return c.get ? text_or_nil(old.value) : wanted ? ok() : nil();
    }
    result on(set_many&& c) {
        auto const is_there = [this](auto const& one) { return bool{keys_.find(one.first).value}; };
        if (c.only_new && std::ranges::any_of(c.values, is_there)) return integer(std::int64_t{0});
        for (auto const& [key, value] : c.values) keys_.put(key, value);
        return c.only_new ? integer(std::int64_t{1}) : ok();
    }
    result on(take_value&& c) {
        auto const old = keys_.find(c.key).value;
        keys_.erase(c.key);
        return text_or_nil(old);
    }

    result on(delete_keys&& c) {
        std::int64_t removed = 0;
        for (auto const& key : c.keys) removed += keys_.erase(key) ? 1 : 0;
        return integer(removed);
    }
    result on(delete_all&&) {
        keys_.clear();
#ifdef QUORATE_KV_ROCKSDB
        sessions_.change_all();  // the keys are in another database now
#endif
        return ok();
    }
    result on(drop_ended&&) { return integer(keys_.drop_ended(dropped_max)); }

    result on(add_number&& c) {
        auto const found = keys_.find(c.key);
        auto const old = found.value ? parse_integer(*found.value) : std::optional<std::int64_t>{0};
        if (!old) return error(not_an_integer);
        using limits = std::numeric_limits<std::int64_t>;
        bool const overflows =
            c.delta > 0 ? *old > limits::max() - c.delta : *old < limits::min() - c.delta;
        if (overflows) return error("ERR increment or decrement would overflow");
        auto const sum = *old + c.delta;
        keys_.put(c.key, std::to_string(sum), found.deadline);
        return integer(sum);
    }

    result on(append_text&& c) {
        auto const size = keys_.size_of(c.key) + c.tail.size();
        if (size > value_bytes_max) return error("ERR string exceeds maximum allowed size (8 MiB)");
        keys_.append(c.key, c.tail);
        return integer(size);
    }

    // --- lifetimes

    result on(limit_life&& c) {
        auto r = keys_.find(c.key);
        if (!r.value) return c.get ? nil() : integer(std::int64_t{0});
        auto const answer = c.get ? text_or_nil(r.value) : integer(std::int64_t{1});
        auto const deadline = deadline_of(c.life, r.deadline);
        if (!is_meant(c.when, r.deadline, deadline)) return integer(std::int64_t{0});
        if (deadline != 0 && deadline <= keys_.now().time) keys_.erase(c.key);
        else if (deadline != r.deadline) {
            r.deadline = deadline;
            keys_.put(c.key, std::move(r));
        }
        return answer;
    }
    /// A key that does not end has a deadline later than all others.
    static bool is_meant(life_if when, std::int64_t old_deadline, std::int64_t deadline) {
        bool const ends = old_deadline != 0;
        switch (when) {
            case life_if::always: return true;
            case life_if::endless: return !ends;
            case life_if::ending: return ends;
            case life_if::longer: return ends && deadline > old_deadline;
            case life_if::shorter: return !ends || deadline < old_deadline;
            case life_if::ending_and_shorter: return ends && deadline < old_deadline;
        }
        return false;
    }
    /// 0: none.
    std::int64_t deadline_of(lifetime const& l, std::int64_t old_deadline) const {
        constexpr std::int64_t most = std::numeric_limits<std::int64_t>::max();
        auto const now = keys_.now().time;
        switch (l.kind) {
            case lifetime_kind::endless: return 0;
            case lifetime_kind::unchanged: return old_deadline;
            case lifetime_kind::ends: return std::max<std::int64_t>(l.milliseconds, 1);
            case lifetime_kind::lasts: break;
        }
        // A time that only a broken clock shows must not overflow.
        if (now > 0 && l.milliseconds > most - now) return most;
        return std::max<std::int64_t>(now + l.milliseconds, 1);
    }

    /// A drop of so many keys takes about a millisecond.
    static constexpr std::size_t dropped_max = 1024;

    keyspace keys_;
    session_table sessions_;
    bool has_sessions_ = true;
    server_clock* clock_ = nullptr;
#ifdef QUORATE_KV_ROCKSDB
    std::string time_told_;  // the last statement that says the time of the keys
#endif
    /// The largest text that an operation answers: its reply may have no room for more. A client
    /// may ask for a large value a hundred thousand times in one transaction, and all others wait.
    std::size_t answer_max_ = value_bytes_max;
};

/// The store of a server with this data directory.
inline store make_store([[maybe_unused]] std::string const& directory,
                        server_clock* clock = nullptr) {
#ifdef QUORATE_KV_ROCKSDB
    return store{rocks_values{directory + "/state"}, clock};
#else
    return store{clock};
#endif
}

}  // namespace kv

#endif
