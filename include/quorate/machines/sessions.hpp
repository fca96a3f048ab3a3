// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_SESSIONS_HPP
#define QUORATE_MACHINES_SESSIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <array>
#include <boost/throw_exception.hpp>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/detail/contents.hpp>
#include <quorate/codecs/detail/decodable.hpp>
#include <quorate/codecs/detail/encoding_buffer.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/machines/detail/user_fields.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/machines/session_records.hpp>
#include <quorate/machines/session_table.hpp>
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

/// Exactly-once writes: `sessions<M>` wraps your state machine, and executes a command once,
/// however often it is sent. doc/applications.md shows it; `quorate::session` (node/session.hpp) is
/// the client that implements the following protocol.
///
/// A client opens a session, and numbers its commands in it: 1, 2, 3, ... If the outcome of a write
/// is unknown it sends the same number with the same command again, to any node, and gets the
/// result of the first execution. With `once` it has one write in flight at a time, and with
/// `once_in_window` many; `quorate::session_window` (node/session_window.hpp) decides what to send.
namespace quorate::inline v1 {

/// A command with a session id and a sequence number, which is executed at most once. With an empty
/// `what`, it gives up its number: it returns the result of an earlier try, or makes sure that no
/// earlier try will be executed.
template <class Command>
struct once {
    session_id session;
    std::uint64_t number = 0;
    std::optional<Command> what;
    /// When it was proposed, in milliseconds of Unix time; 0: when it is encoded.
    std::int64_t time = 0;
};
struct open_session {
    std::int64_t time = 0;  ///< as in `once`
};
/// The command that sets the maximum number of sessions, which is initially 10,000.
struct limit_sessions {
    std::uint32_t most = 0;
};

/// Like `once`, for a client with several writes in flight. The state keeps the answers from
/// `lowest` on. If that would exceed machines::window_limits, the outcome is `busy` and nothing is
/// executed. The write with the number `lowest` is never `busy`.
///
/// With `lowest == number` and no owner this is a `once`, byte for byte. Otherwise it needs
/// levels::with_session_window, and fails with level_too_low in a cluster without it.
template <class Command>
struct once_in_window {
    session_id session;
    std::uint64_t number = 0;
    /// The lowest number whose answer the client lacks; more than `number` counts as `number`.
    std::uint64_t lowest = 1;
    std::optional<Command> what;
    session_owner owner{};  ///< who sends it
    std::int64_t time = 0;  ///< as in `once`
};
/// Opens a session that refuses the commands of other owners with `session_not_owner`. With an
/// owner it needs levels::with_session_window; without one it is `open_session`.
struct open_owned_session {
    session_owner owner;
    std::int64_t time = 0;  ///< as in `once`
};
/// Ends a session and frees its place and its answers; its writes in flight are not executed
/// afterwards. The outcome is `ended` or `session_not_owner`. Needs levels::with_session_window.
struct close_session {
    session_id session;
    session_owner owner{};
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

/// What `once_in_window`, `open_owned_session` and `close_session` add to a `once` or an
/// `open_session`. By default: nothing.
struct window_fields {
    std::uint32_t keep = 0;  ///< the number minus `lowest`
    session_owner owner{};
    bool closes = false;  ///< of a `once` with the number 0 and no command
    friend bool operator==(window_fields const&, window_fields const&) = default;
};

/// The command type of `sessions<M>`: a command of `M`, or one of the session commands.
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
    // These are templates, so that a braced list selects only one of the constructors above.
    template <std::same_as<once_in_window<Command>> T>
    session_command(T c)
        : what{std::in_place_index<1>,
               once<Command>{c.session, c.number, std::move(c.what), c.time}},
          window_{distance(c.lowest, c.number), c.owner} {}
    template <std::same_as<open_owned_session> T>
    session_command(T c) : what{open_session{c.time}}, window_{0, c.owner} {}
    template <std::same_as<close_session> T>
    session_command(T c)
        : what{std::in_place_index<1>, once<Command>{c.session, 0, std::nullopt, 1}},
          window_{0, c.owner, true} {}

    void encode(writer& out) const {
        if (auto const* const own = std::get_if<0>(&what)) return encode_own(out, *own);
        if (window_ != window_fields{} && what.index() != 3)
            out(once_number, std::uint8_t{1}, window_number, window_.keep, window_.owner.value,
                window_.closes);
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
        std::optional<session_command> decoded{std::in_place};  // so the command is not moved
        decoded->decode_fields(in);
        if (!in.ok()) decoded.reset();
        return decoded;
    }

    std::variant<Command, once<Command>, open_session, limit_sessions> what;
    window_fields const& window() const { return window_; }
    /// The command of the machine, alone or in a `once`; null if there is none.
    Command const* own_command() const {
        if (auto const* const o = std::get_if<1>(&what))
            return o->what ? std::addressof(*o->what) : nullptr;
        return std::get_if<0>(&what);
    }

    /// Of the bytes of the command in a `once`, as the log has them, but without the names in its
    /// `user` fields; 0: there is none.
    std::uint64_t digest() const {
        auto const* const o = std::get_if<1>(&what);
        if (digest_ != 0 || !o || !o->what) return digest_;
        // Nobody has decoded this.
        if constexpr (names_user<Command>)
            if (Command copy{}; quorate::decode_value(quorate::encode_value(*o->what), copy))
                if (auto const digest = digest_without_users(copy)) return digest;
        return digest_of(*o->what);
    }

    /// The level that a log needs for these bytes, which begin after the version of the codec.
    static std::uint32_t level_of(bytes_view bytes) {
        if (byte_at(bytes, 0) < limit_number) return byte_at(bytes, 0) + 1;
        auto level = levels::with_sessions;
        if (has_window_fields(bytes)) {
            level |= levels::with_session_window;
            bytes = bytes.subspan(bytes.size() < window_bytes ? bytes.size() : window_bytes);
        }
        bool const has_command = byte_at(bytes, 0) == once_number && byte_at(bytes, 1) == 1;
        return level | (has_command ? byte_at(bytes, 2) + 1 : 1);
    }

    /// If these bytes are a `once` with a command, appends the same write without it, which gives
    /// up the number. Returns false otherwise. The command need not be decodable.
    static bool give_up(bytes_view bytes, writer& out) {
        constexpr std::size_t tail_bytes = 40;  // session, number and time
        std::size_t const front = has_window_fields(bytes) ? window_bytes : 0;
        if (byte_at(bytes, front) != once_number || byte_at(bytes, front + 1) != 1 ||
            bytes.size() < front + 2 + tail_bytes)
            return false;
        out.bytes(bytes.first(front + 1));
        out.u8(0);
        out.bytes(bytes.last(tail_bytes));
        return true;
    }

private:
    // The commands of the machine keep their numbers (rule: wrapper-keeps-numbers).
    static constexpr std::uint8_t once_number = 253;
    static constexpr std::uint8_t open_number = 252;
    static constexpr std::uint8_t limit_number = 251;
    /// The window's fields precede a command, and begin like a `once` with this alternative, which
    /// no machine has. So a leader that knows no windows refuses them with level_too_low.
    static constexpr std::uint8_t window_number = 254;
    static constexpr std::size_t window_bytes = 16;

    static constexpr bool is_variant = codecs::shape<Command>::is == codecs::kind::variant;
    static_assert(!is_variant || codecs::shape<Command>::parts::size <= limit_number,
                  "sessions: the command may have at most 251 alternatives");

    static std::uint32_t byte_at(bytes_view bytes, std::size_t i) {
        return i < bytes.size() ? std::to_integer<std::uint32_t>(bytes[i]) : 0;
    }
    static bool has_window_fields(bytes_view bytes) {
        return byte_at(bytes, 0) == once_number && byte_at(bytes, 1) == 1 &&
               byte_at(bytes, 2) == window_number;
    }
    void decode_fields(reader& in) {
        if (has_window_fields(in.rest())) decode_window_fields(in);
        auto const number = in.u8();
        if (number == once_number) {
            auto& o = what.template emplace<1>();
            auto const has_command = in.u8();
            if (1 < has_command) in.fail();
            if (has_command == 1) digest_ = decode_own(in, in.u8(), o.what.emplace());
            if constexpr (names_user<Command>)
                if (o.what && in.ok())
                    if (auto const digest = digest_without_users(*o.what)) digest_ = digest;
            in(o.session.cluster, o.session.number, o.number, o.time);
        } else if (number == open_number) in(what.template emplace<2>().time);
        else if (number == limit_number) in(what.template emplace<3>().most);
        else decode_own(in, number, *std::get_if<0>(&what));
    }
    void decode_window_fields(reader& in) {
        in.bytes(3);
        in(window_.keep, window_.owner.value, window_.closes);
        auto const number = byte_at(in.rest(), 0);
        bool const fits = number == once_number ? !window_.closes || byte_at(in.rest(), 1) == 0
                                                : number == open_number && !window_.closes;
        if (!fits || window_ == window_fields{}) in.fail();
    }
    static std::uint32_t distance(std::uint64_t lowest, std::uint64_t number) {
        if (number < lowest) return 0;
        return static_cast<std::uint32_t>(std::clamp<std::uint64_t>(number - lowest, 0, ~0U));
    }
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
    /// 0 if all names are empty. A write gets a name only after the upgrade that added the field,
    /// but its retry must still be the same command (rule: digests-ignore-the-user).
    static std::uint64_t digest_without_users(Command& c) {
        std::array<std::string, codecs::contents_of<Command>.users> names;
        auto const swap_names = [&] {
            std::size_t next = 0;
            machines::for_each_user(c,
                                    [&](user& field, unsigned) { field.name.swap(names[next++]); });
        };
        swap_names();
        auto const is_empty = [](std::string const& name) { return name.empty(); };
        auto const digest = std::ranges::all_of(names, is_empty) ? 0 : digest_of(c);
        swap_names();
        return digest;
    }
    static std::uint64_t digest_of(Command const& c) {
        codecs::encoding_buffer buffer;
        quorate::encode_value(buffer.out, c);
        reader in{buffer.out.view().subspan(1)};
        auto const number = is_variant ? in.u8() : std::uint8_t{0};
        return digest_of(number, in.rest());
    }
    static std::uint64_t digest_of(std::uint8_t number, bytes_view bytes) {
        std::uint64_t const sum = codecs::crc32c(number, bytes);
        return (sum << 32U) | (bytes.size() + 1);
    }

    window_fields window_;
    std::uint64_t digest_ = 0;  // if this was decoded
};

/// The result type of `sessions<M>`: a `session_outcome` and the result of `M`. The result of a
/// plain command is in `what`, and its outcome is `executed`.
template <class Result>
class session_result {
public:
    using value = std::conditional_t<std::is_void_v<Result>, std::monostate, Result>;
    /// Without sessions it has no bytes.
    static constexpr bool may_be_absent = machines::may_be_absent<Result>;

    session_outcome outcome = session_outcome::executed;
    value what{};          ///< if it was executed
    session_id session{};  ///< if it was opened

    /// Serializes the result. That of a plain command has the encoding of `what` alone, so that a
    /// node without sessions can read it.
    void encode(writer& out) const {
        if constexpr (!std::is_void_v<Result>) out(what);
        if (outcome != session_outcome::executed) out(outcome, session.cluster, session.number);
    }
    /// Reads a result, which must be the last value in the bytes.
    static std::optional<session_result> decode(reader& in) {
        session_result r;
        if constexpr (!std::is_void_v<Result>) in(r.what);
        if (in.remaining() != 0) in(r.outcome, r.session.cluster, r.session.number);
        return in.ok() ? std::optional{std::move(r)} : std::nullopt;
    }
};

template <class From>
struct result_converter<session_result<From>> {
    template <class To>
    static bool convert(session_result<From>& from, session_result<To>& to) {
        to.outcome = from.outcome;
        to.session = from.session;
        if constexpr (std::is_void_v<To>) return true;
        else
            return from.outcome != session_outcome::executed ||
                   machines::convert_result(from.what, to.what);
    }
};

/// Whether `M`, or a machine inside it, is a wrapper that uses one of these bits.
template <class M>
constexpr bool wrapper_uses(std::uint32_t level_bits, std::uint32_t version_bits) {
    if constexpr (wrapping_machine<M>)
        return (level_bits_of<M>() & level_bits) != 0 ||
               (version_bits_of<M>() & version_bits) != 0 ||
               wrapper_uses<typename M::wrapped>(level_bits, version_bits);
    else return false;
}

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1::codecs {

// These hooks depend on the release only if the machine's types do.
template <class Command>
inline constexpr contents contents_of<machines::session_command<Command>, type_list<>>{
    .has_hook = growing<Command>};
template <class Result>
inline constexpr contents contents_of<machines::session_result<Result>, type_list<>>{
    .has_hook = growing<machines::value_of<Result>>};

// Sessions add no reason to decode a command before it is proposed.
template <class Command>
struct hook_check<machines::session_command<Command>> {
    static bool surely_decodes(machines::session_command<Command> const& c) {
        auto const* const own = c.own_command();
        // `what` is public, so it may have been changed to something that cannot close a session.
        if (c.window().closes) return c.what.index() == 1 && !own;
        return !own || codecs::surely_decodes(*own);
    }
};

}  // namespace quorate::inline v1::codecs

namespace quorate::inline v1 {

/// Wraps a state machine, and deduplicates the commands of client sessions. A cluster that runs `M`
/// can be upgraded to it if the command of `M` is a variant: node by node, and then by a higher
/// level (doc/upgrading.md).
///
/// The optional members of `M` are passed on, but `M` gets its commands one at a time. If `M` is
/// durable, it also stores the sessions (stores_session_records), and the constructor reads them.
template <class M>
class sessions {
public:
    static_assert(check_state_machine<M>());
    static_assert(!durable_machine<M> || stores_session_records<M>,
                  "sessions: a durable machine must store the sessions, too; give it void "
                  "put_session_record(std::uint32_t, bytes_view) and std::vector<std::byte> "
                  "session_record(std::uint32_t) const");

    // See wrapping_machine.
    using wrapped = machines::plain_form<M>;
    using command = machines::session_command<typename M::command>;
    using result = machines::session_result<typename wrapped::result>;
    static constexpr std::uint32_t level_bit = levels::with_sessions;
    static constexpr std::uint32_t version_bit = 1U << 31U;
    static constexpr std::uint32_t second_level_bit = levels::with_session_window;
    /// For the library only. It is 0 if the machine's own version uses this bit; the saved table
    /// names its form, too.
    static constexpr std::uint32_t second_version_bit = (1U << 30U) & ~machines::version_of<M>();
    static constexpr std::uint32_t snapshot_version =
        machines::version_of<wrapped>() | version_bit | second_version_bit;
    static_assert(!machines::wrapper_uses<M>(level_bit | second_level_bit,
                                             version_bit | second_version_bit),
                  "sessions: the wrapped machine must not use bits 8 and 9 of the level or bits 30 "
                  "and 31 of the snapshot version");
    static std::uint32_t level_of(bytes_view bytes) {
        return command::level_of(bytes.empty() ? bytes : bytes.subspan(1));
    }

    sessions()
        requires requires { M{}; }
    = default;
    explicit sessions(M machine) : machine_{std::move(machine)} {}
    /// Constructs the machine in place from `make()`, so that a large one needs no stack.
    template <class Make>
    sessions(std::in_place_t, Make&& make) : machine_(machines::make_plain<M>(make)) {}

    M const& machine() const { return machines::machine_in<M>(machine_); }
    wrapped const& wrapped_machine() const { return machine_; }
    /// The release of the cluster after the last command (quorate::release).
    std::uint8_t release() const { return machines::release_of(machine_); }
    /// The number of open sessions, and the limit that `limit_sessions` sets.
    std::size_t session_count() const { return table_.in_use(); }
    std::uint32_t session_limit() const { return table_.limit(); }

    result apply(command c, entry_place const& at) {
        auto const next = dispatch(c, at);
        return next.own ? next.complete(execute(std::move(*next.own), at)) : next.complete();
    }

    /// For the library only (see machines::applies_in_two_steps).
    void begin_apply(std::span<command> commands, entry_place const& at,
                     machines::apply_signal::pointer& signal)
        requires machines::applies_in_two_steps<wrapped>
    {
        begun_ = dispatch(commands.front(), at);
        if (begun_.own) machine_.begin_apply({begun_.own, 1}, at, signal);
    }
    result take_result(std::size_t /*i*/)
        requires machines::applies_in_two_steps<wrapped>
    {
        return begun_.own ? begun_.complete(machine_.take_result(0)) : begun_.complete();
    }
    /// It is 1, because whether a command runs may depend on the size of the result before it.
    static constexpr std::size_t batch_max = 1;
    static constexpr bool loads_in_place = in_place_machine<M>;

    static auto admissible(command const& c) {
        auto const* const own = c.own_command();
        return own ? machines::is_admissible<M>(*own) : true;
    }
    /// Tests whether a command is accepted while disks are full. A client can send a deletion only
    /// if it can also open a session, and fill the gaps that its rejected writes have left.
    static bool frees_space(command const& c) {
        if (!machines::marks_freeing_commands<M>()) return false;
        auto const* const own = c.own_command();
        return !own || machines::is_freeing<M>(*own);
    }
    void use_level(std::uint32_t level) {
        has_sessions_ = levels::covers(level, level_bit);
        form_ = levels::covers(level, second_level_bit) ? form::windowed : form::plain;
        // The first call names the level of the state that was found. Only `sessions<>` commits at
        // a level with sessions, and its first commit writes a record.
        if (std::exchange(lacks_records_, false) && has_sessions_) position_.reset();
        if constexpr (requires { machine_.use_level(level); })
            machine_.use_level(level & ~(level_bit | second_level_bit));
    }
    sessions fresh() const
        requires requires(M const& m) { m.fresh(); }
    {
        return sessions{std::in_place, [this] { return machines::renewal<M>::of(machine()); }};
    }

    /// Commits a durable machine. The sessions that changed are a part of the machine's transaction
    /// (rule: sessions-commit-with-the-state).
    void commit(machine_position const& to, [[maybe_unused]] std::uint64_t payload_bytes = 0)
        requires stores_session_records<M>
    {
        check_records();
        machines::save_session_records(table_, machine_);
        lacks_records_ = false;
        machines::commit(machine_, to, payload_bytes);
        position_ = to;
    }
    /// Returns the log position of a durable machine's state. Throws std::runtime_error if the
    /// stored sessions are damaged, so the node does not start.
    machine_position position() const
        requires stores_session_records<M>
    {
        check_records();
        return *position_;
    }
    std::uint64_t sync_commits() const
        requires syncing_machine<M>
    {
        return machine_.sync_commits();
    }
    std::uint64_t payload_bytes() const
        requires requires(M const& m) {
            requires durable_machine<M>;
            m.payload_bytes();
        }
    {
        return machine_.payload_bytes();
    }

    /// For the library only (see machines::suspends).
    void suspend(std::string const& token, writer& out)
        requires machines::suspends<wrapped>
    {
        table_.save(out, form::windowed);
        machine_.suspend(token, out);
    }
    void resume(reader& in)
        requires machines::suspends<wrapped>
    {
        table_.load(in);
        machine_.resume(in);
    }

    void save(writer& out) const {
        check_records();
        save(out, has_sessions_, saved_form(), table_, machine_);
    }
    auto freeze() const
        requires freezable_machine<wrapped>
    {
        struct frozen {
            bool has_sessions;
            form layout;
            table table_then;
            decltype(std::declval<wrapped const&>().freeze()) machine;
            void save(writer& out) const {
                sessions::save(out, has_sessions, layout, table_then, machine);
            }
        };
        check_records();
        return frozen{has_sessions_, saved_form(), table_, machine_.freeze()};
    }
    void load(reader& in) { load(in, snapshot_version); }
    void load(reader& in, std::uint32_t version) {
        table_ = {};
        lacks_records_ = false;
        if ((version & version_bit) != 0) table_.load(in);
        has_read_results_ = (version & version_bit) != 0 && (!in.ok() || table_.in_use() != 0);
        if constexpr (durable_machine<M>) table_.change_all();
        auto const inner = version & ~(version_bit | second_version_bit);
        if constexpr (requires { machine_.load(in, inner); })
            if (inner != machines::version_of<wrapped>()) return machine_.load(in, inner);
        machine_.load(in);
    }
    /// Whether the last `load` had sessions to read. Their results precede the machine's state, so
    /// a changed result type makes the whole state unreadable.
    bool has_read_session_results() const { return has_read_results_; }

private:
    using value = typename result::value;
    using table = machines::session_table<value>;
    using form = machines::table_form;

    /// Returns the position of a durable machine, or nothing if its sessions are damaged.
    std::optional<machine_position> load_stored_sessions() {
        machine_position found;
        if constexpr (stores_session_records<M>) {
            found = machine_.position();
            if (found == machine_position{}) return found;
            lacks_records_ = !machines::has_session_records(machine_);
            if (!lacks_records_ && !machines::load_session_records(table_, machine_))
                return std::nullopt;
        }
        return found;
    }
    /// Throws if the stored sessions are damaged or lost. `use_level` finds a loss, but must not
    /// throw, so every function that uses the sessions calls this.
    void check_records() const {
        if constexpr (stores_session_records<M>)
            if (!position_)
                boost::throw_exception(std::runtime_error{
                    "its session records are damaged or lost; delete the machine's database, and "
                    "the node rebuilds it from a snapshot and the log. But if a newer program "
                    "wrote them, or the result type has changed, start the program that wrote "
                    "them instead"});
    }
    /// Without a level, as in a member of another machine, earlier releases read the bytes unless
    /// the program has used owners or windows.
    form saved_form() const { return form_ ? *form_ : table_.smallest_form(); }
    value execute(typename M::command&& c, entry_place const& at) {
        if constexpr (std::is_void_v<typename wrapped::result>)
            return machines::apply(machine_, std::move(c), at), value{};
        else return machines::apply(machine_, std::move(c), at);
    }

    /// A command of which only the machine's part is left.
    struct begun_command {
        typename M::command* own = nullptr;  ///< null if the machine has nothing to do
        value* stored = nullptr;             ///< its answer in `table_`
        session_outcome outcome = session_outcome::executed;
        session_id opened{};

        result complete() const { return {outcome, stored ? *stored : value{}, opened}; }
        result complete(value&& given) const {
            if (!stored) return {outcome, std::move(given), opened};
            *stored = std::move(given);
            return complete();
        }
    };
    begun_command dispatch(command& c, entry_place const& at) {
        check_records();
        if (auto* const own = std::get_if<0>(&c.what)) return {own};
        auto const& window = c.window();
        if (auto* const o = std::get_if<1>(&c.what)) {
            if (window.closes) return {.outcome = table_.close(o->session, window.owner)};
            auto const v =
                table_.take(o->session, o->number, c.digest(), o->time, window.keep, window.owner);
            return {v.runs ? std::addressof(*o->what) : nullptr, v.answer, v.outcome};
        }
        begun_command begun;
        if (auto const* const o = std::get_if<2>(&c.what))
            begun.outcome = table_.open(at.cluster, o->time, begun.opened, window.owner);
        else table_.limit(std::get<3>(c.what).most);
        return begun;
    }
    template <class Saved>
    static void save(writer& out, bool has_sessions, form layout, table const& sessions,
                     Saved const& machine) {
        if (has_sessions) sessions.save(out, layout);
        machine.save(out);
    }

    wrapped machine_{};
    [[no_unique_address]] std::conditional_t<machines::applies_in_two_steps<wrapped>, begun_command,
                                             std::monostate>
        begun_{};
    table table_;
    bool lacks_records_ = false;  ///< a state was found without them, at a level not yet known
    std::optional<machine_position> position_ = load_stored_sessions();
    bool has_sessions_ = true;
    bool has_read_results_ = false;
    std::optional<form> form_;  ///< empty until `use_level`
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

template <class M>
struct caller_results<sessions<M>> {
    template <class Command>
    static constexpr bool is_typed = typed_command<Command, M>;
    template <class Command>
    using type = session_result<
        proposal_result<M, std::conditional_t<is_typed<Command>, Command, typename M::command>>>;
};

// The wrapper has no settings of its own, so it is renewed as its machine is.
template <class M>
struct renewal<sessions<M>> {
    static constexpr bool keeps_settings = renewal<M>::keeps_settings;
    static constexpr bool is_possible = renewal<M>::is_possible;

    static sessions<M> of(sessions<M> const& initial) {
        return sessions<M>{std::in_place, [&] { return renewal<M>::of(initial.machine()); }};
    }
};

}  // namespace quorate::inline v1::machines

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
