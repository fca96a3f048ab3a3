// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Shows what a data directory, a snapshot or a backup holds, and changes nothing:
// `quorate_inspect --help`.
#include <sys/stat.h>
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <programs/kv/quorum.hpp>
#include <quorate/codec.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/service/detail/offline/progress_line.hpp>
#include <quorate/service/process/flags.hpp>
#include <span>
#include <string>
#include <tools/quoratectl/common/backup_text.hpp>
#include <tools/quoratectl/common/unused_flags.hpp>
#include <utility>
#include <vector>
#include "command_text.hpp"
#include "host_findings.hpp"
#include "report.hpp"
#include "table.hpp"

namespace {

namespace json = boost::json;
namespace fs = std::filesystem;
namespace service = quorate::service;

enum exit_code { whole = 0, damaged = 1, not_done = 2 };

constexpr char const* usage_head =
    R"(quorate_inspect: shows the contents of a data directory, a snapshot or a backup

Usage: quorate_inspect [OPTION]... DIRECTORY|FILE

)";
constexpr char const* usage_tail = R"(
It changes nothing, so you can inspect a directory while its node is running.
Exit codes: 0 everything is intact; 1 something is damaged; 2 nothing could be read.
)";

/// Of the first command type of the state machine that this program decodes.
constexpr auto own_fingerprint = quorate::codecs::fingerprints_upto<kv::store::command>().front();

struct options {
    std::string path;
    quorate::log_index first;
    quorate::log_index last;
    quorate::group_id group;
    bool json = false;
    std::string rehearse;
    bool version = false;
};

service::flag_table flags_of(options& o) {
    auto const read_entries = [&o](std::string const& name, std::string const& range) {
        auto const dash = range.find('-');
        o.first = {service::parse_digits(range.substr(0, dash)).value_or(0)};
        o.last = {service::parse_digits(range.substr(dash + 1)).value_or(0)};
        if (o.first && o.first <= o.last && o.last - o.first < 1000) return std::string{};
        return name + " " + range + ": give a log index, or a range of at most 1000, such as 10-20";
    };
    service::flag_table t;
    t.add({"--entries", "FROM[-TO]",
           "show the log entries with these indexes, at most 1000. The commands of "
           "example/programs/kv are decoded; those of other programs are shown as bytes",
           read_entries});
    t.add({"--group", "N", "in the directory of a host, show this group as a node is shown",
           service::bounded_into(o.group.value, 1)});
    t.add({"--json", "", "print one JSON object", service::assign_to(o.json, true)});
    t.add({"--rehearse", "FILE",
           "replay the log in a copy of a kv directory. If FILE does not exist, write checksums of "
           "the results to it; otherwise compare the results with those that another version "
           "wrote there",
           service::value_into(o.rehearse)});
    t.add_version(o.version);
    t.add_words([&o](std::string const&, std::string const& word) {
        return std::exchange(o.path, word).empty() ? ""
                                                   : word + ": name only one directory or file";
    });
    return t;
}

int fail(std::string const& why) {
    std::fprintf(stderr, "%s\n", why.c_str());
    return not_done;
}

/// Whether a process holds the lock of the directory. To try the lock could keep a node from
/// starting.
bool is_in_use(std::string const& directory) {
    struct ::stat lock {};
    if (::stat((directory + "/lock").c_str(), &lock) != 0) return false;
    std::ifstream locks{"/proc/locks"};
    auto const file = ":" + std::to_string(lock.st_ino) + " ";
    for (std::string line; std::getline(locks, line);)
        if (line.find("FLOCK") != line.npos && line.find(file) != line.npos) return true;
    return false;
}

struct ending {
    json::object report;
    json::array damage;

    void note(quorate::failure const& f) {
        if (f) damage.emplace_back(f.text);
    }
};

quorate::failure no_host(options const& o) {
    return {quorate::errc::option_invalid,
            "--group: " + o.path + " is not the directory of a host"};
}

void add_log(inspect::log_findings const& log, ending& out) {
    if (!log.note().empty()) out.report["note"] = log.note();
    out.report["segments"] = inspect::segments(log);
}

void add_snapshots(options const& o, std::vector<inspect::snapshot_finding> const& all,
                   ending& out) {
    json::array found;
    for (auto const& s : all) {
        found.push_back(inspect::snapshot(s));
        out.note(s.bad);
    }
    out.report["snapshots"] = std::move(found);
    out.report["free_bytes"] = fs::space(o.path).available;
}

/// `log` has `for_each_entry`, and `state` is its state.
template <class Log>
void add_entries(options const& o, Log& log, inspect::stores::log_state const& state,
                 bool is_foreign, ending& out) {
    if (!o.first) return;
    json::array entries;
    auto const first = std::max(o.first, quorate::next(state.base.index));
    out.note(log.for_each_entry(first, std::min(o.last, state.last.index), [&](auto const& e) {
        entries.push_back(inspect::entry<kv::store, kv::policies>(e, is_foreign));
    }));
    out.report["entries"] = std::move(entries);
}

void inspect_node(options const& o, inspect::log_findings& log, quorate::work_progress& progress,
                  ending& out) {
    auto& r = out.report;
    inspect::add_state(r, log.image().state);
    add_log(log, out);
    r["configurations"] = inspect::configurations<kv::policies>(log.image().configurations);
    auto const types = inspect::command_types(o.path, log.image().state.identity.store);
    bool const is_foreign = !types.empty() && types.front().fingerprint != own_fingerprint;
    if (is_foreign) {
        auto& list = r["command_types"].emplace_array();
        for (auto const& type : types)
            list.push_back({{"number", list.size()}, {"fields", type.text}});
    }
    add_snapshots(o, inspect::look_around(o.path + "/snapshots", progress), out);
    add_entries(o, log, log.image().state, is_foreign, out);
}

void inspect_group(options const& o, inspect::log_findings const& log,
                   inspect::group_findings const& group, quorate::work_progress& progress,
                   ending& out) {
    auto& r = out.report;
    r["group"] = o.group.value;
    inspect::add_state(r, group.state);
    add_log(log, out);
    r["configurations"] = inspect::configurations<kv::policies>(group.configurations());
    add_snapshots(o, group.snapshots(progress), out);
    add_entries(o, group, group.state, true, out);  // a host does not record its command types
}

void inspect_host(options const& o, inspect::log_findings const& log,
                  inspect::host_findings const& host, quorate::work_progress& progress,
                  ending& out) {
    auto& r = out.report;
    r["host"] = host.id().value;
    if (auto const t = host.thread(); t.count != 1)
        r["thread"] = quorate::codecs::concat(
            {t.index, " of ", t.count, "; inspect the host's directory and each thread-* in it"});
    if (host.catalog()) r["catalog_group"] = host.catalog().value;
    r["store"] = quorate::to_text(log.image().state.identity.store);
    r["starts"] = log.image().state.start.value;
    add_log(log, out);
    json::array groups;
    for (auto const id : host.groups()) {
        auto const group = *host.find(id);
        auto const snapshots = group.snapshots(progress);
        for (auto const& s : snapshots) out.note(s.bad);
        groups.push_back(inspect::group_line<kv::policies>(group, snapshots));
    }
    r["groups"] = std::move(groups);
    r["free_bytes"] = fs::space(o.path).available;
}

/// Nothing if there is no log that can be read.
quorate::failure inspect_directory(options const& o, quorate::work_progress& progress,
                                   ending& out) {
    inspect::log_findings log{o.path};
    inspect::host_findings host{o.path};
    auto const bad = log.read(progress, [&] { return host.read(log); });
    if (bad && bad.code != quorate::errc::store_corrupt) return bad;
    out.note(bad);
    out.report["directory"] = o.path;
    out.report["in_use"] = is_in_use(o.path);
    if (!o.group) {
        if (!log.is_of_host()) inspect_node(o, log, progress, out);
        else if (!o.first) inspect_host(o, log, host, progress, out);
        else
            return {quorate::errc::option_invalid,
                    "--entries: this is a host; name a group with --group"};
        return {};
    }
    if (auto const group = host.find(o.group)) {
        inspect_group(o, log, *group, progress, out);
        return {};
    }
    if (bad) return bad;  // the damage may hide the group
    if (!log.is_of_host()) return no_host(o);
    return {quorate::errc::wrong_group, o.path + ": this host has no replica of group " +
                                            std::to_string(o.group.value) +
                                            "; omit --group to list its groups"};
}

quorate::failure inspect_snapshot(options const& o, quorate::work_progress& progress, ending& out) {
    if (o.group) return no_host(o);
    auto const found = inspect::look_at(o.path, {}, progress);
    if (found.bad && !found.id.at.index) return found.bad;
    out.note(found.bad);
    out.report = inspect::snapshot(found);
    out.report["cluster"] = quorate::to_text(found.head.cluster);
    if (found.head.taken_at != 0) out.report["taken"] = quoratectl::utc_text(found.head.taken_at);
    out.report["configurations"] =
        inspect::configurations<kv::policies>(found.head.base.configurations);
    return {};
}

/// Exit code 1: this version takes a command otherwise than the one that wrote the file.
int rehearse(options const& o) {
    quorate::node_options<quorate::default_policies> copy;
    inspect::log_findings log{o.path};
    quorate::work_progress unseen;
    if (auto const f = log.read(unseen)) return fail(f.text);
    if (log.is_of_host()) return fail("--rehearse: needs the directory of a node, not of a host");
    copy.id = log.image().state.identity.node;
    copy.store.directory = o.path;
    auto const [now, bad] = quorate::rehearse<kv::store>(copy);
    if (bad) return fail(bad.text);
    if (now.unlike_saved)
        std::printf(
            "replaying the log to entry %llu gives a state that differs from the snapshot: the "
            "program that saved it applied a command differently; find out why before you "
            "upgrade\n",
            static_cast<unsigned long long>(now.unlike_saved.value));
    auto const alone = now.unlike_saved ? damaged : whole;
    std::ifstream in{o.rehearse, std::ios::binary};
    if (!in) {
        auto const bytes = quorate::encode_value(now);
        std::ofstream out{o.rehearse, std::ios::binary};
        out.write(reinterpret_cast<char const*>(bytes.data()),
                  static_cast<std::streamsize>(bytes.size()));
        if (!out.flush()) return fail("--rehearse: cannot write " + o.rehearse);
        std::printf("%zu commands applied, and their checksums written to %s\n", now.results.size(),
                    o.rehearse.c_str());
        return alone;
    }
    std::string const text{std::istreambuf_iterator<char>{in}, {}};
    auto const before = quorate::decode_value<quorate::rehearsal>(std::as_bytes(std::span{text}));
    if (!before) return fail(o.rehearse + " was not written by --rehearse; name another file");
    auto const found = difference(*before, now);
    std::printf("%s\n", found.empty() ? "all commands have the same results" : found.c_str());
    return found.empty() ? alone : damaged;
}

int run(options const& o) {
    if (!o.rehearse.empty()) return rehearse(o);
    quorate::work_progress progress;
    ending end;
    quorate::failure bad;
    {
        quorate::service::progress_line const line{progress};
        bad = fs::is_directory(o.path) ? inspect_directory(o, progress, end)
                                       : inspect_snapshot(o, progress, end);
    }
    if (bad) return fail(bad.text);
    bool const is_whole = end.damage.empty();
    end.report["damage"] = std::move(end.damage);
    auto const text = o.json ? json::serialize(end.report) + "\n" : inspect::as_text(end.report);
    std::fputs(text.c_str(), stdout);
    return is_whole ? whole : damaged;
}

}  // namespace

int main(int argc, char** argv) {
    options o;
    auto const flags = flags_of(o);
    bool wants_help = false;
    std::vector<std::string> const arguments(argv + 1, argv + argc);
    if (auto const bad = flags.parse(arguments, wants_help); !bad.empty()) return fail(bad);
    if (wants_help) std::printf("%s%s%s", usage_head, flags.help().c_str(), usage_tail);
    if (o.version) std::fputs(service::version_line("quorate_inspect").c_str(), stdout);
    if (wants_help || o.version) return whole;
    if (o.group && !o.rehearse.empty()) return fail("--rehearse: does not work with --group");
    if (o.path.empty()) return fail("name a data directory, a snapshot or a backup; see --help");
    quoratectl::unused_flags const unused{"quorate_inspect", arguments};
    if (!o.rehearse.empty()) unused.warn("--entries,--json", "with --rehearse");
    else if (fs::is_regular_file(o.path)) unused.warn("--entries", "on a snapshot or a backup");
    return run(o);
}
