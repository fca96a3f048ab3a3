// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_SIMULATED_DATABASE_HPP
#define QUORATE_TEST_SIM_SIMULATED_DATABASE_HPP

#include <cstdint>
#include <map>
#include <quorate/sim/detail/files.hpp>
#include <quorate/sim/detail/ledger.hpp>
#include <quorate/state_machine.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace database_test {

using namespace quorate;

struct state {
    machine_position at;
    sim::place place;
};

/// The databases of one host, which outlive its processes.
struct storage {
    enum class step : std::uint8_t { none, commit, load, before_sync, after_sync, save };

    /// Each database returns to its last sync, or to any later commit.
    void lose_power(sim::random& dice) {
        for (auto& [directory, all] : commits)
            all = {all[dice.chance(1, 2) ? 0 : dice.below(all.size())]};
    }

    std::map<std::string, std::vector<state>> commits;  ///< by directory, from the last sync on
    step crashes_at = step::none;
    bool fails_next_sync = false;
    std::uint64_t interrupted_loads = 0;
};

/// A `syncing_machine` that guarantees no more than its contract, and reports to the oracles.
class database {
    using step = storage::step;

public:
    struct command {
        std::uint64_t number = 0;
        std::string filler;
    };
    using result = void;

    database(storage& all, std::string const& directory, sim::witness& oracle, sim::process& owner)
        : storage_{&all},
          commits_{&all.commits.try_emplace(directory, 1).first->second},
          oracle_{&oracle},
          owner_{&owner},
          committed_{commits_->back()},
          place_{committed_.place} {
        if (owner.dead) return;
        // An empty file shows whether the host has deleted the directory.
        if (committed_.at.at.index && !owner.disk->names().contains(directory + "/file"))
            oracle.fail_at(owner.node, "has deleted the database of a replica");
        owner.disk->make_directory(directory);
        owner.disk->open_or_create(directory + "/file");
        owner.disk->sync_directory(directory);
    }
    database fresh() const {
        auto empty = *this;
        empty.committed_ = {};
        empty.place_ = {};
        return empty;
    }

    void apply(command const& c) {
        place_ = place_.after(c.number);
        if (!owner_->dead) oracle_->on_apply(owner_->node, place_.count, c.number);
    }
    sim::place place() const { return place_; }

    machine_position position() const { return committed_.at; }
    void commit(machine_position const& p) {
        committed_ = {p, place_};
        if (!owner_->dead) commits_->push_back(committed_);
        reach(std::exchange(is_loaded_, false) ? step::load : step::commit);
    }
    std::uint64_t sync_commits() const {
        if (!committed_.at.at.index) oracle_->fail_at(owner_->node, "syncs before any commit");
        if (std::exchange(storage_->fails_next_sync, false)) throw std::runtime_error{sync_error};
        reach(step::before_sync);
        if (!owner_->dead) *commits_ = {committed_};
        reach(step::after_sync);
        return filler_bytes;
    }

    struct frozen {
        sim::place place;
        void save(writer& out) const {
            encode(out, place);
            out.text(std::string(filler_bytes, 'x'));
        }
    };
    frozen freeze() const {
        reach(step::save);
        return {place_};
    }
    void save(writer& out) const { freeze().save(out); }
    void load(reader& in) {
        decode(in, place_);
        is_loaded_ = in.text().size() == filler_bytes;
    }

    static constexpr char const* sync_error = "the database cannot sync";

private:
    static constexpr std::size_t filler_bytes = 3000;  ///< several chunks

    void reach(step now) const {
        if (owner_->dead || storage_->crashes_at != now) return;
        storage_->crashes_at = step::none;
        if (now == step::load) ++storage_->interrupted_loads;
        owner_->dead = true;
    }

    storage* storage_;
    std::vector<state>* commits_;
    sim::witness* oracle_;
    sim::process* owner_;
    state committed_;
    sim::place place_;
    bool is_loaded_ = false;
};

}  // namespace database_test

#endif
