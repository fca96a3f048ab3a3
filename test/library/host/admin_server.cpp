// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <fstream>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/admin_server.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/backups/stream.hpp>
#include <quorate/catalog_routes.hpp>
#include <quorate/service/detail/groups/routes/host_survey.hpp>
#include <string>
#include <support/http_caller.hpp>
#include <vector>
#include "fleet.hpp"

BOOST_AUTO_TEST_SUITE(host_admin_server)

using namespace host_test;
using http_test::response;

namespace {

std::string at_group(std::uint64_t group, std::string const& rest) {
    return "/v1/groups/" + std::to_string(group) + "/" + rest;
}
std::string text_field(std::string const& json, std::string const& name) {
    auto const begin = json.find("\"" + name + "\":\"") + name.size() + 4;
    return json.substr(begin, json.find('"', begin) - begin);
}
std::size_t count_of(std::string const& text, std::string const& part) {
    std::size_t count = 0;
    for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
    return count;
}
boost::test_tools::predicate_result is(response const& r, int status, std::string const& part) {
    boost::test_tools::predicate_result result{r.status == status && r.has(part)};
    result.message() << r.status << " " << r.body;
    return result;
}

}  // namespace

struct log_lines {
    std::mutex guard;
    std::string lines;
};

/// Hosts with admin ports.
struct operated : log_lines, fleet<> {
    void make_with_port(std::uint64_t id, admin_options o = {}) {
        o.listen = "0";
        o.log = [this](std::string_view line) {
            std::lock_guard const lock{guard};
            lines.append(line).append("\n");
        };
        ports.erase(id);
        ports.try_emplace(id, make(id), std::move(o));
    }
    void start(std::uint64_t id) {
        BOOST_REQUIRE(!completed([&](auto h) { at(id).async_open(std::move(h)); }));
    }
    void start_all(std::uint64_t count) {
        for (std::uint64_t id = 1; id <= count; ++id) make_with_port(id), start(id);
    }
    std::string const& port(std::uint64_t id) { return ports.at(id).local_address(); }
    std::string log() {
        std::lock_guard const lock{guard};
        return lines;
    }

    response get(std::uint64_t id, std::string const& path) {
        return http_test::ask(port(id), "GET", path);
    }
    response post(std::uint64_t id, std::string const& path, std::string const& body = "") {
        return http_test::ask(port(id), "POST", path, body);
    }
    /// Repeats the request at the group's leader until the answer has this status and text.
    bool leader_answers(std::uint64_t group, std::string const& route, std::string const& body,
                        int status = 200, std::string const& part = R"("outcome":"applied")") {
        return eventually([&] {
            auto const id = leader({group});
            return id != 0 && is(post(id, at_group(group, route), body), status, part);
        });
    }
    /// Repeats a GET until the answer has this text.
    bool shows(std::uint64_t id, std::string const& path, std::string const& part) {
        return eventually([&] { return get(id, path).has(part); });
    }

    std::string creation(std::vector<std::uint64_t> const& ids, std::string const& more = "") {
        std::string list;
        for (auto const& m : members(ids))
            list += (list.empty() ? R"({"id":)" : R"(,{"id":)") + std::to_string(m.id.value) +
                    R"(,"address":")" + m.address + "\"}";
        return R"({"members":[)" + list + "]" + more + "}";
    }
    void create_group(std::uint64_t group, std::vector<std::uint64_t> const& ids = {1, 2, 3}) {
        BOOST_REQUIRE(eventually([&] {
            return post(ids.front(), at_group(group, "create"), creation(ids)).status == 200;
        }));
    }
    /// The groups from 1 to `count`, each with host 1 as its only member.
    void create_many(std::uint64_t count) {
        std::vector<std::future<error_code>> all;
        all.reserve(count);
        for (std::uint64_t g = 1; g <= count; ++g)
            all.push_back(
                started([&](auto h) { at(1).async_create({g}, members({1}), std::move(h)); }));
        for (auto& each : all) BOOST_REQUIRE(!result_of(each));
    }

    std::map<std::uint64_t, admin_server> ports;
};

BOOST_FIXTURE_TEST_CASE(it_answers_before_the_host_opens_and_closes_when_it_stops, operated) {
    observers::metrics::numbers counts;
    counts.notices.add(7);
    make_with_port(1, {.metrics = &counts, .more_metrics = [] { return "own 1\n"; }});
    BOOST_TEST(is(get(1, "/ready"), 503, "this host is starting"));
    BOOST_TEST(
        is(get(1, "/v1/status"), 200, R"({"host":true,"id":1,"name":"tests","state":"idle")"));
    for (auto const* path : {"/v1/groups", "/v1/groups/7/status"})
        BOOST_TEST(is(get(1, path), 503, "is starting"));
    start(1);
    BOOST_TEST(get(1, "/ready").status == 200);
    BOOST_TEST(get(1, "/v1/groups").body == "{\"groups\":[],\"next\":null}\n");
    for (auto const* route : {"status", "members", ""})
        BOOST_TEST(is(get(1, at_group(7, route)), 404, R"("error":"wrong_group")"));
    for (auto const* route : {"destroy", "drop", "backups", "leader"})
        BOOST_TEST(is(post(1, at_group(7, route)), 404, R"("error":"wrong_group")"));
    BOOST_TEST(is(get(1, "/v1/members"), 404, "/v1/groups/{group}/"));
    BOOST_TEST(is(get(1, "/v1/groups?limit=0"), 400, "'limit'"));
    create_group(7, {1});
    auto const scrape = get(1, "/metrics");
    for (auto const* line : {"\nquorate_host_groups 1\n", "\nquorate_host_full 0\n",
                             "\nquorate_notices_total 7\n", "\nown 1\n"})
        BOOST_TEST(scrape.has(line), line);
    BOOST_TEST(scrape.has("\nquorate_host_disk_hung 0\n"));
    BOOST_TEST(is(get(1, "/v1/status"), 200, R"("disk_hung":false)"));
    BOOST_TEST(!stop(1));
    BOOST_TEST(eventually([&] { return !http_test::caller{port(1)}.is_connected(); }));
    ports.clear();
}

BOOST_FIXTURE_TEST_CASE(different_states_are_counted_without_an_observer, operated) {
    configure = [](auto& o) { o.node.snapshot_log_bytes = 1000; };
    first_state = [](std::uint64_t id) { return std::set<std::uint64_t>{1'000'000 + id}; };
    start_all(2);
    create_group(7, {1, 2});
    auto const is_quiet = [&](std::uint64_t id) {
        return get(id, "/metrics").has("\nquorate_host_state_differences 0\n");
    };
    BOOST_TEST((is_quiet(1) && is_quiet(2)));
    std::uint64_t number = 0;
    BOOST_TEST(
        eventually([&] { return write(1, {7}, ++number) && !(is_quiet(1) && is_quiet(2)); }));
}

BOOST_FIXTURE_TEST_CASE(a_closed_server_leaves_no_work_beside_an_idle_host, operated) {
    make_with_port(1);
    BOOST_TEST(get(1, "/ready").status == 503);
    ports.at(1).close();
    work.reset();
    BOOST_TEST(eventually([&] { return context.stopped(); }));
}

BOOST_FIXTURE_TEST_CASE(it_can_outlive_its_host, operated) {
    make_with_port(1, {.outlive_node = true});
    start(1);
    create_group(7, {1});
    auto const body = creation({1});
    hosts.clear();
    BOOST_TEST(shows(1, "/v1/status", R"("state":"stopped")"));
    BOOST_TEST(is(get(1, "/v1/groups"), 200, R"("trouble":"stopped")"));
    BOOST_TEST(is(post(1, at_group(8, "create"), body), 503, "not_running"));
    for (auto const* route : {"destroy", "drop", "backups", "members/upgrade"})
        BOOST_TEST(is(post(1, at_group(7, route)), 503, "not_running"));
}

BOOST_FIXTURE_TEST_CASE(a_host_that_failed_to_open_calls_no_group_missing, operated) {
    start_all(1);
    create_group(7, {1});
    BOOST_REQUIRE(!stop(1));
    configure = [](auto& o) { o.name = "another"; };
    make_with_port(1, {.outlive_node = true});
    BOOST_REQUIRE(completed([&](auto h) { at(1).async_open(std::move(h)); }));
    BOOST_TEST(is(get(1, at_group(7, "status")), 503, "not_running"));
    BOOST_TEST(is(get(1, "/v1/groups"), 503, "not_running"));
}

BOOST_FIXTURE_TEST_CASE(a_creation_that_waits_for_a_full_host_is_not_rejected, operated) {
    configure = [](auto& o) { o.groups_max = o.id.value == 2 ? 1 : 10; };
    start_all(2);
    create_group(1, {2});
    BOOST_TEST(is(post(2, at_group(8, "create"), creation({2})), 422, "host_full"));
    // The hosts have no link yet, so host 1 learns of the limit after it has begun.
    response r{""};
    BOOST_REQUIRE(eventually([&] {
        return (r = post(1, at_group(7, "create"), creation({1, 2}))).has("host_full");
    }));
    BOOST_TEST(is(r, 520, R"("outcome":"unknown")"));
    BOOST_REQUIRE(leader_answers(1, "destroy", ""));
    BOOST_TEST(eventually([&] { return leader({7}) != 0; }));
}

BOOST_FIXTURE_TEST_CASE(the_last_orphan_is_dropped_only_by_force, operated) {
    configure = [](auto& o) { o.node.forward_timeout = 1s; };
    start_all(3);
    create_group(7);
    BOOST_REQUIRE(write(3, {7}, 1));
    static_cast<void>(read(3, {7}));
    BOOST_REQUIRE(!stop(3));
    BOOST_REQUIRE(leader_answers(7, "destroy", ""));
    completed([&](auto h) { at(2).async_drop({7}, std::move(h)); });  // in case it was too slow
    make_with_port(3), start(3);
    BOOST_TEST(eventually([&] { return post(3, at_group(7, "drop")).has("last copy"); }));
    BOOST_TEST(is(post(3, at_group(7, "drop"), R"({"force":true})"), 200, "applied"));
    BOOST_TEST(at(3).groups().empty());
}

BOOST_FIXTURE_TEST_CASE(a_group_is_created_moved_and_destroyed, operated) {
    start_all(4);
    auto const create = at_group(7, "create");
    BOOST_TEST(is(post(1, create, creation({1, 2, 3}, R"(,"plan":true)")), 200, "planned"));
    BOOST_TEST(is(post(4, create, creation({1, 2, 3}, R"(,"plan":true)")), 422, "not in the list"));
    BOOST_TEST(
        is(post(1, create, creation({1, 2}, R"x(,"system":"1 of (1,2)")x")), 422, "invalid"));
    BOOST_TEST(at(1).groups().empty());
    create_group(7);
    BOOST_TEST(eventually([&] { return post(2, create, creation({1, 2})).has("exists already"); }));

    // Each host announced its port once, and the group's members have them all.
    for (std::uint64_t id = 1; id <= 3; ++id)
        BOOST_TEST(shows(1, at_group(7, "members"), R"("admin_address":")" + port(id)));
    BOOST_TEST(shows(1, "/v1/status", R"("client_address":")" + port(2)));
    BOOST_TEST(shows(1, "/", "href='http://" + port(2) + "/'"));
    BOOST_TEST(shows(1, at_group(7, ""), "href='http://" + port(2) + "/v1/groups/7/'"));

    BOOST_TEST(write(1, {7}, 42));
    BOOST_REQUIRE(eventually([&] { return all_rest(); }));
    auto const move = R"({"id":1,"to":4,"address":")" + at(4).local_address() + "\"}";
    BOOST_TEST(leader_answers(7, "members/move", move));
    BOOST_TEST(leader_answers(7, "members/move", move, 200, "nothing was done"));
    BOOST_TEST(eventually([&] { return at(1).groups().empty(); }));
    BOOST_TEST(read(4, {7}).all.count(42) == 1U);
    BOOST_TEST(shows(4, "/v1/groups", R"("changing":false)"));
    BOOST_TEST(count_of(get(4, "/v1/groups").body, R"("votes":true)") == 3U);
    BOOST_TEST(log().find(": admin: 127.0.0.1: group 7: move 1 4 ") != std::string::npos);

    BOOST_TEST(leader_answers(7, "destroy", R"({"plan":true})", 200, "from the hosts 2, 3, 4"));
    BOOST_TEST(leader_answers(7, "destroy", ""));
    BOOST_TEST(leader({7}) == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_follower_names_the_port_of_the_leading_host, operated) {
    start_all(3);
    std::uint64_t group = 0;
    for (auto const* route : {"destroy", "members/upgrade"})
        BOOST_TEST(eventually([&] {
            create_group(++group);  // a follower that was elected meanwhile destroys its group
            std::uint64_t id = 0;
            BOOST_REQUIRE(eventually([&] { return (id = leader({group})) != 0 && all_rest(); }));
            return is(post(id % 3 + 1, at_group(group, route)), 503,
                      R"("leader_address":")" + port(id));
        }));
}

BOOST_FIXTURE_TEST_CASE(a_creation_without_its_hosts_is_unknown_and_can_be_dropped, operated) {
    configure = [](auto& o) { o.node.forward_timeout = 20ms; };
    start_all(2);
    auto const body = creation({1, 2});
    BOOST_TEST(!stop(2));
    BOOST_TEST(is(post(1, at_group(7, "create"), body), 520, R"("outcome":"unknown")"));
    BOOST_TEST(shows(1, "/v1/groups", R"("state":"waiting")"));
    BOOST_TEST(is(get(1, "/"), 200, "<a href='/v1/groups/7/'>"));
    BOOST_TEST(is(post(1, at_group(7, "drop"), R"({"plan":true})"), 200, "planned"));
    BOOST_TEST(at(1).groups().size() == 1U);
    BOOST_TEST(is(post(1, at_group(7, "drop")), 200, "applied"));
    BOOST_TEST(at(1).groups().empty());

    create_group(8, {1});
    BOOST_TEST(is(post(1, at_group(8, "drop")), 422, "force"));
    BOOST_TEST(is(post(1, at_group(8, "drop"), R"({"force":true})"), 200, "applied"));
    BOOST_TEST(at(1).groups().empty());
}

BOOST_FIXTURE_TEST_CASE(looking_wakes_no_group, operated) {
    start_all(3);
    create_group(7);
    std::vector<std::string> const paths{"/",
                                         "/ready",
                                         "/metrics",
                                         "/v1/status",
                                         "/v1/groups",
                                         "/v1/groups/7/",
                                         "/v1/groups/7/status",
                                         "/v1/groups/7/members"};
    // A slow machine may break a link, which wakes the group. A waking GET would always do so.
    for (auto const& path : paths)
        BOOST_TEST(eventually([&] {
                       if (leader({7}) == 0 || !all_rest()) return false;
                       for (std::uint64_t id = 1; id <= 3; ++id)
                           if (get(id, path).status != 200 ||
                               !get(id, "/v1/groups").has(R"("resting":true)") || !all_rest())
                               return false;
                       return true;
                   }),
                   path);
    BOOST_TEST(shows(2, at_group(7, "status"), R"("resting":true)"));
    // The members of a resting group count as up.
    BOOST_TEST(eventually([&] {
        auto const id = leader({7});
        return id != 0 &&
               count_of(get(id, at_group(7, "members")).body, R"("answers":true)") == 3 &&
               all_rest();
    }));
}

BOOST_FIXTURE_TEST_CASE(more_groups_than_one_step_are_counted_and_listed, operated) {
    start_all(1);
    create_many(260);
    BOOST_TEST(shows(1, "/v1/status", R"("groups":260,"groups_max":100000,"leading":260,)"));
    auto const all = get(1, "/v1/groups");
    BOOST_TEST(count_of(all.body, R"("votes":true)") == 260U);
    BOOST_TEST(all.body.ends_with("],\"next\":null}\n"));
    auto const some = get(1, "/v1/groups?after=9&limit=40");
    BOOST_TEST(some.body.starts_with(R"({"groups":[{"group":10,)"));
    BOOST_TEST(count_of(some.body, R"("group":)") == 40U);
    BOOST_TEST(some.body.ends_with("],\"next\":49}\n"));
    BOOST_TEST(get(1, "/v1/groups?limit=4&after=256").body.ends_with("],\"next\":null}\n"));

    std::vector<std::future<response>> at_once;
    for (auto const* path : {"/v1/groups", "/v1/status", "/v1/groups", "/v1/status", "/v1/status"})
        at_once.push_back(std::async(std::launch::async, [this, path] { return get(1, path); }));
    for (auto& each : at_once) {
        auto const r = each.get();
        BOOST_TEST((r.has(R"("groups":260,)") || count_of(r.body, R"("group":)") == 260));
    }
}

BOOST_FIXTURE_TEST_CASE(only_so_many_lists_wait_for_a_busy_host, operated) {
    constexpr auto most = service::host_survey::lists_max;
    auto const blocked = std::make_shared<std::promise<void>>();
    auto release = std::make_optional<std::promise<void>>();
    // This runs on the host's strand. The port has the other thread.
    declines = [blocked, released = release->get_future().share()](auto, group_id group) {
        if (group.value != 9) return false;
        blocked->set_value();
        released.wait();
        return true;
    };
    make_with_port(1, {.limits = {.connections_max = 2 * most}}), start(1);
    create_group(7, {1});
    at(1).async_create({9}, members({1}), [](error_code) {});
    BOOST_REQUIRE(blocked->get_future().wait_for(patience) == std::future_status::ready);

    std::vector<std::future<response>> lists(most + 1);
    for (auto& each : lists)
        each = std::async(std::launch::async, [this] { return get(1, "/v1/groups"); });
    BOOST_TEST(eventually([&] {
        return std::ranges::any_of(
            lists, [](auto const& each) { return each.wait_for(0s) == std::future_status::ready; });
    }));
    release.reset();
    std::size_t refused = 0;
    for (auto& each : lists) {
        auto const r = each.get();
        if (is(r, 503, "too many lists")) ++refused;
        else BOOST_TEST(is(r, 200, R"({"group":7,)"));
    }
    BOOST_TEST(refused == 1U);
    BOOST_TEST(get(1, "/v1/groups").status == 200);
}

BOOST_FIXTURE_TEST_CASE(all_groups_are_backed_up_sixteen_at_a_time, operated) {
    constexpr std::uint64_t groups = 80;  // more than a host holds
    start_all(1);
    create_many(groups);
    for (std::uint64_t first = 1; first <= groups; first += 16) {
        std::map<std::uint64_t, response> taken;
        for (auto g = first; g < first + 16; ++g) taken.emplace(g, post(1, at_group(g, "backups")));
        for (auto const& [g, r] : taken) {
            BOOST_REQUIRE(is(r, 200, R"("path":")" + at_group(g, "backups/")));
            auto const file = directory.path() + "/backup";
            std::ofstream{file, std::ios::binary} << get(1, text_field(r.body, "path")).body;
            backups::file backup{{}, file};
            BOOST_TEST_REQUIRE(backup.open().text == "");
            work_progress progress;
            BOOST_TEST(backups::read_all(backup, progress).text == "");
            BOOST_TEST((backup.head().cluster == at(1).find({g})->status().cluster));
        }
    }
    auto const name = text_field(post(1, at_group(groups, "backups")).body, "name");
    BOOST_TEST(is(get(1, at_group(1, "backups/" + name)), 404, "POST /v1/groups/1/backups"));
    BOOST_TEST(!stop(1));
    BOOST_TEST(eventually([&] { return log().find("more backups") != std::string::npos; }));
    BOOST_TEST(log().starts_with("host 1: admin: 127.0.0.1: group 1: backup "));
}

/// A catalog that answers only when its caller gives up. groups/catalog.py has real ones.
struct silent_catalog {
    cataloging::catalog_handle handle() const {
        return {[asked = backup_size](cataloging::request const& r, auto const& done) {
                    asked->set_value(r.bytes.size());
                    return [done] { done({{errc::cancelled, {}}}); };
                },
                [] { return catalog_status{catalog_phase::leaderless}; }};
    }
    std::shared_ptr<std::promise<std::size_t>> backup_size =
        std::make_shared<std::promise<std::size_t>>();
};

BOOST_FIXTURE_TEST_CASE(a_stop_ends_the_wait_for_the_catalog_with_an_unknown_outcome, operated) {
    start_all(1);
    BOOST_TEST(is(get(1, "/v1/catalog"), 404, "no_configuration"));
    silent_catalog const catalog;
    auto size = catalog.backup_size->get_future();
    make_with_port(2, {.catalog = catalog_routes(catalog)});
    start(2);
    BOOST_TEST(is(get(2, "/v1/catalog"), 200, "leaderless"));
    BOOST_TEST(is(get(2, "/v1/catalog/pause"), 405, "POST"));
    auto answer = std::async(std::launch::async, [&] {
        return post(2, "/v1/catalog/rebuild",
                    R"({"backup":{"base64":")" + std::string(400'000, 'A') + "\"}}");
    });
    BOOST_REQUIRE((size.wait_for(patience) == std::future_status::ready));
    BOOST_TEST(size.get() == 300'000U);
    BOOST_TEST(!completed([&](auto h) { at(2).async_stop(std::move(h)); }));
    BOOST_TEST(is(answer.get(), 520, R"("outcome":"unknown")"));
}

BOOST_AUTO_TEST_SUITE_END()
