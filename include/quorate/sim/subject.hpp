// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_SUBJECT_HPP
#define QUORATE_SIM_SUBJECT_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <optional>
#include <quorate/log_stores/wal.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/sim/detail/registers.hpp>
#include <quorate/sim/detail/workload.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::sim {

/// What runs in the simulated world. Derive, name what is yours, keep the rest:
///
///     struct my_subject : quorate::sim::default_subject {
///         using machine = my_machine;
///         using workload = my_workload;
///     };
///     auto report = quorate::sim::basic_simulation<my_subject>{seed}.run();
///
/// Unless `run_seeds` gets a quorum system, each run begins with a majority, or with the type's
/// `of(ids)`, for a random number of voters. A membership change leads either to the first system
/// with other nodes as its members, or to a majority of random voters. Your own type needs
/// `renamed` for the former, and `from_tree` for the latter. If it has neither, its voters never
/// change, and `describe` of the result's `sum` says so.
///
/// To choose the systems yourself, give the subject `static std::optional<quorum>
/// draw_system(sim::random&, std::vector<node_id> const& ids)`. It returns a system over `ids`, or
/// nothing to skip the change.
struct default_subject {
    using machine = registers;            ///< any state machine that can be made without arguments
    using workload = registers_workload;  ///< what clients ask of it (workload.hpp)
    using quorum = majority;
    using terms = sequential_terms;
    template <class Files>
    /// Over the simulated disk: Files is sim::files.
    using log_store = log_stores::wal<Files>;

    /// The system to which a membership change leads, or nothing to skip that change. If a subject
    /// has another `quorum` and keeps this function, `draw_next_system` decides instead.
    static std::optional<majority> draw_system(random&, std::vector<node_id> const& ids) {
        return majority::make(ids);
    }
};

/// Whether a subject says to which systems of its own kind its membership may change.
template <class S>
concept changing_subject = requires(random& dice, std::vector<node_id> const& ids) {
    { S::draw_system(dice, ids) } -> std::same_as<std::optional<typename S::quorum>>;
};

/// Whether a subject has a `draw_system` of its own, whose result converts to its quorum type.
template <class S, class Quorum>
concept draws_own_systems = requires(random& dice, std::vector<node_id> const& ids) {
    Quorum{*S::draw_system(dice, ids)};
    requires changing_subject<S> ||
                 !requires { requires& S::draw_system == &default_subject::draw_system; };
};

/// Says in plain words what a subject lacks.
template <class S>
consteval bool check_subject() {
    static_assert(check_state_machine<typename S::machine>());
    static_assert(std::default_initializable<typename S::machine>,
                  "subject: the machine must be default-constructible, because the simulator runs "
                  "its own copy");
    static_assert(workload_of<typename S::workload, typename S::machine>,
                  "subject: workload needs static command(sim::random&, std::uint64_t number, "
                  "std::size_t size) -> "
                  "machine::command");
    return true;
}

}  // namespace quorate::inline v1::sim

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
