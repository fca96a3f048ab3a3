// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVE_HPP
#define QUORATE_SERVE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <memory>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/right.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <quorate/service/detail/process/served_program.hpp>
#include <quorate/service/process/serve_options.hpp>
#include <type_traits>
#include <utility>

// The process, for any state machine. A program may compile it in one file (service/serve_src.hpp).
#ifndef QUORATE_SEPARATE_SERVE
#include <quorate/service/detail/process/serve_main.hpp>
#endif
// A program has one `main`, so this file may be the one that compiles Boost.JSON.
#if !defined(QUORATE_SEPARATE_SERVICE) && !defined(QUORATE_SEPARATE_JSON)
#include <boost/json/src.hpp>
#endif

namespace quorate::inline v1::service {

/// `make(process_options)` gives the last argument of the node's constructor.
template <class M, class Choice, class Make>
int serve_with(int argc, char** argv, serve_options<M, Choice> o, Make make) {
    using policies = typename serve_options<M, Choice>::policies;
    auto const make_node = [&](typename policies::executor const& executor,
                               node_options<policies> options, process_options const& flags) {
        auto const n = std::make_shared<typename serve_options<M, Choice>::node_type>(
            executor, std::move(options), make(flags));
        if (o.use_node) o.use_node(*n);
        return any_node<policies>{n, driver::engine_access::of(*n)};
    };
    auto const make_machine = [&](process_options const& flags) {
        if constexpr (std::same_as<decltype(make(flags)), sessions<M>>)
            return driver::hosted_machine::host_given<sessions<M>>(make(flags));
        else return driver::hosted_machine::host_from<sessions<M>>(make(flags));
    };
    return service::serve_main<policies>(
        argc, argv,
        {std::move(o.name), std::move(o.summary), std::move(o.flags), std::move(o.configure),
         std::move(o.first_quorum), service::table_of<sessions<M>>(),
         backups::state_versions::of<sessions<M>>(), make_node, make_machine, std::move(o.version),
         std::move(o.rule)});
}

}  // namespace quorate::inline v1::service

namespace quorate::inline v1 {

/// Runs the state machine `M` as one server of a replicated, durable service (doc/serve.md):
///
///     int main(int argc, char** argv) { return quorate::serve<stock>(argc, argv); }
///
/// It reads the flags that `--help` lists, runs a `node<sessions<M>>` with a `server`, and returns
/// the exit code after SIGINT or SIGTERM: 0, 1 if the server could not run, 2 for wrong flags. With
/// `--rehearse`, `--restore`, `--salvage` or `--recover-lost-quorum` it does that instead. It owns
/// the process: it takes over signals, starts three threads for the disk, and notifies systemd.
/// Call it once, from `main`.
///
/// `Choice` is `serve_policies`, a type derived from it, or `with_tls` (serve_tls.hpp).
///
/// Link `quorate::serve`, or nothing: then this header compiles Boost.JSON, unless the macro
/// QUORATE_SEPARATE_JSON says that the program gets it elsewhere.
template <class M, class Choice = serve_policies>
int serve(int argc, char** argv, serve_options<M, Choice> options = {}) {
    static_assert(std::default_initializable<M>,
                  "serve: this state machine has no default constructor; pass a machine, or a "
                  "function that makes one, as the third argument");
    return service::serve_with(argc, argv, std::move(options),
                               [](auto const&) { return [] { return sessions<M>{}; }; });
}

/// Uses `machine` as the initial state; see the constructors of `node`.
template <class M, class Choice = serve_policies, std::same_as<M> Machine>
int serve(int argc, char** argv, Machine machine, serve_options<M, Choice> options = {}) {
    return service::serve_with(argc, argv, std::move(options), [&](auto const&) {
        return sessions<M>{std::in_place, [&] { return std::move(machine); }};
    });
}

/// Gets its state machines from `factory(service::process_options const&)`, which sees the flags,
/// such as the data `directory`. It is called as the constructor of `node` with a factory
/// describes, so for a durable machine once. With `--rehearse`, `--restore` and `--salvage`,
/// `directory` is a temporary one.
template <class M, class Choice = serve_policies, class Factory>
    requires std::is_invocable_r_v<M, Factory const&, service::process_options const&>
int serve(int argc, char** argv, Factory factory, serve_options<M, Choice> options = {}) {
    auto const make = [&factory](service::process_options const& flags) {
        return [&factory, flags] {
            return sessions<M>{std::in_place, [&]() -> M { return std::as_const(factory)(flags); }};
        };
    };
    return service::serve_with(argc, argv, std::move(options), make);
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
