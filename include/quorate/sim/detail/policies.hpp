// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_POLICIES_HPP
#define QUORATE_SIM_DETAIL_POLICIES_HPP

#include <cstdint>
#include <optional>
#include <quorate/membership/configuration.hpp>
#include <quorate/observer.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/dual.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/clock.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/sim/detail/executor.hpp>
#include <quorate/sim/detail/files.hpp>
#include <quorate/sim/detail/ledger.hpp>
#include <quorate/sim/detail/observed_store.hpp>
#include <quorate/sim/detail/sync_event.hpp>
#include <quorate/sim/detail/transport.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/snapshot_stores/files.hpp>

namespace quorate::inline v1::sim {

/// The randomness of a node, which comes from the world's.
struct entropy {
    random dice{0};
    std::uint64_t operator()() { return dice(); }
};

/// Snapshots in chunks so small that even the state of a test has several.
struct snapshots : snapshot_stores::files<files> {
    using snapshot_stores::files<sim::files>::files;
    static constexpr std::uint32_t chunk_bytes = 512;
};

/// Counts what nodes tell of their snapshots.
struct observer {
    snapshot_counts* counts = nullptr;
    void on(events::snapshot_made const&) { counts->made += 1; }
    void on(events::snapshot_installed const&) { counts->installed += 1; }
    void on(events::states_differ const& e) { counts->difference = e.text; }
};

/// What the oracles read in the entries of a log.
template <class Quorum, class Terms>
struct entries_of {
    static std::uint64_t number_of(bytes_view payload) { return command_number(payload); }
    static std::optional<known_configuration> configuration_of(bytes_view payload) {
        auto const c = membership::decode_configuration<quorums::completed<Quorum, Terms>>(
            payload, Terms::name);
        return c ? std::optional{known_of(*c)} : std::nullopt;
    }
};

/// The parts of a node in the simulated world. Core, driver and log store are the code that users
/// run. The machine is none of them: so subjects that decide alike share what is compiled.
template <class Quorum, class Terms, class Store>
struct policies_of {
    using executor = sim::executor;
    using blocking_executor = sim::executor;
    using quorum = Quorum;
    using terms = Terms;
    using files = sim::files;
    using log_store = observed_store<Store, entries_of<Quorum, Terms>>;
    using snapshot_store = sim::snapshots;
    using transport = sim::transport;
    using clock = sim::clock;
    using entropy = sim::entropy;
    using observer = sim::observer;
    /// `observed_store` does not show its file policy, and a simulated disk has no secrets.
    static constexpr bool separate_file_policies = true;
};
template <class Subject>
using policies = policies_of<typename Subject::quorum, typename Subject::terms,
                             typename Subject::template log_store<files>>;

}  // namespace quorate::inline v1::sim

#endif
