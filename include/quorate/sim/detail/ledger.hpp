// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_LEDGER_HPP
#define QUORATE_SIM_DETAIL_LEDGER_HPP

#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/time_law.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/detail/time_stamps.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::sim {

/// Where a machine stands: the number of commands that it has applied, and a hash over them in
/// their order.
struct place {
    std::uint64_t count = 0;
    std::uint64_t chain = 0;

    place after(std::uint64_t command) const {
        return {count + 1, (chain ^ command) * 0x9E3779B97F4A7C15U + (chain >> 31U) + 1};
    }
    friend bool operator==(place const&, place const&) = default;
};

/// The number in an encoded command of a ledger, without decoding the rest.
inline std::uint64_t command_number(bytes_view payload) {
    reader in{payload};
    in.u8();  // the codec's version
    return in.u64();
}

/// A machine that keeps its data on `process::disk`, where it outlives the process. Only such a
/// machine runs as a `durable_machine`. A default-constructed one uses no disk, and has the data
/// with which the cluster begins. Once the process is dead, the machine must not change the disk.
/// In a fleet, `open_simulated` gets `replica_info::directory` if it accepts a second argument.
template <class M>
concept stored_machine = requires(M const& m, process& owner) {
    { M::open_simulated(owner) } -> std::same_as<M>;
    { m.has_data() } -> std::same_as<bool>;
};

/// A state machine under observation. Each command has a number, and each result also says behind
/// which commands it was applied. So every answer to a client names a place in the one history that
/// all nodes must share.
template <class Machine>
class ledger {
    using plain = machines::plain_form<Machine>;
    using own = machines::unwrapped_type<plain>;
    static constexpr bool is_durable = stored_machine<Machine> && durable_machine<plain>;
    static constexpr bool defers = machines::applies_in_two_steps<plain>;

public:
    static constexpr bool loads_in_place = in_place_machine<plain>;
    static constexpr std::uint64_t trial_load_bytes = machines::trial_load_bytes_default;
    static constexpr bool compares_states = machines::saves_canonically<own>;
    static constexpr std::size_t batch_max = [] {
        if constexpr (defers) return plain::batch_max;
        else return std::size_t{1};
    }();
    static constexpr bool says_nothing = std::is_void_v<typename plain::result>;

    struct command {
        std::uint64_t number = 0;  ///< not 0; unique, unless it is that of a time stamp
        typename Machine::command order;
    };
    struct result {
        place at;
        std::conditional_t<says_nothing, bool, typename plain::result> told{};
    };

    ledger() = default;
    /// `delays`: the world that delays the end of a deferred `apply`. `directory`: see
    /// `replica_info`.
    ledger(witness& oracle, process& owner, world* delays = nullptr,
           std::string const& directory = {})
        : machine_(open(owner, directory)), oracle_{&oracle}, owner_{&owner}, world_{delays} {}

    result apply(command&& c, entry_place const& at = {}) {
        count(c.number);
        if constexpr (says_nothing)
            return machines::apply(machine_, std::move(c.order), at), result{place_, true};
        else return {place_, machines::apply(machine_, std::move(c.order), at)};
    }
    /// The state changes now, but the place only with the results. So the oracles notice a node
    /// that reads or saves the machine in between.
    void begin_apply(std::span<command> commands, entry_place const& last,
                     machines::apply_signal::pointer& signal)
        requires defers
    {
        auto const orders = std::make_unique<typename Machine::command[]>(commands.size());
        batch_.clear();
        for (auto& c : commands) {
            orders[batch_.size()] = std::move(c.order);
            batch_.push_back(c.number);
        }
        machines::apply_signal::pointer applied;
        machine_.begin_apply({orders.get(), commands.size()}, last, applied);
        signal = new machines::apply_signal;
        auto finish = [done = turn_done{signal}, outcome = applied ? applied->wait() : failure{}] {
            done(outcome);
        };
        if (!world_ || world_->dice().chance(1, 4)) return finish();
        std::chrono::milliseconds const most{world_->dice().chance(1, 32) ? 100 : 2};
        world_->after(world_->dice().between(duration{}, most), owner_, std::move(finish));
    }
    result take_result(std::size_t i)
        requires defers
    {
        count(batch_[i]);
        [[maybe_unused]] auto value = machine_.take_result(i);
        if constexpr (says_nothing) return {place_, true};
        else return {place_, std::move(value)};
    }
    /// A machine under the same observation.
    ledger fresh() const
        requires(!loads_in_place)
    {
        if constexpr (stored_machine<Machine>)
            return {machines::renewal<plain>::of(machine_), *this};
        else return {plain{}, *this};
    }
    place at() const { return place_; }
    Machine const& machine() const { return machines::machine_in<Machine>(machine_); }
    plain const& plain_machine() const { return machine_; }

    void save(writer& out) const { save(place_, machine_, out); }
    /// It can be frozen if its machine can.
    auto freeze() const
        requires freezable_machine<plain>
    {
        struct frozen {
            place at;
            decltype(std::declval<plain const&>().freeze()) machine;
            void save(writer& out) const { ledger::save(at, machine, out); }
        };
        return frozen{place_, machine_.freeze()};
    }
    void load(reader& in) {
        place_.count = in.u64();
        place_.chain = in.u64();
        machine_.load(in);
    }
    /// Writes bytes that are equal for equal states.
    void save_comparable(writer& out) const {
        if constexpr (compares_states) save(out);
        else out.u64(place_.count);
        if constexpr (machines::has_state_digest<own>) out.u64(state_digest());
    }
    std::uint64_t state_digest() const
        requires machines::has_state_digest<own>
    {
        return machines::unwrapped(machine_).state_digest();
    }
    bool has_data() const {
        if constexpr (stored_machine<Machine>) return machine().has_data();
        else return place_.count != 0;
    }

    /// The machine does not store its place, so that follows from its position.
    machine_position position() const
        requires is_durable
    {
        auto const found = machine_.position();
        auto const& all = oracle_->committed_commands();
        for (auto i = static_cast<std::size_t>(place_.count);
             i < all.size() && oracle_->place_of(i).at.index <= found.at.index; ++i)
            place_ = place_.after(all[i]);
        return found;
    }
    void commit(machine_position const& to, std::uint64_t payload_bytes = 0)
        requires is_durable
    {
        machines::commit(machine_, to, payload_bytes);
    }
    std::uint64_t payload_bytes() const
        requires is_durable && requires(plain const& m) { m.payload_bytes(); }
    {
        return machine_.payload_bytes();
    }
    std::uint64_t sync_commits() const
        requires is_durable && syncing_machine<plain>
    {
        return machine_.sync_commits();
    }

private:
    ledger(plain&& empty, ledger const& origin)
        : machine_(std::move(empty)),
          oracle_{origin.oracle_},
          owner_{origin.owner_},
          world_{origin.world_} {}
    static plain open([[maybe_unused]] process& owner,
                      [[maybe_unused]] std::string const& directory) {
        if constexpr (requires { Machine::open_simulated(owner, directory); })
            return plain(Machine::open_simulated(owner, directory));
        else if constexpr (stored_machine<Machine>) return plain(Machine::open_simulated(owner));
        else return plain{};
    }
    void count(std::uint64_t number) {
        place_ = place_.after(number);
        if (owner_) owner_->cost_of_job += owner_->cost_per_command;
        if (oracle_ && owner_->is_observed()) oracle_->on_apply(owner_->node, place_.count, number);
    }
    template <class Saved>
    static void save(place const& at, Saved const& machine, writer& out) {
        out.u64(at.count);
        out.u64(at.chain);
        machine.save(out);
    }

    plain machine_{};
    mutable place place_;
    witness* oracle_ = nullptr;
    process* owner_ = nullptr;
    world* world_ = nullptr;
    std::vector<std::uint64_t> batch_;  ///< the numbers of a deferred `apply`
};

}  // namespace quorate::inline v1::sim

namespace quorate::inline v1::timing {

/// The stamp of a ledger is that of its machine, with a number that tells the oracles the time.
template <class Machine>
    requires access<machines::plain_form<Machine>>::is_timed
struct access<sim::ledger<Machine>> {
    using ledger = sim::ledger<Machine>;
    using plain = machines::plain_form<Machine>;

    static constexpr bool is_timed = true;
    static constexpr std::uint32_t level = 1;  ///< the command of a ledger is no variant
    static constexpr functions const* table() { return &bound_timekeeper<ledger>::table; }

    static constexpr bool marks_commands() { return access<plain>::marks_commands(); }
    static void write_stamp(writer& out, cluster_time now) {
        quorate::encode_value(out, typename ledger::command{sim::number_of_time_stamp(now),
                                                            testing::time_stamp<plain>(now)});
    }
    static std::optional<cluster_time> read_stamp(bytes_view command) {
        return sim::time_in(sim::command_number(command));
    }
    static machine_time status(ledger const& l) { return access<plain>::status(l.plain_machine()); }
    static bool is_urgent(typename ledger::command const& c) {
        return access<plain>::is_urgent(c.order);
    }
};

}  // namespace quorate::inline v1::timing

template <class Machine>
inline constexpr bool quorate::machines::embeds_machine<quorate::sim::ledger<Machine>> = true;

#endif
