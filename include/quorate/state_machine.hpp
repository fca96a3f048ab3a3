// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_STATE_MACHINE_HPP
#define QUORATE_STATE_MACHINE_HPP

#include <concepts>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/context.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/fwd.hpp>
#include <quorate/machines/detail/check_types.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::machines {

template <class M>
concept loads_in_place = requires { requires M::loads_in_place; };
template <class M>
concept declares_save_or_load =
    requires(M& m, writer& out) { m.save(out); } || requires(M& m, reader& in) { m.load(in); } ||
    requires { requires !std::is_member_object_pointer_v<decltype(&M::save)>; } ||
    requires { requires !std::is_member_object_pointer_v<decltype(&M::load)>; };
/// The state of such a machine is its fields, in order.
template <class M>
concept saves_fields = std::is_aggregate_v<M> && !declares_save_or_load<M> && !loads_in_place<M>;

/// With a factory, a member of that name may have another purpose.
template <class M>
concept makes_fresh = requires(M const& m) { static_cast<M>(m.fresh()); };

/// Makes a fresh machine from the initial one, to which no command was applied. Only a trivial copy
/// is used: any other copy constructor may fail to compile, or share state with the original.
template <class M>
struct renewal {
    static constexpr bool has_fresh = requires(M const& m) { m.fresh(); };
    static constexpr bool is_copied =
        std::is_trivially_copyable_v<M> && std::is_trivially_copy_constructible_v<M>;
    /// False if a machine that was loaded from a snapshot may lack data of the initial one.
    static constexpr bool keeps_settings =
        has_fresh || is_copied || std::is_empty_v<M> || saves_fields<M>;
    static constexpr bool is_possible = has_fresh || is_copied || std::default_initializable<M>;

    static M of([[maybe_unused]] M const& initial) {
        static_assert(is_possible,
                      "state_machine: needs a default constructor or M fresh() const, since a "
                      "snapshot is loaded into a fresh machine; or give the node a factory");
        static_assert(!has_fresh || makes_fresh<M>,
                      "state_machine: fresh must return the machine: M fresh() const");
        if constexpr (has_fresh) return static_cast<M>(initial.fresh());
        else if constexpr (is_copied) return M(initial);
        else if constexpr (is_possible) return M();
    }
};

template <class M, class... More>
concept returns_result_with = requires(M& m, typename M::command c, More const&... more) {
    { m.apply(std::move(c), more...) } -> std::convertible_to<typename M::result>;
};
template <class M>
concept returns_result = returns_result_with<M, entry_place> || returns_result_with<M> ||
                         returns_result_with<M, context> || takes_completion<M>;

template <class M>
concept saves_files = loads_in_place<M> && requires { &M::save_files; };

template <class M>
concept has_state_digest = requires(M const& m) {
    { m.state_digest() } -> std::same_as<std::uint64_t>;
};
/// Whether equal states of `M` are saved as equal bytes.
template <class M>
concept saves_canonically =
    !saves_files<M> && !has_state_digest<M> && !requires { requires !M::compares_states; };

inline constexpr std::uint64_t trial_load_bytes_default = 64U << 20U;

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1 {

/// The contract of a state machine: what the log means. In each run of a node `apply` is called
/// once for each committed command, in the order of the log, one at a time. Every node does that,
/// so `apply` must depend on nothing but the state and the command; otherwise the nodes' states
/// come apart. After a restart the log is applied again to a fresh machine: from its beginning, or
/// behind the newest snapshot.
///
/// A machine has a member type `command`, usually a std::variant, and one `apply` for each of its
/// alternatives. Each takes its command by value or by const reference, and optionally a `context
/// const&`. It returns any type that can be encoded, or void, and callers get that type
/// (`proposal_result`). In the older form, a machine has a member type `result` and one `apply` for
/// the whole command. It can change to the newer form, but must keep `result`
/// (doc/changing_a_service.md).
///
/// If `apply` throws, the node stops with machine_failed. The command stands in the log, so every
/// node applies it and stops, each time it starts, until the program has a machine that does not
/// throw (doc/repair.md).
///
/// A machine may keep commands out of the log by `static bool admissible(command const&)`, which
/// must depend on the command alone. If the command is a variant, `admissible` may instead be
/// overloaded for each alternative; if both forms exist, both must agree. It is asked where a
/// command is proposed, and by the leader again if it was forwarded, but never for a command that
/// is in the log. After a "no" the write ends with command_refused. To give the caller a reason,
/// return an `admission` (admission.hpp) in place of `bool`.
///
/// While disks or a host are full, writes are rejected. A machine may exempt the commands that do
/// not enlarge its state, such as deletions, by `static bool frees_space(command const&)`, which
/// must depend on the command alone. It may also be overloaded for just those alternatives of a
/// variant; one "yes" suffices. Only the leader asks it, and only while it rejects writes.
///
/// A machine with `result` may have one `apply` for each command, which returns one of these:
///
/// - `result`, one of its alternatives, or a std::variant of some. The bytes and the JSON are those
///   of `result`; only the C++ type and the OpenAPI schema are narrower.
/// - Any other type, including void, if the command follows a `release<N>` marker.
///
/// With one `apply` for the whole command, no `apply` for a single alternative is called. Markers
/// and `since` work in that form too; its std::visit must compile for a marker, but never gets one.
template <class M>
concept state_machine =
    std::movable<M> && requires { typename M::command; } &&
    (machines::returns_result<M> || machines::applies_each<M>)&&std::default_initializable<
        machines::value_of<machines::shared_result_of<M>>>;

/// A refinement: `apply(command, entry_place)` is told where the command stands. The place is the
/// same on all nodes, so it may become part of the state: as the number of an order, or to refuse a
/// command that an earlier leader wrote. (A machine that takes batches is not told.)
template <class M>
concept placing_machine = requires(M& m, typename M::command command, entry_place const& at) {
    { m.apply(std::move(command), at) } -> std::convertible_to<typename M::result>;
};

/// The second release of a program has more commands than the first one (doc/upgrading.md). So a
/// machine may have:
///
/// - `void use_level(std::uint32_t)`: so many alternatives of `command` may be used from now on
///   (membership_report::level), and `result` may be of the alternatives that came with them. It is
///   called between two commands, at the entry that raises the level, and again behind each start
///   and each snapshot that is loaded, so it need not be saved. Such a repeated call must not
///   change what `save` wrote at that level.
/// - `static std::uint32_t snapshot_version_at(std::uint32_t level)`: the snapshot_version that
///   `save` writes at this level. Nodes that do not know the newest one yet can read it.
/// - `static constexpr std::uint32_t level_at_first`: so many alternatives had the program that
///   began the cluster, if quorate had no levels then (protocol version 2). By default: all.
///
/// A state machine that can be saved and loaded. A snapshot is loaded into a fresh machine: one in
/// the state before the first command. The node gets it from the first of these that applies:
///
/// 1. the factory that the node was constructed with (not for a durable machine);
/// 2. `M fresh() const`;
/// 3. a copy of the initial machine, if its type is trivially copyable. Pointers are copied too, so
///    a machine with a pointer must declare `loads_in_place` as true or false (in_place_machine);
/// 4. the default constructor. A machine with its own `load` would lose its settings that way, so
///    passing such a machine to a node does not compile.
///
/// An aggregate that has neither `save` nor `load` does not need them: its fields are encoded in
/// order, as by `out(first, second, ...)`.
///
/// `save` writes the whole state, and equal states give equal bytes. `load` replaces the whole
/// state by what was saved. On damaged bytes it must end with a failed reader, not throw, and leave
/// a machine into which a whole snapshot can be loaded. The writer and the reader hold a piece of a
/// large state at a time, so `load` must copy what `bytes` and `text` give before it reads on.
///
/// Nodes compare their snapshots (doc/repair.md). A machine whose equal states may give different
/// bytes has `std::uint64_t state_digest() const`, which is called before each save and compared
/// instead, or `static constexpr bool compares_states = false`. The digest is also kept with the
/// snapshot, and compared after each load by a program of the same `snapshot_version` and release.
/// Raise that version when you change how the digest is computed.
///
/// Commands wait for the digest before each snapshot, and sessions are then not compared. A program
/// with a new release compares no digests until the cluster is upgraded. The status has
/// `not_compared` if `compares_states` is false, for snapshots of files without a digest, for a
/// database that keeps no copy, and after the restart of one without `payload_bytes`.
///
/// `static constexpr std::uint32_t snapshot_version` names the form of the bytes that `save`
/// writes; 0 if there is none. Raise it when they change. A snapshot of another version is refused,
/// unless it is older and the machine has `void load(reader&, std::uint32_t version)`, too, which
/// gets the version that was written.
///
/// A machine with its own `load` may share its state with a fresh one, so the node pauses it while
/// a received snapshot is loaded. If states are compared, it also takes a checksum before that,
/// and stops if it must continue with a state that the load has changed. To avoid both, declare
/// `static constexpr bool loads_in_place = false`: each instance has a state of its own.
///
/// In a *trial load*, a node loads a new snapshot into a temporary fresh machine while commands are
/// applied, and discards the snapshot if that fails. A machine with its own `load` asks for this by
/// `static constexpr std::uint64_t trial_load_bytes`, which also declares that it shares no state.
/// A trial needs memory for a second state, so it is made only for snapshots of fewer bytes, and
/// for those in which the codec has written an invalid value. For a state that is saved
/// automatically, the default is 64 MiB if it has a hook, or a map or set whose order depends on
/// your code or on floating-point numbers; otherwise only an invalid value causes a trial. A
/// durable machine gets no trial, nor one that declares a limit of 0.
///
/// An aggregate can drop a `save` and `load` that write exactly its fields in order; the stored
/// bytes stay the same.
template <class M>
concept snapshottable_machine = requires(M& m, M const& c, writer& out, reader& in) {
    { c.save(out) } -> std::same_as<void>;
    { m.load(in) } -> std::same_as<void>;
};

/// Can a node make a machine as it is before the first command, without a factory?
template <class M>
concept renewable_machine = machines::renewal<M>::is_possible;

/// A callable that returns a new `M` in the state before the first command each time it is called.
template <class Factory, class M>
concept machine_factory =
    std::invocable<Factory&> && std::same_as<std::invoke_result_t<Factory&>, M> &&
    std::move_constructible<Factory> && !std::convertible_to<Factory, M>;

/// A refinement: while a large state is saved, `apply` goes on. `freeze() const` gives a value
/// whose `save` writes the state as it was then, the same bytes as that of the machine. It runs on
/// another thread, and may outlive the machine, so the two must share nothing that `apply` changes.
/// A copy will do for a small state: `my_machine freeze() const { return *this; }`. Without
/// `freeze` commands and queries wait until the state is saved.
///
/// An aggregate that contains a `cow_map` needs no `freeze`. Nor does a machine whose own `save`
/// writes such maps, if it declares `static constexpr bool saves_cow_maps = true`.
template <class M>
concept freezable_machine =
    requires(M const& m, std::remove_cvref_t<decltype(m.freeze())> const& frozen, writer& out) {
        { frozen.save(out) } -> std::same_as<void>;
    } && std::movable<decltype(std::declval<M const&>().freeze())>;

/// A refinement: commands that are committed together are applied by one call, `void
/// apply(std::span<command>, std::span<result>)`, or `void apply(std::span<command>)` if the result
/// is void. It does what `apply` would do for one after the other, and may move from the commands.
/// It pays off where a call costs something of its own: a lock, or a transaction of a database. A
/// call gets up to 1,024 commands. If they take longer than a few milliseconds, give the machine an
/// executor of its own (node_options::machine). If the call throws, none of them counts as applied.
template <class M>
concept batching_machine =
    // These very functions: a command may be made from a range, too.
    requires {
        static_cast<void (M::*)(std::span<typename M::command>, std::span<typename M::result>)>(
            &M::apply);
    } || (std::is_void_v<typename M::result> &&
          requires { static_cast<void (M::*)(std::span<typename M::command>)>(&M::apply); });

/// A machine whose `apply` finishes later, on the program's own loop or workers. It has a member
/// type `result`, and only `void apply(std::span<command>, std::span<result>, turn_done)`, without
/// the second span if the result is void. It gets batches as a `batching_machine` does. The node
/// calls nothing else of the machine, except `check_storage`, until the `turn_done` is called.
///
/// A node that stops waits for that call for one election timeout. After that, the machine lives
/// until the call, which may destroy it; so it must not own the thread that calls. Not on hosts.
///
/// If the call is overdue, the node warns, its status shows `behind`, and a leader hands over. With
/// sessions, each batch has one command. With time, the machine needs `use_time`.
///
/// Only `apply` is deferred. A durable machine's `commit` follows the call on the machine's
/// executor, and may also come without an `apply`. If your transactions belong to one thread, let
/// `commit` and `load` wait for that thread, and set `node_options::machine`.
template <class M>
concept deferring_machine = machines::takes_completion<M>;

/// A machine that wraps the program's own store (doc/existing_programs.md). It declares `static
/// constexpr bool loads_in_place = true`. A node never makes a second one, and `load` replaces the
/// state of the only one while no `apply`, query or save runs. If it fails, the node stops. The
/// node makes all calls on `node_options::machine`, or else on its own executor, except
/// `sync_commits`, the `save` of a frozen state, and those about damage. Not on hosts.
///
/// - Unless it is a `durable_machine` or a `resuming_machine`, every start loads a snapshot.
/// - If it is one, it needs `sync_commits` instead of `fresh`. The node commits an empty position
///   before `load`, so that a start after a crash loads again. `save` must leave the position out.
/// - Its cluster always begins with the data of the node that bootstraps. A joiner with data needs
///   `node_options::replace_data`. Optional `bool has_data() const` says whether there is any; by
///   default there is if `save` writes a byte other than 0.
/// - Its snapshots may be folders of files (snapshot_files.hpp).
/// - Replicas compare the results of `apply`, and report differences (doc/repair.md), unless it
///   declares `static constexpr bool compares_results = false`. Throw for an error of the store.
///
/// `node_status::result_difference` reports a difference until the members of the other sides are
/// replaced, a restart applies those commands again with equal results, or every node that found it
/// has restarted. A machine that continues from its store applies nothing again. These differences
/// are not found:
///
/// - Those of a machine whose result is `void` or hides the error.
/// - Those that a member applies while it lags by more than a million entries (4 MiB of checksums).
/// - Those that a node will not apply again, if it crashes within a second of applying them, or
///   restarts while it reaches no member that has their checksums.
///
/// Sessions, releases, time and backups work as usual. The node also opens its log on
/// `node_options::machine`, so that executor must run while you wait for the start or the stop. A
/// start that fails for its port or its options leaves the store alone. A rehearsal or a salvage
/// refuses a store that has data.
///
/// The node records each run in its file `last_run`, so a program may switch between the plain, the
/// durable and the resuming form. The node loads a snapshot if the store was deleted, or if the
/// last run was not recorded. If the store was replaced by one with data but no position, a durable
/// machine fails with store_foreign, and the other forms overwrite it. A durable machine that has
/// no snapshot and has failed within a batch starts again only in a new process. `has_data` and
/// `state_digest` must leave the position out too.
template <class M>
concept in_place_machine = machines::loads_in_place<M>;

/// An `in_place_machine` whose store commits each command itself. After a clean stop, its node
/// continues from the store, and loads a snapshot only after a crash or a failure. It declares
/// `static constexpr bool resumes_after_stop = true`, is not a `durable_machine`, and has
///
/// - `void sync_with_token(std::string const& token)`: the node's last call at a stop. It makes all
///   earlier changes durable, and then stores the token durably with them, in place of any older
///   one. One synced write may not cover the earlier ones (doc/existing_programs.md). If it throws,
///   the next start loads a snapshot.
/// - `std::string stored_token() const`: that token, or an empty string. A start continues only if
///   it is that of the last stop.
///
/// The token is not part of the state: `save`, `has_data` and `state_digest` must leave it out, but
/// a snapshot of files may have it. All of the state must be in the store. The node keeps the
/// sessions and the time in its directory, and so needs one.
///
/// A start continues only with the same `snapshot_version` and release, and up to 15 MiB of
/// sessions. If the store syncs every write, `sync_with_token` needs only one write. Otherwise:
///
/// - SQLite, with `journal_mode=WAL` and `synchronous=NORMAL`: set `synchronous=FULL`, and write
///   the token.
/// - RocksDB: `Flush` all column families, and then `Put` the token with `sync`.
/// - LevelDB: `fsync` the directory and each `*.log` file that still exists, and then `Put` the
///   token with `sync`. That `Put` alone syncs only the newest log.
template <class M>
concept resuming_machine =
    in_place_machine<M> && requires(M& m, M const& c, std::string const& token) {
        requires M::resumes_after_stop;
        { m.sync_with_token(token) } -> std::same_as<void>;
        { c.stored_token() } -> std::same_as<std::string>;
    };

/// Of what a machine has the state: of the log of this store, up to this entry. By default: none.
struct machine_position {
    incarnation store;
    log_id at;
    friend bool operator==(machine_position const&, machine_position const&) = default;
};

/// A refinement: a *durable* machine keeps its state itself, in a database. A restart then takes as
/// long as the log behind that state, however large the state is. It has
///
/// - `void commit(machine_position const&)`: the node calls it behind the commands of each turn.
///   It makes what they did and the position one unit: whatever happens, the state that is found
///   later has all of it or nothing. It need not be durable when the call returns, but a crash or a
///   power failure must leave a prefix of the commits: if one survives, so do all earlier ones. The
///   node applies only the entries after the position again, and cannot notice a hole before it.
///   doc/existing_programs.md names settings of SQLite, RocksDB and LevelDB that ensure this.
/// - `machine_position position() const`: that of the state that was found. It is asked once,
///   before all other calls but `fresh`.
/// - `M fresh() const`, since two machines cannot share a place: an empty machine in another one.
///   It is made early and may never be used, so it should take nothing before it is. A snapshot is
///   loaded into it and committed, the two are exchanged by `std::swap`, and the old one is
///   destroyed. Of several states that are found later, the one that was committed last counts,
///   even if its index is lower. A fresh machine may also get the log from its first entry, or be
///   asked for `fresh` itself. A machine that is destroyed drops what it has not committed.
///
/// It may also keep how many bytes of commands made its state, by `void commit(machine_position
/// const&, std::uint64_t)` and `std::uint64_t payload_bytes() const`. Otherwise its state is not
/// compared with those of other nodes behind a restart (doc/repair.md).
///
/// A state that this node's log does not reach is not used: the newest snapshot takes its place. So
/// is every state that a crash left behind while one took the place of another
/// (doc/state_machines.md).
///
/// To run in `sessions<M>`, it has two more members. You can add them to an existing database, and
/// then raise the level (doc/upgrading.md).
///
/// - `void put_session_record(std::uint32_t key, bytes_view value)` inserts or replaces a record in
///   the current transaction.
/// - `std::vector<std::byte> session_record(std::uint32_t key) const` returns it, or no bytes.
///
/// Each `commit` writes one record per changed session, of about 100 bytes, or up to 256 KiB more
/// with pipelined writes. Do not modify the records, write them in `save`, or keep them in
/// `fresh()`.
///
/// With RocksDB's `disableWAL`, a killed process loses the commits in the write buffers, and the
/// next start applies them again; `write_buffer_size` bounds that work. Close the database at a
/// stop, which flushes the buffers.
///
/// A host destroys the machine on its disk executor whenever the replica stops. It deletes only
/// `replica_info::directory`. A database elsewhere is yours to delete, which does not work with a
/// catalog, because that drops replicas at any time.
template <class M>
concept durable_machine = requires(M& m, M const& c, machine_position const& p) {
    { m.commit(p) } -> std::same_as<void>;
    { c.position() } -> std::same_as<machine_position>;
    requires in_place_machine<M> || requires {
        { c.fresh() } -> std::same_as<M>;
    };
};

/// A durable machine whose database takes the place of regular snapshots on a host
/// (doc/existing_programs.md). The host compacts the group's log up to what the database has
/// synced, and saves the state only while a member or a backup needs it. A single node does so with
/// `node_options::snapshots_on_demand`.
///
/// `std::uint64_t sync_commits() const` makes all earlier commits of this machine durable, and
/// returns about the number of bytes that `save` would write. A later start must find this state or
/// one that was committed after the call, even if a `fresh()` machine was committed before the
/// call. It runs on the disk executor, after the first commit, and while further commands are
/// applied and committed. If it throws, the replica stops.
///
/// Disk space is reserved by the returned size, and the autopilot paces its moves by it. Compressed
/// files may not show that size. A node calls the function after each `snapshot_log_bytes` of log.
/// A host calls it after each `--group-snapshot-log`, and when space is short; the replica also
/// stops if its directory cannot be synced.
///
/// A single node that leads keeps entries for a silent member until they outgrow both the database
/// and four of those intervals. A host keeps them up to three quarters of `--max-live-bytes` or of
/// `--max-group-log`. After that, the member needs a copy of the whole group. While that copy makes
/// progress, its entries stay up to `--max-group-log`, and can fill the host, so that writes fail
/// with host_full.
template <class M>
concept syncing_machine = durable_machine<M> && requires(M const& m) {
    { m.sync_commits() } -> std::same_as<std::uint64_t>;
};

/// A machine that reports damage to its storage (doc/existing_programs.md). `std::string
/// storage_damage() const` returns one line about the damage that any of its functions has found,
/// or an empty string. The node calls it between commands and queries, on any thread, possibly
/// during `check_storage`, `sync_commits` or the `save` of a frozen state. It must not block. If it
/// throws, that counts as damage.
///
/// A damaged node keeps running, but hands over its leadership and begins no snapshot. An autopilot
/// replaces it. A function that cannot read what it needs must still throw.
///
/// The node does not store the report, so after a restart the machine must remember the damage or
/// find it again.
template <class M>
concept damage_reporting_machine = requires(M const& m) {
    { m.storage_damage() } -> std::same_as<std::string>;
};

/// A machine that also looks for damage in the background. `std::uint64_t check_storage() const`
/// verifies the next few mebibytes, and returns how many bytes it has read. It returns 0 at the end
/// of a pass, and the next call begins another. `node_options::check_bytes_per_second` sets the
/// pace. The calls run one at a time on the disk executor, during any other call except this
/// machine's `load`, and a stop waits for them. An exception is logged, and is not damage.
template <class M>
concept self_checking_machine = damage_reporting_machine<M> && requires(M const& m) {
    { m.check_storage() } -> std::same_as<std::uint64_t>;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

template <class M>
concept freezes = freezable_machine<M> || (saves_fields<M> && requires(M const& m) {
                      { m.freeze() } -> std::same_as<M>;
                  });

template <class M, class Command>
concept takes_lvalue = requires(M& m, Command& c) { m.apply(c); } ||
                       requires(M& m, Command& c) { m.apply(c, context{}); };

/// The compiler shows the command beside the message.
template <class M, class Command>
consteval bool check_apply_of() {
    constexpr bool is_missing = !reserved<Command> && !applies<M, Command>;
    if constexpr (is_missing) {
        constexpr bool changes_command =
            takes_lvalue<M, Command> || takes_lvalue<M, typename M::command>;
        static_assert(!changes_command,
                      "state_machine: apply takes its command as T&; make it T or T const&, "
                      "because the node passes it as an rvalue");
        static_assert(changes_command,
                      "state_machine: needs a public apply for the command shown here, such as "
                      "bool apply(my_command const&)");
    }
    return true;
}
template <class M>
consteval bool check_apply() {
    if constexpr (applies_whole<M>) {
        // Named, since clang prints what is asked in front of the sentence.
        constexpr bool is_result = returns_result<M>;
        static_assert(is_result,
                      "state_machine: the return type of apply does not match the member type "
                      "result; change one of them");
        return true;
    } else {
        return []<class... Command>(codecs::type_list<Command...>) {
            return (check_apply_of<M, Command>() && ...);
        }(alternatives_of<typename M::command>{});
    }
}

/// Reports the members for a program's own store that a node would ignore.
template <class M>
constexpr void check_ignored_store() {
    if constexpr (!requires { typename std::bool_constant<M::loads_in_place>; })
        QUORATE_REFUSE_IF_DECLARED(M, loads_in_place,
                                   "state_machine: loads_in_place is ignored; it must be public "
                                   "static constexpr bool");
    if constexpr (!requires { typename std::bool_constant<M::resumes_after_stop>; })
        QUORATE_WARN_IF_DECLARED(M, resumes_after_stop,
                                 "state_machine: resumes_after_stop is ignored; it must be public "
                                 "static constexpr bool");
    if constexpr (!has_state_digest<M>)
        QUORATE_REFUSE_IF_FUNCTION(M, state_digest,
                                   "state_machine: state_digest is ignored; it must be public "
                                   "std::uint64_t state_digest() const");
    if constexpr (!requires { typename std::bool_constant<M::compares_results>; })
        QUORATE_REFUSE_IF_DECLARED(M, compares_results,
                                   "state_machine: compares_results is ignored; it must be public "
                                   "static constexpr bool");
    if constexpr (!in_place_machine<M> && !snapshottable_machine<M> && requires {
                      &M::load_files;
                      &M::staging_directory;
                  })
        QUORATE_REFUSE_IF_FUNCTION(M, save_files,
                                   "state_machine: save_files is ignored without static constexpr "
                                   "bool loads_in_place = true");
    if constexpr (!damage_reporting_machine<M>)
        QUORATE_REFUSE_IF_FUNCTION(M, storage_damage,
                                   "state_machine: storage_damage is ignored; it must be public "
                                   "std::string storage_damage() const");
    else if constexpr (!self_checking_machine<M>)
        QUORATE_WARN_IF_PUBLIC(M, check_storage,
                               "state_machine: check_storage is ignored; it must be public "
                               "std::uint64_t check_storage() const");
}

/// Checks what a machine saves.
template <class M, class Command = typename M::command>
consteval bool check_state() {
    static_assert(!in_place_machine<M> || !durable_machine<M> || syncing_machine<M>,
                  "state_machine: a durable machine that loads in place needs std::uint64_t "
                  "sync_commits() const");
    if constexpr (requires { requires M::resumes_after_stop; })
        static_assert(resuming_machine<M> && !durable_machine<M>,
                      "state_machine: resumes_after_stop needs loads_in_place, void "
                      "sync_with_token(std::string const&) and std::string stored_token() const, "
                      "and no commit or position");
    check_ignored_store<M>();
    static_assert(snapshottable_machine<M> || saves_fields<M> || saves_files<M>,
                  "state_machine: needs void save(writer&) const and void load(reader&); only an "
                  "aggregate may omit both");
    if constexpr (has_markers<Command> && !embeds_machine<M> && requires { M::snapshot_version; })
        static_assert(M::snapshot_version < (1U << release_shift),
                      "state_machine: with quorate::release markers, snapshot_version must be "
                      "below 2^22, because the higher bits name the release");
    if constexpr (!saves_fields<M>) return true;
    else if constexpr (codable<M>) return check_fields_have_markers<M, newest_release<Command>>();
    else return check_codec<M>();
}

/// Whether a single `admissible` takes the first alternative of a variant.
template <class M>
constexpr bool admits_first_alternative() {
    if constexpr (requires { &M::admissible; })
        return requires(typename M::command const& c) { M::admissible(std::get<0>(c)); };
    else return false;
}

/// Reports overloads of `apply` that are close to a refinement, but would never be called. The
/// braces exclude templates, which might not compile with these arguments.
template <class M, class Command = typename M::command, class Result = typename M::result>
constexpr void check_ignored_apply() {
    constexpr bool takes_place = requires(M& m, Command c, entry_place at) {
        m.apply(std::move(c), {at});
    } || requires(M& m, Command c, entry_place at) { m.apply(c, {at}); };
    if constexpr (takes_place && !placing_machine<M> && !takes_context<M, Command>)
        QUORATE_REFUSE(M,
                       "state_machine: apply with an entry_place is ignored; it must be "
                       "result apply(command, entry_place const&)");
    constexpr bool takes_spans = [] {
        if constexpr (std::is_void_v<Result>)
            return requires(M& m, std::span<Command> all) { m.apply({all}); } &&
                   !requires(std::span<Command> all) { Command{all}; };
        else
            return requires(M& m, std::span<Command> all, std::span<Result> out) {
                m.apply({all}, {out});
            };
    }();
    if constexpr (takes_spans && !batching_machine<M>)
        QUORATE_WARN(M,
                     "state_machine: apply for batches is ignored; it must be void "
                     "apply(std::span<command>, std::span<result>), without the "
                     "second span if the result is void");
}

/// Reports the optional members that a node would ignore.
template <class M>
constexpr void check_ignored_members() {
    if constexpr (state_machine<M> && applies_whole<M>) check_ignored_apply<M>();
    if constexpr (!requires(M& m, std::uint32_t level) { m.use_level(level); })
        QUORATE_REFUSE_IF_FUNCTION(M, use_level,
                                   "state_machine: use_level is ignored; it must be public void "
                                   "use_level(std::uint32_t)");
    if constexpr (!requires(std::uint32_t level) { M::snapshot_version_at(level); })
        QUORATE_REFUSE_IF_FUNCTION(
            M, snapshot_version_at,
            "state_machine: snapshot_version_at is ignored; it must be public "
            "static std::uint32_t snapshot_version_at(std::uint32_t level)");
    if constexpr (!requires { M::snapshot_version; })
        QUORATE_REFUSE_IF_DECLARED(M, snapshot_version,
                                   "state_machine: snapshot_version is ignored; it must be public "
                                   "static constexpr std::uint32_t");
    if constexpr (!requires { M::trial_load_bytes; })
        QUORATE_REFUSE_IF_DECLARED(M, trial_load_bytes,
                                   "state_machine: trial_load_bytes is ignored; it must be public "
                                   "static constexpr std::uint64_t");
    if constexpr (!requires { M::level_at_first; })
        QUORATE_REFUSE_IF_DECLARED(M, level_at_first,
                                   "state_machine: level_at_first is ignored; it must be public "
                                   "static constexpr std::uint32_t");
    if constexpr (!has_time<typename M::command> &&
                  requires(M& m, context const& at) { m.on_deadline({at}); })
        QUORATE_REFUSE(
            M,
            "state_machine: on_deadline is never called; append quorate::with_time to the "
            "std::variant of commands");
    if constexpr (
        !requires(M const& m) { m.fresh(); } && requires(M& m) { m.fresh(); })
        QUORATE_REFUSE(M, "state_machine: fresh is ignored; it must be public M fresh() const");
    if constexpr (durable_machine<M> && !syncing_machine<M>)
        QUORATE_WARN_IF_PUBLIC(M, sync_commits,
                               "state_machine: sync_commits is ignored; it must be public "
                               "std::uint64_t sync_commits() const");
    // A single public freeze, commit or position of a wrong form is an error. Private members often
    // have these names, so only a call shows that an overload was meant for the node.
    if constexpr (!freezes<M> && requires(M& m) { m.freeze(); })
        QUORATE_WARN(M,
                     "state_machine: freeze is ignored; it must be const, and return a value with "
                     "void save(writer&) const");
    if constexpr (!durable_machine<M>) {
        if constexpr (
            requires(M& m, machine_position to) { m.commit({to}); } ||
            requires(M& m) {
                { m.position() } -> std::convertible_to<machine_position>;
            })
            QUORATE_REFUSE(
                M,
                "state_machine: commit and position are ignored; a durable machine needs "
                "public void commit(machine_position const&), "
                "machine_position position() const and M fresh() const");
    } else if constexpr (!requires(M const& m) { m.payload_bytes(); }) {
        QUORATE_WARN_IF_PUBLIC(M, payload_bytes,
                               "state_machine: payload_bytes may be ignored; it must be "
                               "public std::uint64_t payload_bytes() const");
    } else if constexpr (!requires(M& m, machine_position const& to) {
                             m.commit(to, std::uint64_t{});
                         }) {
        QUORATE_WARN(M,
                     "state_machine: payload_bytes needs void commit(machine_position const&, "
                     "std::uint64_t)");
    }
}

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1 {

/// Says in our words what a state machine lacks. `node` calls it, and you may call it under your
/// own type.
template <class M>
consteval bool check_state_machine() {
    static_assert(!std::is_const_v<M>,
                  "state_machine: the type must not be const, because commands change the state");
    static_assert(
        requires { typename M::command; }, "state_machine: needs a member type command");
    static_assert(machines::check_apply<M>() && machines::check_types<M>());
    // A member function of that name that cannot be asked so would never be asked.
    constexpr bool has_admissible = QUORATE_HAS_FUNCTION(M, admissible);
    constexpr bool can_be_asked = requires(typename M::command const& c) {
        { M::admissible(c) } -> std::same_as<bool>;
    } || requires(typename M::command const& c) {
        { M::admissible(c) } -> std::same_as<admission>;
    };
    // machines::is_admissible checks that no other alternative lacks an overload.
    static_assert(!has_admissible || can_be_asked || machines::admits_first_alternative<M>(),
                  "state_machine: admissible must be static bool admissible(command const&), or "
                  "have such an overload for each alternative");
    constexpr bool has_level = QUORATE_HAS_FUNCTION(M, use_level);
    constexpr bool takes_level = requires(M& m) { m.use_level(std::uint32_t{}); };
    static_assert(!has_level || takes_level,
                  "state_machine: use_level must be void use_level(std::uint32_t)");
    static_assert(std::movable<M>,
                  "state_machine: must be movable, because the node takes ownership of it; hold "
                  "members that cannot move, such as a std::mutex, in a std::unique_ptr");
    static_assert(
        std::default_initializable<machines::value_of<machines::shared_result_of<M>>>,
        "state_machine: its result must be void or default-initializable, because a failed call "
        "passes a default value; give it a default constructor");
    static_assert(machines::check_state<M>());
    if constexpr (batching_machine<M> && machines::tags_results<M>)
        static_assert(!machines::result_list<M>::has_own,
                      "state_machine: apply for batches needs every command to return the member "
                      "type result; remove that apply, or return result");
    constexpr bool has_freeze = QUORATE_HAS_FUNCTION(M, freeze);
    static_assert(!has_freeze || machines::freezes<M>,
                  "state_machine: freeze must be const, take no parameters, and return a movable "
                  "value that has void save(writer&) const");
    constexpr bool has_position =
        QUORATE_HAS_FUNCTION(M, position) || QUORATE_HAS_FUNCTION(M, commit);
    static_assert(
        !has_position || durable_machine<M>,
        "state_machine: a durable machine, which stores its own state, needs void "
        "commit(machine_position const&), machine_position position() const and M fresh() const; "
        "rename a function commit or position that has another purpose");
    constexpr bool has_version = requires { &M::snapshot_version; };
    constexpr bool is_constant =
        requires { requires std::same_as<decltype(&M::snapshot_version), std::uint32_t const*>; };
    static_assert(!has_version || is_constant,
                  "state_machine: snapshot_version must be static constexpr std::uint32_t");
    constexpr bool loads_older = requires(M& m, reader& in, std::uint32_t v) { m.load(in, v); };
    static_assert(!loads_older || has_version,
                  "state_machine: load(reader&, std::uint32_t) needs a static constexpr "
                  "std::uint32_t snapshot_version, the version that save writes");
    machines::check_ignored_members<M>();
    return true;
}

/// A machine around another one, of type `wrapped`. The commands of that one keep their numbers, so
/// a log of it can be read; those of the wrapper are numbered from the end.
///
/// - `level_bit` stands for them in a level (known_types.hpp), and `static std::uint32_t
///   level_of(bytes_view)` gives the level that a command needs.
/// - `version_bit` in the version of a snapshot says that the state of the wrapper is in it.
/// - `second_level_bit` and `second_version_bit` are optional. They do the same for what a later
///   release of the wrapper has added.
template <class M>
concept wrapping_machine = requires {
    typename M::wrapped;
    M::level_bit;
    M::version_bit;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

/// The version of the bytes that a machine writes now.
template <class M>
constexpr std::uint32_t version_of() {
    if constexpr (requires { M::snapshot_version; }) return M::snapshot_version;
    else return 0;
}

/// The version of the bytes that a machine writes at this level.
template <class M>
std::uint32_t version_at([[maybe_unused]] std::uint32_t level) {
    if constexpr (requires { M::snapshot_version_at(level); }) {
        static_assert(std::is_convertible_v<decltype(M::snapshot_version_at(level)), std::uint32_t>,
                      "state_machine: snapshot_version_at must return std::uint32_t");
        return M::snapshot_version_at(level);
    } else return version_of<M>();
}

template <class M>
concept has_constant_first_level = requires {
    requires !requires { requires std::is_member_pointer_v<decltype(&M::level_at_first)>; };
    typename std::integral_constant<std::uint32_t, static_cast<std::uint32_t>(M::level_at_first)>;
};
/// The machine's `level_at_first`, or else the number of its commands.
template <class M>
constexpr std::uint32_t declared_first_level() {
    if constexpr (requires { M::level_at_first; }) {
        static_assert(has_constant_first_level<M>,
                      "state_machine: level_at_first must be static constexpr std::uint32_t");
        if constexpr (has_constant_first_level<M>) return M::level_at_first;
        else return 0;
    } else return alternatives_of<typename M::command>::size;
}

/// All bits that a wrapper adds to a level.
template <wrapping_machine M>
constexpr std::uint32_t level_bits_of() {
    if constexpr (requires { M::second_level_bit; }) return M::level_bit | M::second_level_bit;
    else return M::level_bit;
}
/// The bits that a wrapper adds to the version of a snapshot at this level; by default all.
template <wrapping_machine M>
constexpr std::uint32_t version_bits_of(std::uint32_t level = level_bits_of<M>()) {
    if ((level & M::level_bit) != M::level_bit) return 0;
    if constexpr (requires { M::second_level_bit; })
        if ((level & M::second_level_bit) != 0) return M::version_bit | M::second_version_bit;
    return M::version_bit;
}

/// The plain form of a `deferring_machine`. `begin_apply(commands, place, signal)` starts up to
/// `batch_max` commands, and sets the null `signal` before it calls the machine. If that stays null
/// or reports success, `take_result(i)` follows for each command in order.
template <class M>
concept applies_in_two_steps =
    requires(M& m, std::span<typename M::command> commands, apply_signal::pointer& signal) {
        m.begin_apply(commands, entry_place{}, signal);
        M::batch_max;
    };

/// The plain form of a `resuming_machine`. `suspend(token, out)` syncs the store, and writes what
/// the wrappers keep in memory. `resume(in)` reads that.
template <class M>
concept suspends = requires(M& m, writer& out, reader& in) {
    m.suspend(std::string{}, out);
    m.resume(in);
};

/// Commits as a node does, whether the machine keeps `payload_bytes` or not.
template <class M>
void commit(M& machine, machine_position const& to, [[maybe_unused]] std::uint64_t payload_bytes) {
    if constexpr (requires { machine.commit(to, payload_bytes); })
        machine.commit(to, payload_bytes);
    else machine.commit(to);
}

/// Applies a command as a node does, whether the machine wants to know its place or not.
template <class M>
decltype(auto) apply(M& machine, typename M::command&& command, entry_place const& at) {
    if constexpr (placing_machine<M>) return machine.apply(std::move(command), at);
    else return static_cast<void>(at), machine.apply(std::move(command));
}

}  // namespace quorate::inline v1::machines

#endif
