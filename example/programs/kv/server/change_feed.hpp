// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CHANGE_FEED_HPP
#define QUORATE_EXAMPLE_KV_CHANGE_FEED_HPP

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <utility>
#include "../machine/changed_keys.hpp"
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"
#include "backend.hpp"

namespace kv {

/// The reply to CHANGES: where to go on, and the keys; a null among them stands for all.
inline std::string changes_reply(quorate::log_position const& upto, changed_keys const& keys,
                                 protocol version) {
    std::string out;
    reply::array(out, 2);
    reply::bulk(out, to_text(upto));
    if (keys.all) {
        reply::array(out, 1);
        reply::nil(out, version);
        return out;
    }
    reply::array(out, keys.names.size());
    for (auto const& name : keys.names) reply::bulk(out, name);
    return out;
}

/// CHANGES [position [BLOCK milliseconds]]: which keys may have changed after a position.
struct changes_request {
    std::optional<quorate::log_position> after;  ///< none: the client asks for the current position
    std::chrono::milliseconds block{};
    protocol version = protocol::resp2;
};

inline constexpr char const* changes_usage =
    "ERR usage: CHANGES [position [BLOCK milliseconds]], with at most 60000 milliseconds";

inline std::optional<changes_request> parse_changes(request const& r, protocol version) {
    if (r.size() == 1) return changes_request{std::nullopt, {}, version};
    auto const after = quorate::parse_position(r[1]);
    std::optional<std::int64_t> wait{0};
    if (r.size() == 4 && same_word(r[2], "BLOCK")) wait = parse_integer(r[3]);
    else if (r.size() != 2) wait.reset();
    if (!after || !wait || *wait < 0 || 60'000 < *wait) return std::nullopt;
    return changes_request{after, std::chrono::milliseconds{*wait}, version};
}

/// One CHANGES in flight. It learns the end of the log by a linearizable read, and follows the log
/// until a command names a key. It replies without keys only if the leader has confirmed, after the
/// time to block, that there are none (rule: nothing-new-is-confirmed). For the node's executor.
class change_feed : public std::enable_shared_from_this<change_feed> {
public:
    using steady = std::chrono::steady_clock;

    /// `done` gets the reply, never inside `start`.
    change_feed(backend& b, changes_request const& r, std::function<void(std::string)> done)
        : backend_{b},
          at_{r.after},
          version_{r.version},
          blocks_until_{steady::now() + r.block},
          done_{std::move(done)},
          pause_{b.node.get_executor()} {}

    void start() { read_end(); }
    /// Stops blocking now. The reply is as correct as after the full time.
    void stop_blocking() {
        blocks_until_ = steady::time_point::min();
        if (is_blocking_) cancel_.emit(boost::asio::cancellation_type::terminal);
    }
    /// The client is gone: releases `done` uncalled, and the place among the node's watchers.
    void abandon() {
        done_ = nullptr;
        cancel_.emit(boost::asio::cancellation_type::terminal);
    }

private:
    using error_code = boost::system::error_code;

    /// A handler that calls `step`, unless the client is gone by then.
    template <class Value>
    auto then(void (change_feed::*step)(error_code, Value const&)) {
        return boost::asio::bind_cancellation_slot(
            cancel_.slot(), [self = shared_from_this(), step](error_code ec, Value const& value) {
                if (self->done_) (*self.*step)(ec, value);
            });
    }

    void read_end() {
        is_last_round_ = blocks_until_ <= steady::now();
        backend_.node.async_read([](store const&, quorate::log_position const& at) { return at; },
                                 then(&change_feed::on_end));
    }
    void on_end(error_code ec, quorate::log_position const& end) {
        if (ec) return fail(ec);
        patience_ends_.reset();
        if (!at_) return finish(changes_reply(end, {}, version_));
        bool const is_foreign = *at_ != quorate::log_position{} && at_->cluster != end.cluster;
        if (is_foreign || end.at < at_->at) return fail(quorate::errc::log_cut);
        end_ = end.at;
        follow();
    }

    void follow() {
        if (at_->at < end_)
            return backend_.node.async_changes(*at_, then(&change_feed::on_changes));
        if (is_last_round_) return finish(changes_reply(*at_, {}, version_));
        auto const now = steady::now();
        if (blocks_until_ <= now) return read_end();
        is_blocking_ = true;
        backend_.node.async_changes(*at_, quorate::confirm_after{blocks_until_ - now},
                                    then(&change_feed::on_changes));
    }
    void on_changes(error_code ec, quorate::changes<store> const& got) {
        bool const was_blocking = std::exchange(is_blocking_, false);
        if (ec == quorate::errc::cancelled) return read_end();
        if (ec) return fail(ec);
        changed_keys keys;
        for (auto const& c : got.commands) keys.add(c.what);
        bool const is_confirmed = was_blocking && got.commands.empty();
        if (is_confirmed || !keys.empty()) return finish(changes_reply(got.upto, keys, version_));
        at_ = got.upto;
        follow();
    }

    /// Waits out an election as long as other requests do.
    void fail(error_code ec) {
        if (ec == quorate::errc::log_cut)
            return finish(
                error_reply("CUT the log no longer has that position: read all keys again"));
        auto const now = steady::now();
        if (!patience_ends_) patience_ends_ = now + backend_.election_wait;
        if (*patience_ends_ <= now || !may_pass(ec, backend_.node.status()))
            return finish(error_reply(backend_.rejected(ec)));
        pause_.expires_after(std::chrono::milliseconds{20});
        pause_.async_wait([self = shared_from_this()](error_code) {
            if (self->done_) self->read_end();
        });
    }
    void finish(std::string reply) { std::exchange(done_, nullptr)(std::move(reply)); }

    backend& backend_;
    std::optional<quorate::log_position> at_;  // no key has changed from the request's up to here
    protocol version_;
    steady::time_point blocks_until_;
    std::function<void(std::string)> done_;  // null: the request is answered or abandoned
    boost::asio::steady_timer pause_;
    boost::asio::cancellation_signal cancel_;
    quorate::log_index end_;  // covers every write that was acknowledged before the last read
    std::optional<steady::time_point> patience_ends_;  // set while no leader answers
    bool is_last_round_ = false;                       // that read began after `blocks_until_`
    bool is_blocking_ = false;
};

}  // namespace kv

#endif
