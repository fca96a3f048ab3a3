// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLIENT_HPP
#define QUORATE_CLIENT_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#ifdef BOOST_ASIO_USE_TS_EXECUTOR_AS_DEFAULT
#error "client needs Asio's standard executors; remove BOOST_ASIO_USE_TS_EXECUTOR_AS_DEFAULT"
#endif

#include <algorithm>
#include <boost/asio/any_io_executor.hpp>
#include <boost/system/system_error.hpp>
#include <boost/throw_exception.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/node/position.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/call.hpp>
#include <quorate/service/detail/client/client_engine.hpp>
#include <quorate/service/detail/client/initiations.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/detail/stream/read_mode.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>
// A program may compile the protocol and the sockets in one file instead (client_src.hpp).
#ifndef QUORATE_SEPARATE_CLIENT
#include <quorate/service/detail/client/runner.hpp>
#endif

namespace quorate::inline v1 {

/// A client of the servers that `serve<M>` or `server` run (doc/client.md):
///
///     quorate::client<stock> shop{executor, {.servers = {"a:7379", "b:7379"}}};
///     bool const ok = co_await shop.async_propose(take, use_awaitable);
///
/// It finds the other members, follows the leader, skips dead and hung servers, and repeats
/// requests until their deadline. `M` may be the state machine, or a struct that only declares its
/// `command`, `apply`, `query`, `answer` and, if it has one, `result`
/// (service/detail/machine/interface.hpp).
///
/// With QUORATE_SEPARATE_CLIENT, one file compiles the protocol and the connections
/// (client_src.hpp).
///
/// It runs on its own strand of the executor. It has no thread, except while a host name is looked
/// up. Every function may be called from any thread. It connects at the first call, and from then
/// on may count as work of the execution context until it is closed or destroyed.
///
/// Every `async_` function takes a completion token. Its handler is called exactly once, also if
/// the client is destroyed; on its associated executor (default: the client's), and never inside
/// the initiating call. If the context is destroyed first, handlers are destroyed uncalled. After
/// an error, the handler's other argument is default-constructed, and `message_of` returns a line
/// that explains the error.
///
/// Errors of every call: timed_out, cancelled, queue_full (`client_options::calls_max`),
/// not_running (the client is closed), not_authenticated, access_denied, certificate_invalid,
/// wrong_policies (the server has other types), wrong_cluster, and wrong_version or frame_corrupt
/// (something else listens at the addresses). wrong_group: the servers are hosts, which need
/// `for_group`.
///
/// An undefined reference with `if_undefined_link_quorate_client_or_client_src_hpp` means that the
/// program lacks the library `quorate::client`, or the file that includes client_src.hpp. A client
/// of a sharded service learns up to 512 hosts.
template <class M>
class client {
    static_assert(service::check_interface<M>());

public:
    using command = typename M::command;
    /// The result of proposing a `command` whose alternative is known only at run time.
    using result = proposal_result<M>;
    /// The type of the answer to a query.
    template <class Query>
    using answer = typename service::answer_type<M, Query>::type;
    using executor_type = boost::asio::any_io_executor;
    /// The timeout of a call, as any `std::chrono` duration. More than a year counts as a year.
    using time_limit = retries::time_limit;

    /// Throws boost::system::system_error, whose text names what is wrong: option_invalid,
    /// address_invalid, or certificate_invalid.
    client(executor_type const& executor, client_options const& options) {
        failure bad;
        engine_ = service::client_engine::make(executor, options, service::interface_of<M>, bad);
        if (!bad) return;
        auto const why = driver::as_error_code(bad.code, bad.text);
        boost::throw_exception(boost::system::system_error{why});
    }
    /// Does not throw. After an error in `why_not`, every call fails with it.
    client(executor_type const& executor, client_options const& options, failure& why_not)
        : engine_{
              service::client_engine::make(executor, options, service::interface_of<M>, why_not)} {}
    /// `other` may only be destroyed afterwards.
    client(client&& other) noexcept = default;
    client(client const&) = delete;
    client& operator=(client const&) = delete;
    client& operator=(client&&) = delete;
    /// Closes the client in the background. It has the effect of `async_close`.
    ~client() {
        if (engine_) engine_->release(handle_);
    }

    executor_type get_executor() const { return engine_->executor(); }

    /// Returns a client of one group of hosts (doc/client.md), with its own session,
    /// `seen()` and limits. It shares this client's strand, addresses and connections, one for each
    /// host. It finds the group at its first call and follows its moves. While it has no calls, it
    /// sends nothing and takes about 1.5 KiB. Each call of this function makes another client.
    ///
    /// The client that was made from the options is the parent of all these. Closing or destroying
    /// it closes them too; closing or destroying one of them affects no other. The objects may be
    /// destroyed in any order.
    ///
    /// Further errors of its calls: wrong_group, once all reachable hosts have lacked the group for
    /// a second, unless most of its last known members are unreachable; the next call searches
    /// again. wrong_cluster: the group was destroyed and created again, so make another client.
    client for_group(group_id group) const& { return client{engine_, group}; }
    /// A temporary parent would close the new client at once.
    client for_group(group_id) const&& = delete;

    /// Executes a command. In a session, the writes of one client are executed at most once, in the
    /// order of these calls, whatever fails meanwhile. They may complete in another order.
    ///
    /// Completes when the command is applied, or at the deadline. Signature: void(error_code,
    /// result), or void(error_code) if the result is void. After outcome_unknown the command is
    /// executed once or never; after any other error, never. Further errors: command_refused,
    /// command_too_large, command_not_decodable, level_too_low, host_full, store_full.
    ///
    /// Cancellation: `cancelled` if it is certainly not executed, otherwise `outcome_unknown`.
    /// `total` does nothing once the write was sent.
    template <class Token>
    auto async_propose(command const& c, time_limit timeout, Token&& token) {
        return start<result, errc::outcome_unknown, machines::stored_result<M>>(
            {}, timeout.value, c, std::forward<Token>(token));
    }
    template <class Token>
    auto async_propose(command const& c, Token&& token) {
        return async_propose(c, engine_->default_timeout(), std::forward<Token>(token));
    }

    /// Proposes one alternative of `command`, if `M` declares an `apply` for each.
    ///
    /// Completes with the type that this `apply` returns. Signature: void(error_code,
    /// proposal_result<M, Command>), or void(error_code) if that is void.
    template <machines::typed_command<M> Command, class Token>
    auto async_propose(Command c, time_limit timeout, Token&& token) {
        return start<proposal_result<M, Command>, errc::outcome_unknown,
                     machines::stored_result<M>>({}, timeout.value, command(std::move(c)),
                                                 std::forward<Token>(token));
    }
    template <machines::typed_command<M> Command, class Token>
    auto async_propose(Command c, Token&& token) {
        return async_propose(std::move(c), engine_->default_timeout(), std::forward<Token>(token));
    }

    /// Runs one of the queries of `M`. By default, the read is linearizable. The answer reflects
    /// every write that was acknowledged to anyone before this call. It does not wait for this
    /// client's pending writes.
    ///
    /// Completes with the answer, or at the deadline. Signature: void(error_code, Answer). Further
    /// errors: machine_failed (the query threw), command_too_large, request_invalid (the server
    /// does not know the query), frame_too_large (`client_options::answer_bytes_max`),
    /// frame_corrupt (the answer does not decode). Cancellation (all types): `cancelled`.
    template <service::query_of<M> Query, class Token>
    auto async_read(Query query, time_limit timeout, Token&& token) {
        return read(std::move(query), {}, timeout, std::forward<Token>(token));
    }
    template <service::query_of<M> Query, class Token>
    auto async_read(Query query, Token&& token) {
        return read(std::move(query), {}, engine_->default_timeout(), std::forward<Token>(token));
    }

    /// A monotonic read: it uses a state that includes a given position, such as `seen()` of any
    /// client. The server does not contact the leader. Further errors: wrong_cluster,
    /// position_unknown.
    template <service::query_of<M> Query, class Token>
    auto async_read(Query query, at_least state, time_limit timeout, Token&& token) {
        return read(std::move(query), {service::read_mode::kind::at_least, state.seen}, timeout,
                    std::forward<Token>(token));
    }
    template <service::query_of<M> Query, class Token>
    auto async_read(Query query, at_least state, Token&& token) {
        return async_read(std::move(query), state, engine_->default_timeout(),
                          std::forward<Token>(token));
    }

    /// A read with bounded staleness: it sees every write that was acknowledged longer ago than the
    /// given age, which is rounded down to milliseconds.
    template <service::query_of<M> Query, class Token>
    auto async_read(Query query, within state, time_limit timeout, Token&& token) {
        auto const age = std::chrono::floor<std::chrono::milliseconds>(state.age).count();
        auto const age_ms = static_cast<std::uint32_t>(std::clamp<std::int64_t>(age, 0, ~0U));
        return read(std::move(query), {service::read_mode::kind::within, {}, age_ms}, timeout,
                    std::forward<Token>(token));
    }
    template <service::query_of<M> Query, class Token>
    auto async_read(Query query, within state, Token&& token) {
        return async_read(std::move(query), state, engine_->default_timeout(),
                          std::forward<Token>(token));
    }

    /// Waits until the answer to a query differs from `last`. Changes that follow each other
    /// quickly may be reported as one, or not at all if they restore the answer.
    ///
    /// Completes with the new answer. It has no deadline unless the call gives one. Signature,
    /// errors and cancellation as `async_read`.
    template <service::query_of<M> Query, class Token>
    auto async_watch(Query query, answer<Query> const& last, time_limit timeout, Token&& token) {
        return watch(std::move(query), last, timeout.value, std::forward<Token>(token));
    }
    template <service::query_of<M> Query, class Token>
    auto async_watch(Query query, answer<Query> const& last, Token&& token) {
        return watch(std::move(query), last, std::nullopt, std::forward<Token>(token));
    }

    /// Asks a server for its estimate of the replicated clock (quorate::with_time). A deadline
    /// minus this time is the time that is left, for display only: the estimate is old when it
    /// arrives, and a later one may be lower. It is not below the time of any acknowledged write.
    ///
    /// Completes with the time, or at the call's deadline. Signature: void(error_code,
    /// cluster_time). Further errors: request_invalid (the server's machine has no clock).
    /// Cancellation (all types): `cancelled`.
    template <class Token>
    auto async_time(time_limit timeout, Token&& token) {
        return start<cluster_time, errc::frame_corrupt>({.kind = service::call_kind::read},
                                                        timeout.value, service::no_query{},
                                                        std::forward<Token>(token));
    }
    template <class Token>
    auto async_time(Token&& token) {
        return async_time(engine_->default_timeout(), std::forward<Token>(token));
    }

    /// A position that includes every write and read that this client has completed: for
    /// `at_least`, at this or any other client of the cluster or group.
    log_position seen() const { return engine_->seen(handle_); }

    /// Fails the pending calls with not_running, or with outcome_unknown if a write may be
    /// executed. Then it closes the session, if a server answers within `client_options::silence`.
    /// A parent does so for the clients of all its groups.
    ///
    /// Completes when the connections are closed; those of a group's client stay open for the
    /// others. Signature: void(error_code), which is always success. Cancellation: none.
    template <class Token>
    auto async_close(Token&& token) {
        return driver::initiate<Token, void(error_code)>(
            service::initiate_client_close{{engine_}, handle_}, token);
    }

private:
    client(service::client_engine::pointer engine, group_id group)
        : engine_{std::move(engine)}, handle_{engine_->add_group(group)} {}

    template <class Value, errc IfMalformed, class Stored = Value, class Payload, class Token>
    auto start(service::client_call call, std::optional<duration> timeout, Payload&& payload,
               Token&& token) {
        call.client = handle_;
        using signature = typename driver::propose_signature<Value>::type;
        return driver::initiate<Token, signature>(
            service::initiate_client_call<Value, IfMalformed, Stored>{{engine_}, call, timeout},
            token, std::forward<Payload>(payload));
    }
    template <class Query, class Token>
    auto read(Query query, service::read_mode const& mode, time_limit timeout, Token&& token) {
        return start<answer<Query>, errc::frame_corrupt>(
            {.kind = service::call_kind::read, .mode = mode}, timeout.value,
            static_cast<typename M::query>(std::move(query)), std::forward<Token>(token));
    }
    template <class Query, class Token>
    auto watch(Query query, answer<Query> const& last, std::optional<duration> timeout,
               Token&& token) {
        return start<answer<Query>, errc::frame_corrupt>(
            {.kind = service::call_kind::watch,
             .unlike = service::tag_of(quorate::encode_value(last))},
            timeout, static_cast<typename M::query>(std::move(query)), std::forward<Token>(token));
    }

    service::client_engine::pointer engine_;
    service::client_handle handle_ = service::parent_client;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
