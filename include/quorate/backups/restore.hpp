// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_RESTORE_HPP
#define QUORATE_BACKUPS_RESTORE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <quorate/backups/detail/restored.hpp>
#include <quorate/backups/detail/state_versions.hpp>
#include <quorate/backups/detail/trial_load.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore_options.hpp>
#include <quorate/backups/stream.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/recovery/index_skip.hpp>
#include <quorate/driver/detail/recovery/lone_start.hpp>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/driver/detail/snapshots/durability.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/driver/detail/start/completed_options.hpp>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/driver/detail/start/restore_record.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/quorums/detail/other_kind.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <type_traits>
#include <utility>
#include <vector>

/// Makes a new cluster of a backup: one node, which others then join. The cluster has a UUID of its
/// own. So members of the old one that come back are refused by it, as is right: they may have
/// writes that the backup lacks.
namespace quorate::inline v1::backups {

/// What the stores of the restored node are told.
struct restored_node {
    snapshot_head head;
    quorate::ballot ballot;
    member_id self;
    std::uint64_t skip_ahead = 0;
    bool is_pending = false;
};

/// Where the state of a backup is placed in the new log at the time `now`, and at least
/// `skip_ahead` entries and elections later. Nothing if that would leave less than half of all
/// indexes or terms.
template <class Terms>
std::optional<log_id> skipped_to(snapshot_head const& from, member_number number,
                                 std::uint64_t skip_ahead, std::uint64_t now) {
    auto const& old = from.base.at;
    // What one election adds to the term, in the old cluster or in the new one.
    auto scale = driver::term_scale::of<Terms>();
    if (membership::name_rules(from.base.configurations.back().payload.view()).first ==
        distinct_terms::name)
        scale.step = std::max(scale.step, member_number_max + 1);
    auto const step = scale.step;
    constexpr std::uint64_t half = std::uint64_t{1} << 63U;
    if (half <= old.index.value || half - old.index.value <= skip_ahead || half <= old.term.value ||
        (half - old.term.value) / step <= skip_ahead)
        return std::nullopt;
    // A later election may have been won by a member with a higher number.
    term const last{old.term.value + skip_ahead * step + (step - 1)};
    return log_id{Terms::next(std::max(last, scale.after(old.term, now)), number),
                  std::max(old.index + skip_ahead, driver::index_after(old.index, now))};
}

/// Plans the first configuration of the new cluster. It stands where the state is: so the state and
/// who decides belong together, as in any snapshot (rule: restored-is-another-cluster).
template <class Terms, class Quorum>
std::pair<restored_node, failure> plan(snapshot_head const& from, member_id self, cluster_id fresh,
                                       driver::lone_start<Quorum> const& start,
                                       std::string const& address, std::uint64_t skip_ahead = 0) {
    auto const refuse = [](std::string const& why) {
        return std::pair{restored_node{}, failure{errc::configuration_invalid, "restore: " + why}};
    };
    if (auto const why = driver::refuse_alone<Terms>(start, self.id); !why.empty())
        return refuse(why);
    auto const before = from.base.configurations.back().payload.view();
    auto const number = membership::next_number_in(before);
    if (!number || member_number_max < number.value)
        return refuse(
            "the backup's membership is unreadable, or has used all member numbers; use another "
            "backup");
    auto const first = driver::lone_configuration<Terms>({self, address, number, {}}, start, before,
                                                         {number.value + 1},
                                                         {fresh, membership::era_of(before).level});
    writer payload;
    membership::encode(payload, first, Terms::name);
    auto const skipped = skipped_to<Terms>(from, number, skip_ahead, start.now);
    if (!skipped)
        return {restored_node{},
                {errc::option_invalid,
                 codecs::concat({"restore: skipping ", skip_ahead,
                                 " ahead would leave too few indexes or terms; skip fewer"})}};
    log_id const at = *skipped;
    restored_node r{from, {at.term, {}}, self, skip_ahead, bool{*first.current.sole_voter}};
    r.head.base = {at, {{at, shared_bytes::copy_of(payload.view())}}};
    r.head.cluster = fresh;
    r.head.taken_at = 0;
    r.head.payload_bytes = first.era.level == 0 ? 0 : payload.size();
    return {std::move(r), failure{}};
}

/// The result of a restore of this state.
template <class Quorum>
restored report_of(snapshot_id const& state, snapshot_head const& from, restored_node const& to) {
    auto const& before = from.base.configurations.back().payload;
    auto const old = membership::quorum_system_in<Quorum>(before.view());
    return {state,
            to.head.base.at,
            from.cluster,
            to.head.cluster,
            old ? membership::rule_text(*old)
                : codecs::concat({"a system of type ", membership::name_rules(before.view()).second,
                                  ", which this program cannot read"}),
            before,
            to.is_pending};
}

/// Fails if the program cannot load the state. `name` is that of the backup.
template <snapshot_stores::chunk_giver Source>
failure check_loads(trial_load const& trial, Source& from, std::string const& name, group_id group,
                    std::string const& scratch_directory, work_progress& progress) {
    progress.of += from.id().digest.bytes;
    auto const load = [&](reader& in, std::uint32_t version) {
        return trial({group, scratch_directory, in, version});
    };
    auto f = driver::load_state(from, load, progress);
    if (f.code == errc::machine_failed)
        f.text = "restore: " + name + ": " + f.text + "; restore it with the program that wrote it";
    return f.code == errc::cancelled ? failure{} : f;
}

/// Copies the state into a snapshot store that is not open yet. `Source`: `file` or `stream`.
template <class SnapshotStore, class Source>
failure write_state(restored_node const& r, Source& from, SnapshotStore& snapshots,
                    work_progress& progress) {
    if (auto f = snapshots.open().second) return f;
    typename SnapshotStore::draft draft;
    if (auto f = snapshots.begin(r.head, draft)) return f;
    if constexpr (requires { draft.overlap_writes(); }) draft.overlap_writes();
    auto const copy = [&](snapshot_chunk const& c) { return draft.write(c); };
    if (auto f = read_all(from, progress, copy)) return f;
    return snapshots.finish(draft).second;
}

/// Stages the log that begins after the state.
template <class Log>
void stage_restored(restored_node const& r, Log& log) {
    log.bind_cluster(r.head.cluster);
    log.save_ballot(r.ballot);
    log.reset_to(r.head.base);
    log.save_joined(r.head.base.at.index);
}

/// Equal for two restores of the same state with the same `skip_ahead`; never 0. Their times may
/// differ, because only the founder's log is kept.
inline std::uint64_t origin_of(cluster_id old, snapshot_id const& state, std::uint64_t skip_ahead) {
    std::uint64_t origin = 0;
    for (std::uint64_t const part :
         {old.high, old.low, state.at.term.value, state.at.index.value, state.digest.bytes,
          std::uint64_t{state.digest.checksum}, skip_ahead}) {
        auto seed = origin ^ part;
        origin = codecs::splitmix64(seed);
    }
    return origin | 1U;
}

/// Records in the node's directory from which backup it was restored.
template <class Files>
failure write_record(Files files, std::string const& directory, restored_node const& r,
                     snapshot_id const& state, snapshot_head const& from) {
    driver::record_file<Files> out{std::move(files), directory, driver::restore_file_name};
    driver::restore_record record;
    if (auto f = record.read(out, r.self.store); f || !out.is_used()) return f;
    record = {r.head.cluster, origin_of(from.cluster, state, r.skip_ahead),
              driver::string_of(from.base.configurations.back().payload.view())};
    return record.write(out);
}

/// Writes the state, the log and the record.
template <class Policies, class Source>
failure write_restored(restored_node const& r, Source& from, std::string const& name,
                       node_options<Policies> const& o, trial_load const& trial,
                       work_progress& progress) {
    typename Policies::snapshot_store snapshots{o.snapshots};
    if (auto f = write_state(r, from, snapshots, progress)) return f;
    if (trial) {  // it loads the copy, because a stream can be read only once
        typename Policies::snapshot_store::source copy;
        auto const scratch = driver::record_directory(o) + "/trial";
        auto f = snapshots.pin(snapshots.list().back(), copy);
        if (!f) f = check_loads(trial, copy, name, {}, scratch, progress);
        std::error_code ignored;
        std::filesystem::remove_all(codecs::to_path(scratch), ignored);
        if (f) return f;
    }
    typename Policies::log_store log{o.store};
    auto const [found, bad] = log.open({open_mode::create_if_missing, r.self.id, r.self.store});
    if (bad) return bad;
    if (found.identity.store != r.self.store) {  // its data is outside the new directory
        log.close();
        return {errc::option_invalid,
                "restore: the log store already has a log; restore into an empty database"};
    }
    stage_restored(r, log);
    if (auto f = driver::sync_and_close(log)) return f;
    return backups::write_record(driver::record_files(o), driver::record_directory(o), r, from.id(),
                                 from.head());
}

/// What may be in a directory that counts as empty: what a file system has at its top, the lock
/// that this holds, and what a restore has left that did not end.
inline constexpr std::string_view part_directory = "restoring";
inline bool is_nothing(std::string_view name) {
    return name == "lost+found" || name == "lock" || name == part_directory;
}
/// Where a restore writes if it can give the result the directory's name.
inline std::string sibling_of(std::string const& directory) { return directory + ".restoring"; }
/// Without such a file there is no log. `CURRENT` is that of RocksDB.
inline bool is_log_file(std::string_view name) {
    return name.ends_with(".wal") || name == "CURRENT" || name == log_stores::database_folder;
}
/// Fails if there is something in the directory. Says whether there is such a directory.
inline failure check_empty(std::string const& directory, bool& exists) {
    std::vector<std::string> names;
    auto bad = log_stores::system_files{}.list(directory, names);
    exists = !bad;
    std::error_code ignored;
    if (std::filesystem::is_symlink(codecs::to_path(directory),
                                    ignored))  // it was resolved as far as it leads
        return {errc::option_invalid,
                codecs::concat({"restore: ", directory,
                                " is a broken symbolic link; create its target first"})};
    if (bad) return bad.code == errc::store_not_found ? failure{} : bad;
    auto const something = std::ranges::find_if_not(names, is_nothing);
    if (something == names.end()) return {};
    return {errc::option_invalid, codecs::concat({"restore: ", directory, " is not empty: it has ",
                                                  *something, "; use a new directory"})};
}

/// Moves what was restored to the directory above. The files of the log come last, and the newest
/// of them at the very end: without that one there is no log.
inline failure move_up(std::string const& from, std::string const& to) {
    log_stores::system_files files;
    std::vector<std::string> names;
    if (auto f = files.list(from, names)) return f;
    std::erase_if(names, [](auto const& name) { return name == "lock"; });
    auto const place = [](std::string const& name) { return std::pair{is_log_file(name), name}; };
    std::ranges::sort(names, {}, place);
    for (auto const& name : names) {
        if (auto f = files.sync_directory(to)) return f;
        if (auto f =
                files.rename(codecs::concat({from, "/", name}), codecs::concat({to, "/", name})))
            return f;
    }
    return files.sync_directory(to);
}

/// Can another directory take the name of this one? It cannot where a file system begins, such as
/// the volume of a container, nor where this user may write nothing beside it.
inline bool is_exchangeable(std::string const& directory) {
    std::error_code ignored;
    return std::filesystem::remove(codecs::to_path(directory), ignored) &&
           !log_stores::system_files{}.make_directory(directory);
}

/// Fills a directory that is there and must stay. The lock is that of the log, so no node can start
/// here meanwhile. The log that `write` makes must be one file, which gets its name at once.
template <class Write>
failure fill_directory(std::string const& directory, Write write) {
    log_stores::system_files files;
    auto const unfinished = codecs::concat({directory, "/", part_directory});
    log_stores::system_files::file lock;
    if (auto f = files.lock(directory + "/lock", lock)) {
        if (f.code == errc::store_locked) f.text = "restore: the directory is in use: " + f.text;
        return f;
    }
    bool exists = false;
    if (auto f = check_empty(directory, exists)) return f;  // another restore may have ended
    std::error_code ignored;
    std::filesystem::remove_all(codecs::to_path(unfinished), ignored);
    auto f = files.make_directory(unfinished);
    if (!f) f = write(unfinished, true);
    if (!f) f = move_up(unfinished, directory);
    std::filesystem::remove_all(codecs::to_path(unfinished), ignored);
    static_cast<void>(files.remove(directory + "/lock"));
    return f;
}

/// Writes the directory under another name, and gives it its own when it is whole.
template <class Write>
failure make_directory(std::string const& directory, Write write) {
    log_stores::system_files files;
    auto const unfinished = sibling_of(directory);
    if (auto f = files.make_directory(codecs::from_path(codecs::to_path(directory).parent_path())))
        return f;
    // Another restore would remove what this one writes, and this one would not notice.
    log_stores::system_files::file lock;
    if (auto f = files.lock(unfinished + ".lock", lock)) {
        if (f.code == errc::store_locked) f.text = "restore: the directory is in use: " + f.text;
        else f.text += "; choose an existing empty directory that belongs to this user";
        return f;
    }
    std::error_code ignored;
    std::filesystem::remove_all(codecs::to_path(unfinished), ignored);
    auto f = files.make_directory(unfinished);
    if (!f) f = write(unfinished, false);
    if (!f) f = files.rename(unfinished, directory);
    if (!f) f = sync_directory_of(directory);
    else std::filesystem::remove_all(codecs::to_path(unfinished), ignored);
    static_cast<void>(files.remove(unfinished + ".lock"));
    return f;
}

/// Makes a directory that `check_empty` has accepted, completely or not at all.
/// `write(path, as_one_file)` fills a temporary one; if `as_one_file`, the log must be one file.
template <class Write>
failure write_directory(std::string const& directory, bool exists, Write write) {
    return exists && !is_exchangeable(directory) ? backups::fill_directory(directory, write)
                                                 : backups::make_directory(directory, write);
}

/// Changes the options of a log so that its first file has room for about so many bytes.
template <class StoreOptions>
void fit_in_one_file([[maybe_unused]] StoreOptions& o, [[maybe_unused]] std::uint64_t bytes) {
    if constexpr (requires { o.segment_bytes; })
        o.segment_bytes = std::max<std::uint64_t>(o.segment_bytes, 2 * bytes + (1U << 20U));
}

/// The absolute path of a directory, without links and a final slash. Empty if there is none.
inline std::filesystem::path target_of(std::string const& given) {
    if (given.empty()) return {};
    std::error_code ignored;
    auto const directory = std::filesystem::weakly_canonical(
        std::filesystem::absolute(codecs::to_path(given), ignored), ignored);
    return directory.has_filename() ? directory : directory.parent_path();
}

/// Fails with store_not_found if the directory has no log, and a restore into it has not finished.
/// Call it before you start a node or a host, which could otherwise create an empty cluster in
/// place of the restored one (rule: slips-found-no-cluster). Blocks, and changes nothing.
inline failure check_no_unfinished_restore(std::string const& directory) {
    auto const target = codecs::from_path(target_of(directory));
    std::vector<std::string> names;
    auto const bad = log_stores::system_files{}.list(target, names);
    if (target.empty() || (bad && bad.code != errc::store_not_found) ||
        std::ranges::any_of(names, is_log_file))
        return {};
    bool const is_empty = std::ranges::all_of(names, is_nothing);
    std::string found;
    auto const look_for = [&](std::string const& path) {
        if (std::error_code ignored; std::filesystem::is_directory(codecs::to_path(path), ignored))
            found += codecs::concat({found.empty() ? "" : " and ", path});
    };
    // A restore in the sibling puts nothing here, so other files may be a custom store's log.
    if (is_empty) look_for(sibling_of(target));
    look_for(codecs::concat({target, "/", part_directory}));
    if (found.empty()) return {};
    return {errc::store_not_found,
            codecs::concat({"a restore into ", target,
                            " has not finished; unless it is still running, ",
                            is_empty ? "" : "move that directory's files to a safe place and ",
                            "repeat the restore, or to start without the backup, remove ", found})};
}

/// Refuses a file from the snapshot directory of a witness. It has the format of a backup, but no
/// state and no time (rule: witness-serves-nothing).
inline failure check_has_state(snapshot_id const& id, snapshot_head const& head,
                               std::string const& name) {
    reader format{head.base.configurations.back().payload.view()};
    if (id.digest.bytes != 0 || head.taken_at != 0 ||
        membership::read_format(format) != membership::witness_format)
        return {};
    return {errc::store_foreign,
            codecs::concat({"restore: ", name,
                            " is an empty snapshot, as a witness keeps them; use a backup or a "
                            "snapshot of a server"})};
}

/// Refuses a state that the machine cannot load. `name` is that of the backup.
inline failure check_version(state_versions versions, snapshot_head const& head,
                             std::string const& name) {
    auto f = versions.accept(head.version);
    if (f) f.text += "; restore it with the program that wrote it";
    else if (versions.state) f = driver::check_state_types(*versions.state, head);
    if (f) f.text = "restore: " + name + ": " + f.text;
    return f;
}

/// Is there room for so many bytes where this directory is, or will be? A file system that does not
/// say is taken at its word when it is full.
inline failure check_room(std::filesystem::path directory, std::uint64_t bytes) {
    std::error_code ec;
    while (!std::filesystem::exists(directory, ec) && directory.has_relative_path())
        directory = directory.parent_path();
    auto const room = std::filesystem::space(directory, ec);
    if (ec || bytes <= room.available) return {};
    return {errc::store_full,
            codecs::concat({"restore: ", codecs::from_path(directory), " has ",
                            std::uint64_t{room.available}, " bytes free, but the backup needs ",
                            bytes, "; free some space"})};
}

/// Fails unless the node's snapshots are durable, and in the directory that a restore writes.
template <class Policies>
failure check_layout(node_options<Policies> const& o) {
    using log = typename Policies::log_store;
    using snapshots = typename Policies::snapshot_store;
    auto completed = o.snapshots;
    driver::complete_directory(completed, o.store);
    if constexpr (driver::may_be_volatile<snapshots>)
        if (auto f = driver::check_durability<log>(o.store, snapshots{completed}))
            return {f.code, "restore: " + f.text};
    if (driver::directory_in(completed).empty())
        return {errc::option_invalid,
                "restore: set store.directory, or else snapshots.directory; the snapshot store "
                "must write there"};
    if (driver::directory_in(o.store).empty()) {
        if (!log_stores::volatile_log<log>) return {};
        return {errc::option_invalid, "restore: the log is volatile; use a durable log store"};
    }
    if (driver::directory_in(o.snapshots).empty()) return {};
    return {errc::option_invalid, "restore: set store.directory, and not snapshots.directory"};
}

/// Fails unless a log store without a directory has never been created.
template <class Policies>
failure check_no_log(node_options<Policies> const& o) {
    typename Policies::log_store log{o.store};
    auto bad = log.open({open_mode::must_exist, o.id, {}}).second;
    if (bad.code == errc::store_not_found) return {};
    if (bad && bad.code != errc::store_foreign) return bad;
    if (!bad) log.close();
    return {errc::option_invalid,
            "restore: the log store is not empty; use a new one, or delete what an unfinished "
            "restore has left in it"};
}

/// Makes `path` the `driver::record_directory` of these options, with the snapshots inside.
template <class Options>
void move_to([[maybe_unused]] Options& o, [[maybe_unused]] std::string path) {
    if constexpr (requires { o.store.directory = path; })
        if (!driver::directory_in(o.store).empty()) {
            o.store.directory = path;
            path += "/snapshots";
        }
    if constexpr (requires { o.snapshots.directory = path; }) o.snapshots.directory = path;
}

/// See below. `from` is open, and `name` is for the texts of failures.
template <class Policies, class Source>
std::pair<restored, failure> restore_from(state_versions versions, Source& from,
                                          std::string const& name, node_options<Policies> options,
                                          driver::lone_start<quorum_of<Policies>> const& start,
                                          std::string const& address, work_progress& progress,
                                          restore_options const& how, trial_load const& trial) {
    auto const refuse = [](failure f) { return std::pair{restored{}, std::move(f)}; };
    if (auto f = driver::check_has_data("restore", {}, options.witness))
        return refuse(std::move(f));
    if (auto f = option_checks::validate_file_policies<Policies>(options))
        return refuse(std::move(f));
    if (auto f = backups::check_layout(options)) return refuse(std::move(f));
    auto const directory = target_of(driver::record_directory(options));
    bool exists = false;
    if (auto f = check_empty(codecs::from_path(directory), exists)) return refuse(std::move(f));
    if (driver::directory_in(options.store).empty())
        if (auto f = backups::check_no_log(options)) return refuse(std::move(f));
    if (auto f = from.open()) return refuse(std::move(f));
    if (auto f = check_has_state(from.id(), from.head(), name)) return refuse(std::move(f));
    if (auto f = check_version(versions, from.head(), name)) return refuse(std::move(f));
    if constexpr (std::is_same_v<Source, file>)
        if (auto f = check_room(directory, from.id().digest.bytes)) return refuse(std::move(f));

    member_id const self{options.id, {options.entropy(), options.entropy()}};
    auto const fresh =
        membership::successor_of(from.head().cluster, {options.entropy(), options.entropy()});
    auto const [node, refused] =
        plan<typename Policies::terms>(from.head(), self, fresh, start, address, how.skip_ahead);
    if (refused) return refuse(refused);

    auto const write = [&, &r = node](std::string const& path, bool as_one_file) {
        backups::move_to(options, path);
        if (as_one_file) fit_in_one_file(options.store, 0);
        return write_restored<Policies>(r, from, name, options, trial, progress);
    };
    if (auto f = backups::write_directory(codecs::from_path(directory), exists, write))
        return refuse(std::move(f));
    return {report_of<quorum_of<Policies>>(from.id(), from.head(), node), failure{}};
}

/// The `restore` below, with the machine as a value: `state_versions::of<Machine>()`. It can be
/// compiled once for all state machines.
template <class Policies>
std::pair<restored, failure> restore(state_versions versions, std::string const& path,
                                     node_options<Policies> options,
                                     driver::lone_start<quorum_of<Policies>> const& start,
                                     std::string const& address, work_progress& progress,
                                     restore_options const& how = {},
                                     trial_load const& trial = {}) {
    file from{{}, log_stores::system_files::resolve(path)};
    return restore_from(versions, from, path, std::move(options), start, address, progress, how,
                        trial);
}
/// The same from a stream.
template <class Policies>
std::pair<restored, failure> restore(state_versions versions, stream& from,
                                     node_options<Policies> options,
                                     driver::lone_start<quorum_of<Policies>> const& start,
                                     std::string const& address, work_progress& progress,
                                     restore_options const& how = {},
                                     trial_load const& trial = {}) {
    return restore_from(versions, from, "the backup", std::move(options), start, address, progress,
                        how, trial);
}

/// How a restore starts a node for which nobody has ordered a quorum system.
template <class Policies>
driver::lone_start<quorum_of<Policies>> awaiting_start(node_options<Policies> const& options) {
    using enum driver::awaits_voters;
    auto start = driver::lone_start<quorum_of<Policies>>::awaiting(
        options.id, options.rule ? always : if_there_were_several);
    if (options.rule && std::ranges::size(start.alone.members()) == 1)
        start.instead_of_one = start.alone;
    return start;
}

/// Makes the directory of a node from a backup: the only member of a new cluster. `from` is a path,
/// or a `stream`, which is read once, to its end. `Machine` is the state machine that will load
/// it, and `address` is where others will dial it. The node is then started by `async_open`, with
/// the same options, and others join. With `autopilot::async_start`, any of the listed nodes may
/// restore the same backup, and the voters return by themselves (doc/backup_howto.md).
///
/// The cluster is pending until a change has added all voters of the backup, or orders another
/// system. It serves at once only if the backup has one voter, and `options` has no rule.
///
/// Either the whole node is there afterwards, or none: its log gets its name last. What a crash
/// leaves has the name of the directory and `.restoring`, or is `restoring` in a directory that
/// must stay, such as a mount point. The next try removes it, but asks you to remove what
/// was moved up already. The snapshots must be in the directory of the log, the default.
///
/// A log store without a directory must be new, and `snapshots.directory` is then the directory
/// that the restore makes. After a crash, delete that store's data before you try again.
///
/// Blocks the calling thread. Errors: option_invalid (the directory is not empty or not named,
/// the snapshots are volatile, `witness` is set, or `skip_ahead` is too large),
/// configuration_invalid, store_* (also of the backup; store_full: there is too little room),
/// wrong_policies (the state has other types).
template <class Machine, class Policies, class From>
std::pair<restored, failure> restore(From&& from, node_options<Policies> options,
                                     std::string const& address, work_progress& progress,
                                     restore_options const& how = {}) {
    auto const start = backups::awaiting_start(options);
    return backups::restore(state_versions::of<Machine>(), std::forward<From>(from),
                            std::move(options), start, address, progress, how);
}

/// The same, but it also loads the state into a temporary machine from `factory`. If that fails,
/// for example because the result type of `sessions<>` has changed, the error is machine_failed and
/// the directory is not made. A durable machine from `factory` must not use the node's database.
template <class Machine, class Policies, class From, machine_factory<Machine> Factory>
std::pair<restored, failure> restore(From&& from, node_options<Policies> options,
                                     std::string const& address, work_progress& progress,
                                     restore_options const& how, Factory factory) {
    auto const start = backups::awaiting_start(options);
    auto const load = [&](trial_state const& s) { return backups::load_into_new(factory, s); };
    return backups::restore(state_versions::of<Machine>(), std::forward<From>(from),
                            std::move(options), start, address, progress, how,
                            trial_load::by(load));
}

/// These order `alone`, a quorum system of this node only, so the cluster serves from one disk. A
/// default value of a type that has no such system leaves it pending.
template <class Machine, class Policies, class From>
std::pair<restored, failure> restore(From&& from, node_options<Policies> options,
                                     quorum_of<Policies> const& alone, std::string const& address,
                                     work_progress& progress, restore_options const& how = {}) {
    return backups::restore(state_versions::of<Machine>(), std::forward<From>(from),
                            std::move(options), alone, address, progress, how);
}
template <class Machine, class Policies, class From, machine_factory<Machine> Factory>
std::pair<restored, failure> restore(From&& from, node_options<Policies> options,
                                     quorum_of<Policies> const& alone, std::string const& address,
                                     work_progress& progress, restore_options const& how,
                                     Factory factory) {
    auto const load = [&](trial_state const& s) { return backups::load_into_new(factory, s); };
    return backups::restore(state_versions::of<Machine>(), std::forward<From>(from),
                            std::move(options), alone, address, progress, how,
                            trial_load::by(load));
}

/// A value of another quorum type: does not compile, and says what to do.
template <class Machine, class Policies, class From,
          quorums::other_kind_than<quorum_of<Policies>> Other>
std::pair<restored, failure> restore(From&&, node_options<Policies> const&, Other const&,
                                     std::string const&, work_progress&,
                                     restore_options const& = {}) {
    quorum_of<Policies> needed;
    quorums::refuse_kind<Other>(needed);
    return {};
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
