// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <future>
#include <quorate/backups/host_restorer.hpp>
#include <quorate/backups/restore_host.hpp>
#include <quorate/backups/salvage_group.hpp>
#include <quorate/backups/take_all.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>
#include "tools.hpp"

BOOST_AUTO_TEST_SUITE(host_backups)

using namespace host_test;
namespace fs = std::filesystem;

struct later_numbers : numbers {
    static constexpr std::uint32_t snapshot_version = 1;
};

struct signed_numbers : numbers {
    using command = std::int64_t;
    static bool frees_space(command n) { return n == 0; }
    result apply(command n) { return numbers::apply(static_cast<std::uint64_t>(n)); }
};
struct sum_first {
    std::uint64_t sum, calls;
};
struct calls_first {
    std::uint64_t calls, sum;
};
template <class State>
struct counts {
    using command = std::uint64_t;
    using result = std::uint64_t;
    result apply(command n) {
        state.sum += n;
        return ++state.calls;
    }
    State state{};
};
/// It records no types of its state.
struct untyped_counts : counts<sum_first> {
    void save(writer& out) const { out(state); }
    void load(reader& in) { in(state); }
};
/// Changes its state before it throws.
struct superstitious_numbers : numbers {
    result apply(command n) {
        numbers::apply(n);
        if (n == 13) throw std::runtime_error{"unlucky"};
        return group;
    }
};

struct fixture : operated_fleet {
    struct taken {
        failure bad;
        backups::host_backup_report report;
    };
    using pending = std::future<taken>;

    /// The call can be cancelled through `signal`.
    pending begin_backup(std::uint64_t id, backups::take_all_options const& o = {}) {
        auto const end = std::make_shared<std::promise<taken>>();
        auto const done = [end](error_code ec, backups::host_backup_report const& r) {
            end->set_value({{static_cast<errc>(ec.value()), r.text}, r});
        };
        auto result = end->get_future();
        backups::async_take_all(at(id), backup, o,
                                boost::asio::bind_cancellation_slot(signal->slot(), done));
        return result;
    }
    static taken end_of(pending& p) {
        BOOST_REQUIRE(p.wait_for(patience) == std::future_status::ready);
        return p.get();
    }
    taken take(std::uint64_t id, backups::take_all_options const& o = {}) {
        auto p = begin_backup(id, o);
        return end_of(p);
    }
    template <class Machine = numbers>
    failure restore(host_options<> const& o, std::uint64_t voter = 9) {
        return backups::restore_host<Machine>(backup, o, majority::of(voter), "127.0.0.1:1",
                                              progress)
            .second;
    }
    failure restore() { return restore(options_of(9)); }
    std::string file_of(std::uint64_t group) const { return backups::group_file(backup, {group}); }

    /// Host 1 gets three groups of its own, each with its number.
    void open_one() {
        open_all(1);
        create_all(3, {1});
        for (std::uint64_t g = 1; g <= 3; ++g) BOOST_REQUIRE(write(1, {g}, g));
    }
    /// Starts a backup that has written group 1, and cannot get past group 2.
    pending begin_stuck_backup() {
        open_one();
        BOOST_REQUIRE(!completed([&](auto h) { at(1).find({2})->async_stop(std::move(h)); }));
        auto p = begin_backup(1, {.groups_at_once = 1, .patience = 1h});
        BOOST_REQUIRE(eventually([&] { return fs::exists(file_of(1)); }));
        return p;
    }
    std::uint32_t level_of(std::uint64_t id, group_id group) {
        std::uint32_t level = 0;
        BOOST_REQUIRE(until_done(id, group, [&](auto& n, auto h) {
            n.async_membership([&level, h = std::move(h)](error_code ec, auto const& m) mutable {
                level = m.level;
                h(ec);
            });
        }));
        return level;
    }

    std::string backup = directory.path() + "/backup";
    work_progress progress;
    std::shared_ptr<boost::asio::cancellation_signal> signal =
        std::make_shared<boost::asio::cancellation_signal>();
};

BOOST_FIXTURE_TEST_CASE(a_backup_under_load_has_every_earlier_write, fixture) {
    constexpr std::uint64_t groups = 60;
    open_all(3);
    create_all(groups, {1, 2, 3});

    // Each group gets 1, 2, 3 and so on through host 1, and host 2 takes the backup.
    std::vector<std::atomic<std::uint64_t>> acknowledged(groups + 1);
    std::atomic<bool> must_end{false};
    std::vector<std::uint64_t> before;
    std::vector<std::thread> writers;
    for (std::uint64_t first = 1; first <= 4; ++first)
        writers.emplace_back([&, first, &host = at(1)] {
            for (auto g = first; !must_end; g = g + 4 <= groups ? g + 4 : first) {
                auto const next = acknowledged[g] + 1;
                auto const node = host.find({g});
                if (node &&
                    !started([&](auto h) { node->async_propose(next, std::move(h)); }).get())
                    acknowledged[g] = next;
            }
        });
    BOOST_TEST(eventually([&] {
        before.assign(acknowledged.begin(), acknowledged.end());
        return std::all_of(before.begin() + 1, before.end(), [](auto n) { return 2 <= n; });
    }));
    auto const [bad, report] = begin_backup(2, {.patience = patience}).get();
    must_end = true;
    for (auto& w : writers) w.join();
    BOOST_TEST_REQUIRE(!bad, bad.text);
    BOOST_TEST(report.groups == groups);
    BOOST_TEST(report.bytes > 16 * groups);
    BOOST_TEST(eventually([&] { return all_rest(); }));

    auto const level = level_of(1, {1});
    auto const old = at(1).find({1})->status();
    for (std::uint64_t id = 1; id <= 3; ++id) hosts.erase(id);
    auto const [restored, refused] = backups::restore_host<numbers>(
        backup, options_of(9), majority::of(9), "127.0.0.1:1", progress);
    BOOST_TEST_REQUIRE(!refused, refused.text);
    BOOST_TEST_REQUIRE(restored.size() == groups);
    BOOST_TEST(!fs::exists(directory_of(9) + "/snapshots"));
    BOOST_REQUIRE(!open(9));
    for (std::uint64_t g = 1; g <= groups; ++g) {
        auto const found = read(9, {g}).all;
        BOOST_TEST_REQUIRE(found.size() >= before[g]);
        BOOST_TEST(*found.rbegin() == found.size());
    }
    BOOST_TEST(level != 0U);
    BOOST_TEST(level_of(9, {1}) == level);
    BOOST_TEST((restored.at({1}).old_cluster == old.cluster));
    BOOST_TEST((restored.at({1}).new_cluster == at(9).find({1})->status().cluster));
    BOOST_TEST(membership::is_successor(restored.at({1}).new_cluster, old.cluster));
    BOOST_TEST((restored.at({1}).new_cluster != restored.at({2}).new_cluster));
}

BOOST_FIXTURE_TEST_CASE(a_restore_takes_only_the_listed_groups, fixture) {
    open_one();
    BOOST_REQUIRE(!take(1).bad);
    auto const restore_only = [&](std::vector<group_id> groups) {
        return backups::restore_host<numbers>(backup, options_of(9), majority::of(9), "127.0.0.1:1",
                                              progress, {1000, std::move(groups)},
                                              [](group_id g) { return numbers{g}; });
    };
    BOOST_TEST(fails(restore_only({{2}, {4}}).second, errc::wrong_group, "has no group 4"));
    BOOST_TEST(!fs::exists(directory_of(9)));
    fs::remove(file_of(1));  // the other groups' files are not needed
    auto const [restored, bad] = restore_only({{3}, {2}, {3}});
    BOOST_TEST_REQUIRE(!bad, bad.text);
    BOOST_TEST(restored.at({2}).old_quorum_system == "majority of (1)");
    BOOST_REQUIRE(!open(9));
    BOOST_TEST((at(9).groups() == std::vector<group_id>{{2}, {3}}));
    BOOST_TEST(read(9, {3}).all.contains(3));
    BOOST_TEST(1000U < at(9).find({3})->status().commit.value);
}

BOOST_FIXTURE_TEST_CASE(hosts_that_share_a_restore_take_each_group_once, fixture) {
    open_one();
    BOOST_REQUIRE(!take(1).bad);
    auto const restore_on = [&](std::uint64_t id, std::vector<node_id> all) {
        return backups::restore_host<numbers>(backup, options_of(id), majority::of(id),
                                              "127.0.0.1:1", progress, {.hosts = std::move(all)});
    };
    BOOST_TEST(
        fails(restore_on(7, {{8}, {9}}).second, errc::option_invalid, "host 7 is not among"));
    auto const first = restore_on(8, {{8}, {9}}).first;
    auto const second = restore_on(9, {{9}, {8}}).first;
    for (std::uint64_t g = 1; g <= 3; ++g) BOOST_TEST(first.contains({g}) != second.contains({g}));

    std::string shares;  // hosts of different releases must agree on them
    for (std::uint64_t g = 1; g <= 20; ++g)
        shares += std::to_string(backups::restoring_host({g}, {{1}, {2}, {3}}).value);
    BOOST_TEST(shares == "11111332313212233133");
}

// (rule: types-checked-at-open) The new command decodes from the bytes of the old one.
BOOST_FIXTURE_TEST_CASE(a_host_with_a_changed_command_type_does_not_open, fixture) {
    open_one();
    BOOST_REQUIRE(!stop(1));
    host<signed_numbers> changed{context.get_executor(), options_of(1)};
    BOOST_TEST(!!completed([&](auto h) { changed.async_open(std::move(h)); }));
    BOOST_TEST_REQUIRE(
        fails(changed.status().failure, errc::wrong_policies, "command type 0 is i64"));
    auto const salvaged = backups::salvage_group<signed_numbers>(
        options_of(1), {2}, backup, {}, progress, [] { return signed_numbers{}; });
    BOOST_TEST(fails(salvaged.second, errc::wrong_policies, "command type 0 is i64"));
    BOOST_REQUIRE(!open(1));
    BOOST_TEST(read(1, {2}).all.contains(2));
}

// (rule: stored-bytes-keep-their-type)
BOOST_AUTO_TEST_CASE(a_host_whose_state_has_other_fields_does_not_open) {
    for (std::uint64_t const small_max : {0U, 4096U}) {  // in a file, and in the shared log
        fleet<default_policies, counts<sum_first>> f;
        auto options = host_options<>{};
        f.configure = [&](auto& o) {
            o.node.snapshot_log_bytes = 1024;
            o.small_state_bytes_max = small_max;
            options = o;
        };
        f.open_all(1);
        BOOST_REQUIRE(
            !completed([&](auto h) { f.at(1).async_create({2}, f.members({1}), std::move(h)); }));
        BOOST_REQUIRE(eventually([&] {
            auto group = f.at(1).find({2});
            completed([&](auto h) { group->async_propose(5, std::move(h)); });
            return !!group->status().base;
        }));
        BOOST_REQUIRE(!f.stop(1));
        host<counts<calls_first>> changed{f.context.get_executor(), options};
        BOOST_TEST(!!completed([&](auto h) { changed.async_open(std::move(h)); }));
        BOOST_TEST(fails(changed.status().failure, errc::wrong_policies, "state.calls has moved"));
        BOOST_TEST(!f.open(1));
    }
}

BOOST_AUTO_TEST_CASE(the_level_of_a_new_group_does_not_depend_on_the_other_groups_of_its_hosts) {
    fleet<default_policies, untyped_counts> old;
    BOOST_REQUIRE(!old.open(2));
    BOOST_REQUIRE(
        !completed([&](auto h) { old.at(2).async_create({1}, old.members({2}), std::move(h)); }));
    BOOST_REQUIRE(!old.stop(2));

    fleet<default_policies, counts<sum_first>> f;
    std::filesystem::rename(old.directory_of(2), f.directory_of(2));
    f.open_all(2);
    BOOST_REQUIRE(!completed([&](auto h) {
        f.at(1).async_create({2}, f.members({1, 2}), std::move(h));
    }));
    BOOST_TEST(f.at(1).find({2})->status().level == (1U | levels::with_state_types));
}

BOOST_FIXTURE_TEST_CASE(a_group_is_salvaged_without_the_command_that_throws, fixture) {
    configure = [](auto& o) { o.node.snapshot_log_bytes = 1024; };
    open_one();
    // The log is compacted, so the salvage needs the state that the shared log holds.
    std::uint64_t count = 1;
    for (; !at(1).find({2})->status().base; ++count) BOOST_REQUIRE(write(1, {2}, 100 + count));
    BOOST_REQUIRE(!stop(1));
    configure = [](auto&) {};
    BOOST_REQUIRE(!open(1) && write(1, {2}, 13) && write(1, {2}, 14) && !stop(1));
    auto const salvage = [&](group_id group, std::vector<log_index> const& skip) {
        return backups::salvage_group<superstitious_numbers>(
            options_of(1), group, backup, skip, progress, [] { return superstitious_numbers{}; });
    };
    BOOST_TEST(fails(salvage({4}, {}).second, errc::wrong_group, "no replica of group 4"));
    auto const [found, refused] = salvage({2}, {});
    BOOST_TEST_REQUIRE(fails(refused, errc::machine_failed, "unlucky"));
    BOOST_TEST_REQUIRE(salvage({2}, {found.skipped.at(0).at}).second.text == "");
    BOOST_REQUIRE(!restore() && !open(9));
    auto const all = read(9, {2}).all;
    BOOST_TEST(all.size() == count + 1);
    BOOST_TEST((all.contains(14) && !all.contains(13)));
}

BOOST_FIXTURE_TEST_CASE(a_restored_host_grows_to_three_members, fixture) {
    open_one();
    BOOST_REQUIRE(write(1, {2}, 10) && !take(1).bad);
    hosts.erase(1);
    auto options = options_of(9);
    options.small_state_bytes_max = 16;  // only the state of group 2 is larger
    // With its lock file, the directory cannot be replaced. So it is filled, as a mount point is.
    fs::create_directory(directory_of(9));
    std::ofstream{directory_of(9) + "/lock"}.flush();
    BOOST_REQUIRE(!restore(options));
    BOOST_TEST(std::distance(fs::directory_iterator{directory_of(9) + "/snapshots"}, {}) == 1);
    BOOST_REQUIRE(!open(9) && !open(7) && !open(8));
    for (std::uint64_t g = 1; g <= 3; ++g) {
        BOOST_REQUIRE(change({g}, {7, 8, 9}) && write(9, {g}, 10));
        for (std::uint64_t id = 7; id <= 8; ++id) BOOST_TEST(read(id, {g}).all.size() == 2U);
    }
    hosts.erase(9);
    for (std::uint64_t g = 1; g <= 3; ++g) {
        BOOST_REQUIRE(write(7, {g}, 11));
        BOOST_TEST(read(8, {g}).all == (std::set<std::uint64_t>{g, 10, 11}));
    }
}

BOOST_FIXTURE_TEST_CASE(a_backup_waits_until_the_host_admits_each_group, fixture) {
    configure = [](auto& o) { o.awake_groups_max = 1; };
    open_one();
    BOOST_REQUIRE(eventually([&] { return all_rest(); }));
    auto const [bad, report] = take(1, {.patience = patience});
    BOOST_TEST(!bad, bad.text);
    BOOST_TEST(report.groups == 3U);
}

BOOST_FIXTURE_TEST_CASE(a_backup_waits_for_an_election_and_names_a_group_without_quorum, fixture) {
    configure = [](auto& o) { o.node.leader_wait = {}; };
    open_all(2);
    BOOST_REQUIRE(!create(1, {1}, members({1})) && !create(1, {2}, members({1, 2})));
    BOOST_REQUIRE(write(1, {1}, 1) && write(2, {2}, 2) && !stop(2));
    BOOST_REQUIRE(eventually([&] { return !at(1).find({2})->status().leader; }));
    auto const [bad, report] = take(1, {.patience = 100ms, .except = {{1}}});
    BOOST_TEST(fails(bad, errc::no_leader, "group 2: "));
    BOOST_TEST(report.failed.value == 2U);
    BOOST_TEST(fails(restore(), errc::store_not_found, "take the backup again"));

    auto p = begin_backup(1, {.patience = patience});
    BOOST_REQUIRE(eventually([&] { return fs::exists(file_of(1)); }) && !open(2));
    BOOST_TEST(end_of(p).report.groups == 2U);
}

BOOST_FIXTURE_TEST_CASE(groups_that_come_and_go_meanwhile_are_left_out, fixture) {
    auto p = begin_stuck_backup();
    BOOST_REQUIRE(!create(1, {4}, members({1})));
    for (std::uint64_t const g : {3U, 2U})
        BOOST_REQUIRE(!completed([&](auto h) { at(1).async_drop({g}, std::move(h)); }));
    auto const [bad, report] = end_of(p);
    BOOST_TEST(!bad, bad.text);
    BOOST_TEST((report.dropped == std::vector<group_id>{{2}, {3}}));
    BOOST_REQUIRE(!restore() && !open(9));
    BOOST_TEST((at(9).groups() == std::vector<group_id>{{1}}));
}

BOOST_FIXTURE_TEST_CASE(a_cancelled_backup_is_incomplete_and_is_replaced, fixture) {
    auto p = begin_stuck_backup();
    auto const first = std::exchange(signal, std::make_shared<boost::asio::cancellation_signal>());
    BOOST_TEST(fails(take(1).bad, errc::store_locked, "unfinished"));
    // The handler clears the slot on the context, so the context is held while it is in use.
    context.stop();
    for (auto& t : threads) t.join();
    first->emit(boost::asio::cancellation_type::terminal);
    context.restart();
    for (auto& t : threads) t = std::thread{[this] { context.run(); }};
    BOOST_TEST(fails(end_of(p).bad, errc::cancelled, "cancelled"));
    BOOST_TEST(fails(restore(), errc::store_not_found, "not a complete backup"));

    BOOST_REQUIRE(write(1, {3}, 30));
    BOOST_TEST(take(1, {.except = {{2}, {1}}}).report.groups == 1U);
    BOOST_TEST(!fs::exists(file_of(1)));
    BOOST_REQUIRE(!restore() && !open(9));
    BOOST_TEST(read(9, {3}).all.contains(30));
}

BOOST_FIXTURE_TEST_CASE(a_backup_ends_with_its_host, fixture) {
    auto p = begin_stuck_backup();
    hosts.erase(1);
    BOOST_TEST(fails(end_of(p).bad, errc::not_running, "has stopped"));
    BOOST_TEST(!fs::exists(backup + "/groups"));
}

BOOST_AUTO_TEST_CASE(a_backup_is_destroyed_with_its_context) {
    std::shared_ptr<boost::asio::cancellation_signal> signal;
    fixture::pending p;
    {
        fixture f;
        signal = f.signal;
        p = f.begin_stuck_backup();
    }
    BOOST_CHECK_THROW(p.get(), std::future_error);
}

BOOST_FIXTURE_TEST_CASE(a_backup_overwrites_nothing_else, fixture) {
    make(1);
    BOOST_TEST(fails(take(1).bad, errc::not_running, "not open"));
    open_one();
    BOOST_TEST(fails(take(1, {.groups_at_once = 0}).bad, errc::option_invalid, "groups_at_once"));
    BOOST_TEST(!fs::exists(backup));
    BOOST_REQUIRE(!take(1).bad);
    BOOST_TEST(fails(take(1).bad, errc::option_invalid, "is not empty"));
    fs::remove(backup + "/groups");  // the files are not those of an interrupted backup
    BOOST_TEST(fails(take(1).bad, errc::option_invalid, "is not empty"));
    BOOST_TEST(fs::exists(file_of(1)));
    backup = directory_of(1);
    BOOST_TEST(fails(take(1).bad, errc::option_invalid, "is not empty"));
    backup.clear();
    BOOST_TEST(fails(take(1).bad, errc::option_invalid, "no directory was given"));
}

BOOST_FIXTURE_TEST_CASE(a_restore_checks_everything_before_it_writes, fixture) {
    open_one();
    BOOST_REQUIRE(!take(1).bad);
    // The parent is made before anything else is written.
    auto options = options_of(9);
    options.directory += "/data";

    BOOST_TEST(fails(restore(options_of(1), 1), errc::option_invalid, "is not empty"));
    BOOST_TEST(fails(restore(options, 8), errc::configuration_invalid, "only member is node 9"));
    BOOST_TEST(fails(restore<later_numbers>(options), errc::store_version, "group 1: "));
    auto wrong = options;
    wrong.groups_max = 2;
    BOOST_TEST(fails(restore(wrong), errc::option_invalid, "groups_max"));
    wrong.name.clear();
    BOOST_TEST(fails(restore(wrong), errc::option_invalid, "name"));

    auto const spare = directory.path() + "/spare";
    for (auto const& path : {file_of(3), backup + "/groups"}) {
        fs::copy_file(path, spare);
        auto const end = static_cast<std::streamoff>(fs::file_size(path));
        // In the file of a group: its head, its only chunk, and its foot.
        for (std::streamoff const at : {std::streamoff{30}, end - 32, end - 5}) {
            std::fstream file{path, std::ios::in | std::ios::out | std::ios::binary};
            auto const byte = file.seekg(at).get();
            file.seekp(at).put(static_cast<char>(byte ^ 1)).flush();
            BOOST_TEST(
                fails(restore(options), errc::store_corrupt, fs::path{path}.filename().string()));
            file.seekp(at).put(static_cast<char>(byte));
        }
        fs::copy_file(file_of(2), path, fs::copy_options::overwrite_existing);
        BOOST_TEST(fails(restore(options), errc::store_corrupt, "list of groups"));
        fs::remove(path);
        BOOST_TEST(fails(restore(options),
                         path == file_of(3) ? errc::store_io : errc::store_not_found, "group"));
        fs::rename(spare, path);
    }
    BOOST_TEST(!fs::exists(directory_of(9)));
    BOOST_TEST(!restore(options));
}

BOOST_FIXTURE_TEST_CASE(a_restore_that_is_locked_out_or_interrupted_leaves_no_host, fixture) {
    open_one();
    BOOST_REQUIRE(!take(1).bad);
    fs::create_directory(directory_of(9));
    {
        log_stores::system_files::file lock;
        BOOST_REQUIRE(!log_stores::system_files{}.lock(directory_of(9) + "/lock", lock));
        BOOST_TEST(fails(restore(), errc::store_locked, "the directory is in use"));
    }
    fs::remove_all(directory_of(9));

    // Ends the restore once it has begun to write.
    struct interrupting_entropy {
        std::uint64_t operator()() {
            if (fs::exists(unfinished)) progress->must_end = true;
            return ++drawn;
        }
        std::string unfinished;
        work_progress* progress = nullptr;
        std::uint64_t drawn = 0;
    };
    struct policies : default_policies {
        using entropy = interrupting_entropy;
    };
    host_options<policies> const options{.id = {9},
                                         .name = "tests",
                                         .directory = directory_of(9),
                                         .entropy = {directory_of(9) + ".restoring", &progress}};
    auto const bad =
        backups::restore_host<numbers>(backup, options, majority::of(9), "a:1", progress).second;
    BOOST_TEST(fails(bad, errc::not_running, "group 1: "));
    BOOST_TEST(!fs::exists(directory_of(9)));

    progress.must_end = false;
    fs::create_directories(directory_of(9) + ".restoring/left by a crash");
    BOOST_TEST(!restore());
    BOOST_TEST(!fs::exists(directory_of(9) + ".restoring"));
}

BOOST_AUTO_TEST_SUITE_END()
