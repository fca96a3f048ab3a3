// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_HPP

#include <cassert>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/machine/applier.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/machine/state_summary.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/shared_state.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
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

/// The plain form of the `Machine` that `make()` returns. A machine may be larger than a thread's
/// stack, so the driver has no local variable, parameter or temporary of its type.
template <class Machine, class Make>
auto make_on_heap(Make& make) {
    using plain = machines::plain_form<Machine>;
    return std::unique_ptr<plain>{new plain(machines::make_plain<Machine>(make))};
}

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

/// The factory of a machine that loads in place.
struct no_factory {};

/// The calls of a `damage_reporting_machine`, which take its `machine_room`.
struct damage_functions {
    std::string (*report)(void*) = nullptr;
    std::uint64_t (*check)(void*) = nullptr;
};

/// The calls of a `resuming_machine`, likewise.
struct resume_functions {
    void (*suspend)(void*, std::string const& token, writer&) = nullptr;
    bool (*resume)(void*, std::string const& token, reader&) = nullptr;
};

/// A machine at work; beside it what is saved of it, and the machine that a snapshot is loaded
/// into. The two of them are touched where blocking jobs run.
template <class Machine, class Factory>
class machine_room {
    static constexpr bool is_in_place = in_place_machine<Machine>;
    using own = machines::unwrapped_type<Machine>;

public:
    machine_room(Machine&& m, Factory factory)
        : factory_(std::move(factory)),
          at_work_{std::move(m), {this, is_in_place ? nullptr : &renew_in_place}} {}

    applier<Machine>& at_work() { return at_work_; }
    /// The node has this store. Gives of what the machine has the state, if it keeps that itself.
    machine_position open(incarnation store) {
        at_work_.belongs_to(store);
        if constexpr (durable_machine<Machine>) {
            if (!found_) found_ = at_work_.machine().position();
            return *found_;
        } else return {};
    }
    [[gnu::cold]] std::optional<state_summary> summary() {
        if constexpr (!has_summary<own>) return {};
        else return driver::summary_of(machines::unwrapped(at_work_.machine()));
    }
    data_presence find_data(std::optional<state_summary>& summary, bool may_compare) {
        return driver::find_data(machines::unwrapped(at_work_.machine()), summary, may_compare);
    }
    /// `of_loaded`: of the machine that `load` has used.
    std::uint64_t state_digest([[maybe_unused]] bool of_loaded) {
        if constexpr (machines::has_state_digest<own>)
            return machines::unwrapped(of_loaded ? loaded() : at_work_.machine()).state_digest();
        else return 0;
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
    static own const& own_machine(void* room) {
        return machines::unwrapped(static_cast<machine_room*>(room)->at_work_.machine());
    }
    static constexpr damage_functions damage_calls() {
        damage_functions calls;
        if constexpr (damage_reporting_machine<own>)
            calls.report = [](void* room) { return own_machine(room).storage_damage(); };
        if constexpr (self_checking_machine<own>)
            calls.check = [](void* room) { return own_machine(room).check_storage(); };
        return calls;
    }
    static constexpr resume_functions resume_calls() {
        if constexpr (resuming_machine<own>)
            return {[](void* room, std::string const& token, writer& out) {
                        static_cast<machine_room*>(room)->at_work_.machine().suspend(token, out);
                    },
                    [](void* room, std::string const& token, reader& in) {
                        if (own_machine(room).stored_token() != token) return false;
                        static_cast<machine_room*>(room)->at_work_.machine().resume(in);
                        return in.done();
                    }};
        else return {};
    }
    void freeze() { frozen_.take(at_work_.machine()); }
    failure save(writer& out) { return driver::save_machine(frozen_.of(at_work_.machine()), out); }
    void drop_frozen() { frozen_.drop(); }
    failure load(reader& in, std::uint32_t version) {
        if (auto f =
                call_machine([] { return "was constructed for a snapshot"; }, [&] { renew(); }))
            return f;
        return driver::load_machine(loaded(), in, version);
    }
    /// Loads into a temporary machine. It may run beside all other calls. Fails with
    /// `cancelled` if the factory throws, which says nothing about the snapshot. Unless `digest` is
    /// null, it gets that of the loaded machine, if any. Precondition: it does not load in place.
    failure try_load(reader& in, std::uint32_t version, [[maybe_unused]] std::uint64_t* digest) {
        assert(!is_in_place);
        std::unique_ptr<Machine> fresh;
        if (auto f = call_machine([] { return "was constructed"; }, [&] { fresh = make(); }))
            return {errc::cancelled, std::move(f.text)};
        auto bad = driver::load_machine(*fresh, in, version);
        if constexpr (machines::has_state_digest<own>)
            if (!bad && digest && in.done())
                return call_machine([] { return "computed its state_digest"; },
                                    [&] { *digest = machines::unwrapped(*fresh).state_digest(); });
        return bad;
    }
    /// Does what an upgrade between these levels does, and then what a snapshot and a restart do.
    failure try_upgrade(std::uint32_t from, std::uint32_t to) {
        return call_machine([] { return "was upgraded, saved and loaded again"; },
                            [&] {
                                at_work_.raise_level(from, to);
                                if constexpr (!durable_machine<Machine> && !is_in_place)
                                    at_work_.reload(to);
                            });
    }
    /// All that was loaded is right. Only now may a machine keep it: a start would else go on with
    /// a state that was refused. Without `of_loaded`, it commits the machine at work instead.
    failure commit([[maybe_unused]] log_id at, [[maybe_unused]] std::uint64_t payload_bytes,
                   [[maybe_unused]] bool of_loaded) {
        if constexpr (durable_machine<Machine>)
            return driver::commit_machine(of_loaded ? loaded() : at_work_.machine(),
                                          {at_work_.store(), at}, payload_bytes);
        return {};
    }
    /// An empty machine stands beside the one at work.
    void renew() { beside_ = make(); }
    /// The loaded machine goes to work. The other one stands beside it now, until `discard`: to
    /// destroy a large state takes long.
    void replace() {
        if constexpr (!is_in_place) swap_on_heap(at_work_.machine(), *beside_);
    }
    void discard() { beside_.reset(); }
    void use_level(std::uint32_t level) { driver::use_level(at_work_.machine(), level); }

private:
    Machine& loaded() { return is_in_place ? at_work_.machine() : *beside_; }
    /// Null if the machine loads in place: a second one would share its store.
    std::unique_ptr<Machine> make() {
        std::lock_guard const lock{factory_guard_};
        if constexpr (is_in_place) return nullptr;
        else return std::unique_ptr<Machine>{new Machine(factory_())};
    }
    static void swap_on_heap(Machine& a, Machine& b) {
        auto const old = std::make_unique<Machine>(std::move(a));
        a = std::move(b);
        b = std::move(*old);
    }
    /// The old machine is destroyed at once, so that there are never two states in memory.
    static void renew_in_place(void* room, Machine& machine) {
        if (auto const fresh = static_cast<machine_room*>(room)->make())
            swap_on_heap(machine, *fresh);
    }

    std::mutex factory_guard_;  ///< a save, a transfer and an upgrade may each need a machine
    Factory factory_;
    applier<Machine> at_work_;
    frozen_state<Machine> frozen_;
    std::unique_ptr<Machine> beside_;
    [[no_unique_address]] std::conditional_t<durable_machine<Machine>,
                                             std::optional<machine_position>, no_result>
        found_;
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
    /// For a machine that the program has constructed, and that may differ from a default one.
    template <class Machine, class Given>
    static hosted_machine host_given(Given&& machine) {
        static_assert(machines::renewal<Machine>::keeps_settings || in_place_machine<Machine>,
                      "state_machine: a snapshot is loaded into a fresh machine, which would lack "
                      "the settings of the one that is passed here; give it M fresh() const, or "
                      "pass a factory");
        return host_first<Machine>([&]() -> Machine { return std::forward<Given>(machine); });
    }
    template <class Machine>
    static hosted_machine host_default() {
        return host_first<Machine>([] { return Machine{}; });
    }
    template <class Machine>
    static hosted_machine host(Machine machine) {
        return host_first<Machine>([&]() -> Machine { return std::move(machine); });
    }
    /// Two durable machines must not share their storage, so only the first is from the factory.
    template <class Machine, class Factory>
    static hosted_machine host_from(Factory factory) {
        if constexpr (durable_machine<Machine> || in_place_machine<Machine>) {
            return host_first<Machine>(factory);
        } else {
            auto first = driver::make_on_heap<Machine>(factory);
            return host_with(std::move(first), [make = std::move(factory)]() mutable {
                return machines::make_plain<Machine>(make);
            });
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
            .commit = [](void*, log_id, std::uint64_t, bool) { return failure{}; },
            .renew = nothing,
            .drop_frozen = nothing,
            .replace = nothing,
            .discard = nothing,
            .use_level = [](void*, std::uint32_t) {},
            .sync_commits = nullptr,
            .damage = {},
            .stops = {},
            .summary = [](void*) { return std::optional<state_summary>{}; },
            .find_data = [](void*, std::optional<state_summary>&,
                            bool) { return data_presence::none; },
            .state_digest = nullptr};
        call_ = &table;
    }

    machine_traits const& traits() const { return call_->traits; }

    /// Fails if a `since` field has a default member initializer.
    [[gnu::cold]] failure check_initializers() const {
        std::string field;
        if (auto const find = traits().find_initialized_since)
            if (auto bad = call_machine([] { return "had its types constructed"; },
                                        [&] { field = find(); }))
                return bad;
        if (field.empty()) return {};
        return {errc::wrong_policies,
                "the since<> field " + field +
                    " has an initializer, but is T{} in older data; remove the initializer, and "
                    "set the field where you make the value; give a new field the type "
                    "since<N, std::optional<T>>, and use value_or"};
    }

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
    /// Nothing if it is unknown, also because `save` throws.
    [[gnu::cold]] std::optional<state_summary> summary() {
        std::optional<state_summary> found;
        static_cast<void>(
            call_machine([] { return ""; }, [&] { found = call_->summary(room_.get()); }));
        return found;
    }
    /// See driver::find_data.
    [[gnu::cold]] failure find_data(std::optional<state_summary>& own, bool may_compare,
                                    data_presence& found) {
        return call_machine([] { return "was examined for existing data"; },
                            [&] { found = call_->find_data(room_.get(), own, may_compare); });
    }
    /// Refuses a machine for the tool `call` if that could overwrite a real store.
    failure check_is_scratch(char const* call) {
        std::optional<state_summary> own;
        auto found = data_presence::none;
        auto bad = traits().loads_in_place ? find_data(own, false, found) : failure{};
        if (bad || found == data_presence::none) return bad;
        return {errc::option_invalid,
                codecs::concat({call,
                                ": the state machine loads in place, and its store has data; give "
                                "it an empty scratch store"})};
    }
    /// Leaves `digest` as it is if the machine has none.
    failure state_digest(std::uint64_t& digest, bool of_loaded = false) {
        if (!traits().has_digest) return {};
        return call_machine([] { return "computed its state_digest"; },
                            [&] { digest = call_->state_digest(room_.get(), of_loaded); });
    }
    /// See machines::suspends. Precondition of both: `traits().resumes`.
    failure sync_with_token(std::string const& token, writer& wrappers) {
        assert(traits().resumes);
        return call_machine([] { return "synced its store for a stop"; },
                            [&] { call_->stops.suspend(room_.get(), token, wrappers); });
    }
    /// False if the store has another token, or a call fails. A snapshot must be loaded then.
    bool resume(std::string const& token, reader& wrappers) {
        assert(traits().resumes);
        bool has_resumed = false;
        static_cast<void>(
            call_machine([] { return ""; },
                         [&] { has_resumed = call_->stops.resume(room_.get(), token, wrappers); }));
        return has_resumed;
    }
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
    bool reports_damage() const { return call_->damage.report != nullptr; }
    bool checks_storage() const { return call_->damage.check != nullptr; }
    /// These two may throw. They return nothing if the machine lacks the function.
    std::string storage_damage() {
        return reports_damage() ? call_->damage.report(room_.get()) : std::string{};
    }
    std::uint64_t check_storage() {
        return checks_storage() ? call_->damage.check(room_.get()) : 0;
    }
    /// Destroys the machine. Only the const functions may be called afterwards.
    void destroy() { room_.reset(); }
    failure save(writer& out, bool keeps_frozen = false) {
        auto bad = call_->save(room_.get(), out);
        if (!keeps_frozen) drop_frozen();
        return bad;
    }
    failure load(reader& in, std::uint32_t version) {
        return call_->load(room_.get(), in, version);
    }
    failure try_load(reader& in, std::uint32_t version, std::uint64_t* digest = nullptr) {
        return call_->try_load(room_.get(), in, version, digest);
    }
    failure try_upgrade(std::uint32_t from, std::uint32_t to) {
        return call_->try_upgrade(room_.get(), from, to);
    }
    failure keep_loaded(log_id at, std::uint64_t payload_bytes) {
        return call_->commit(room_.get(), at, payload_bytes, true);
    }
    /// Lets a start find the state of the machine at work, although a loaded one was committed.
    failure commit_again(log_id at, std::uint64_t payload_bytes) {
        return call_->commit(room_.get(), at, payload_bytes, false);
    }
    void renew() { call_->renew(room_.get()); }
    void drop_frozen() { call_->drop_frozen(room_.get()); }
    void replace() { call_->replace(room_.get()); }
    void discard() { call_->discard(room_.get()); }
    /// The machine begins behind a configuration of this level.
    void use_level(std::uint32_t level) {
        postponed_level_.reset();
        call_->use_level(room_.get(), traits().usable(level));
    }
    /// The same in two steps, of which only the second calls the machine.
    void postpone_level(std::uint32_t level) { postponed_level_ = level; }
    bool has_postponed_level() const { return postponed_level_.has_value(); }
    failure use_postponed_level() {
        if (!postponed_level_) return {};
        return call_machine([] { return "was told the cluster's level"; },
                            [&] { use_level(*postponed_level_); });
    }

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
        failure (*try_load)(void*, reader&, std::uint32_t, std::uint64_t*);
        failure (*try_upgrade)(void*, std::uint32_t, std::uint32_t);
        failure (*commit)(void*, log_id, std::uint64_t, bool);
        void (*renew)(void*);
        void (*drop_frozen)(void*);
        void (*replace)(void*);
        void (*discard)(void*);
        void (*use_level)(void*, std::uint32_t);
        std::uint64_t (*sync_commits)(void*);
        damage_functions damage;
        resume_functions stops;
        std::optional<state_summary> (*summary)(void*);
        data_presence (*find_data)(void*, std::optional<state_summary>&, bool);
        std::uint64_t (*state_digest)(void*, bool);
    };
    hosted_machine(void* room, functions const& table)
        : room_{room, table.destroy}, call_{&table}, has_database_{table.traits.is_durable} {}
    /// Only the first machine is from `make()`; later ones are renewed from it.
    template <class Machine, class Make>
    static hosted_machine host_first(Make&& make) {
        using plain = machines::plain_form<Machine>;
        auto first = driver::make_on_heap<Machine>(make);
        if constexpr (in_place_machine<plain>) {
            return host_with(std::move(first), no_factory{});
        } else {
            renewing_factory<plain> factory{*first};
            return host_with(std::move(first), std::move(factory));
        }
    }
    template <class Machine, class Factory>
    static hosted_machine host_with(std::unique_ptr<Machine> machine, Factory factory) {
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
                [](void* r, reader& in, std::uint32_t version, std::uint64_t* digest) {
                    return static_cast<room*>(r)->try_load(in, version, digest);
                },
            .try_upgrade =
                [](void* r, std::uint32_t from, std::uint32_t to) {
                    return static_cast<room*>(r)->try_upgrade(from, to);
                },
            .commit =
                [](void* r, log_id at, std::uint64_t payload_bytes, bool of_loaded) {
                    return static_cast<room*>(r)->commit(at, payload_bytes, of_loaded);
                },
            .renew = [](void* r) { static_cast<room*>(r)->renew(); },
            .drop_frozen = [](void* r) { static_cast<room*>(r)->drop_frozen(); },
            .replace = [](void* r) { static_cast<room*>(r)->replace(); },
            .discard = [](void* r) { static_cast<room*>(r)->discard(); },
            .use_level = [](void* r,
                            std::uint32_t level) { static_cast<room*>(r)->use_level(level); },
            .sync_commits = room::sync_function(),
            .damage = room::damage_calls(),
            .stops = room::resume_calls(),
            .summary = [](void* r) { return static_cast<room*>(r)->summary(); },
            .find_data =
                [](void* r, std::optional<state_summary>& own, bool may_compare) {
                    return static_cast<room*>(r)->find_data(own, may_compare);
                },
            .state_digest =
                [](void* r, bool of_loaded) {
                    return static_cast<room*>(r)->state_digest(of_loaded);
                }};
        return hosted_machine{new room{std::move(*machine), std::move(factory)}, table};
    }

    std::unique_ptr<void, void (*)(void*)> room_;
    functions const* call_;
    machine_position position_;
    std::uint64_t payload_bytes_ = 0;
    std::optional<std::uint32_t> postponed_level_;
    bool has_database_;
};

}  // namespace quorate::inline v1::driver

#endif
