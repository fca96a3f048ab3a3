// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_SESSIONS_HPP
#define QUORATE_MACHINES_SESSIONS_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <type_traits>
#include <utility>
#include <variant>

/// Writes that are executed once, however often they are sent: `sessions<M>` is a state machine
/// around yours. doc/applications.md shows it; `quorate::session` (node/session.hpp) is the client
/// that does all that is said here.
///
/// A client opens a session, and numbers its commands in it: 1, 2, 3, ... It has one under way at a
/// time. If the outcome of a write is unknown it sends the same number with the same command again,
/// to any node, and gets the result of the first execution.
namespace quorate::inline v1 {

/// A command that is executed once. With nothing in `what` it gives its number up: it tells what an
/// earlier try has done, or makes sure that none will do anything.
template <class Command>
struct once {
    session_id session;
    std::uint64_t number = 0;
    std::optional<Command> what;
    /// When it was proposed, in milliseconds of Unix time; 0: when it is encoded.
    std::int64_t time = 0;
};
struct open_session {
    std::int64_t time = 0;  ///< as above
};
/// So many sessions there may be from now on; 10,000 at first.
struct limit_sessions {
    std::uint32_t most = 0;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

/// A command of the machine, or one of those above.
template <class Command>
class session_command {
public:
    session_command() = default;
    template <class T, std::enable_if_t<std::is_convertible_v<T, Command> &&
                                            !std::is_same_v<T, session_command>,
                                        int> = 0>
    session_command(T&& c) : what{std::in_place_index<0>, std::forward<T>(c)} {}
    session_command(once<Command> c) : what{std::in_place_index<1>, std::move(c)} {}
    session_command(open_session c) : what{c} {}
    session_command(limit_sessions c) : what{c} {}

    void encode(writer& out) const {
        if (auto const* const own = std::get_if<0>(&what)) return encode_own(out, *own);
        if (auto const* const c = std::get_if<1>(&what)) {
            out.u8(once_number);
            out.u8(c->what ? 1 : 0);
            if (c->what) encode_own(out, *c->what);
            out(c->session.cluster, c->session.number, c->number, time_of(c->time));
        } else if (auto const* const o = std::get_if<2>(&what)) {
            out.u8(open_number);
            out(time_of(o->time));
        } else {
            out.u8(limit_number);
            out(std::get<3>(what).most);
        }
    }
    static std::optional<session_command> decode(reader& in) {
        session_command c;
        auto const number = in.u8();
        if (number == once_number) {
            auto& o = c.what.template emplace<1>();
            auto const has_command = in.u8();
            if (1 < has_command) in.fail();
            if (has_command == 1) c.digest_ = decode_own(in, in.u8(), o.what.emplace());
            in(o.session.cluster, o.session.number, o.number, o.time);
        } else if (number == open_number) in(c.what.template emplace<2>().time);
        else if (number == limit_number) in(c.what.template emplace<3>().most);
        else decode_own(in, number, *std::get_if<0>(&c.what));
        return in.ok() ? std::optional{std::move(c)} : std::nullopt;
    }

    std::variant<Command, once<Command>, open_session, limit_sessions> what;

    /// Of the bytes of the command in a `once`, as the log has them; 0: there is none.
    std::uint64_t digest() const {
        auto const* const o = std::get_if<1>(&what);
        if (digest_ != 0 || !o || !o->what) return digest_;
        writer out;  // nobody has decoded this
        encode_own(out, *o->what);
        return digest_of(std::to_integer<std::uint8_t>(out.view().front()), out.view().subspan(1));
    }

    /// The level that a log needs for these bytes, which begin behind the version of the codec.
    static std::uint32_t level_of(bytes_view bytes) {
        auto const at = [&](std::size_t i) {
            return i < bytes.size() ? std::to_integer<std::uint32_t>(bytes[i]) : 0;
        };
        if (at(0) < limit_number) return at(0) + 1;
        bool const has_command = at(0) == once_number && at(1) == 1;
        return levels::with_sessions | (has_command ? at(2) + 1 : 1);
    }

private:
    // The commands of the machine keep their numbers (rule: wrapper-keeps-numbers).
    static constexpr std::uint8_t once_number = 253;
    static constexpr std::uint8_t open_number = 252;
    static constexpr std::uint8_t limit_number = 251;

    static constexpr bool is_variant = codecs::shape<Command>::is == codecs::kind::variant;
    static_assert(!is_variant || codecs::shape<Command>::parts::size <= limit_number,
                  "sessions: the command may have at most 251 alternatives");

    static std::int64_t time_of(std::int64_t given) {
        using namespace std::chrono;
        if (given != 0) return given;
        return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
    }
    static void encode_own(writer& out, Command const& c) {
        if constexpr (!is_variant) out.u8(0);
        out(c);
    }
    /// Behind its number. Gives a digest of the bytes, which is not 0.
    static std::uint64_t decode_own(reader& in, std::uint8_t number, Command& c) {
        auto const before = in.rest();
        if (before.size() != in.remaining()) in.fail();  // entries do not come in pieces
        if constexpr (is_variant) codecs::read_alternative(in, number, c);
        else if (number == 0) in(c);
        else in.fail();
        if (!in.ok()) return 0;
        return digest_of(number, before.first(before.size() - in.rest().size()));
    }
    static std::uint64_t digest_of(std::uint8_t number, bytes_view bytes) {
        std::uint64_t const sum = codecs::crc32c(number, bytes);
        return (sum << 32U) | (bytes.size() + 1);
    }

    std::uint64_t digest_ = 0;  // if this was decoded
};

/// What a command gave. Of one that is not of a session it is `what`, and the outcome is executed.
template <class Result>
class session_result {
public:
    using value = std::conditional_t<std::is_void_v<Result>, std::monostate, Result>;
    /// Without sessions it has no bytes.
    static constexpr bool may_be_absent = std::is_void_v<Result>;

    session_outcome outcome = session_outcome::executed;
    value what{};          ///< if it was executed
    session_id session{};  ///< if it was opened

    /// Others have the encoding of `what` alone: a node of the program before sessions reads it.
    void encode(writer& out) const {
        if constexpr (!std::is_void_v<Result>) out(what);
        if (outcome != session_outcome::executed) out(outcome, session.cluster, session.number);
    }
    /// It must stand alone, or at the end.
    static std::optional<session_result> decode(reader& in) {
        session_result r;
        if constexpr (!std::is_void_v<Result>) in(r.what);
        if (in.remaining() != 0) in(r.outcome, r.session.cluster, r.session.number);
        return in.ok() ? std::optional{std::move(r)} : std::nullopt;
    }
};

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1 {

/// The machine `M`, and the sessions of its clients. A cluster that runs with `M` can get it if the
/// command of `M` is a variant: node by node, and then by a higher level (doc/upgrading.md).
///
/// What `M` may have besides is passed on; but it gets its commands one by one.
template <class M>
class sessions {
public:
    static_assert(check_state_machine<M>());
    static_assert(!durable_machine<M>,
                  "sessions: this machine keeps its state itself, so keep a "
                  "machines::session_table there, too (example/kv shows it)");

    using command = machines::session_command<typename M::command>;
    using result = machines::session_result<typename M::result>;
    // See wrapping_machine.
    using wrapped = M;
    static constexpr std::uint32_t level_bit = levels::with_sessions;
    static constexpr std::uint32_t version_bit = 1U << 31U;
    static constexpr std::uint32_t snapshot_version = machines::version_of<M>() | version_bit;
    static std::uint32_t level_of(bytes_view bytes) {
        return command::level_of(bytes.empty() ? bytes : bytes.subspan(1));
    }

    sessions()
        requires requires { M{}; }
    = default;
    explicit sessions(M machine) : machine_{std::move(machine)} {}

    M const& machine() const { return machine_; }

    result apply(command c, entry_place const& at) {
        if (auto* const own = std::get_if<0>(&c.what))
            return {.what = execute(std::move(*own), at)};
        if (auto* const o = std::get_if<1>(&c.what)) {
            auto const digest = c.digest();
            return take(std::move(*o), digest, at);
        }
        result r;
        if (auto const* const o = std::get_if<2>(&c.what))
            r.outcome = table_.open(at.cluster, o->time, r.session);
        else table_.limit(std::get<3>(c.what).most);
        return r;
    }

    static bool admissible(command const& c) {
        if constexpr (requires(typename M::command const& own) { M::admissible(own); }) {
            if (auto const* const own = std::get_if<0>(&c.what)) return M::admissible(*own);
            auto const* const o = std::get_if<1>(&c.what);
            return !o || !o->what || M::admissible(*o->what);
        } else return static_cast<void>(c), true;
    }
    void use_level(std::uint32_t level) {
        has_sessions_ = levels::covers(level, level_bit);
        if constexpr (requires { machine_.use_level(level); })
            machine_.use_level(level & ~level_bit);
    }
    sessions fresh() const
        requires requires(M const& m) { m.fresh(); }
    {
        return sessions{machine_.fresh()};
    }

    void save(writer& out) const { save(out, has_sessions_, table_, machine_); }
    auto freeze() const
        requires freezable_machine<M>
    {
        struct frozen {
            bool has_sessions;
            table table_then;
            decltype(std::declval<M const&>().freeze()) machine;
            void save(writer& out) const { sessions::save(out, has_sessions, table_then, machine); }
        };
        return frozen{has_sessions_, table_, machine_.freeze()};
    }
    void load(reader& in) { load(in, snapshot_version); }
    void load(reader& in, std::uint32_t version) {
        table_ = {};
        if ((version & version_bit) != 0) table_.load(in);
        auto const inner = version & ~version_bit;
        if constexpr (requires { machine_.load(in, inner); })
            if (inner != machines::version_of<M>()) return machine_.load(in, inner);
        machine_.load(in);
    }

private:
    using value = typename result::value;
    using table = machines::session_table<value>;

    value execute(typename M::command&& c, entry_place const& at) {
        if constexpr (std::is_void_v<typename M::result>)
            return machines::apply(machine_, std::move(c), at), value{};
        else return machines::apply(machine_, std::move(c), at);
    }
    result take(once<typename M::command>&& o, std::uint64_t digest, entry_place const& at) {
        auto const v = table_.take(o.session, o.number, digest, o.time);
        if (v.runs) *v.answer = execute(std::move(*o.what), at);
        return {v.outcome, v.answer ? *v.answer : value{}, {}};
    }
    template <class Saved>
    static void save(writer& out, bool has_sessions, table const& sessions, Saved const& machine) {
        if (has_sessions) sessions.save(out);
        machine.save(out);
    }

    M machine_{};
    table table_;
    bool has_sessions_ = true;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

// The wrapper has no settings of its own, so it is renewed as its machine is.
template <class M>
struct renewal<sessions<M>> {
    static constexpr bool keeps_settings = renewal<M>::keeps_settings;
    static constexpr bool is_possible = renewal<M>::is_possible;

    static sessions<M> of(sessions<M> const& initial) {
        return sessions<M>{renewal<M>::of(initial.machine())};
    }
};

}  // namespace quorate::inline v1::machines

#endif
