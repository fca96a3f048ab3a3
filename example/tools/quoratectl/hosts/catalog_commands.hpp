// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_COMMANDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_COMMANDS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include "../common/backup.hpp"
#include "../common/ending.hpp"
#include "../planning/catalog_progress.hpp"
#include "catalog_client.hpp"
#include "catalog_file.hpp"
#include "catalog_request.hpp"
#include "catalog_table.hpp"
#include "group_progress.hpp"

/// The commands for hosts with a catalog (doc/groups_operation.md).
namespace quoratectl {

/// How a change has ended. Its JSON has the fields that it has without a catalog.
struct catalog_result {
    answer meaning;
    std::uint64_t done = 0;
    std::uint64_t unchanged = 0;
    bool is_recorded = false;  ///< the catalog goes on with it, even if the command has failed

    static catalog_result refusal(std::string why) {
        return {{answer::kind::refused, std::move(why)}};
    }
    static catalog_result of(catalog_answer const& a) {
        auto const result = read_response<payloads::catalog_change>(result_of(a.response.tokens));
        return {a.meaning, result ? result->changed : 0};
    }
    bool is_done() const { return meaning.what == answer::kind::done; }

    ending to_ending(bool is_plan) const {
        auto e = ending_of(meaning);
        if (is_plan && is_done()) e.text.insert(0, "dry run: ");
        auto const* const outcome = is_done()     ? (is_plan ? "planned" : "applied")
                                    : is_recorded ? "partial"
                                    : e.code == exit_code::unknown ? "unknown"
                                                                   : "rejected";
        e.fields = [outcome, *this](service::json_writer& out) {
            out.field("outcome", outcome).field("done", done).field("unchanged", unchanged);
            for (auto const* const list : {"failed", "unknown", "missing"})
                out.key(list).literal("[]");
            if (meaning.fields) meaning.fields(out);
        };
        return e;
    }
};

/// Tells the catalog what the operator wants, and shows the progress. It keeps no state, so the
/// catalog goes on if the command is interrupted.
class catalog_change {
public:
    /// The arguments must outlive this object. Precondition: `seen.has_catalog()`.
    catalog_change(options const& o, credentials const& own, surveyor& hosts, survey const& seen,
                   catalog_command const& c)
        : options_{o}, command_{c}, hosts_{hosts}, client_{o, own, hosts, seen} {}

    catalog_result run() {
        using enum catalog_verb;
        if (command_.is(create, destroy)) return change_groups();
        if (command_.is(drain, replace)) return empty_host();
        if (command_.is(wait))
            return await({{answer::kind::done, "the autopilot has settled"}}, "finished",
                         [&] { return judge(progress_of_settling); });
        auto r = record(command_.plan);
        auto const warnings = command_.is(gone) && r.is_done() ? disk_warnings() : "";
        if (command_.plan) r.meaning.text += warnings;
        if (!r.is_recorded) return r;
        if (command_.is(replicas) && command_.replicas != 0) return await_replicas(r);
        if (command_.is(pause, resume)) return await_pause(r);
        if (command_.is(gone, activate))
            r.meaning.text = "marked " + hosts_name(command_.hosts) +
                             (command_.is(gone) ? " as gone" : " as active");
        r.meaning.text += "; 'autopilot wait' waits until the replicas are in place";
        r.meaning.text += warnings;
        return r;
    }

private:
    /// How long `needs_operator` must last. The operator may just have started a new host.
    static constexpr std::chrono::seconds time_to_join{5};

    catalog_result record(bool is_plan) {
        auto m = request_of(command_);
        m.plan = is_plan;
        catalog_answer a;
        follow("", [&] {
            a = client_.ask(path_of(command_.verb), body_of(m), !is_plan);
            return intent_progress{a.response.fields.error != "configuration_invalid" ||
                                   !names_stopped_hosts()};
        });
        auto r = catalog_result::of(a);
        r.is_recorded = r.is_done() && !is_plan;
        return r;
    }

    /// A line for each host of the command that may have a last copy.
    std::string disk_warnings() {
        std::string lines;
        judge([&](catalog_overview const& all) {
            for (auto const id : command_.hosts)
                if (auto const why = why_disk_is_needed(all, id); !why.empty())
                    lines += "\nWARNING: " + why;
            return intent_progress{};
        });
        return lines;
    }

    /// The catalog takes a moment to miss a host, and refuses to give it up until then.
    bool names_stopped_hosts() {
        if (!command_.is(catalog_verb::gone, catalog_verb::replace)) return false;
        auto const seen = hosts_.look_at_given();
        return std::ranges::none_of(command_.hosts, [&](node_id id) { return seen.is_up(id); });
    }

    catalog_result change_groups() {
        bool const creates = command_.is(catalog_verb::create);
        auto const count = command_.groups.count();
        bool const lacks_force = !creates && count != 1 && !command_.force && !command_.plan;
        auto r = record(command_.plan || lacks_force);
        if (!r.is_done()) return r;
        if (lacks_force && r.done != 0) return catalog_result::refusal(needs_force_text(r.done));
        std::string const verb = creates ? "created" : "destroyed";
        if (!command_.plan) r.meaning.text = verb + " " + count_text(r.done);
        if (creates) r.unchanged = count - std::min(count, r.done);
        if (r.unchanged != 0)
            r.meaning.text += "; " + std::to_string(r.unchanged) + " existed already";
        if (!r.is_recorded) return r;
        auto const body = body_of(payloads::catalog_request{.groups = command_.groups.text()});
        return await(r, verb, [&] {
            auto const a = client_.ask("/v1/catalog/progress", body);
            auto const now =
                read_response<payloads::catalog_progress>(result_of(a.response.tokens));
            return a.is_done() && now ? progress_of_groups(*now, creates ? count : 0)
                                      : no_progress(a);
        });
    }

    catalog_result empty_host() {
        auto const id = command_.hosts.front();
        payloads::listed_host host{.id = id.value};
        auto const before = follow("", [&] {
            return judge([&](catalog_overview const& all) {
                if (auto const* const old = find_host(all, id)) host = *old;
                auto p = readiness_for(all, command_.new_host);
                p.needs_operator = command_.plan && all.complete;  // a plan waits for no host
                return p;
            });
        });
        if (!before.is_done) return catalog_result::refusal(printable_utf8(before.why));
        auto r = record(command_.plan);
        if (!r.is_done()) return r;
        r.done = host.replicas;
        if (command_.plan) return foresee(std::move(r), host);
        r.meaning.text =
            "moved " + count_text(host.replicas) + "; " + host_name(id) +
            (command_.new_host ? " is gone, and in no group"
                               : " has no replica, and can be stopped; then run 'gone " +
                                     ids_text({id}) + "', unless you will 'activate' it again");
        return await(r, "moved", [&] {
            return judge(
                [&](catalog_overview const& all) { return progress_of_emptying(all, id); });
        });
    }
    catalog_result foresee(catalog_result r, payloads::listed_host const& host) {
        auto const plan = plan_emptying(host);
        if (plan.lacks_space) r = catalog_result::refusal({});
        r.meaning.text = plan.text + disk_warnings();
        r.meaning.fields = [others = r.meaning.fields,
                            space = host.space](service::json_writer& out) {
            if (others) others(out);
            service::write_fields(out.key("space").begin_object(), space, [](std::string_view) {
                return false;
            }).end_object();
        };
        return r;
    }
    /// Done once the figures are complete, and the new host, if there is one, can take replicas.
    static intent_progress readiness_for(catalog_overview const& all, node_id new_host) {
        auto const* const h = find_host(all, new_host);
        if (!new_host || (h && h->health == "working" && h->state == "active"))
            return {all.complete, 0, all.text};
        return {false, 0,
                host_name(new_host) +
                    " is not an active, working host: start it with the --found list of the "
                    "others, or use 'gone' without a new host"};
    }

    catalog_result await_replicas(catalog_result const& r) {
        return await(r, "changed", [&] {
            return judge([&](catalog_overview const& all) {
                return progress_of_resizing(all, hosts_.look(command_.groups), command_.replicas);
            });
        });
    }
    /// A `move` that follows must find the pause in the hosts' reports.
    catalog_result await_pause(catalog_result const& r) {
        return await(r, "", [&] {
            return intent_progress{
                hosts_.look_at_given().reports("paused") == command_.is(catalog_verb::pause), 0,
                "the hosts of --at have not heard of it"};
        });
    }

    intent_progress judge(std::function<intent_progress(catalog_overview const&)> const& f) {
        auto const a = client_.ask("/v1/catalog?from=leader");
        auto const all = read_response<catalog_overview>(a.response.tokens);
        return a.is_done() && all ? f(*all) : no_progress(a);
    }
    static intent_progress no_progress(catalog_answer const& a) {
        return {false, UINT64_MAX,
                a.is_done() ? "a host has sent an invalid response; check --at" : a.meaning.text,
                true};
    }

    /// Looks until the work is done or stuck, or has made no progress for --wait.
    intent_progress follow(std::string_view participle,
                           std::function<intent_progress()> const& look) const {
        group_progress line{participle, options_.json};
        std::uint64_t most = 0, least = UINT64_MAX, moves = 0;
        auto stuck_at = steady::time_point::max();
        for (auto advanced_at = steady::now();;) {
            auto const began = steady::now();
            auto p = look();
            // The catalog clears `needs_operator` whenever it examines the groups again.
            if (moves != p.moves) stuck_at = steady::time_point::max();
            if (p.needs_operator) stuck_at = std::min(stuck_at, began + time_to_join);
            if (p.needs_operator && stuck_at <= began) p.is_stuck = true;
            if (p.is_done || p.is_stuck) return p;
            if (std::exchange(moves, p.moves) < p.moves || p.remaining < least)
                advanced_at = steady::now();
            least = std::min(least, p.remaining);
            most = std::max(most, p.remaining);
            if (most != 0) line.show(most - p.remaining, most);
            if (advanced_at + options_.wait <= steady::now()) return p;
            // Looking takes at most half of the hosts' time.
            std::this_thread::sleep_for(std::clamp<steady::duration>(
                steady::now() - began, std::chrono::milliseconds{100}, std::chrono::seconds{5}));
        }
    }
    catalog_result await(catalog_result r, std::string_view participle,
                         std::function<intent_progress()> const& look) const {
        auto const p = follow(participle, look);
        if (p.is_done) return r;
        r.done -= std::min(r.done, p.remaining);
        r.meaning.what = answer::kind::refused;
        r.meaning.text =
            (r.is_recorded ? "the catalog has recorded the request, but has not finished it: "
                           : "the autopilot has not settled: ") +
            printable_utf8(p.why);
        if (!p.is_stuck)
            r.meaning.text +=
                "\nthe time for waiting (--wait) is over; the catalog goes on, and you can repeat "
                "the command";
        return r;
    }

    options const& options_;
    catalog_command const& command_;
    surveyor& hosts_;
    catalog_client client_;
};

/// `catalog adopt` and `catalog rebuild`. The request is sent once, because a second rebuild would
/// replace the first. Precondition: `given` has a host.
inline catalog_result found_catalog(options const& o, credentials const& own, survey const& given,
                                    catalog_command const& c) {
    for (auto const& m : given.missing)
        if (!m.id)
            return catalog_result::refusal(
                m.why + "; start that host, or remove it from --at and list it after 'gone'");
    auto m = request_of(c);
    if (c.file)
        if (auto const bad = read_catalog_file(*c.file, m.backup.emplace()))
            return catalog_result::refusal(printable_utf8(bad.text));
    auto const& asked = *std::ranges::min_element(given.hosts, {}, [](auto const& each) {
        return std::pair{each.second.is_witness, each.second.catalog.empty()};
    });
    auto& others = m.others.emplace();
    for (auto const& [id, h] : given.hosts) {
        if (std::ranges::count(c.hosts, id) != 0)
            return catalog_result::refusal(host_name(id) +
                                           " is listed as gone, but answers: check the ID");
        if (id != asked.first) others.push_back({id.value, h.address});
    }
    admin_client client{own, asked.second.at, std::max(o.wait, std::chrono::seconds{60})};
    auto const a = client.post(path_of(c.verb), body_of(m));
    if (a.status == 404)
        return catalog_result::refusal(
            host_name(asked.first) + " runs a program without a catalog: upgrade all hosts first");
    return catalog_result::of({answer_of(client, a, c.plan), a});
}

inline ending back_up_catalog(catalog_client client, std::string const& path) {
    if (is_standard_output(path))
        return fail(exit_code::wrong_arguments, "name the file of the catalog's backup");
    if (auto why = refuse_file(path); !why.empty()) return fail(exit_code::refused, std::move(why));
    auto const a = client.ask(path_of(catalog_verb::backup));
    if (!a.is_done()) return ending_of(a.meaning);
    if (auto const bad = write_catalog_file(path, a.response.body))
        return fail(exit_code::refused, bad.text);
    return {.text = path + ": the catalog's records, " + std::to_string(a.response.body.size()) +
                    " bytes; 'backup DIRECTORY' saves the data of the groups"};
}

/// `given` is from `hosts.look_at_given()`.
inline ending run_catalog_command(options const& o, credentials const& own, surveyor& hosts,
                                  survey const& given, catalog_command const& c) {
    using enum catalog_verb;
    auto why = given.refusal.empty() && given.hosts.empty() ? missing_text(given) : given.refusal;
    if (why.empty() && !given.has_catalog() && !c.is(adopt))
        why = "these hosts have no catalog, and so no autopilot: 'catalog adopt' creates one";
    if (!why.empty()) {
        auto const r = catalog_result::refusal(printable_utf8(why));
        return c.changes() ? r.to_ending(c.plan) : ending_of(r.meaning);
    }
    if (c.is(adopt, rebuild)) return found_catalog(o, own, given, c).to_ending(c.plan);
    if (c.is(backup)) return back_up_catalog({o, own, hosts, given}, c.file.value_or(""));
    if (c.is(show)) {
        auto const all = overview_of(own, given);
        return all ? catalog_ending(*all)
                   : fail(exit_code::refused, "no host has sent the catalog's status; try again");
    }
    auto const r = catalog_change{o, own, hosts, given, c}.run();
    return c.changes() ? r.to_ending(c.plan) : ending_of(r.meaning);
}

}  // namespace quoratectl

#endif
