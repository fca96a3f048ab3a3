// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <fstream>
#include <programs/kv/server/client_numbers.hpp>
#include <quorate/observers/catalog_metrics.hpp>
#include <quorate/observers/detail/exposition.hpp>
#include <quorate/observers/host_metrics.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/service/detail/machine/service_metrics.hpp>
#include <quorate/service/detail/port/reload_metrics.hpp>
#include <quorate/testing/observer_suite.hpp>
#include <set>
#include <sstream>
#include <string>
#include <support/generated_page.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(observers_metrics)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

std::vector<std::string> lines_of(std::string const& text) {
    std::vector<std::string> out;
    std::istringstream in{text};
    for (std::string line; std::getline(in, line);) out.push_back(line);
    return out;
}

/// The samples of one metric.
std::string samples(std::string const& text, std::string const& name) {
    std::string out;
    for (auto const& line : lines_of(text))
        if (line.starts_with(name + ' ') || line.starts_with(name + '{')) out += line + '\n';
    return out;
}

/// What the numbers say of the events that `tell` tells.
template <class Tell>
std::string counted(Tell tell) {
    observers::metrics::numbers numbers;
    observers::metrics observer{numbers};
    tell(observer);
    return to_prometheus(numbers, node_status{});
}

/// A leader whose paused autopilot sees a dead voter and two working spares.
node_status leader_with_autopilot() {
    node_status now;
    now.state = run_state::running;
    now.role = role::leader;
    auto& pilot = now.autopilot.get_or_make();
    pilot.state = autopilot_state::paused;
    pilot.needs_operator = true;
    pilot.failures_survived = 1;
    pilot.servers = {{.id = {1}},
                     {.id = {2}, .health = server_health::silent},
                     {.id = {3}, .role = server_role::spare},
                     {.id = {4}, .role = server_role::spare}};
    pilot.changes_made[static_cast<std::size_t>(autopilot_action::remove)] = 3;
    pilot.changes_failed[static_cast<std::size_t>(autopilot_action::replace)] = 4;
    return now;
}

/// The autopilot's samples that are not 0, without the common beginning of their names.
std::string autopilot_samples(node_status const& now) {
    std::string const prefix = "quorate_autopilot_";
    std::string out;
    for (auto const& line : lines_of(to_prometheus(observers::metrics::numbers{}, now)))
        if (line.starts_with(prefix) && !line.ends_with(" 0"))
            out += line.substr(prefix.size()) + '\n';
    return out;
}

struct described_metric {
    std::string type, name, help;
    /// Each label's name and values, in the order of the samples.
    std::vector<std::pair<std::string, std::vector<std::string>>> labels;

    void add_labels(std::string const& sample) {
        std::size_t i = 0;
        for (auto at = sample.find('{'); at != sample.npos; at = sample.find("\",", at + 1), ++i) {
            auto const from = at + (sample[at] == '{' ? 1 : 2);
            auto const quote = sample.find('"', from);
            auto const label = sample.substr(from, quote - 1 - from);
            auto const value = sample.substr(quote + 1, sample.find('"', quote + 1) - quote - 1);
            if (label == "le") return;
            if (i == labels.size()) labels.emplace_back().first = label;
            auto& values = labels[i].second;
            if (std::ranges::find(values, value) == values.end()) values.push_back(value);
        }
    }
    /// As in "name{label,label}".
    std::string signature() const {
        std::string list;
        for (auto const& label : labels) list += (list.empty() ? '{' : ',') + label.first;
        return list.empty() ? name : name + list + '}';
    }
    std::string table_row() const {
        auto row = "| `" + signature() + "` | " + help;
        for (auto const& [label, values] : labels) {
            // A single value is only an example, and the page explains the labels of requests.
            if (values.size() == 1 || name.starts_with("quorate_service_request")) continue;
            row += " `" + label + "`:";
            for (auto const& v : values) row += " `" + v + (v == values.back() ? "`." : "`,");
        }
        return row + " |\n";
    }
};

std::vector<described_metric> metrics_of(std::string const& text) {
    std::vector<described_metric> out;
    for (auto const& line : lines_of(text)) {
        std::istringstream words{line};
        std::string mark, word, name;
        words >> mark >> word >> name >> std::ws;
        if (word == "HELP") {
            out.emplace_back().name = name;
            std::getline(words, out.back().help);
        } else if (word == "TYPE") {
            words >> out.back().type;
        } else {
            out.back().add_labels(line);
        }
    }
    return out;
}

/// A table for each type, of the metrics that are not yet in `listed`. Adds their names to it.
std::string metric_tables(std::string const& text, std::set<std::string>& listed) {
    std::string tables;
    for (auto const& [type, heading] :
         {std::pair{"gauge", "Gauge"}, std::pair{"counter", "Counter"},
          std::pair{"histogram", "Histogram"}}) {
        std::string rows;
        for (auto const& m : metrics_of(text))
            if (m.type == type && listed.insert(m.name).second) rows += m.table_row();
        if (rows.empty()) continue;
        if (!tables.empty()) tables += '\n';
        tables.append("| ").append(heading).append(" | Meaning |\n|---|---|\n").append(rows);
    }
    return tables;
}

/// The page has exactly the metrics of this text, each in the table of its type.
void check_page(std::string const& name, std::string const& text) {
    std::set<std::string> listed;
    std::ifstream page{QUORATE_TEST_DIR "/../doc/" + name};
    for (std::string line, type; std::getline(page, line);) {
        if (line.starts_with("| Gauge |")) type = "gauge";
        else if (line.starts_with("| Counter |")) type = "counter";
        else if (line.starts_with("| Histogram |")) type = "histogram";
        else if (line.starts_with("| `quorate_") || line.starts_with("| `process_"))
            listed.insert(type + ' ' + line.substr(3, line.find('`', 3) - 3));
    }
    std::set<std::string> given;
    for (auto const& m : metrics_of(text)) given.insert(m.type + ' ' + m.signature());
    for (auto const& m : given) BOOST_TEST(listed.contains(m), name << " does not list " << m);
    for (auto const& m : listed) BOOST_TEST(given.contains(m), "there is no " << m);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_suite_is_content) {
    observers::metrics::numbers numbers;
    BOOST_TEST(testing::observer_suite(observers::metrics{numbers}).empty());
    BOOST_TEST(testing::observer_suite(observers::metrics{}).empty());
    BOOST_TEST(numbers.notices.value() == 2U);
}

BOOST_AUTO_TEST_CASE(a_histogram_counts_upwards) {
    observers::time_histogram h;
    for (duration const d : {duration{0}, duration{100us}, duration{100'001ns}, duration{2s},
                             duration{100s}, duration{1h}})
        h.add(d);
    observers::exposition out;
    out.begin("histogram", "x_seconds", "How long.");
    out.sample(h, {{"call", "sync"}});
    BOOST_TEST(out.take() == R"(# HELP x_seconds How long.
# TYPE x_seconds histogram
x_seconds_bucket{call="sync",le="0.0001"} 2
x_seconds_bucket{call="sync",le="0.0003"} 3
x_seconds_bucket{call="sync",le="0.001"} 3
x_seconds_bucket{call="sync",le="0.003"} 3
x_seconds_bucket{call="sync",le="0.01"} 3
x_seconds_bucket{call="sync",le="0.03"} 3
x_seconds_bucket{call="sync",le="0.1"} 3
x_seconds_bucket{call="sync",le="0.3"} 3
x_seconds_bucket{call="sync",le="1"} 3
x_seconds_bucket{call="sync",le="3"} 4
x_seconds_bucket{call="sync",le="10"} 4
x_seconds_bucket{call="sync",le="30"} 4
x_seconds_bucket{call="sync",le="100"} 5
x_seconds_bucket{call="sync",le="+Inf"} 6
x_seconds_sum{call="sync"} 3702.000200001
x_seconds_count{call="sync"} 6
)");
}

BOOST_AUTO_TEST_CASE(a_label_may_have_any_text) {
    observers::exposition out;
    out.begin("gauge", "x", "Help.");
    out.sample(1, {{"a", "\"C:\\n\"\n\t\xC3\xA4"}, {"b", "\xFF\xED\xA0\x80"}});
    BOOST_TEST(out.take() ==
               "# HELP x Help.\n# TYPE x gauge\n"
               "x{a=\"\\\"C:\\\\n\\\"\\n\t\xC3\xA4\","
               "b=\"\xEF\xBF\xBD\xEF\xBF\xBD\xEF\xBF\xBD\xEF\xBF\xBD\"} 1\n");
}

BOOST_AUTO_TEST_CASE(it_counts_elections) {
    using enum events::leader_loss;
    auto const text = counted([](observers::metrics& o) {
        o.on(events::office_changed{role::pre_candidate, {1}, {}, silent});
        o.on(events::office_changed{role::candidate, {2}, {}, none});
        o.on(events::office_changed{role::candidate, {3}, {}, none});
        o.on(events::office_changed{role::leader, {3}, {1}, none});
        o.on(events::office_changed{role::follower, {3}, {}, no_quorum});
    });
    BOOST_TEST(samples(text, "quorate_campaigns_total") == "quorate_campaigns_total 2\n");
    BOOST_TEST(samples(text, "quorate_elections_won_total") == "quorate_elections_won_total 1\n");
    BOOST_TEST(samples(text, "quorate_leader_losses_total") ==
               R"(quorate_leader_losses_total{reason="silent"} 1
quorate_leader_losses_total{reason="newer_term"} 0
quorate_leader_losses_total{reason="no_quorum"} 1
quorate_leader_losses_total{reason="removed"} 0
)");
}

BOOST_AUTO_TEST_CASE(a_peer_that_is_down_counts_as_no_refusal) {
    auto const text = counted([](observers::metrics& o) {
        for (errc const e : {errc::node_not_found, errc::address_invalid, errc::wrong_cluster,
                             errc::certificate_invalid})
            o.on(events::peer_refused{{2}, failure{e, "why"}});
    });
    BOOST_TEST(samples(text, "quorate_peers_refused_total") == "quorate_peers_refused_total 2\n");
}

BOOST_AUTO_TEST_CASE(it_counts_the_work_of_the_node) {
    auto const text = counted([](observers::metrics& o) {
        o.on(events::disk_used{"sync", 2ms});
        o.on(events::disk_used{"close", 1s});
        o.on(events::disk_used{"a call of a later version", 1s});
        o.on(events::applied{{7}, 5ms});
        for (bool const was_refused : {false, true, false})
            o.on(events::direct_write_ended{was_refused});
        o.on(events::snapshot_made{snapshot_report{{{1}, {7}}, 100, 4s}});
        o.on(events::snapshot_made{snapshot_report{{{1}, {9}}, 200, 4s}});
        o.on(events::states_differ{{7}, "the state of node 3 differs"});
        o.on(events::overloaded{3});
        o.on(events::overloaded{4});
        o.on(events::change_ended{errc::ok});
        o.on(events::change_ended{errc::catch_up_failed});
    });
    BOOST_TEST(samples(text, "quorate_disk_call_seconds_sum") ==
               R"(quorate_disk_call_seconds_sum{call="open"} 0
quorate_disk_call_seconds_sum{call="sync"} 0.002
quorate_disk_call_seconds_sum{call="read"} 0
quorate_disk_call_seconds_sum{call="maintain"} 0
quorate_disk_call_seconds_sum{call="close"} 1
)");
    BOOST_TEST(samples(text, "quorate_direct_writes_total") ==
               R"(quorate_direct_writes_total{result="done"} 2
quorate_direct_writes_total{result="refused"} 1
)");
    BOOST_TEST(samples(text, "quorate_apply_seconds_sum") == "quorate_apply_seconds_sum 0.005\n");
    BOOST_TEST(samples(text, "quorate_snapshot_seconds_count") ==
               "quorate_snapshot_seconds_count 2\n");
    BOOST_TEST(samples(text, "quorate_snapshot_written_bytes_total") ==
               "quorate_snapshot_written_bytes_total 300\n");
    BOOST_TEST(samples(text, "quorate_states_differ_total") == "quorate_states_differ_total 1\n");
    BOOST_TEST(samples(text, "quorate_rejected_total") == "quorate_rejected_total 7\n");
    BOOST_TEST(samples(text, "quorate_membership_changes_total") ==
               R"(quorate_membership_changes_total{result="done"} 1
quorate_membership_changes_total{result="failed"} 1
)");
}

// The disk hangs, then the machine as well, then the machine gets on: one stall of each.
BOOST_AUTO_TEST_CASE(a_stall_counts_once) {
    auto const text = counted([](observers::metrics& o) {
        for (stalled_work const now : {stalled_work{true, false}, {true, true}, {true, false}})
            o.on(events::work_stalled{now});
    });
    BOOST_TEST(samples(text, "quorate_stalls_total") ==
               R"(quorate_stalls_total{work="disk"} 1
quorate_stalls_total{work="machine"} 1
)");
}

BOOST_AUTO_TEST_CASE(the_exposed_time_grows_only_while_the_cluster_is_exposed) {
    observers::metrics::numbers numbers;
    observers::metrics observer{numbers};
    auto const grows = [&] {
        auto const before = numbers.exposed.total();
        auto const now = std::chrono::steady_clock::now();
        while (std::chrono::steady_clock::now() == now) continue;
        return before < numbers.exposed.total();
    };
    BOOST_TEST(samples(to_prometheus(numbers, node_status{}), "quorate_exposed_seconds_total") ==
               "quorate_exposed_seconds_total 0\n");
    for (bool const exposed : {true, false, true, true, false}) {
        auto const before = numbers.exposed.total();
        observer.on(events::exposure_changed{exposed});
        BOOST_TEST((before <= numbers.exposed.total()));
        BOOST_TEST(grows() == exposed);
    }
}

BOOST_AUTO_TEST_CASE(it_tells_the_status) {
    node_status now;
    now.id = {3};
    now.state = run_state::running;
    now.role = role::leader;
    now.address = "a\"b:1";
    now.commit = {42};
    observers::metrics::numbers const numbers;
    auto text = to_prometheus(numbers, now);
    BOOST_TEST(samples(text, "quorate_node_info") ==
               "quorate_node_info{id=\"3\",cluster=\"none\",address=\"a\\\"b:1\",version=\"" +
                   std::string{QUORATE_VERSION_STRING} + "\"} 1\n");
    BOOST_TEST(samples(text, "quorate_commit_index") == "quorate_commit_index 42\n");
    BOOST_TEST(samples(text, "quorate_role") == R"(quorate_role{role="follower"} 0
quorate_role{role="pre_candidate"} 0
quorate_role{role="candidate"} 0
quorate_role{role="leader"} 1
)");
    now.state = run_state::stopped;
    now.failure = {errc::store_full, "full"};
    text = to_prometheus(numbers, now);
    BOOST_TEST(text.find("quorate_role{role=\"leader\"} 0\n") != text.npos);
    BOOST_TEST(text.find("quorate_run_state{state=\"stopped\"} 1\n") != text.npos);
    BOOST_TEST(text.find("quorate_failed 1\n") != text.npos);
}

BOOST_AUTO_TEST_CASE(only_a_running_leader_exports_what_its_autopilot_sees) {
    std::string const history = R"(changes_total{action="replace",result="failed"} 4
changes_total{action="remove",result="done"} 3
)";
    auto now = leader_with_autopilot();
    BOOST_TEST(autopilot_samples(now) == R"(state{state="paused"} 1
needs_operator 1
failures_survived 1
servers{role="voter",health="working"} 1
servers{role="voter",health="silent"} 1
servers{role="spare",health="working"} 2
)" + history);
    now.state = run_state::stopped;
    BOOST_TEST(autopilot_samples(now) == "state{state=\"standby\"} 1\n" + history);

    observers::metrics::numbers const none;
    now.state = run_state::running;
    *now.autopilot = {};  // a new leader's autopilot has not looked yet
    BOOST_TEST(samples(to_prometheus(none, now), "quorate_autopilot_failures_survived") == "");
    now.autopilot.reset();
    BOOST_TEST(to_prometheus(none, now).find("autopilot") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_host_exports_the_numbers_that_its_alerts_use) {
    host_status now;
    now.repairing = 1;
    now.snapshots_failing = 2;
    now.state_differences = 3;
    now.log.slow_syncs = 4;
    now.log.syncs = 5;
    auto const text = to_prometheus(observers::metrics::numbers{}, now);
    for (char const* const line :
         {"groups_repairing 1", "groups_snapshot_failing 2", "state_differences 3",
          "log_slow_syncs_total 4", "log_syncs_total 5"})
        BOOST_TEST(text.find(std::string{"\nquorate_host_"} + line + '\n') != text.npos, line);
}

BOOST_AUTO_TEST_CASE(a_catalog_exports_only_current_figures) {
    catalog_status now{.hosts = {{.id = {1}}, {.id = {2}, .state = host_state::gone}}};
    auto const has = [&](char const* part) {
        observers::exposition out;
        put_catalog(out, now);
        return out.take().find(part) != std::string::npos;
    };
    BOOST_TEST(!has("quorate"));
    now.phase = catalog_phase::waiting;
    BOOST_TEST((has("{phase=\"waiting\"} 1\n") && !has("quorate_catalog_hosts")));
    now.foreign_hosts->push_back({7});
    BOOST_TEST(has("\nquorate_catalog_foreign_hosts 1\n"));
    now.is_complete = true;
    BOOST_TEST(has("quorate_catalog_hosts{health=\"silent\"} 1\n"));
    BOOST_TEST(!has("missing_bytes"));
    now.has_margins = true;
    now.hosts[0].space->missing_bytes = 700;
    now.hosts[1].space->missing_bytes = now.hosts[1].space->stranded = 5;
    BOOST_TEST(has("quorate_catalog_missing_bytes 700\n"));
    BOOST_TEST((has("{lacking=\"space\"} 2\n") && has("{lacking=\"host\"} 1\n")));
}

BOOST_AUTO_TEST_CASE(differences_come_from_the_status_alone) {
    node_status now;
    now.snapshots.differences = 2;
    now.result_difference.get_or_make("the results differ");
    auto const text = to_prometheus(observers::metrics::numbers{}, now);
    BOOST_TEST(text.find("\nquorate_snapshot_differences_total 2\n") != text.npos);
    BOOST_TEST(text.find("\nquorate_results_differ 1\n") != text.npos);
}

BOOST_AUTO_TEST_CASE(the_page_lists_all_metrics) {
    observers::metrics::numbers const none;
    host_status of_host;
    of_host.links.emplace_back();
    static constexpr service::machine_operations any_service;
    observers::exposition of_catalog;
    put_catalog(of_catalog,
                {.phase = catalog_phase::settled, .is_complete = true, .has_margins = true});
    std::set<std::string> listed;
    auto const check_section = [&](char const* name, std::string const& text) {
        quorate_test::check_generated("metrics.md", name, metric_tables(text, listed));
    };
    node_status of_node;
    of_node.members.push_back({{{2}, {}}, "n2:1"});
    check_section("node", to_prometheus(none, of_node));
    check_section("autopilot", to_prometheus(none, leader_with_autopilot()));
    check_section("host", to_prometheus(none, of_host));
    check_section("catalog", of_catalog.take());
    observers::exposition of_port;
    service::put_reload_failing(of_port, false);
    check_section("service", service::service_metrics{any_service}.text() + of_port.take());
    observers::exposition of_kv;
    kv::client_numbers{}.put(of_kv, 0, 0);
    check_page("../example/programs/kv/README.md", of_kv.take());
}

BOOST_AUTO_TEST_SUITE_END()
