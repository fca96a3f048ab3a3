// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_TRAITS_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_TRAITS_HPP

#include <algorithm>
#include <array>
#include <boost/core/no_exceptions_support.hpp>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/decodable.hpp>
#include <quorate/codecs/detail/initializers.hpp>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/codecs/detail/type_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/own_store/result_exchange.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/shared_state.hpp>
#include <quorate/machines/detail/signatures.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/options_of.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

/// What a machine gives whose result is void.
struct no_result {};

/// ok, or why these bytes must not get into the log. A check that throws has failed: the sender may
/// run another release, and must not be able to stop the leader.
template <class Machine>
errc check_forwarded(bytes_view bytes) {
    auto failed = errc::command_not_decodable;
    BOOST_TRY {
        typename Machine::command decoded{};
        if (!quorate::decode_value(bytes, decoded)) return failed;
        failed = errc::command_refused;
        if constexpr (timing::access<Machine>::is_timed)  // whatever a wrapper admits
            if (timing::access<Machine>::read_stamp(bytes)) return failed;
        return machines::is_admissible<Machine>(decoded) ? errc::ok : failed;
    }
    BOOST_CATCH(...) { return failed; }
    BOOST_CATCH_END
}

template <class Machine>
bool check_decodes(bytes_view bytes) {
    typename Machine::command decoded{};
    return quorate::decode_value(bytes, decoded);
}

/// Whether these bytes are a command that the machine marks as freeing space. A check that throws
/// has said no.
template <class Machine>
bool check_freeing([[maybe_unused]] bytes_view bytes) {
    if constexpr (machines::marks_freeing_commands<Machine>()) {
        BOOST_TRY {
            typename Machine::command decoded{};
            return quorate::decode_value(bytes, decoded) && machines::is_freeing<Machine>(decoded);
        }
        BOOST_CATCH(...) { return false; }
        BOOST_CATCH_END
    } else {
        return false;
    }
}

/// What a machine with these wrappers may use in a cluster of this level. `at_first` is for a
/// cluster without levels.
constexpr std::uint32_t usable_level(std::uint32_t level, std::uint32_t at_first,
                                     std::uint32_t wrappers) {
    return level == 0 ? at_first : levels::for_machine(level, wrappers);
}

/// What the driver knows of a state machine. Its type is known only where commands are applied,
/// where callers submit them, and where results reach their callers. So a program with ten machines
/// compiles the rest of the driver once.
struct machine_traits {
    /// How commands and results are encoded, as a number that both ends of a handshake must share
    /// as long as the cluster has no level.
    std::uint64_t fingerprint;
    /// The same, alternative by alternative.
    known_types commands;
    known_types results;
    /// What quorate 0.3 recorded for `commands`, even if it cannot read them now. May be empty.
    std::span<std::uint64_t const> commands_of_0_3;
    std::uint32_t level_at_first;  ///< what counts as the level as long as there is none
    /// The least level that a cluster needs for this command.
    std::uint32_t (*level_of)(bytes_view command);
    /// ok, or why these bytes must not get into the log as a command.
    errc (*judge)(bytes_view command);
    bool (*decodes)(bytes_view command);
    bool (*frees_space)(bytes_view command);
    /// The structure of an alternative of the command, for messages. See driver::command_text.
    std::string (*command_text)(std::uint32_t alternative);
    /// Of the bytes that the machine saves at this level.
    std::uint32_t (*snapshot_version)(std::uint32_t level);
    /// Does `apply` go on while the state is saved?
    bool freezes;
    /// Does it keep its state itself?
    bool is_durable;
    /// Whether each turn has a cost of its own: one call for a batch, or one commit.
    bool prefers_large_turns;
    /// Whether its command has a quorate::release, so that other programs may lack some fields.
    bool has_markers;
    /// The structure of the result, for messages. Null unless sessions store results in the state.
    std::string (*stored_result_text)(std::uint32_t alternative);
    /// Null unless its command has quorate::with_time.
    timing::functions const* time;
    /// Null unless replicas compare their results.
    result_functions const* result_calls;
    /// Whether a temporary second machine may load a snapshot (rule: saved-states-load).
    bool allows_trial_load;
    /// If so, a new snapshot of fewer bytes is loaded once before it counts.
    std::uint64_t trial_load_bytes;
    /// Null at a witness.
    codecs::command_outlines* outlines;
    /// Null unless the state is saved automatically.
    codecs::outline const* state;
    /// See driver::check_state_version. Null unless there is `state`, or it loads in place.
    failure (*check_state_version)(std::uint32_t version);
    /// See codecs::find_initialized_since. Null unless its command has a quorate::release.
    std::string (*find_initialized_since)();
    /// Null unless the machine shares immutable files with its snapshots.
    snapshot_stores::system_range_functions const* linking;
    std::uint32_t own_version;  ///< see `state_summary::version`
    bool loads_in_place;        ///< see `in_place_machine`
    bool resumes;               ///< see `resuming_machine`
    bool keeps_two_copies;      ///< a host stores both its database and regular snapshots
    bool should_load_in_place;  ///< see machines::should_load_in_place
    bool has_summary;           ///< see driver::has_summary
    bool pauses_for_loads;      ///< nothing says that a second machine has a state of its own
    bool defers;                ///< see `deferring_machine`
    bool has_digest;            ///< `state_digest`
    bool is_canonical;          ///< equal states are saved as equal bytes
    bool has_exact_digest;      ///< see driver::has_exact_digest
    bool is_saved_by_library;   ///< see driver::is_saved_by_library

    bool is_comparable() const { return has_digest || is_canonical; }

    /// The highest level that this program asks for, apart from zones.
    std::uint32_t level_known() const {
        return commands.level | (state ? levels::with_state_types : 0U);
    }
    /// The version of a snapshot at that level.
    std::uint32_t newest_version() const { return snapshot_version(usable(level_known())); }
    /// What may be used in a cluster of this level.
    std::uint32_t usable(std::uint32_t level) const {
        return usable_level(level, level_at_first, commands.level);
    }
};

/// The machine of which the commands keep their numbers, and the results their bytes, and what the
/// wrappers around it add to a level.
template <class Machine>
struct innermost {
    using type = Machine;
    static constexpr std::uint32_t wrappers = 0;
};
template <wrapping_machine Machine>
struct innermost<Machine> {
    static_assert(!(machines::has_markers<typename Machine::wrapped::command> ||
                    machines::has_time<typename Machine::wrapped::command>) ||
                      machines::plain_machine<typename Machine::wrapped>,
                  "state_machine: a wrapper needs the plain form of a machine with "
                  "quorate::release markers or with_time; wrap quorate::adapted<your_machine>");
    using type = typename innermost<typename Machine::wrapped>::type;
    static constexpr std::uint32_t wrappers =
        machines::level_bits_of<Machine>() | innermost<typename Machine::wrapped>::wrappers;
};

template <class T>
inline constexpr bool is_variant = codecs::shape<T>::is == codecs::kind::variant;
/// A wrapper numbers the only command of a machine, too.
template <class Machine, class Command = typename innermost<Machine>::type::command>
using numbered_command = std::conditional_t<wrapping_machine<Machine> && !is_variant<Command>,
                                            std::variant<Command>, Command>;

template <class T>
inline constexpr auto fingerprints = codecs::fingerprints_upto<T>();
template <>
inline constexpr std::array<std::uint64_t, 1> fingerprints<void>{};

/// The first alternatives of a variant, so many of them; any other type as it is.
template <class T, std::size_t Count, class = std::make_index_sequence<Count>>
struct first_alternatives {
    using type = T;
};
template <class... T, std::size_t Count, std::size_t... I>
struct first_alternatives<std::variant<T...>, Count, std::index_sequence<I...>> {
    using type = std::variant<std::variant_alternative_t<I, std::variant<T...>>...>;
};

/// See `level_at_first` in state_machine.hpp.
template <class Machine>
constexpr std::uint32_t level_at_first() {
    using inner = typename innermost<machines::plain_form<Machine>>::type;
    return machines::declared_first_level<inner>();
}

template <class Machine>
std::uint32_t level_of(bytes_view command) {
    std::uint32_t level = 1;
    if constexpr (wrapping_machine<Machine>) level = Machine::level_of(command);
    // Behind the version of the codec stands the index of a variant.
    else if (is_variant<typename Machine::command> && 1 < command.size())
        level = std::to_integer<std::uint32_t>(command[1]) + 1;
    using own = typename innermost<Machine>::type::command;
    if constexpr (machines::has_markers<own>) {
        // (rule: new-fields-need-their-level)
        auto const of_fields =
            machines::level_of_release(machines::alternatives_of<own>{}, reader{command}.u8());
        level = std::max(level, (level & ~levels::alternatives) | of_fields);
    }
    return level;
}

/// Precondition: the command has this alternative; a command that is no variant has only the first.
template <class Command>
std::string command_text([[maybe_unused]] std::uint32_t alternative) {
    assert(alternative < fingerprints<Command>.size());
    if constexpr (is_variant<Command>)
        return [&]<class... T>(codecs::type_list<T...>) {
            std::array<codecs::text_function, sizeof...(T)> const texts{&codecs::type_text<T>...};
            return texts.at(alternative)();
        }(typename codecs::shape<Command>::parts{});
    else return codecs::concat({codecs::type_text<Command>(), " (not in a variant)"});
}

/// The whole type, whichever alternative is asked for.
template <class Result>
std::string result_text(std::uint32_t) {
    if constexpr (std::is_void_v<Result>) return "void";
    else return codecs::type_text<Result>();
}

/// Whether a start may save the initial state. Not so if the program may be using the machine's
/// store on another thread, nor for the simulator's machine.
template <class Own>
concept has_summary = !machines::may_share_state<Own> && !machines::embeds_machine<Own>;

/// A state that is saved automatically. If it is not codable, another check reports that.
template <class Own>
concept has_state_outline = machines::saves_fields<Own> && codable<Own>;

template <class Own, class... Command>
constexpr codecs::outline const& commands_outline(codecs::type_list<Command...> /*commands*/) {
    if constexpr (machines::tags_results<Own>)
        return codecs::outline_of<std::variant<machines::signature_of<Own, Command>...>>::value;
    else return codecs::outline_of<std::variant<Command...>>::value;
}
template <class Result>
constexpr codecs::outline const* result_outline() {
    if constexpr (!std::is_void_v<Result>)
        if constexpr (codable<Result>) return &codecs::outline_of<Result>::value;
    return nullptr;
}
template <class Own>
inline constinit codecs::command_outlines outlines_of{
    &driver::commands_outline<Own>(machines::alternatives_of<typename Own::command>{}),
    result_outline<machines::shared_result_of<Own>>()};

/// Null unless the state of this machine, inside its wrappers, is saved automatically.
template <class Machine>
constexpr codecs::outline const* state_outline() {
    using own = machines::declared_machine<typename innermost<machines::plain_form<Machine>>::type>;
    if constexpr (has_state_outline<own>) return &codecs::outline_of<own>::value;
    else return nullptr;
}

template <class Own>
concept declares_trial_load = requires { Own::trial_load_bytes; };

/// Whether neither the machine nor a wrapper of the program has a `load`.
template <class Machine, class Own>
concept loaded_by_library =
    has_state_outline<Own> &&
    (innermost<Machine>::wrappers & ~(levels::with_sessions | levels::with_session_window)) == 0;

template <class Machine, class Own>
constexpr bool allows_trial_load() {
    if constexpr (durable_machine<Machine> || in_place_machine<Own>) return false;
    else if constexpr (declares_trial_load<Own>) return Own::trial_load_bytes != 0;
    else return loaded_by_library<Machine, Own>;
}
/// Whether it is known that no load into a second machine changes the running one.
template <class Machine, class Own>
concept has_separate_instances = durable_machine<Machine> || loaded_by_library<Machine, Own> ||
                                 allows_trial_load<Machine, Own>() ||
                                 requires { typename std::bool_constant<Own::loads_in_place>; };

/// See `trial_load_bytes` in state_machine.hpp.
template <class Machine, class Own>
constexpr std::uint64_t trial_load_bytes() {
    if constexpr (declares_trial_load<Own>) return Own::trial_load_bytes;
    else if constexpr (loaded_by_library<Machine, Own>)
        return codecs::always_decodes<Own, true>() ? 0 : machines::trial_load_bytes_default;
    else return 0;
}

/// Sets the fingerprints of commands that have markers or their own return types.
template <class Own, bool IsNumbered>
constexpr void add_signatures(machine_traits& traits, std::uint32_t wrappers) {
    traits.commands = known_types::of(machines::signature_fingerprints<Own, IsNumbered>, wrappers);
    if constexpr (machines::signatures<Own>::differ_from_0_3) {
        traits.commands.upto_of_0_3 = machines::fingerprints_shared_with_0_3<Own>;
        traits.commands_of_0_3 = machines::fingerprints_of_0_3<Own>;
    }
}

template <class Own, class Command>
auto own_result_of() {
    if constexpr (machines::has_own_result<Own, Command>)
        return std::type_identity<machines::value_of<machines::return_type<Own, Command>>>{};
    else return std::type_identity<bool>{};
}
template <class Own, class Query>
auto answer_of() {
    if constexpr (requires(Own const& m, Query const& q) { m.answer(q); })
        return std::type_identity<machines::value_of<std::decay_t<
            decltype(std::declval<Own const&>().answer(std::declval<Query const&>()))>>>{};
    else return std::type_identity<bool>{};
}

template <class T>
concept has_own_allocator =
    !std::is_same_v<typename T::allocator_type, std::allocator<typename T::value_type>>;

/// Whether a part of `T` has the program's own `encode`. With `CountsAll`, its `is_known` and its
/// allocators count too.
template <class T, bool CountsAll,
          class Shape = codecs::shape<typename codecs::encoded_as<T>::type>>
constexpr bool has_own_encoding() {
    if constexpr (CountsAll && std::is_enum_v<T>) return codecs::checked_enum<T>;
    else if constexpr (CountsAll && has_own_allocator<T>) return true;
    else
        return Shape::is == codecs::kind::hook || []<class... Part>(codecs::type_list<Part...>) {
            return (has_own_encoding<Part, CountsAll>() || ...);
        }(typename Shape::parts{});
}
/// The same for the results of a machine, which sessions keep in the state.
template <class Own, bool CountsAll>
constexpr bool has_own_result_encoding() {
    return []<class... Command>(codecs::type_list<Command...>) {
        return has_own_encoding<machines::value_of<machines::shared_result_of<Own>>, CountsAll>() ||
               (has_own_encoding<typename decltype(own_result_of<Own, Command>())::type,
                                 CountsAll>() ||
                ...);
    }(machines::alternatives_of<typename Own::command>{});
}

/// Whether replicas certainly differ if their snapshots' digests do. The program's own `save` or
/// `encode` may write equal states differently, as in the order of a hash table.
template <class Machine, class Own>
constexpr bool has_exact_digest() {
    if constexpr (machines::has_state_digest<Own> || machines::embeds_machine<Own>) return true;
    else if constexpr (!loaded_by_library<Machine, Own>) return false;
    else if constexpr (has_own_encoding<Own, false>()) return false;
    else return !has_own_result_encoding<Own, false>();
}

/// Whether saving the state calls no function of the program.
template <class Machine, class Own>
constexpr bool is_saved_by_library() {
    if constexpr (!loaded_by_library<Machine, Own> || machines::freezes<Own> ||
                  machines::has_state_digest<Own> || damage_reporting_machine<Own>)
        return false;
    else if constexpr (has_own_encoding<Own, true>()) return false;
    else if constexpr (wrapping_machine<Machine>) return !has_own_result_encoding<Own, true>();
    else return true;
}

/// Searches the commands, results, queries and answers, and a state that is saved automatically.
template <class Own, class Result>
std::string search_initialized_since() {
    using codecs::type_list;
    using state = std::conditional_t<has_state_outline<Own>, Own, bool>;
    auto found = codecs::find_initialized_since(
        type_list<typename Own::command, machines::value_of<Result>, state>{});
    auto const search = [&]<class... T>(type_list<T...> types) {
        if (found.empty()) found = codecs::find_initialized_since(types);
    };
    if constexpr (machines::tags_results<Own>)
        [&]<class... Command>(type_list<Command...>) {
            search(type_list<typename decltype(own_result_of<Own, Command>())::type...>{});
        }(machines::alternatives_of<typename Own::command>{});
    if constexpr (requires { typename Own::query; })
        [&]<class... Query>(type_list<Query...>) {
            search(type_list<Query..., typename decltype(answer_of<Own, Query>())::type...>{});
        }(machines::alternatives_of<typename Own::query>{});
    return found;
}

/// The same, but only once for all replicas of a host.
template <class Own, class Result>
std::string find_initialized_since() {
    static std::string const found = search_initialized_since<Own, Result>();
    return found;
}

template <class Machine, class Own>
consteval bool check_store_declarations() {
    static_assert(
        in_place_machine<Machine> == in_place_machine<Own> &&
            (!resuming_machine<Own> || machines::suspends<Machine>)&&(
                !deferring_machine<Own> || machines::applies_in_two_steps<Machine>),
        "state_machine: only sessions<> can wrap a machine that loads in place or takes a "
        "turn_done");
    static_assert(!machines::should_load_in_place<Own> || std::is_empty_v<Own> ||
                      machines::embeds_machine<Own>,
                  "state_machine: it has its own load, and a pointer or a field that may hide one, "
                  "such as an optional; if its state outlives a run, a restart would apply "
                  "commands twice, so declare static constexpr bool loads_in_place = true, or "
                  "false if each copy has a state of its own");
    return true;
}

template <class Declared>
constexpr machine_traits traits_of() {
    using Machine = machines::plain_form<Declared>;
    using inner = typename innermost<Machine>::type;
    using own = machines::declared_machine<inner>;
    using command = numbered_command<Machine>;
    using result = machines::shared_result_of<own>;
    constexpr auto at_first = level_at_first<Machine>();
    using first_command = typename first_alternatives<command, at_first>::type;
    machine_traits traits{};
    if constexpr (std::is_void_v<result>) traits.fingerprint = fingerprint<first_command>();
    else traits.fingerprint = fingerprint<std::pair<first_command, result>>();
    if constexpr (machines::tags_results<own>) {
        add_signatures<own, is_variant<command>>(traits, innermost<Machine>::wrappers);
        traits.command_text = machines::signatures<own>::text;
        if (!machines::has_result<own>) traits.fingerprint = traits.commands.fingerprint;
    } else {
        traits.commands = known_types::of(fingerprints<command>, innermost<Machine>::wrappers);
        if constexpr (codable<command>) traits.command_text = command_text<command>;
    }
    traits.results = known_types::of(fingerprints<result>);
    traits.level_at_first = at_first;
    traits.level_of = level_of<Machine>;
    traits.snapshot_version = snapshot_version_at<Machine>;
    traits.freezes = freezable_machine<Machine>;
    traits.is_durable = durable_machine<Machine>;
    traits.prefers_large_turns =
        durable_machine<Machine> || batching_machine<Machine> || deferring_machine<own>;
    traits.has_markers = machines::has_markers<typename own::command>;
    if constexpr (machines::has_markers<typename own::command> && !machines::embeds_machine<own>)
        traits.find_initialized_since = find_initialized_since<own, result>;
    traits.allows_trial_load = allows_trial_load<Machine, own>();
    traits.trial_load_bytes = trial_load_bytes<Machine, own>();
    if constexpr (codable<command>) traits.outlines = &outlines_of<own>;
    traits.state = state_outline<Machine>();
    static_assert(check_store_declarations<Machine, own>());
    traits.own_version = machines::version_of<machines::unwrapped_type<Machine>>();
    traits.loads_in_place = in_place_machine<own>;
    traits.resumes = resuming_machine<own>;
    traits.keeps_two_copies = durable_machine<Machine> && !syncing_machine<Machine>;
    traits.should_load_in_place = machines::should_load_in_place<own>;
    traits.has_summary = has_summary<machines::unwrapped_type<Machine>>;
    traits.pauses_for_loads = !has_separate_instances<Machine, own>;
    traits.defers = machines::applies_in_two_steps<Machine>;
    traits.has_digest = machines::has_state_digest<machines::unwrapped_type<Machine>>;
    traits.has_exact_digest = has_exact_digest<Machine, own>();
    traits.is_saved_by_library = is_saved_by_library<Machine, own>();
    traits.is_canonical = machines::saves_canonically<own>;
    if constexpr (has_state_outline<own> || in_place_machine<own>)
        traits.check_state_version = check_state_version<Machine>;
#ifndef _WIN32
    if constexpr (requires {
                      requires machines::saves_files<own>;
                      requires machines::folder_state<own>::links_files;
                  })
        traits.linking = &machines::folder_state<own>::linking;
#endif
    traits.result_calls = result_functions_of<Machine, own>();
    traits.judge = check_forwarded<Machine>;
    traits.frees_space = check_freeing<Machine>;
    traits.decodes = check_decodes<Machine>;
    if constexpr ((innermost<Machine>::wrappers & levels::with_sessions) != 0)
        traits.stored_result_text = result_text<result>;
    if constexpr (timing::access<Machine>::is_timed) traits.time = timing::access<Machine>::table();
    return traits;
}

}  // namespace quorate::inline v1::driver

#endif
