// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_INITIATIONS_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_INITIATIONS_HPP

#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/decodable.hpp>
#include <quorate/codecs/detail/encoding_buffer.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/error_category.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/node/changes.hpp>
#include <quorate/node/office.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/types.hpp>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

/// What the async functions do once their completion token has made a handler.
namespace quorate::inline v1::driver {

/// Leads from an initiation to the engine. A copy owns a share of it: a deferred token keeps one,
/// and uses it perhaps when the node's handle is gone. Mostly there is no copy, and the shares need
/// not be counted for each call.
template <class Engine>
class engine_link {
public:
    engine_link(boost::intrusive_ptr<Engine> const& engine) : engine_{engine.get()} {}
    engine_link(engine_link const& other) : engine_{other.engine_}, share_{other.share()} {}
    engine_link& operator=(engine_link const& other) {
        share_ = other.share();
        engine_ = other.engine_;
        return *this;
    }

    Engine* operator->() const { return engine_; }
    /// intrusive_ptr would test for null, and g++ -O3 then warns of a null `engine_` elsewhere.
    boost::intrusive_ptr<Engine> share() const {
        intrusive_ptr_add_ref(engine_);
        return boost::intrusive_ptr<Engine>{engine_, false};
    }

private:
    Engine* engine_;
    boost::intrusive_ptr<Engine> share_;
};

/// The base of every initiation. Tokens such as `asio::cancel_after` ask an initiation for the
/// executor on which their timer runs.
template <class Engine>
struct initiation {
    using executor_type = typename Engine::executor_type;
    executor_type get_executor() const noexcept { return engine->executor(); }

    engine_link<Engine> engine;
};

/// Begins an operation as boost::asio::async_initiate does. If the token cannot be used, the
/// compiler says so in one sentence, and not in a page about Asio.
template <class Token, class Signature, class Initiation, class... Args>
auto initiate(Initiation begin, Token& token, Args&&... args) {
    constexpr bool fits = requires {
        boost::asio::async_initiate<Token, Signature>(std::move(begin), token,
                                                      std::forward<Args>(args)...);
    };
    static_assert(fits,
                  "node: this handler or token does not match the call's completion signature, "
                  "which the compiler shows here as void(error_code, ...)");
    if constexpr (fits)
        return boost::asio::async_initiate<Token, Signature>(std::move(begin), token,
                                                             std::forward<Args>(args)...);
}

/// More than half of these members. If they are no members for a quorum system, it is empty, and
/// `bootstrap_plan::check` says what is wrong with them.
template <class Quorum>
Quorum majority_of(std::vector<first_member> const& members) {
    static_assert(std::constructible_from<Quorum, majority>,
                  "async_start, async_bootstrap: this node's quorum type cannot hold a majority; "
                  "pass a quorum "
                  "system after the list of members");
    std::vector<node_id> ids;
    for (auto const& m : members)
        if (!m.spare) ids.push_back(m.id);
    if constexpr (std::constructible_from<Quorum, majority>)
        return Quorum{majority::make(ids).value_or(majority{})};
    else return {};
}

template <class Result>
struct propose_signature {
    using type = void(error_code, Result);
};
template <>
struct propose_signature<void> {
    using type = void(error_code);
};

/// Asks the machine. The query may also take the machine's position, or the estimated time.
template <class Machine, class Query>
decltype(auto) ask(Query& query, Machine const& machine, asked_machine const& asked) {
    static_assert(std::invocable<Query&, Machine const&> ||
                      std::invocable<Query&, Machine const&, log_index> ||
                      std::invocable<Query&, Machine const&, log_position const&> ||
                      std::invocable<Query&, Machine const&, cluster_time>,
                  "async_read: the query must take the state machine as Machine const&; to change "
                  "the state, pass a command to async_propose");
    if constexpr (std::invocable<Query&, Machine const&>) return query(machine);
    else if constexpr (std::invocable<Query&, Machine const&, log_index>)
        return query(machine, asked.applied.at);
    else if constexpr (std::invocable<Query&, Machine const&, log_position const&>)
        return query(machine, asked.applied);
    else return query(machine, asked.now);
}

/// Whether `T` is a view, pointer, iterator or reference, or a standard container of these. The
/// fields of a struct are not examined, because most structs cannot be.
template <class T>
constexpr bool holds_view() {
    if constexpr (std::is_void_v<T>) return false;
    else if constexpr (codecs::view_type<T> || std::input_iterator<T> ||
                       !std::same_as<std::unwrap_reference_t<T>, std::remove_reference_t<T>>)
        return true;
    else if constexpr (std::is_aggregate_v<T>) return false;
    else if constexpr (codecs::shape<T>::is == codecs::kind::none) return std::ranges::view<T>;
    else
        return []<class... Part>(codecs::type_list<Part...>) {
            return (driver::holds_view<std::remove_cv_t<Part>>() || ...);
        }(typename codecs::shape<T>::parts{});
}

template <class Machine, class Query>
struct read_signature {
    using value = std::decay_t<decltype(driver::ask<Machine>(std::declval<Query&>(),
                                                             std::declval<Machine const&>(), {}))>;
    static_assert(
        !driver::holds_view<value>(),
        "async_read: the query returns a view, pointer or iterator, but the state changes "
        "before the handler runs; return a type that owns its data, such as std::string");
    static_assert(std::is_void_v<value> || std::default_initializable<value>,
                  "async_read: the query's result must be default-initializable, because a failed "
                  "read passes a default value");
    using type = typename propose_signature<value>::type;
};

/// Lets the handler's cancellation slot call `engine->*End`. The slot knows the operation by
/// its number and not by a pointer, since the operation may be over when the slot is used. Gives
/// that number, which is 0 if nobody can cancel the operation.
template <auto End, class Handler, class Engine>
std::uint64_t connect_cancellation(Handler const& handler, engine_link<Engine> const& engine) {
    auto slot = boost::asio::get_associated_cancellation_slot(handler);
    if (!slot.is_connected()) return 0;
    auto const id = engine->next_id();
    slot.assign([engine = engine.share(), id](boost::asio::cancellation_type type) {
        using kind = boost::asio::cancellation_type;
        if (type == kind::none) return;
        bool const total = (type & (kind::terminal | kind::partial)) == kind::none;
        (engine.get()->*End)(cancellation{id, total});
    });
    return id;
}

/// The arguments of a handler. Success is written anew and not copied: to read an error code that
/// was just written stalls the processor, and this runs for each write and read.
template <class... Values>
std::tuple<error_code, Values...> with_code(error_code const& why, Values... values) {
    static constexpr error_code success{};
    return {why ? why : success, std::move(values)...};
}

/// Runs the query where entries are applied, and turns its result into the handler's arguments.
/// A query that throws ends the read with machine_failed.
template <class Engine, class Machine, class Query>
struct query_map {
    using value = typename read_signature<Machine, Query>::value;
    Query query;

    auto operator()(std::tuple<error_code&&, void const*&&> in) {
        error_code& why = std::get<0>(in);
        void const* const given = std::get<1>(in);
        auto const answer = [&]() -> decltype(auto) {
            auto const& asked = *static_cast<asked_machine const*>(given);
            // The admin port's backup does not know the machine's type, and names std::byte.
            if constexpr (std::same_as<Machine, std::byte>) {
                return driver::ask(query, *static_cast<Machine const*>(asked.machine), asked);
            } else {
                using plain_type = machines::plain_form<Machine>;
                auto const& plain = *static_cast<plain_type const*>(asked.machine);
                return driver::ask(query, machines::machine_in<Machine>(plain), asked);
            }
        };
        if constexpr (std::is_void_v<value>) {
            BOOST_TRY {
                if (!why) answer();
            }
            BOOST_CATCH(...) { why = Engine::query_threw(what_was_thrown()); }
            BOOST_CATCH_END
            return driver::with_code(why);
        } else {
            value out{};
            BOOST_TRY {
                if (!why) out = answer();
            }
            BOOST_CATCH(...) { why = Engine::query_threw(what_was_thrown()); }
            BOOST_CATCH_END
            return driver::with_code(why, std::move(out));
        }
    }
};

/// Turns the outcome of a write into the handler's arguments.
template <class Result>
struct result_map {
    auto operator()(std::tuple<error_code&&, write_result&&> in) const {
        auto const& [why, given] = in;
        if constexpr (std::is_void_v<Result>) {
            return driver::with_code(why);
        } else {
            Result value = given.value ? std::move(*static_cast<Result*>(given.value)) : Result{};
            // The leader may have the program before a wrapper, with a result that is void.
            if constexpr (machines::may_be_absent<Result>)
                if (!why && !given.value && given.encoded.empty())
                    return driver::with_code(why, Result{});
            // The write was applied elsewhere, but its result does not decode. So what it gave is
            // not known here.
            if (!why && !given.value && !quorate::decode_value(given.encoded, value))
                return driver::with_code(errc::outcome_unknown, Result{});
            return driver::with_code(why, std::move(value));
        }
    }
};

/// Calls `Map`, and converts the result to the type that the caller expects. That fails only for a
/// result of an earlier program, whose `apply` could return more alternatives.
template <class Map, class Wanted>
struct converting_map {
    template <class In>
    auto operator()(In in) const {
        auto given = Map{}(std::move(in));
        if constexpr (std::is_void_v<Wanted>) {
            return driver::with_code(std::get<0>(given));
        } else {
            Wanted value{};
            if (std::get<0>(given) || machines::convert_result(std::get<1>(given), value))
                return driver::with_code(std::get<0>(given), std::move(value));
            return driver::with_code(errc::outcome_unknown, Wanted{});
        }
    }
};
/// `Map` gives a `Stored`.
template <class Map, class Stored, class Wanted>
using map_to = std::conditional_t<std::same_as<Stored, Wanted>, Map, converting_map<Map, Wanted>>;

template <class Engine, class Machine, class Result = proposal_result<Machine>>
struct initiate_propose : initiation<Engine> {
    using initiation<Engine>::engine;

    template <class Handler>
    void operator()(Handler&& handler, typename Machine::command const& command) const {
        using stored = typename machines::plain_form<Machine>::result;
        using operation_type =
            handler_operation<std::decay_t<Handler>, typename Engine::executor_type,
                              map_to<result_map<stored>, stored, Result>, error_code, write_result>;
        auto const id = connect_cancellation<&Engine::cancel>(handler, engine);
        auto op = operation_type::make(std::forward<Handler>(handler), engine->executor(), {});
        if (auto const admitted = machines::is_admissible<Machine>(command); !admitted) {
            if constexpr (std::same_as<decltype(admitted), admission const>)
                return complete(op, admitted.error(), write_result{});
            else return complete(op, errc::command_refused, write_result{});
        }
        codecs::encoding_buffer buffer;
        quorate::encode_value(buffer.out, command);
        // (rule: only-decodable-commands)
        if (!codecs::decodes_again(command, buffer.out.view()))
            return complete(op, errc::command_not_decodable, write_result{});
        engine->submit(buffer.out, std::move(op), id);
    }
};

template <class Engine, class Machine>
struct initiate_read : initiation<Engine> {
    using initiation<Engine>::engine;

    template <class Handler, class Query>
    void operator()(Handler&& handler, Query query, std::unique_ptr<read_condition> condition = {},
                    bool is_for_backup = false) const {
        using handler_type = std::decay_t<Handler>;
        using operation_type =
            handler_operation<handler_type, typename Engine::executor_type,
                              query_map<Engine, Machine, Query>, error_code, void const*>;
        auto const id = connect_cancellation<&Engine::cancel>(handler, engine);
        auto op = operation_type::make(std::forward<Handler>(handler), engine->executor(),
                                       {std::move(query)});
        engine->submit({std::move(op), id, {}, std::move(condition), is_for_backup});
    }
};

/// Decodes what a node has applied. Runs where the handler's values are made, on the node's strand.
template <class Machine>
struct changes_map {
    static constexpr bool is_request = true;
    auto operator()(std::tuple<error_code, applied_entries> in) const {
        auto& [why, given] = in;
        changes<Machine> out{given.upto, {}};
        for (auto const& run : given.runs)
            for_each_entry(run, [&](entry_view const& e) {
                if (e.header.kind == entry_kind::configuration)
                    given.era = membership::era_of(e.payload);
                if (e.header.kind != entry_kind::command) return;
                auto const level =
                    given.era.level != 0
                        ? levels::for_machine(given.era.level, innermost<Machine>::wrappers)
                        : level_at_first<Machine>();
                out.commands.push_back({{given.era.cluster, e.header.id()}, level, {}});
                // It was applied, so it can be read.
                static_cast<void>(quorate::decode_value(e.payload, out.commands.back().what));
            });
        return std::tuple{as_error_code(why), std::move(out)};
    }
};

/// Turns the status of a leader into its `office`.
struct office_map {
    static constexpr bool is_request = true;
    auto operator()(auto const& in) const {
        auto const& [why, s] = in;
        return std::tuple{why, why ? office{} : office{s.term, {s.cluster, s.office_began}}};
    }
};

/// Asks the engine for what `Request` is (requests.hpp); `args` are what it begins with. `Map`
/// turns the engine's answer into the handler's arguments.
template <class Engine, class Request, class Map = pass_through>
struct initiate_request : initiation<Engine> {
    using initiation<Engine>::engine;

    template <class Handler, class... Args>
    void operator()(Handler&& handler, Args... args) const {
        Request request{std::move(args)...};
        request.id = connect_cancellation<&Engine::cancel_request>(handler, engine);
        wait_with(request.op, std::forward<Handler>(handler));
        engine->ask(std::move(request));
    }

private:
    template <class... Values, class Handler>
    void wait_with(operation_ptr<Values...>& op, Handler&& handler) const {
        using operation_type = handler_operation<std::decay_t<Handler>,
                                                 typename Engine::executor_type, Map, Values...>;
        op = operation_type::make(std::forward<Handler>(handler), engine->executor(), {});
    }
};

}  // namespace quorate::inline v1::driver

#endif
