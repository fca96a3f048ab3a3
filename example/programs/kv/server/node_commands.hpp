// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_NODE_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_NODE_COMMANDS_HPP

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include "../protocol/commands.hpp"
#include "../protocol/resp.hpp"
#include "backend.hpp"
#include "backup_commands.hpp"
#include "cluster_commands.hpp"
#include "info.hpp"
#include "pending_commands.hpp"

/// What a client asks of the node itself: how it is, to save its state, who the members are. Such a
/// request does not wait for the connection's other ones, which are about keys.
namespace kv {

using boost::system::error_code;

inline constexpr std::chrono::milliseconds info_patience{200};

/// Saves the state of this node. The reply comes when that is done, or when it is asked for. Other
/// clients wait for neither.
inline void run_save(backend& b, bool waits, pending_commands::receiver const& done) {
    auto saved = [done](error_code ec, quorate::snapshot_report const&) {
        done(ec ? error_reply("ERR " + quorate::message_of(ec)) : simple_reply("OK"));
    };
    b.node.async_take_snapshot(boost::asio::bind_cancellation_slot(done.slot(), std::move(saved)));
    if (!waits) done(simple_reply("Background saving started"));
}

/// Everything that was acknowledged is in the log, so there is nothing to save, or to wait for.
template <class Done>
void run_shutdown(backend& b, request const& r, Done done) {
    for (std::size_t i = 1; i < r.size(); ++i) {
        auto const is = [&](std::string_view word) { return same_word(r[i], word); };
        if (!is("NOSAVE") && !is("SAVE") && !is("NOW") && !is("FORCE"))
            return done(error_reply("ERR syntax error"));
    }
    done("");  // the answer is that the connection is closed
    b.shut_down();
}

/// Answers INFO. How many keys there are is read as a client reads it. That needs a leader, and the
/// answer does not wait long for one: it is what somebody looks at when there is none.
template <class Done>
void answer_info(backend& b, request&& r, std::string round_trips, Done done) {
    struct question {
        request asked;
        std::string round_trips;
        Done done;
        boost::asio::steady_timer patience;
        bool is_answered = false;
    };
    auto const q = std::make_shared<question>(question{std::move(r),
                                                       std::move(round_trips),
                                                       std::move(done),
                                                       {b.node.get_executor(), info_patience}});
    auto answer = [&b, q](std::optional<key_count> const& keys) {
        if (std::exchange(q->is_answered, true)) return;
        q->done(bulk_reply(info(b, info_sections{q->asked}, keys, q->round_trips)));
        q->patience.cancel();
    };
    if (!info_sections{q->asked}.has("keyspace") || !b.node.status().leader)
        return answer(std::nullopt);
    q->patience.async_wait([answer](error_code) { answer(std::nullopt); });
    b.node.async_read([](store const& s) { return count_keys(s.keys()); },
                      [answer](error_code ec, key_count const& keys) {
                          answer(ec ? std::nullopt : std::optional{keys});
                      });
}

/// INFO. The round-trip times are not in the node's status, so the node is asked for them first.
template <class Done>
void run_info(backend& b, request&& r, Done done) {
    if (!info_sections{r}.has("raft") || b.node.status().state != quorate::run_state::running)
        return answer_info(b, std::move(r), "", std::move(done));
    b.node.async_membership(
        [&b, r = std::move(r), done = std::move(done)](
            error_code, quorate::membership_report<policies::quorum> const& now) mutable {
            answer_info(b, std::move(r), round_trips_text(now.members), std::move(done));
        });
}

inline void run_cluster(backend& b, cluster_request const& r, pending_commands::receiver done) {
    b.admin.run(r, [&b, verb = r.verb, done = std::move(done)](cluster_answer const& a) {
        bool const is_stopped =
            !a.view && a.error == quorate::errc::not_running && !b.stopped.empty();
        done(is_stopped ? error_reply("TRYAGAIN " + b.stopped) : cluster_reply(verb, a));
    });
}

/// Runs such a command, and calls done(reply), perhaps at once.
inline void run_node_command(backend& b, node_command command, request&& r,
                             pending_commands::receiver done) {
    std::string out;
    switch (command) {
        case node_command::info: return run_info(b, std::move(r), std::move(done));
        case node_command::last_save: reply::integer(out, b.saved_at); return done(std::move(out));
        case node_command::save: return run_save(b, true, done);
        case node_command::save_behind: return run_save(b, false, done);
        case node_command::backup: return run_backup(b.backups, r, std::move(done));
        case node_command::metrics: return done(bulk_reply(b.metrics()));
        case node_command::changes: return;  // ordered in its pipeline, so session.hpp runs it
        case node_command::shutdown: return run_shutdown(b, r, std::move(done));
        case node_command::members: break;
    }
    // Names are compared with each other, which would take minutes for a long list.
    if (size_of(r) > 16U << 10U)
        return done(error_reply("ERR the arguments of a CLUSTER command exceed 16 KiB"));
    r[0].erase(0, r[0].find('.') + 1);
    auto parsed = parse_cluster(r, resp_hints);
    if (auto const* error = std::get_if<std::string>(&parsed))
        return done(error_reply("ERR " + *error));
    run_cluster(b, std::get<cluster_request>(parsed), std::move(done));
}

}  // namespace kv

#endif
