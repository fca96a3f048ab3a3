// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_NODE_CALLS_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_NODE_CALLS_HPP

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// What clients can ask of a node, for any policies and state machine. Copying it allocates
/// nothing. Threads and lifetime are those of `node_handle`. An operation may be completed inside
/// the call that submits it.
class node_calls {
public:
    using condition_pointer = std::unique_ptr<driver::read_condition>;
    using change_callback = std::function<void(error_code, driver::applied_entries)>;
    /// Each takes the node's engine; make_calls.hpp has them.
    struct functions {
        std::uint64_t (*write)(void*, writer&, driver::write_operation);
        std::uint64_t (*read)(void*, driver::read_operation, condition_pointer);
        void (*cancel)(void*, std::uint64_t);
        log_position (*seen)(void*);
        std::function<void()> (*await_change)(void*, log_position, change_callback);
        std::uint32_t (*level)(void*) = nullptr;
    };

    node_calls() = default;
    /// `table` has static lifetime.
    node_calls(std::shared_ptr<void> engine, functions const& table)
        : engine_{std::move(engine)}, table_{&table} {}

    /// Equal for the same node, and different for any two nodes that exist at the same time.
    void const* identity() const { return engine_.get(); }

    /// These two return the id for `cancel`. `write` may leave the entry empty.
    std::uint64_t write(writer& entry, driver::write_operation op) const {
        return table_->write(engine_.get(), entry, std::move(op));
    }
    std::uint64_t read(driver::read_operation op, condition_pointer state) const {
        return table_->read(engine_.get(), std::move(op), std::move(state));
    }
    void cancel(std::uint64_t id) const { table_->cancel(engine_.get(), id); }
    log_position seen() const { return table_->seen(engine_.get()); }
    /// `node_status::level`.
    std::uint32_t level() const { return table_->level(engine_.get()); }
    /// `node::async_changes` with encoded commands, but a configuration also ends the wait, since
    /// an upgrade can change answers. It fails at a node that has lost its leader, and may report
    /// that nothing has changed. The returned function cancels the wait.
    std::function<void()> await_change(log_position after, change_callback done) const {
        return table_->await_change(engine_.get(), after, std::move(done));
    }

private:
    std::shared_ptr<void> engine_;
    functions const* table_ = nullptr;
};

/// The nodes of a port: a single one, or the replicas of a host.
struct served_nodes {
    /// Gets the node of a group, which must not outlive this function. Called on the port's strand.
    /// Errors: wrong_group, and not_running while the replica cannot take requests.
    std::function<failure(group_id, node_calls&)> find;
    std::optional<group_id> default_group{};  ///< for requests that name no group
    /// Only for a host. Calls back once the host's strand has responded, with the client address
    /// that the host has announced.
    std::function<void(std::function<void(std::string)>)> ping_host{};

    bool is_default(group_id group) const {
        return default_group && (!group || group == *default_group);
    }
};

}  // namespace quorate::inline v1::service

#endif
