// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_STATE_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_MACHINE_STATE_HPP

#include <boost/core/no_exceptions_support.hpp>
#include <cstdint>
#include <exception>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <string>
#include <type_traits>
#include <utility>

/// Calls a machine about its state, and never throws. snapshots/saved_state.hpp takes the state to
/// a snapshot store and back.
namespace quorate::inline v1::driver {

/// Says what was thrown. Called where it was caught.
inline std::string what_was_thrown() {
#ifdef BOOST_NO_EXCEPTIONS
    return {};
#else
    try {
        throw;
    } catch (std::exception const& error) {
        return error.what();
    } catch (...) {
        return "an exception that is not a std::exception";
    }
#endif
}

/// Calls f(), which calls the machine. What that throws becomes a failure, which stops the node and
/// not the process. `doing()` says what the machine did.
template <class Doing, class F>
failure call_machine(Doing doing, F f) {
    BOOST_TRY {
        f();
        return {};
    }
    BOOST_CATCH(...) {
        return {errc::machine_failed, codecs::concat({"the state machine threw while it ", doing(),
                                                      ": ", what_was_thrown()})};
    }
    BOOST_CATCH_END
}

/// What a durable machine did since the last such call is one unit with this position from now on.
template <class Machine>
failure commit_machine(Machine& machine, machine_position const& to, std::uint64_t payload_bytes) {
    return call_machine(
        [&] {
            return codecs::concat({"committed its state at index ", to.at.index.value});
        },
        [&] { machines::commit(machine, to, payload_bytes); });
}

/// The machine may use what this level has from now on; see state_machine.hpp.
template <class Machine>
void use_level(Machine& machine, std::uint32_t level) {
    if constexpr (requires { machine.use_level(level); }) machine.use_level(level);
}

/// The version of the bytes that a machine writes at this level. A wrapper says by a bit that its
/// own state is there, too.
template <class Machine>
std::uint32_t snapshot_version_at(std::uint32_t level) {
    if constexpr (wrapping_machine<Machine>) {
        auto const inner = level & ~machines::level_bits_of<Machine>();
        return snapshot_version_at<typename Machine::wrapped>(inner) |
               machines::version_bits_of<Machine>(level);
    } else return machines::version_at<Machine>(level);
}

/// Lets a machine write its state, or what it froze of it.
template <class Saved>
failure save_machine(Saved const& machine, writer& out) {
    auto bad = call_machine([] { return "saved its state"; },
                            [&] {
                                machine.save(out);
                                out.flush();
                            });
    if (bad || !codecs::field_access::notes(out).has_oversized) return bad;
    return {errc::machine_failed,
            "the state has a string or container of 2^32 or more elements, which could not be "
            "loaded again; split it into smaller ones"};
}

[[gnu::cold]] inline failure unknown_state_version(std::uint32_t version, std::uint32_t newest,
                                                   unsigned release) {
    unsigned const saved = machines::release_in(version);
    if (release < saved && (newest & machines::release_bits) == 0)
        return {errc::store_version,
                codecs::concat({"the saved state has version ", version, ", which is release ",
                                saved, " of the state machine, but this program has release ",
                                release, "; run a newer program"})};
    return {errc::store_version,
            codecs::concat({"the saved state has version ", version,
                            ", but this program's state machine has snapshot_version ", newest,
                            "; run a program that can load it"})};
}

/// `store_version` if a machine knows none of the bytes of this version.
template <class Machine>
failure check_state_version(std::uint32_t version) {
    if constexpr (wrapping_machine<Machine>) {
        return check_state_version<typename Machine::wrapped>(
            version & ~machines::version_bits_of<Machine>());
    } else {
        using declared = machines::declared_machine<Machine>;
        constexpr auto release = machines::newest_release<typename declared::command>;
        constexpr auto newest = machines::version_of<declared>();
        if (machines::has_time<typename declared::command>) version &= ~timing::version_bit;
        if (release != 1 && machines::release_in(version) <= release)
            version &= ~machines::release_bits;
        if (version == newest || (version < newest && machines::loads_older<declared>)) return {};
        return unknown_state_version(version, newest, release);
    }
}

/// A snapshot does not name the type of its sessions' results, so both causes are possible.
[[gnu::cold]] inline failure misread_results(failure const& thrown) {
    return {errc::machine_failed,
            codecs::concat({"this program cannot read a state that stores the results of sessions: "
                            "either the result type has changed, which sessions do not allow, or "
                            "load does not read the same bytes that save wrote",
                            thrown ? "; " : "", thrown.text})};
}

/// Lets a fresh machine load bytes of this version. `store_version` if it knows none of it.
template <class Machine>
failure load_machine(Machine& fresh, reader& in, std::uint32_t version) {
    if (auto f = check_state_version<Machine>(version)) return f;
    codecs::field_access::reads_state(in) = true;
    auto bad = call_machine([] { return "loaded a state"; },
                            [&] {
                                if constexpr (machines::loads_older<Machine>)
                                    if (version < machines::version_of<Machine>())
                                        return fresh.load(in, version);
                                fresh.load(in);
                            });
    if constexpr (requires { fresh.has_read_session_results(); })
        if ((bad || !in.done()) && fresh.has_read_session_results()) return misread_results(bad);
    return bad;
}

}  // namespace quorate::inline v1::driver

#endif
