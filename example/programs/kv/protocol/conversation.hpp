// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CONVERSATION_HPP
#define QUORATE_EXAMPLE_KV_CONVERSATION_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "../machine/operations.hpp"
#include "../machine/result.hpp"
#include "../machine/session_words.hpp"
#include "../users/log_in.hpp"
#include "commands.hpp"

namespace kv {

struct key_read {
    command_spec const* what;
    request words;
    std::int64_t now;      ///< when it came
    watch_list watched{};  ///< where WATCH adds its keys
};
struct key_write {
    log_command command;
    std::size_t more_bytes = 0;  ///< it may take so much more memory than the request
    watch_list watched{};        ///< for a transaction; null: nothing is watched
};
struct node_request {
    node_command what;
    request words;
};

/// What is to be done for a request. A text is its reply: nothing is left to be done.
using next_step = std::variant<std::string, key_read, key_write, node_request, login, disconnect>;

/// What one client has said so far, and what that makes of its next request. Pure: session.hpp
/// carries it out.
///
/// The commands of a transaction wait here until EXEC, which makes one entry of the log of them.
class conversation {
public:
    /// `now`: in milliseconds of Unix time.
    next_step take(request&& r, std::int64_t now) {
        std::string error;
        auto const* const spec = find_command(r, error);
        if (spec) error = refusal(client_, *spec);
        if (!error.empty()) return refuse(error);
        if (in_transaction_ && !is_immediate(*spec)) return wait(*spec, std::move(r));
        return std::visit([&](auto handler) { return begin(*spec, handler, std::move(r), now); },
                          spec->handler);
    }
    client_state const& client() const { return client_; }
    client_state& client() { return client_; }
    /// The memory that waits for EXEC: of commands, and of keys that are watched.
    std::size_t bytes() const { return bytes_ + watched_bytes_; }

private:
    struct waiting_command {
        command_spec const* what;
        request words;
    };
    static constexpr std::size_t bytes_max = resp_limits{}.request_bytes_max;

    // --- outside of a transaction

    next_step begin(command_spec const&, local_handler run, request&& r, std::int64_t) {
        if (run == commands::unwatch) forget_watched();
        std::string out;
        run(client_, r, out);
        return out;
    }
    next_step begin(command_spec const& spec, read_handler run, request&& r, std::int64_t now) {
        if (run != commands::watch) return key_read{&spec, std::move(r), now};
        if (in_transaction_) return error_reply("ERR WATCH inside MULTI is not allowed");
        auto const bytes = size_of(r);
        if (watched_bytes_ + bytes > bytes_max)
            return refuse(
                "ERR too many keys are watched (the limit is 16 MiB): send UNWATCH, and watch "
                "fewer");
        watched_bytes_ += bytes;
        if (!watched_) watched_ = std::make_shared<std::vector<watched_key>>();
        return key_read{&spec, std::move(r), now, watched_};
    }
    static next_step begin(command_spec const&, write_handler parse, request&& r,
                           std::int64_t now) {
        auto parsed = parse(std::move(r));
        if (auto const* error = std::get_if<std::string>(&parsed)) return error_reply(*error);
        auto& what = std::get<operation>(parsed);
        auto const bytes = reply_bytes(what);
        return key_write{timed{now, std::move(what)}, bytes};
    }
    // --- sessions

    next_step begin(command_spec const&, session_command what, request&& r, std::int64_t now) {
        if (what == session_command::once) return once(std::move(r), now);
        if (r.size() == 1) return key_write{begin_session{now}};
        auto const most =
            r.size() == 3 && same_word(r[1], "LIMIT") ? parse_integer(r[2]) : std::nullopt;
        if (!most || *most < 1 || *most > 100'000)
            return error_reply("ERR usage: SESSION [LIMIT number], with a number from 1 to 100000");
        if (client_.may != right::admin)
            return error_reply("NOPERM SESSION LIMIT needs the admin right");
        return key_write{bound_sessions{static_cast<std::uint32_t>(*most)}};
    }
    /// ONCE session number command...; without a command the number is given up.
    next_step once(request&& r, std::int64_t now) {
        auto const session = parse_session(r[1]);
        auto const number = parse_integer(r[2]);
        if (!session) return refuse("ERR ONCE needs a session ID that SESSION has returned");
        if (!number || *number < 1) return refuse("ERR ONCE needs a number: 1, 2, 3, ...");
        numbered n{*session, static_cast<std::uint64_t>(*number), 0, timed{now, {}}};
        r.erase(r.begin(), r.begin() + 3);
        if (r.empty()) return key_write{std::move(n)};
        std::string error;
        auto const* const spec = find_command(r, error);
        if (!spec) return refuse(error);
        auto const* const t = std::get_if<transaction_command>(&spec->handler);
        bool const executes = t && *t == transaction_command::exec;
        if (!executes && !std::holds_alternative<write_handler>(spec->handler))
            return refuse("ERR ONCE is for commands that change keys, and for EXEC");
        if (!executes && in_transaction_)
            return refuse("ERR in a transaction, ONCE is allowed only before EXEC");
        auto step = std::visit([&](auto handler) { return begin(*spec, handler, std::move(r), 0); },
                               spec->handler);
        if (auto* const w = std::get_if<key_write>(&step)) {
            n.digest = digest_of(w->command);
            if (auto* const one = std::get_if<timed>(&w->command)) n.what = std::move(*one);
            else n.what = std::move(std::get<transaction>(w->command));
            std::visit([now](auto& one) { one.time = now; }, n.what);
            w->command = std::move(n);
        }
        return step;
    }
    /// Of what the client asks for, without a time: it may ask again tomorrow.
    static std::uint64_t digest_of(log_command const& c) {
        quorate::writer out;
        out(c);
        return std::uint64_t{quorate::codecs::crc32c(0, out.view())} << 32U | out.size();
    }

    static next_step begin(command_spec const&, node_command what, request&& r, std::int64_t) {
        return node_request{what, std::move(r)};
    }
    next_step begin(command_spec const&, log_in, request&& r, std::int64_t) {
        if (same_word(r[0], "AUTH") && r.size() > 3) return error_reply("ERR syntax error");
        if (auto l = take_login(r)) {
            l->then = std::move(r);
            return std::move(*l);
        }
        if (client_.may == right::none) return error_reply(hello_needs_login);
        return greet(client_, r);
    }
    static next_step begin(command_spec const&, disconnect d, request&&, std::int64_t) { return d; }

    // --- transactions

    next_step begin(command_spec const&, transaction_command what, request&&, std::int64_t now) {
        if (what == transaction_command::multi) {
            if (std::exchange(in_transaction_, true))
                return error_reply("ERR MULTI calls can not be nested");
            return simple_reply("OK");
        }
        bool const executes = what == transaction_command::exec;
        if (!in_transaction_)
            return error_reply(executes ? "ERR EXEC without MULTI" : "ERR DISCARD without MULTI");
        in_transaction_ = false;
        auto waiting = std::exchange(waiting_, {});
        bool const spoilt = std::exchange(is_spoilt_, false);
        if (executes && !spoilt) return execute(std::move(waiting), now);
        bytes_ = 0;
        forget_watched();
        return executes ? error_reply("EXECABORT Transaction discarded because of previous errors.")
                        : simple_reply("OK");
    }
    void forget_watched() {
        watched_.reset();
        watched_bytes_ = 0;
    }

    /// The answer to what is no command. The transaction that it stands in is refused, too.
    std::string refuse(std::string_view error) {
        is_spoilt_ = in_transaction_;
        waiting_ = {};
        bytes_ = 0;
        return error_reply(error);
    }
    static bool is_immediate(command_spec const& c) {
        auto const* const run = std::get_if<local_handler>(&c.handler);
        auto const* const read = std::get_if<read_handler>(&c.handler);
        auto const* const numbers = std::get_if<session_command>(&c.handler);
        return std::holds_alternative<transaction_command>(c.handler) ||
               (numbers && *numbers == session_command::once) ||
               std::holds_alternative<disconnect>(c.handler) || (run && *run == commands::quit) ||
               (read && *read == commands::watch);
    }
    next_step wait(command_spec const& spec, request&& r) {
        // The reply to COMMAND is a hundred times as long as the request.
        auto const* const run = std::get_if<local_handler>(&spec.handler);
        if (std::holds_alternative<node_command>(spec.handler) ||
            std::holds_alternative<session_command>(spec.handler) ||
            std::holds_alternative<log_in>(spec.handler) || (run && *run == commands::command))
            return refuse("ERR Command not allowed inside a transaction");
        auto const bytes = sizeof(waiting_command) + size_of(r);
        if (bytes_ + bytes > bytes_max)
            return refuse("ERR the commands of this transaction exceed the limit of 16 MiB");
        if (!is_spoilt_) {
            bytes_ += bytes;
            waiting_.push_back({&spec, std::move(r)});
        }
        return simple_reply("QUEUED");
    }

    next_step execute(std::vector<waiting_command>&& commands, std::int64_t now) {
        auto const held = std::exchange(bytes_, 0) + std::exchange(watched_bytes_, 0);
        std::uint8_t const version = client_.version == protocol::resp3 ? 3 : 2;
        transaction t{now, version, {}, {}};
        std::size_t reply = 0;
        t.steps.reserve(commands.size());
        for (auto& c : commands) {
            t.steps.push_back(std::visit(
                [&](auto handler) { return step(handler, std::move(c.words)); }, c.what->handler));
            reply = std::min(reply + reply_bytes(t.steps.back()), transaction_reply_max);
        }
        return key_write{std::move(t), held + reply, std::exchange(watched_, {})};
    }
    transaction_step step(local_handler run, request&& r) {
        std::string out;
        run(client_, r, out);
        return answered{std::move(out)};
    }
    static transaction_step step(read_handler, request&& r) { return look{std::move(r)}; }
    static transaction_step step(write_handler parse, request&& r) {
        auto parsed = parse(std::move(r));
        if (auto const* error = std::get_if<std::string>(&parsed))
            return answered{error_reply(*error)};
        return std::get<operation>(std::move(parsed));
    }
    /// The others do not wait for EXEC.
    template <class Other>
    static transaction_step step(Other, request&&) {
        return answered{};
    }

    client_state client_;
    std::vector<waiting_command> waiting_;  // for EXEC
    std::size_t bytes_ = 0;                 // of these
    watch_list watched_;                    // null: nothing is watched
    std::size_t watched_bytes_ = 0;         // of what WATCH named since the last transaction
    bool in_transaction_ = false;           // between MULTI and EXEC
    bool is_spoilt_ = false;                // EXEC will do nothing
};

}  // namespace kv

#endif
