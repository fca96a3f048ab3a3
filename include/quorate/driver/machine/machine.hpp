// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_MACHINE_MACHINE_HPP
#define QUORATE_DRIVER_MACHINE_MACHINE_HPP

#include <cassert>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/machine/applier.hpp>
#include <quorate/driver/machine/machine_state.hpp>
#include <quorate/driver/machine/machine_traits.hpp>
#include <quorate/driver/machine/witness_turn.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::driver {

/// What `freeze` of a machine gives; without `freeze` the machine itself is saved.
template <class Machine>
struct frozen_state {
    void take(Machine const&) {}
    Machine const& of(Machine const& live) const { return live; }
    void drop() {}
};
template <freezable_machine Machine>
struct frozen_state<Machine> {
    void take(Machine const& live) { value.emplace(live.freeze()); }
    auto const& of(Machine const&) const { return *value; }
    void drop() { value.reset(); }

    std::optional<std::remove_cvref_t<decltype(std::declval<Machine const&>().freeze())>> value;
};

/// The factory of a node that was given none.
template <class Machine>
class renewing_factory {
public:
    explicit renewing_factory(Machine const& initial)
        : origin_{new Machine(renewal::of(initial))} {}
    Machine operator()() const { return renewal::of(*origin_); }

private:
    using renewal = machines::renewal<Machine>;

    std::unique_ptr<Machine> origin_;  // never at work, so any thread may ask it for another one
};

/// A machine at work; beside it what is saved of it, and the machine that a snapshot is loaded
/// into. The two of them are touched where blocking jobs run.
template <class Machine, class Factory>
class machine_room {
public:
    /// If the factory's machines lack the settings of this one, an upgrade does not replace it.
    machine_room(Machine m, Factory factory, bool loses_settings = false)
        : factory_(std::move(factory)),
          at_work_{std::move(m), {this, loses_settings ? nullptr : &renew_in_place}} {}

    applier<Machine>& at_work() { return at_work_; }
    /// The node has this store. Gives of what the machine has the state, if it keeps that itself.
    machine_position open(incarnation store) {
        at_work_.belongs_to(store);
        if constexpr (durable_machine<Machine>) return at_work_.machine().position();
        else return {};
    }
    /// What made that state; 0: it is not known.
    std::uint64_t payload_bytes() {
        if constexpr (requires { at_work_.machine().payload_bytes(); }) {
            static_assert(
                std::is_convertible_v<decltype(at_work_.machine().payload_bytes()), std::uint64_t>,
                "state_machine: payload_bytes must return std::uint64_t");
            return at_work_.machine().payload_bytes();
        } else return 0;
    }
    static std::uint64_t sync_commits(void* room) {
        return static_cast<machine_room*>(room)->at_work_.machine().sync_commits();
    }
    static constexpr auto sync_function() -> std::uint64_t (*)(void*) {
        if constexpr (syncing_machine<Machine>) return &sync_commits;
        else return nullptr;
    }
    void freeze() { frozen_.take(at_work_.machine()); }
    failure save(writer& out) {
        auto bad = save_machine(frozen_.of(at_work_.machine()), out);
        drop_frozen();
        return bad;
    }
    void drop_frozen() { frozen_.drop(); }
    failure load(reader& in, std::uint32_t version) {
        if (auto f =
                call_machine([] { return "was constructed for a snapshot"; }, [&] { renew(); }))
            return f;
        return load_machine(*beside_, in, version);
    }
    /// Loads into a temporary machine. It may run beside all other calls. Fails with
    /// `cancelled` if the factory throws, which says nothing about the snapshot.
    failure try_load(reader& in, std::uint32_t version) {
        std::unique_ptr<Machine> fresh;
        if (auto f = call_machine([] { return "was constructed"; }, [&] { fresh = make(); }))
            return {errc::cancelled, std::move(f.text)};
        return load_machine(*fresh, in, version);
    }
    /// Does what an upgrade between these levels does, and then what a snapshot and a restart do.
    failure try_upgrade(std::uint32_t from, std::uint32_t to) {
        return call_machine([] { return "was upgraded, saved and loaded again"; },
                            [&] {
                                at_work_.raise_level(from, to);
                                if constexpr (!durable_machine<Machine>) at_work_.reload(to);
                            });
    }
    /// All that was loaded is right. Only now may a machine keep it: a start would else go on with
    /// a state that was refused.
    failure keep_loaded([[maybe_unused]] log_id at, [[maybe_unused]] std::uint64_t payload_bytes) {
        if constexpr (durable_machine<Machine>)
            return commit_machine(*beside_, {at_work_.store(), at}, payload_bytes);
        return {};
    }
    /// An empty machine stands beside the one at work.
    void renew() { beside_ = make(); }
    /// The loaded machine goes to work. The other one stands beside it now, until `discard`: to
    /// destroy a large state takes long.
    void replace() { std::swap(at_work_.machine(), *beside_); }
    void discard() { beside_.reset(); }
    void use_level(std::uint32_t level) { driver::use_level(at_work_.machine(), level); }

private:
    std::unique_ptr<Machine> make() {
        std::lock_guard const lock{factory_guard_};
        return std::unique_ptr<Machine>{new Machine(factory_())};
    }
    /// The old machine is destroyed at once, so that there are never two states in memory.
    static void renew_in_place(void* room, Machine& machine) {
        std::swap(machine, *static_cast<machine_room*>(room)->make());
    }

    std::mutex factory_guard_;  ///< a save, a transfer and an upgrade may each need a machine
    Factory factory_;
    applier<Machine> at_work_;
    frozen_state<Machine> frozen_;
    std::unique_ptr<Machine> beside_;
};

/// A clock whose type only the engine knows.
struct hosts_clock {
    void* clock;
    instant (*read)(void* clock);
    instant now() const { return read(clock); }
};

/// A state machine as the engine holds it, without its type. There are two indirect calls in each
/// turn, and a few for each snapshot; what happens for each entry is compiled for this very
/// machine.
class hosted_machine {
public:
    /// `has_settings`: the user has constructed this machine, so it may differ from a default one.
    template <class Machine>
    static hosted_machine host(Machine machine, bool has_settings = false) {
        if constexpr (machines::plain_machine<Machine>) {
            renewing_factory<Machine> factory{machine};
            bool const loses_settings = has_settings && !machines::renewal<Machine>::keeps_settings;
            auto hosted = host_with(std::move(machine), std::move(factory), loses_settings);
            hosted.loses_settings_ = loses_settings;
            return hosted;
        } else return host(adapted<Machine>{std::move(machine)}, has_settings);
    }
    /// Two durable machines must not share their storage, so only the first is from the factory.
    template <class Machine, class Factory>
    static hosted_machine host_from(Factory factory) {
        if constexpr (durable_machine<Machine>) return host(factory());
        else if constexpr (!machines::plain_machine<Machine>)
            return host_from<adapted<Machine>>(
                [make = std::move(factory)]() mutable { return adapted<Machine>{make()}; });
        else {
            Machine first = factory();
            return host_with(std::move(first), std::move(factory));
        }
    }

    /// From now on the machine is never called, and its state is empty. Call it before all else.
    void make_witness() {
        static constexpr auto nothing = [](void*) {};
        static constexpr functions table{
            .traits = witness_traits(),
            .destroy = nullptr,  // `room_` has the machine's
            .run = [](void*, machine_turn& t, hosts_clock) { skip_entries(t); },
            .results = [](void*) { return turn_results{}; },
            .forget_results = nothing,
            .release_memory = nothing,
            .open = [](void*, incarnation) { return machine_position{}; },
            .payload_bytes = [](void*) { return std::uint64_t{0}; },
            .freeze = nothing,
            .save = [](void*, writer&) { return failure{}; },
            .load = [](void*, reader&, std::uint32_t) { return failure{}; },
            .try_load = nullptr,
            .try_upgrade = nullptr,
            .keep_loaded = [](void*, log_id, std::uint64_t) { return failure{}; },
            .renew = nothing,
            .drop_frozen = nothing,
            .replace = nothing,
            .discard = nothing,
            .use_level = [](void*, std::uint32_t) {},
            .sync_commits = nullptr};
        call_ = &table;
        loses_settings_ = false;
    }

    /// Might a snapshot be loaded into a machine with other settings than the initial one?
    bool loses_settings() const { return loses_settings_; }
    machine_traits const& traits() const { return call_->traits; }

    /// See applier.
    void run(machine_turn& t, hosts_clock c) { call_->run(room_.get(), t, c); }
    turn_results results() { return call_->results(room_.get()); }
    void forget_results() { call_->forget_results(room_.get()); }
    void release_memory() { call_->release_memory(room_.get()); }

    /// See machine_room.
    failure open(incarnation store) {
        return call_machine([] { return "was asked for its position"; },
                            [&] {
                                position_ = call_->open(room_.get(), store);
                                payload_bytes_ = call_->payload_bytes(room_.get());
                            });
    }
    /// What `open` found.
    machine_position const& position() const { return position_; }
    std::uint64_t payload_bytes() const { return payload_bytes_; }
    failure freeze() {
        return call_machine([] { return "copied its state for a snapshot (freeze)"; },
                            [&] { call_->freeze(room_.get()); });
    }
    /// Whether it is a `durable_machine`, also at a witness.
    bool has_database() const { return has_database_; }
    /// Whether it is a `syncing_machine`.
    bool syncs() const { return call_->sync_commits != nullptr; }
    /// May throw. Precondition: `syncs()`.
    std::uint64_t sync_commits() {
        assert(syncs());
        return call_->sync_commits(room_.get());
    }
    /// Destroys the machine. Only the const functions may be called afterwards.
    void destroy() { room_.reset(); }
    failure save(writer& out) { return call_->save(room_.get(), out); }
    failure load(reader& in, std::uint32_t version) {
        return call_->load(room_.get(), in, version);
    }
    failure try_load(reader& in, std::uint32_t version) {
        return call_->try_load(room_.get(), in, version);
    }
    failure try_upgrade(std::uint32_t from, std::uint32_t to) {
        return call_->try_upgrade(room_.get(), from, to);
    }
    failure keep_loaded(log_id at, std::uint64_t payload_bytes) {
        return call_->keep_loaded(room_.get(), at, payload_bytes);
    }
    void renew() { call_->renew(room_.get()); }
    void drop_frozen() { call_->drop_frozen(room_.get()); }
    void replace() { call_->replace(room_.get()); }
    void discard() { call_->discard(room_.get()); }
    /// The machine begins behind a configuration of this level.
    void use_level(std::uint32_t level) { call_->use_level(room_.get(), traits().usable(level)); }

private:
    struct functions {
        machine_traits traits;
        void (*destroy)(void*);
        void (*run)(void*, machine_turn&, hosts_clock);
        turn_results (*results)(void*);
        void (*forget_results)(void*);
        void (*release_memory)(void*);
        machine_position (*open)(void*, incarnation);
        std::uint64_t (*payload_bytes)(void*);
        void (*freeze)(void*);
        failure (*save)(void*, writer&);
        failure (*load)(void*, reader&, std::uint32_t);
        failure (*try_load)(void*, reader&, std::uint32_t);
        failure (*try_upgrade)(void*, std::uint32_t, std::uint32_t);
        failure (*keep_loaded)(void*, log_id, std::uint64_t);
        void (*renew)(void*);
        void (*drop_frozen)(void*);
        void (*replace)(void*);
        void (*discard)(void*);
        void (*use_level)(void*, std::uint32_t);
        std::uint64_t (*sync_commits)(void*);
    };
    hosted_machine(void* room, functions const& table)
        : room_{room, table.destroy}, call_{&table}, has_database_{table.traits.is_durable} {}
    template <class Machine, class Factory>
    static hosted_machine host_with(Machine machine, Factory factory, bool loses_settings = false) {
        using room = machine_room<Machine, Factory>;
        static constexpr functions table{
            .traits = traits_of<Machine>(),
            .destroy = [](void* r) { delete static_cast<room*>(r); },
            .run = [](void* r, machine_turn& t,
                      hosts_clock c) { static_cast<room*>(r)->at_work().run(t, c); },
            .results = [](void* r) { return static_cast<room*>(r)->at_work().results(); },
            .forget_results = [](void* r) { static_cast<room*>(r)->at_work().forget_results(); },
            .release_memory = [](void* r) { static_cast<room*>(r)->at_work().release_memory(); },
            .open = [](void* r, incarnation s) { return static_cast<room*>(r)->open(s); },
            .payload_bytes = [](void* r) { return static_cast<room*>(r)->payload_bytes(); },
            .freeze = [](void* r) { static_cast<room*>(r)->freeze(); },
            .save = [](void* r, writer& out) { return static_cast<room*>(r)->save(out); },
            .load = [](void* r, reader& in,
                       std::uint32_t version) { return static_cast<room*>(r)->load(in, version); },
            .try_load =
                [](void* r, reader& in, std::uint32_t version) {
                    return static_cast<room*>(r)->try_load(in, version);
                },
            .try_upgrade =
                [](void* r, std::uint32_t from, std::uint32_t to) {
                    return static_cast<room*>(r)->try_upgrade(from, to);
                },
            .keep_loaded =
                [](void* r, log_id at, std::uint64_t payload_bytes) {
                    return static_cast<room*>(r)->keep_loaded(at, payload_bytes);
                },
            .renew = [](void* r) { static_cast<room*>(r)->renew(); },
            .drop_frozen = [](void* r) { static_cast<room*>(r)->drop_frozen(); },
            .replace = [](void* r) { static_cast<room*>(r)->replace(); },
            .discard = [](void* r) { static_cast<room*>(r)->discard(); },
            .use_level = [](void* r,
                            std::uint32_t level) { static_cast<room*>(r)->use_level(level); },
            .sync_commits = room::sync_function()};
        return hosted_machine{new room{std::move(machine), std::move(factory), loses_settings},
                              table};
    }

    std::unique_ptr<void, void (*)(void*)> room_;
    functions const* call_;
    machine_position position_;
    std::uint64_t payload_bytes_ = 0;
    bool loses_settings_ = false;
    bool has_database_;
};

}  // namespace quorate::inline v1::driver

#endif
