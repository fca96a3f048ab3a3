// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_INITIATIONS_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_INITIATIONS_HPP

#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/encoding_buffer.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/service/detail/client/call.hpp>
#include <quorate/service/detail/client/client_engine.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>

/// What the functions of `client` do once their completion token has made a handler.
namespace quorate::inline v1::service {

/// `answer_of`, which is looked up only when it is used: `M` need not have any query.
template <class M, class Query>
struct answer_type {
    using type = answer_of<M, Query>;
};

/// Decodes a result or an answer into the arguments of a handler.
template <class Value, errc IfMalformed>
struct reply_map {
    auto operator()(std::tuple<error_code&&, bytes_view&&> in) const {
        auto const& [why, bytes] = in;
        if constexpr (std::is_void_v<Value>) {
            return driver::with_code(why);
        } else {
            std::string text;
            // An exception would take the other calls of this batch with it.
            BOOST_TRY {
                Value value{};
                if (why || (machines::may_be_absent<Value> && bytes.empty()) ||
                    quorate::decode_value(bytes, value))
                    return driver::with_code(why, std::move(value));
                text = "the reply does not decode; build the client with the server's types";
            }
            BOOST_CATCH(...) { text = "decoding the reply threw: " + driver::what_was_thrown(); }
            BOOST_CATCH_END
            return driver::with_code(driver::as_error_code(IfMalformed, text), Value{});
        }
    }
};

/// The handler of a call's cancellation slot.
struct call_canceller {
    client_engine::pointer engine;
    call_id id = 0;

    void operator()(boost::asio::cancellation_type type) const {
        using kind = boost::asio::cancellation_type;
        if (type == kind::none) return;
        engine->cancel(id, (type & (kind::terminal | kind::partial)) == kind::none);
    }
};

/// The payload of a read that asks for the time.
struct no_query {};

/// Sends a command or a query, and completes with a `Value`. The server sends it as a `Stored`.
template <class Value, errc IfMalformed, class Stored = Value>
struct initiate_client_call : driver::initiation<client_engine> {
    client_call call;                 ///< without payload and deadline
    std::optional<duration> timeout;  ///< counts from the initiation

    template <class Handler, class Payload>
    void operator()(Handler&& handler, [[maybe_unused]] Payload const& payload) const {
        using map = driver::map_to<reply_map<Stored, IfMalformed>, Stored, Value>;
        using operation_type = driver::handler_operation<std::decay_t<Handler>, executor_type, map,
                                                         error_code, bytes_view>;
        codecs::encoding_buffer buffer;
        if constexpr (!std::is_same_v<Payload, no_query>)
            quorate::encode_value(buffer.out, payload);
        auto whole = call;
        whole.payload = buffer.out.view();
        auto slot = boost::asio::get_associated_cancellation_slot(handler);
        auto op = operation_type::make(std::forward<Handler>(handler), engine->executor(), {});
        auto* const id =
            slot.is_connected() ? &slot.assign(call_canceller{engine.share()}).id : nullptr;
        engine->begin(whole, timeout, std::move(op), id);
    }
};

struct initiate_client_close : driver::initiation<client_engine> {
    client_handle client = parent_client;

    template <class Handler>
    void operator()(Handler&& handler) const {
        engine->close(client, driver::make_operation<error_code>(std::forward<Handler>(handler),
                                                                 engine->executor()));
    }
};

}  // namespace quorate::inline v1::service

#endif
