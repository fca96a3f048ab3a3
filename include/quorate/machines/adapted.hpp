// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_ADAPTED_HPP
#define QUORATE_MACHINES_ADAPTED_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <boost/throw_exception.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/context.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/check_types.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/detail/deferred_batches.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/machines/detail/throw_if.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/types.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::machines {

/// Saves a machine, or what it has frozen, without the fields after the filter's release.
template <class State>
void save_with(codecs::field_filter fields, State const& state, writer& out) {
    auto& notes = codecs::field_access::notes(out);
    if (notes.wants_omitted) fields.noted_max = codecs::all_releases;
    fields.has_fields_of_0_3 = fields.has_fields_of_0_3 || notes.wants_omitted;
    codecs::filter_scope const filter{out, fields};
    if constexpr (requires { state.save(out); }) state.save(out);
    else out(state);
    notes.has_omitted = notes.has_omitted || fields.release < filter->needed;
}

template <class M>
concept declares_cow_maps = requires { requires M::saves_cow_maps; };
/// Such a machine is frozen by saving it into memory, except for the elements of its `cow_map`s.
template <class M>
concept freezes_by_recording =
    declares_cow_maps<M> || (saves_fields<M> && codable<M> && codecs::contents_of<M>.has_deferral);

/// `Recorder` is a parameter because only cow_map.hpp includes its definition.
template <class M, class Recorder = codecs::recorder>
auto record_state(codecs::field_filter fields, M const& machine) {
    Recorder state{fields};
    machines::save_with(fields, machine, state.out());
    return state.take();
}

/// Compares what a writer hands on with the expected bytes.
struct byte_comparison {
    bytes_view expected;  ///< those that are still to come
    bool differs = false;

    static void take(void* self, bytes_view piece) {
        auto& c = *static_cast<byte_comparison*>(self);
        c.differs = c.differs || c.expected.size() < piece.size() ||
                    !std::ranges::equal(piece, c.expected.first(piece.size()));
        if (!c.differs) c.expected = c.expected.subspan(piece.size());
    }
};

/// Whether `save` leaves out a field that is set, because the cluster lacks its release.
template <class Machine>
bool omits_set_fields(Machine const& machine) {
    auto nowhere = codecs::discarding_writer();
    codecs::field_access::notes(nowhere).wants_omitted = true;
    machine.save(nowhere);
    return codecs::field_access::notes(nowhere).has_omitted;
}

/// Saves the machine into memory, and calls `load(reader&)` with those bytes. Throws
/// std::runtime_error unless it reads them all, and a canonical machine then saves them again.
template <class Machine, class Load>
void reload(Machine const& machine, bool is_canonical, Load load) {
    writer saved;
    codecs::field_access::filter(saved).has_fields_of_0_3 = true;
    machine.save(saved);
    reader in{saved.view()};
    codecs::field_access::filter(in).has_fields_of_0_3 = true;
    load(in);
    if (in.done() && !is_canonical) return;
    byte_comparison loaded{saved.view()};
    writer again{{&loaded, &byte_comparison::take}, 4096};
    codecs::field_access::filter(again).has_fields_of_0_3 = true;
    if (in.done()) machine.save(again);
    again.flush();
    if (!in.done() || loaded.differs || !loaded.expected.empty())
        boost::throw_exception(std::runtime_error{
            "the upgrade saved and loaded the state, and got another one; load must replace the "
            "whole state with what save wrote"});
}

/// Turns the folders of a machine into bytes, and back. Defined in snapshot_files.hpp.
template <class M>
struct folder_state;

template <class M>
consteval bool check_folder_state() {
    if constexpr (saves_files<M>)
        static_assert(
            requires { sizeof(folder_state<M>); },
            "state_machine: for save_files, include <quorate/snapshot_files.hpp>");
    return true;
}

/// Whether a machine reads states of other versions than its own.
template <class Machine>
concept loads_older = requires(Machine& fresh, reader& in, std::uint32_t v) {
    fresh.load(in, v);
} || (saves_files<Machine> && folder_state<Machine>::takes_version);

/// Replaces timing::machine_clock in a machine without time.
struct no_clock {
    static cluster_time now() { return {}; }
    static constexpr std::uint32_t version_at(std::uint32_t) { return 0; }
    static std::uint32_t version() { return 0; }
    static void save(writer&) {}
};

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1 {

/// Gives any state machine the plain form: one `apply` for the whole command, a member type
/// `result`, and `save` and `load`. It also keeps the state and the results at the cluster's
/// release (quorate::since), and applies stamps (quorate::with_time). The optional members of `M`
/// are passed on.
///
/// Nodes, hosts, `sessions<>` and the test kits use it where they need to. Name it yourself only to
/// put such a machine into your own wrapping_machine, or to apply the commands of `async_changes`
/// to a copy of the state. It is at the newest release until `use_level` or `load` says otherwise.
///
/// Your wrapper around a timed machine needs `wrapped const& wrapped_machine() const`. Its command
/// needs `own_command()`, which points to the wrapped command or is null. If it embeds commands in
/// its own, as `sessions<>` does, its `admissible` must return what the wrapped machine's returns.
template <class M>
class adapted {
    static_assert(check_state_machine<M>() && machines::check_folder_state<M>());
    static constexpr bool has_files = machines::saves_files<M>;
    using files = machines::folder_state<M>;
    static constexpr std::uint8_t newest = machines::newest_release<typename M::command>;
    static constexpr bool is_timed = machines::has_time<typename M::command>;
    using clock_type = std::conditional_t<is_timed, timing::machine_clock<M>, machines::no_clock>;

public:
    using command = typename M::command;
    /// `M::result`; but if there is none, or if `command` has markers, a type whose member `value`
    /// is a std::variant of all return types.
    using result = machines::stored_result<M>;

    adapted()
        requires requires { M{}; }
    = default;
    explicit adapted(M machine) : machine_(std::move(machine)) {}
    /// Constructs the machine in place from `make()`, so that a large one needs no stack.
    template <class Make>
    adapted(std::in_place_t, Make&& make) : machine_(make()) {}

    M const& machine() const { return machine_; }
    /// The release of the cluster after the last command.
    std::uint8_t release() const { return release_; }
    /// Its `now()` is the time of the last stamp.
    clock_type const& clock() const { return clock_; }

    result apply(command const& c, entry_place const& place) { return apply(command(c), place); }
    result apply(command&& c, entry_place const& place) {
        context const at{place, release_, clock_.now()};
        if constexpr (is_timed)
            if (auto const* const stamp = std::get_if<machines::stamp_level<command> - 1>(&c)) {
                clock_.apply(machine_, stamp->now, at);
                return result();
            }
        resume_clock();
        if constexpr (deferring_machine<M>) return apply_and_wait(c, place);
        else if constexpr (machines::applies_whole<M> || !machines::is_variant<command>)
            return run(std::move(c), 0, at);
        else return std::visit([&](auto& held) { return run(std::move(held), c.index(), at); }, c);
    }
    /// Precondition of these two: no command is a stamp.
    void apply(std::span<command> commands, std::span<machines::value_of<result>> results)
        requires batching_machine<M> && (!std::is_void_v<result>)
    {
        using shared = machines::shared_result_of<M>;
        resume_clock();
        if constexpr (std::same_as<result, shared>) {
            machine_.apply(commands, results);
        } else if constexpr (std::is_void_v<shared>) {
            machine_.apply(commands);
        } else {
            auto const values = std::make_unique<shared[]>(results.size());
            machine_.apply(commands, std::span{values.get(), results.size()});
            for (std::size_t i = 0; i != results.size(); ++i)
                results[i] = tagged(0, std::move(values[i]));
        }
    }
    void apply(std::span<command> commands)
        requires batching_machine<M> && std::is_void_v<result>
    {
        resume_clock();
        machine_.apply(commands);
    }

    /// For the library only (see machines::applies_in_two_steps). Precondition: no command is a
    /// stamp.
    void begin_apply(std::span<command> commands, entry_place const& /*last*/,
                     machines::apply_signal::pointer& signal)
        requires deferring_machine<M>
    {
        resume_clock();
        signal = batches_.begin(commands);
        turn_done done{signal};
        commands = batches_.commands();
        if constexpr (std::is_void_v<typename M::result>) machine_.apply(commands, std::move(done));
        else machine_.apply(commands, batches_.results(), std::move(done));
    }
    machines::value_of<result> take_result(std::size_t i)
        requires deferring_machine<M>
    {
        if constexpr (machines::tags_results<M>) return tagged(0, batches_.take(i));
        else return batches_.take(i);
    }
    static constexpr std::size_t batch_max = 1024;
    static constexpr bool loads_in_place = in_place_machine<M>;

    static auto admissible(command const& c) { return machines::is_admissible<M>(c); }
    static bool frees_space(command const& c) {
        return machines::marks_freeing_commands<M>() && machines::is_freeing<M>(c);
    }

    /// A cluster without levels is older than any marker or stamp.
    static constexpr std::uint32_t level_at_first =
        std::min({machines::declared_first_level<M>(), machines::stamp_level<command> - 1,
                  machines::level_of_release(machines::alternatives_of<command>{}, 2) - 1});
    /// Whether a level with a later release makes `use_level` save, and perhaps reload, the state.
    static constexpr bool resets_state = [] {
        if constexpr (newest == 1 || durable_machine<M> || has_files) return false;
        else if constexpr (machines::saves_fields<M>) return codecs::growing<M>;
        else return true;
    }();
    /// Passes the cluster's level to the machine. Throws what `save` and `load` throw, and
    /// std::runtime_error if `load` does not restore it.
    void use_level(std::uint32_t level) {
        auto const next = machines::release_at<command>(level);
        if constexpr (resets_state)
            if (release_ < next) reset_later_fields();
        release_ = next;
        level_ = level;
        if constexpr (is_timed) clock_.use_level(level);
        if constexpr (requires { machine_.use_level(level); }) machine_.use_level(level);
    }

    static constexpr std::uint32_t snapshot_version = machines::version_of<M>() |
                                                      machines::bits_of_release(newest) |
                                                      clock_type::version_at(levels::alternatives);
    static std::uint32_t snapshot_version_at(std::uint32_t level) {
        return machines::version_at<M>(level) | clock_type::version_at(level) |
               machines::bits_of_release(machines::release_at<command>(level));
    }
    void save(writer& out) const {
        clock_.save(out);
        if constexpr (has_files) frozen_state().save(out);
        else machines::save_with(fields(), machine_, out);
    }
    auto freeze() const
        requires machines::freezes<M> || has_files || machines::freezes_by_recording<M>
    {
        struct frozen {
            codecs::field_filter fields;
            decltype(std::declval<adapted const&>().frozen_state()) state;
            clock_type clock;
            void save(writer& out) const {
                clock.save(out);
                machines::save_with(fields, state, out);
            }
        };
        return frozen{fields(), frozen_state(), clock_};
    }
    void load(reader& in) { load(in, snapshot_version); }
    void load(reader& in, std::uint32_t version) {
        if constexpr (marks_loads) {
            if constexpr (!has_files) commit_and_sync({});
            is_marked_ = true;
        }
        if constexpr (newest != 1) {
            release_ = machines::release_in(version);
            version &= ~machines::release_bits;
        }
        if constexpr (is_timed) {
            load_state(in, clock_.load(in, version));
            if (in.ok()) clock_.tell(machine_);
        } else load_state(in, version);
    }

    adapted fresh() const
        requires requires(M const& m) { m.fresh(); }
    {
        return adapted{std::in_place, [this] { return machines::renewal<M>::of(machine_); }};
    }
    void commit(machine_position const& to, [[maybe_unused]] std::uint64_t payload_bytes = 0)
        requires durable_machine<M>
    {
        resume_clock();
        if constexpr (marks_loads)
            if (std::exchange(is_marked_, false)) return end_load(to, payload_bytes);
        machines::commit(machine_, to, payload_bytes);
    }
    machine_position position() const
        requires durable_machine<M>
    {
        if constexpr (has_files)
            if (files::is_marked(machine_)) return {};
        auto const found = machine_.position();
        if constexpr (is_timed)
            if (found != machine_position{}) clock_.open(machine_);
        return found;
    }
    std::uint64_t sync_commits() const
        requires syncing_machine<M>
    {
        return machine_.sync_commits();
    }
    std::uint64_t payload_bytes() const
        requires durable_machine<M> && requires(M const& m) { m.payload_bytes(); }
    {
        return machine_.payload_bytes();
    }
    /// For the library only (see machines::suspends).
    void suspend(std::string const& token, writer& out)
        requires resuming_machine<M>
    {
        machine_.sync_with_token(token);
        out.u32(clock_.version());
        clock_.save(out);
    }
    void resume(reader& in)
        requires resuming_machine<M>
    {
        [[maybe_unused]] auto const version = in.u32();
        if constexpr (is_timed) {
            clock_.load(in, version);
            clock_.tell(machine_);
        }
    }
    void put_session_record(std::uint32_t key, bytes_view value)
        requires requires(M& m) { m.put_session_record(key, value); }
    {
        machine_.put_session_record(key, value);
    }
    auto session_record(std::uint32_t key) const
        requires requires(M const& m) { m.session_record(key); }
    {
        return machine_.session_record(key);
    }

private:
    /// A recording is encoded before the snapshot's writer exists, so it cannot follow that writer.
    /// No version before 0.3 had recordings (rule: library-fields-have-no-release).
    codecs::field_filter fields() const {
        return {.release = machines::fields_of_release<command>(release_),
                .has_fields_of_0_3 = newest != 1 && machines::freezes_by_recording<M>};
    }
    auto frozen_state() const {
        if constexpr (has_files) return files::freeze(machine_);
        else if constexpr (machines::freezes<M>) return machine_.freeze();
        else if constexpr (machines::freezes_by_recording<M>)
            return machines::record_state(fields(), machine_);
    }

    /// While its store is being replaced, a machine has no position (rule: loads-in-place-restart).
    static constexpr bool marks_loads = in_place_machine<M> && durable_machine<M>;
    void commit_and_sync(machine_position const& to, std::uint64_t payload_bytes = 0)
        requires marks_loads
    {
        machines::commit(machine_, to, payload_bytes);
        static_cast<void>(machine_.sync_commits());
    }
    void end_load(machine_position const& to, std::uint64_t payload_bytes)
        requires marks_loads
    {
        if constexpr (!has_files) commit_and_sync({});
        commit_and_sync(to, payload_bytes);
        if constexpr (has_files) files::unmark(machine_);
    }

    result apply_and_wait(command& c, entry_place const& place)
        requires deferring_machine<M>
    {
        machines::apply_signal::pointer signal;
        begin_apply({std::addressof(c), 1}, place, signal);
        machines::throw_if(std::exchange(signal, {})->wait());
        return static_cast<result>(take_result(0));
    }

    void resume_clock() {
        if constexpr (is_timed && durable_machine<M>) clock_.resume(machine_);
    }

    void load_state(reader& in, [[maybe_unused]] std::uint32_t version) {
        codecs::filter_scope const filter{in, fields()};
        codecs::field_access::reads_state(in) = true;
        if constexpr (requires { machine_.load(in, version); })
            if (version != machines::version_of<M>()) return machine_.load(in, version);
        if constexpr (has_files) files::load(machine_, in, version);
        else if constexpr (machines::saves_fields<M>) in(machine_);
        else machine_.load(in);
    }

    /// `index` is that of the command's alternative.
    template <class Command>
    result run([[maybe_unused]] Command&& c, [[maybe_unused]] std::size_t index,
               [[maybe_unused]] context const& at) {
        if constexpr (machines::reserved<Command>) return result();  // never reached
        else if constexpr (!machines::tags_results<M>)
            return run_shared(std::forward<Command>(c), at);
        else {
            constexpr bool is_own = machines::has_own_result<M, Command>;
            auto const tag = static_cast<std::uint8_t>(is_own ? index + 1 : 0);
            if constexpr (std::is_void_v<machines::return_type<M, Command>>) {
                machines::call_apply(machine_, std::forward<Command>(c), at);
                return tagged(tag, std::monostate{});
            } else if constexpr (is_own) {
                return tagged(tag, machines::call_apply(machine_, std::forward<Command>(c), at));
            } else {
                return tagged(tag, run_shared(std::forward<Command>(c), at));
            }
        }
    }
    template <class Command>
    machines::shared_result_of<M> run_shared(Command&& c, context const& at) {
        using returned = machines::return_type<M, Command>;
        if constexpr (std::same_as<returned, typename M::result>) {
            return machines::call_apply(machine_, std::forward<Command>(c), at);
        } else {
            returned part = machines::call_apply(machine_, std::forward<Command>(c), at);
            typename M::result whole;
            machines::convert_result(part, whole);
            return whole;
        }
    }
    /// Old programs must be able to read the result (rule: results-have-the-release).
    template <class Value>
    result tagged(std::uint8_t tag, Value value) const {
        if constexpr (codecs::growing<Value>)
            if (release_ < newest) codecs::reset_later_fields(value, release_);
        return {tag, machines::result_variant<M>{std::in_place_type<Value>, std::move(value)}};
    }

    /// Replicas got the new program at different entries, so their new fields may differ by now
    /// (rule: upgrades-reset-new-fields). A node has done this already, with a fresh machine.
    void reset_later_fields() {
        if (!machines::omits_set_fields(*this)) return;
        machines::reload(*this, machines::saves_canonically<M>, [this](reader& in) {
            load(in, machines::version_at<M>(level_) | machines::bits_of_release(release_) |
                         clock_.version());
        });
    }

    M machine_{};
    std::uint32_t level_ = level_at_first;
    std::uint8_t release_ = newest;
    bool is_marked_ = false;  ///< from `load` until the next commit
    clock_type clock_;
    [[no_unique_address]] std::conditional_t<deferring_machine<M>, machines::deferred_batches<M>,
                                             std::monostate>
        batches_;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

/// The machine that the user has declared: `M` of `adapted<M>`, or else the type itself.
template <class M>
struct declared {
    using type = M;
};
template <class M>
struct declared<adapted<M>> {
    using type = M;
};
template <class M>
using declared_machine = typename declared<M>::type;
template <class M>
concept is_adapted = !std::same_as<declared_machine<M>, M>;

/// Whether the driver can run this machine as it is. All machines of released programs can.
template <class M>
concept plain_machine = is_adapted<M> || wrapping_machine<M> ||
                        (applies_whole<M> && !takes_context<M, typename M::command> &&
                         !has_markers<typename M::command> && !has_time<typename M::command> &&
                         snapshottable_machine<M> && !deferring_machine<M> &&
                         !declares_cow_maps<M> && (!in_place_machine<M> || embeds_machine<M>));

/// The type in which the driver runs `M`.
template <class M>
using plain_form = std::conditional_t<plain_machine<M>, M, adapted<M>>;

/// The plain form of the `M` that `make()` returns, constructed in place.
template <class M, class Make>
plain_form<M> make_plain(Make&& make) {
    if constexpr (plain_machine<M>) return make();
    else return adapted<M>{std::in_place, make};
}

/// The `M` in its plain form.
template <class M>
M const& machine_in(plain_form<M> const& plain) {
    if constexpr (plain_machine<M>) return plain;
    else return plain.machine();
}

/// The machine inside `adapted`, and inside wrappers that have `wrapped_machine()`.
template <class M>
auto const& unwrapped(M const& plain) {
    if constexpr (is_adapted<M>) return plain.machine();
    else if constexpr (wrapping_machine<M> && requires { plain.wrapped_machine(); })
        return machines::unwrapped(plain.wrapped_machine());
    else return plain;
}
template <class M>
using unwrapped_type = std::remove_cvref_t<decltype(machines::unwrapped(std::declval<M const&>()))>;

/// The release of a machine in its plain form.
template <class M>
std::uint8_t release_of([[maybe_unused]] M const& plain) {
    if constexpr (is_adapted<M>) return plain.release();
    else return 1;
}

template <class M>
inline constexpr bool embeds_machine<adapted<M>> = true;
template <class M>
struct caller_results<adapted<M>> : caller_results<M> {};

// The adapter has no settings of its own, so it is renewed as its machine is.
template <class M>
struct renewal<adapted<M>> {
    static constexpr bool keeps_settings = renewal<M>::keeps_settings;
    static constexpr bool is_possible = renewal<M>::is_possible;

    static adapted<M> of(adapted<M> const& initial) {
        return adapted<M>{std::in_place, [&] { return renewal<M>::of(initial.machine()); }};
    }
};

}  // namespace quorate::inline v1::machines

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
