// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include "commands.hpp"
#include <chrono>
#include <quorate/analysis/deployment.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <variant>
#include <vector>
#include "../command_table.hpp"
#include "advice.hpp"
#include "autopilot_table.hpp"
#include "backup.hpp"
#include "ending.hpp"
#include "fallback.hpp"
#include "members_table.hpp"
#include "servers.hpp"
#include "terminal.hpp"
#include "top_table.hpp"

namespace quoratectl {
namespace {

using enum exit_code;

/// `syntax` is the usage that kv_ctl shows, or empty. quoratectl shows that of its own help.
ending wrong_usage(std::string const& problem, std::string_view syntax, server_link const& link) {
    if (syntax.empty()) return fail(wrong_arguments, problem);
    std::string const verb{syntax.substr(0, syntax.find(' '))};
    auto const rows =
        link.texts.program == "quoratectl" ? find_commands({&verb, 1}) : command_rows{};
    return fail(wrong_arguments, problem + "; usage: " +
                                     (rows.empty() ? std::string{syntax} : usage_for_nodes(rows)));
}

/// Shows the members as the leader sees them. Without a leader any server is asked, because an
/// operator then wants to see which members are missing.
ending show_members(options const& o, servers& all) {
    std::string why_no_leader;
    auto a = all.read([](auto const&) { return service::cluster_request{}; }, why_no_leader);
    if (!a.members) return {refused, "", std::move(a.text), std::move(a.fields)};
    // Only each server itself knows its disk. The JSON is the answer of one server.
    auto const seen = all.link().list && !o.json ? all.look(reach::all) : sight{};
    ending e{done, members_table(*a.members, all.link().texts.program), "", a.fields, true};
    for (auto const& server : seen.servers) e.text += disk_note(server);
    if (why_no_leader.empty()) return e;
    e.code = refused;
    e.error = "no leader was reached, so the members' health and lag are unknown: " + why_no_leader;
    return e;
}

ending show_autopilot(servers& all) {
    auto a = all.at_leader([](auto const&) {
        return service::cluster_request{.verb = service::cluster_verb::autopilot};
    });
    if (!a.autopilot) return {refused, "", std::move(a.text), std::move(a.fields)};
    return {done, autopilot_table(*a.autopilot), "", a.fields, true};
}

/// Asks the leader for the members, and every server for its round trips.
ending advise(options const& o, servers& all) {
    auto const request = read_advice_request(o.words);
    if (auto const* bad = std::get_if<analysis::error>(&request))
        return wrong_usage(bad->text, advise_words, all.link());
    std::vector<seen_server> seen;
    auto const remember = [&](std::vector<seen_server> const& now) {
        seen = now;
        return service::cluster_request{};
    };
    auto const a = all.at_leader(remember, reach::all);
    if (!a.members) return fail(refused, a.text);
    if (!a.members->change.empty())
        return fail(refused, "a membership change is in progress: try again when it is complete");
    auto const zoned = with_stored_zones(std::get<advice_request>(request), *a.members);
    if (auto const* bad = std::get_if<analysis::error>(&zoned))
        return fail(wrong_arguments, bad->text);
    std::vector<seen_member> members;
    for (auto const& m : a.members->members) {
        members.push_back({m.id, m.priority, {}, quorate::is_witness(m.store)});
        for (auto const& server : seen)
            if (server.store == m.store) members.back().round_trips_us = server.round_trips_us;
    }
    auto text = advice_text(a.members->system, members, std::get<advice_request>(zoned),
                            all.link().texts.program);
    if (auto const* bad = std::get_if<analysis::error>(&text)) return fail(refused, bad->text);
    return {.text = std::get<std::string>(std::move(text))};
}

/// Shows a table each second. Without a terminal, or with `once`, it returns one table, which
/// covers one second.
ending top(servers& all, bool once) {
    constexpr std::chrono::seconds each{1};
    auto const look = [&] { return moment{steady::now(), all.look(reach::all, true)}; };
    auto const& columns = all.link().columns;
    auto before = look();
    // Servers that were just started need a moment.
    for (auto const end = before.when + 2 * each;
         before.seen.servers.empty() && steady::now() < end; before = look())
        std::this_thread::sleep_for(std::chrono::milliseconds{100});
    if (before.seen.servers.empty())
        return fail(exit_code::refused, joined(before.seen.missing, "; "));
    if (!before.seen.conflict.empty()) return fail(exit_code::refused, before.seen.conflict);
    if (once || !terminal::is_there()) {
        std::this_thread::sleep_until(before.when + each);
        return {.text = top_table(look(), before, columns)};
    }
    terminal const screen;
    auto const show = [&](moment const& now, moment const& old) {
        terminal::show(top_table(now, old, columns) + "\npress q to quit\n");
    };
    show(before, {});
    while (terminal::wait(before.when + each)) {
        auto now = look();
        show(now, before);
        before = std::move(now);
    }
    return {};
}

ending run_file_command(options const& o, servers& all) {
    bool const resumes =
        o.is_command("backup") && o.words.size() == 3 && service::same_word(o.words[2], "resume");
    if (resumes && is_standard_output(o.words[1]))
        return fail(wrong_arguments, "only a backup into a file can be resumed");
    if (o.words.size() != 2 && !resumes)
        return fail(wrong_arguments, o.words[0] + " takes one argument: the backup's file");
    if (o.is_command("verify")) return verify_backup(o.words[1]);
    return take_backup(all, o.words[1], o.rate, resumes);
}

}  // namespace

ending run_command(options const& o, server_link const& link) {
    servers all{link, o.at, o.wait};
    if (o.is_command("backup") || o.is_command("verify")) return run_file_command(o, all);
    if (o.is_command("advise")) return advise(o, all);
    if (o.is_command("top"))
        return o.words.size() == 1 ? top(all, o.once || o.json)
                                   : fail(wrong_arguments, "top takes no arguments");
    service::cluster_parser parser{o.words, link.texts.hints};
    auto const parsed = parser.parse();
    if (std::holds_alternative<std::string>(parsed)) {
        auto e = wrong_usage(parser.problem(), parser.usage(), link);
        if (parser.met_unknown_command()) e.error += "; --help lists them";
        return e;
    }
    auto const& request = std::get<service::cluster_request>(parsed);
    if (request.verb == service::cluster_verb::members) return show_members(o, all);
    if (request.verb == service::cluster_verb::autopilot) return show_autopilot(all);
    if (request.verb == service::cluster_verb::fall_back)
        return ending_of(
            fall_back(all, request, service::parse_group(o.value("--group")).value_or(group_id{})));
    auto const make = [&](auto const& seen) { return with_store(request, seen); };
    std::string why_no_leader;
    return ending_of(request.plan ? all.read(make, why_no_leader) : all.at_leader(make));
}

}  // namespace quoratectl
