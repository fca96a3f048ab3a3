// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_REPLICA_NODE_HPP
#define QUORATE_HOSTING_DETAIL_REPLICA_NODE_HPP

#include <boost/throw_exception.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/hosting/detail/hosted_policies.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/node.hpp>
#include <quorate/node/status.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <stdexcept>
#include <utility>

/// Hides the type of the state machine from a host's engine. The indirect calls happen only when a
/// replica starts.
namespace quorate::inline v1::hosting {

/// Makes the state machine of a group, or declines the group.
template <class Machine>
using machine_maker = std::function<std::optional<Machine>(group_id)>;
/// The same for a machine that needs a directory.
template <class Machine>
using replica_machine_maker = std::function<std::optional<Machine>(replica_info const&)>;

/// The node of a replica, without the type of its state machine. Like a `node`, it stops when it is
/// destroyed. Any thread may use it.
template <class Policies>
class replica_node {
public:
    using engine_type = driver::engine<hosted_policies<Policies>>;

    replica_node(replica_node const&) = delete;
    replica_node& operator=(replica_node const&) = delete;

    typename engine_type::pointer engine() const { return engine_; }
    node_status status() const { return engine_->status(); }

protected:
    explicit replica_node(engine_type& engine) : engine_{&engine} {}
    ~replica_node() = default;

private:
    engine_type* engine_;  ///< the derived class owns it
};

/// The state machine of a node that is about to be made.
using prepared_machine = std::shared_ptr<driver::hosted_machine>;

/// All that a host's engine needs of the state machine's type.
template <class Policies>
struct replica_maker {
    /// Calls the program's `machine_maker`. The result is empty if that declines the group.
    std::function<prepared_machine(replica_info const&)> prepare;
    /// Makes the node that owns a new engine.
    std::shared_ptr<replica_node<Policies>> (*adopt)(
        typename replica_node<Policies>::engine_type::pointer);
    bool is_durable;                       ///< see `durable_machine`
    driver::machine_traits const* traits;  ///< has static storage duration
};

/// A `replica_node` with its type. The static functions hide that type, and restore it.
template <class Machine, class Policies>
class replica_of : public replica_node<Policies> {
    using base = replica_node<Policies>;
    static_assert(!in_place_machine<Machine> &&
                      !machines::applies_in_two_steps<machines::plain_form<Machine>>,
                  "host: a state machine that loads in place or takes a turn_done needs a "
                  "quorate::node of its own");

public:
    using node_type = node<Machine, hosted_policies<Policies>>;

    explicit replica_of(node_type n) : base{*driver::engine_access::of(n)}, node_{std::move(n)} {}

    static replica_maker<Policies> maker(machine_maker<Machine> make) {
        return maker_with_info(
            [make = std::move(make)](replica_info const& r) { return make(r.group); });
    }
    static replica_maker<Policies> maker_with_info(replica_machine_maker<Machine> make) {
        auto prepare = [shared = std::make_shared<replica_machine_maker<Machine> const>(
                            std::move(make))](replica_info const& r) -> prepared_machine {
            auto first = make_on_heap(*shared, r);
            if (!*first) return {};
            return std::make_shared<driver::hosted_machine>(
                driver::hosted_machine::host_from<Machine>(
                    machine_factory{shared, r.group, std::move(first)}));
        };
        static constexpr driver::machine_traits traits = driver::traits_of<Machine>();
        return {std::move(prepare), &adopt, durable_machine<Machine>, &traits};
    }
    /// The result shares the ownership of `replica`. Precondition: `replica` is null or of this
    /// class.
    static std::shared_ptr<node_type> node_in(std::shared_ptr<base> replica) {
        if (!replica) return nullptr;
        auto& typed = static_cast<replica_of&>(*replica).node_;
        return {std::move(replica), &typed};
    }

private:
    /// A node's factory: first the machine that the host has made, then one for each snapshot.
    /// A durable machine makes those itself, so they need no directory.
    struct machine_factory {
        std::shared_ptr<replica_machine_maker<Machine> const> make;
        group_id group;
        std::shared_ptr<std::optional<Machine>> first;

        Machine operator()() {
            auto const machine = first ? std::exchange(first, {}) : make_on_heap(*make, {group});
            if (!*machine)
                boost::throw_exception(
                    std::runtime_error{"the program declined to run this group"});
            return std::move(**machine);
        }
    };

    /// `std::make_shared` would take the machine through the stack.
    static std::shared_ptr<std::optional<Machine>> make_on_heap(
        replica_machine_maker<Machine> const& make, replica_info const& r) {
        return std::shared_ptr<std::optional<Machine>>{new std::optional<Machine>(make(r))};
    }

    static std::shared_ptr<base> adopt(typename base::engine_type::pointer engine) {
        return std::make_shared<replica_of>(
            driver::engine_access::adopt<node_type>(std::move(engine)));
    }

    node_type node_;
};

}  // namespace quorate::inline v1::hosting

#endif
