// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_REHEARSE_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_REHEARSE_HPP

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/driver/detail/start/command_scan.hpp>
#include <quorate/driver/detail/start/completed_options.hpp>
#include <quorate/driver/detail/start/stored_rules.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/entropy.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/service/detail/offline/directory_copy.hpp>
#include <quorate/service/detail/offline/rehearsal_report.hpp>
#include <quorate/service/detail/offline/restore.hpp>
#include <quorate/service/detail/offline/results_file.hpp>
#include <quorate/service/detail/offline/salvage.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The steps of `--rehearse`, on the open log and the snapshots in the copy of a data directory.
/// All calls block, and the arguments must outlive this object.
template <class Policies>
class rehearser {
public:
    rehearser(process_options const& flags, typename Policies::log_store& store, recovered_log log,
              typename Policies::snapshot_store::options const& snapshots,
              driver::hosted_machine& machine, rehearsal_report& report)
        : flags_{flags},
          machine_{machine},
          report_{report},
          store_{store},
          shelf_{snapshots},
          log_{std::move(log)} {}

    /// `types` is the type record of the store `owner`. `before` is from `--compare-results`, if
    /// that was given.
    template <class TypeRecord>
    failure run(TypeRecord types, incarnation owner, std::optional<saved_results> const& before,
                saved_results& now) {
        now.cluster = log_.identity.cluster;
        now.last = id_at(log_.last);
        auto bad = check_configurations();
        if (!bad) bad = types.open(owner);
        if (!bad) bad = driver::rehearse_rules<driver::rules_of<Policies>>(log_, types);
        if (!bad) bad = check_start(types.has_matched());
        if (!bad && before) bad = check_same_log(*before);
        return bad ? bad : replay(before, now.checksums);
    }

private:
    /// A state may be large, so only about this many are saved for their checksums.
    static constexpr std::uint64_t states_max = 16;

    /// None if the entry is neither in the log nor its base.
    log_id id_at(log_index index) const {
        if (index < log_.base.index || log_.last < index) return {};
        log_id id{log_.base.term, index};
        for (auto const& each : log_.terms)
            if (each.first <= index) id.term = each.term;
        return id;
    }
    failure check_configurations() const {
        if (auto f = driver::check_has_data("rehearse", log_.identity.store, false)) return f;
        if (log_.joined == in_repair || log_.configurations.empty())
            return {errc::configuration_invalid,
                    "this node is still waiting for the cluster's log; rehearse on another member"};
        failure bad;
        static_cast<void>(
            driver::decode_configurations<driver::rules_of<Policies>>(log_.configurations, bad));
        auto const level = rehearsals::era_after(log_, log_.last).level;
        auto const known = machine_.traits().commands.level;
        if (bad || levels::supports(known, level)) return bad;
        return {errc::wrong_policies, levels::too_old_text("this program", known, level)};
    }
    /// Checks the state and the commands, as a node does when it starts.
    failure check_start(bool has_types) {
        if (auto f = load_newest_snapshot()) return f;
        auto const applied = std::max(log_.base.index, shelf_.restored().newest.at.index);
        if (auto f = driver::scan_commands(store_, has_types ? applied : log_.base.index, log_.last,
                                           {machine_.traits(), applied}, progress_))
            return f;
        if (!log_.note.empty()) report_.add({"in the copy: ", log_.note});
        report_.add(
            {"checked: this program supports the cluster's level, loads the state, and "
             "decodes the log"});
        report_.add({has_types
                         ? "checked: this program has the recorded types"
                         : "not checked: the types, because the directory has no command_types"});
        if (has_untyped_snapshot())
            report_.add(
                {"not checked: the fields of the state, because its snapshot does not record them; "
                 "run `quoratectl upgrade` before you change any"});
        if (machine_.traits().is_durable)
            report_.add({"not checked: the state machine's own database; an empty one was used"});
        return {};
    }
    bool has_untyped_snapshot() const {
        auto const& traits = machine_.traits();
        auto const at = shelf_.restored().newest.at.index;
        return traits.state && at &&
               !driver::records_state_types(traits, rehearsals::era_after(log_, at).level);
    }
    failure load_newest_snapshot() {
        // No node has this store, so none accepts what a durable machine commits here.
        log_.identity.store = {~log_.identity.store.high, ~log_.identity.store.low};
        if (auto f = machine_.open(log_.identity.store)) return f;
        if (machine_.position().at.index)
            return {errc::option_invalid,
                    "the state machine's database already contains data; let the program's "
                    "factory put it below the directory that it is given"};
        if (auto f = machine_.check_is_scratch("rehearse")) return f;
        if (auto f = shelf_.restore(log_, machine_, progress_)) return f;
        // A node would fall back to an older state, but then fail on its leader's snapshot.
        for (auto const& id : shelf_.use([](auto& snapshots) { return snapshots.list(); }))
            if (id_at(id.at.index) == id.at && shelf_.restored().newest.at.index < id.at.index)
                return {errc::machine_failed,
                        codecs::concat({"this program cannot load the snapshot at index ",
                                        id.at.index.value, ": ", log_.note}) +
                            "; unless the file is damaged, make the state machine's load read "
                            "what the old program saves"};
        return {};
    }
    failure check_same_log(saved_results const& before) const {
        auto const refuse = [&](errc code, std::string const& why) {
            return failure{code, codecs::concat({flags_.compare_results, why,
                                                 "; run the old program with --save-results on "
                                                 "this directory"})};
        };
        if (before.cluster != log_.identity.cluster)
            return refuse(
                errc::wrong_cluster,
                codecs::concat({" has the results of cluster ", to_text(before.cluster),
                                ", but this node is in cluster ", to_text(log_.identity.cluster)}));
        if (auto const own = id_at(before.last.index); own.index && own != before.last)
            return refuse(errc::option_invalid, " ends with entries that a leader has replaced");
        return {};
    }
    failure replay(std::optional<saved_results> const& before, rehearsal& now) {
        rehearsals::replay_plan plan;
        if (auto f = rehearsals::rewind(shelf_, log_, machine_, plan)) return f;
        // A running server's log has grown since, so the file says where to look at the state.
        if (before) plan.states = before->checksums.states;
        if (!flags_.save_results.empty())
            plan.state_each = (log_.last.value - plan.begin.value) / states_max + 1;
        if (auto f = rehearsals::replay(store_, log_, machine_, plan, now)) return f;
        report_.add({"replayed: ", now.results.size(), " commands, after index ", plan.begin.value,
                     " and up to index ", log_.last.value});
        if (auto f = rehearsals::upgrade(log_, machine_)) return f;
        if (!machine_.traits().is_comparable())
            report_.add({"not checked: the states, because the state machine has no state_digest"});
        report_.add({machine_.traits().is_durable || machine_.traits().loads_in_place
                         ? "checked: the state machine accepts this program's level"
                         : "checked: after an upgrade to this program's level, the state is saved "
                           "and loaded again"});
        report_.compare_with_snapshot(now, plan.snapshot.at);
        if (before) report_.compare_with_results(now, before->checksums, flags_.compare_results);
        else if (flags_.save_results.empty()) report_.omit_results();
        return {};
    }

    process_options const& flags_;
    driver::hosted_machine& machine_;
    rehearsal_report& report_;
    typename Policies::log_store& store_;
    driver::snapshot_shelf<Policies> shelf_;
    recovered_log log_;
    work_progress progress_;
};

/// Makes a failure that was found in the copy of `directory` speak of the original.
inline failure in_original(failure f, std::string const& copy, std::string const& directory) {
    for (auto at = f.text.find(copy); at != std::string::npos;
         at = f.text.find(copy, at + directory.size()))
        f.text.replace(at, copy.size(), directory);
    if (f.code == errc::store_corrupt)
        f.text = "if a server is running on " + directory +
                 ", it may have changed the files while they were copied, so try again or stop "
                 "it. Otherwise: " +
                 f.text;
    return f;
}

/// Copies `--dir` to a temporary directory, and rehearses there (rule: rehearsal-changes-nothing).
/// `folders` are as for `copy_data_directory`. `rehearse` gets the path of the copy, and that of an
/// empty directory for state machines.
template <class Rehearse>
failure rehearse_on_copy(process_options const& o, std::vector<std::string> const& folders,
                         Rehearse rehearse) {
    namespace fs = std::filesystem;
    std::error_code ec;
    auto const unusable = [&](std::string const& why) {
        return failure{errc::store_io, "cannot create a temporary directory: " + why +
                                           "; set TMPDIR to another directory"};
    };
    auto temporary = fs::temp_directory_path(ec);
    if (!ec) temporary = fs::canonical(temporary, ec);
    if (ec) return unusable(ec.message());
    if (is_within(temporary, codecs::to_path(o.directory))) return unusable("it would be in --dir");
    temporary /= codecs::concat({"quorate-rehearsal-", system_entropy{}()});
    scratch_directory const scratch{codecs::from_path(temporary)};
    ec = scratch.error();
    if (!ec) fs::permissions(temporary, fs::perms::owner_all, ec);
    if (!ec) fs::create_directory(temporary / "machine", ec);
    if (ec) return unusable(codecs::from_path(temporary) + ": " + ec.message());

    auto const copy_path = codecs::from_path(temporary / "data");
    std::printf("copying %s to %s\n", o.directory.c_str(), copy_path.c_str());
    std::fflush(stdout);
    if (auto f = copy_data_directory(codecs::to_path(o.directory), temporary / "data",
                                     std::uint64_t{o.disk_reserve} << 20U, folders))
        return f;
    return in_original(rehearse(copy_path, codecs::from_path(temporary / "machine")), copy_path,
                       o.directory);
}

/// Executes `--rehearse`, prints the result, and returns the exit code: 0 if it has passed, or
/// else 1. `replay(before, report, now)` does the work. Blocks.
template <class Results, class Replay>
int run_rehearsal(process_options const& o, program_names const& names, Replay replay) {
    rehearsal_report report;
    Results now;
    auto const rehearse = [&] {
        std::optional<Results> before;
        if (!o.compare_results.empty())
            if (auto f = read_results(o.compare_results, before.emplace())) return f;
        return replay(before, report, now);
    };
    auto const rehearse_and_save = [&](std::string const& part) {
        if (auto f = rehearse()) return f;
        report.note_saved(now.commands(), o.save_results);
        return write_results(part, now);
    };
    bool const saves = !o.save_results.empty();
    if (saves && is_within(codecs::to_path(o.save_results), codecs::to_path(o.directory)))
        return print_error(names.program, "--save-results: name a file outside --dir");
    if (auto const bad =
            saves ? backups::write_new_file(o.save_results, rehearse_and_save) : rehearse())
        return print_error(names.program, "the rehearsal failed: " + bad.text);
    std::fputs(report.text().c_str(), stdout);
    return report.has_passed() ? 0 : 1;
}

/// `run_rehearsal` for a node. Throws what `make_machine` throws.
template <class Policies>
int rehearse_command(process_options const& o, program_names const& names,
                     offline_machine_maker const& make_machine) {
    auto const replay = [&](std::optional<saved_results> const& before, rehearsal_report& report,
                            saved_results& now) {
        auto const folders = log_and_snapshot_folders(codecs::to_path(o.directory));
        return rehearse_on_copy(
            o, folders, [&](std::string const& data, std::string const& scratch) {
                node_options<Policies> copy;
                copy.id = o.id;
                copy.store.directory = data;
                auto machine = make_offline_machine(make_machine, o, scratch);
                typename Policies::log_store store{copy.store};
                auto [log, bad] = store.open({open_mode::must_exist, copy.id, {}});
                if (bad) return bad;
                bad = rehearser<Policies>{o,       store, log, driver::completed(copy).snapshots,
                                          machine, report}
                          .run(driver::make_type_record<Policies>(copy, machine.traits()),
                               log.identity.store, before, now);
                store.close();
                return bad;
            });
    };
    return run_rehearsal<saved_results>(o, names, replay);
}

}  // namespace quorate::inline v1::service

#endif
