// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_LEDGER_HPP
#define QUORATE_SIM_LEDGER_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/oracles.hpp>
#include <quorate/sim/time_law.hpp>
#include <quorate/sim/world.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/time_stamps.hpp>
#include <quorate/timing/access.hpp>
#include <type_traits>
#include <utility>
#include <variant>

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

/// A state machine under observation. Each command has a number, and each result also says behind
/// which commands it was applied. So every answer to a client names a place in the one history that
/// all nodes must share.
template <class Machine>
class ledger {
    using plain = machines::plain_form<Machine>;

public:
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
    ledger(witness& oracle, process& owner) : oracle_{&oracle}, owner_{&owner} {}

    result apply(command&& c, entry_place const& at = {}) {
        place_ = place_.after(c.number);
        if (oracle_ && !owner_->dead) oracle_->on_apply(owner_->node, place_.count, c.number);
        if constexpr (says_nothing)
            return machines::apply(machine_, std::move(c.order), at), result{place_, true};
        else return {place_, machines::apply(machine_, std::move(c.order), at)};
    }
    /// A machine under the same observation.
    ledger fresh() const { return oracle_ ? ledger{*oracle_, *owner_} : ledger{}; }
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

private:
    template <class Saved>
    static void save(place const& at, Saved const& machine, writer& out) {
        out.u64(at.count);
        out.u64(at.chain);
        machine.save(out);
    }

    plain machine_{};
    place place_;
    witness* oracle_ = nullptr;
    process* owner_ = nullptr;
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
        encode_value(out, typename ledger::command{sim::number_of_time_stamp(now),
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
