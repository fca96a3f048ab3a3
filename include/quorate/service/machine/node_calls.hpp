// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_NODE_CALLS_HPP
#define QUORATE_SERVICE_MACHINE_NODE_CALLS_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/driver/calls/engine.hpp>
#include <quorate/driver/calls/operation.hpp>
#include <quorate/driver/calls/requests.hpp>
#include <quorate/error_category.hpp>
#include <quorate/service/admin/make_handle.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// What clients can ask of a node, for any policies and state machine. Threads and lifetime are
/// those of `node_handle`. An operation may be completed inside the call that submits it.
struct node_calls {
    /// These return the id for `cancel`.
    std::function<std::uint64_t(bytes_view, driver::write_operation)> write;
    std::function<std::uint64_t(driver::read_operation, std::unique_ptr<driver::read_condition>)>
        read;
    std::function<void(std::uint64_t)> cancel;
    std::function<log_position()> seen;
    /// `node::async_changes` with a confirmation after a second, without the commands. The function
    /// that it returns cancels the wait.
    std::function<callback<>(log_position, callback<error_code, log_position>)> await_change;
};

template <class Policies>
node_calls make_calls(boost::intrusive_ptr<driver::engine<Policies>> const& engine) {
    node_calls c;
    c.write = [engine](bytes_view entry, driver::write_operation op) {
        auto const id = engine->next_id();
        engine->submit(entry, std::move(op), id);
        return id;
    };
    c.read = [engine](driver::read_operation op, std::unique_ptr<driver::read_condition> state) {
        auto const id = engine->next_id();
        engine->submit({std::move(op), id, {}, std::move(state)});
        return id;
    };
    c.cancel = [engine](std::uint64_t id) { engine->cancel({id, false}); };
    c.seen = [engine] { return engine->seen(); };
    c.await_change = [engine](log_position after,
                              callback<error_code, log_position> done) -> callback<> {
        auto ended = [done = std::move(done)](error_code ec,
                                              driver::applied_entries const& applied = {}) {
            done(ec, applied.upto);
        };
        if (refuse_if_stopped(engine, ended)) return [] {};
        driver::requests::changes request{after};
        request.confirm_after = std::chrono::seconds{1};
        auto const id = request.id = engine->next_id();
        request.op = driver::make_operation<error_code, driver::applied_entries>(
            std::move(ended), engine->executor());
        engine->ask(std::move(request));
        return [engine, id] { engine->cancel_request({id, false}); };
    };
    return c;
}

}  // namespace quorate::inline v1::service

#endif
