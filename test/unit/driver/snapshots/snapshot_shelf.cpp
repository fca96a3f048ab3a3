// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <string>
#include <support/snapshot_policies.hpp>
#include <support/temporary_directory.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_shelf)

using namespace quorate;
using testing::make_sample;
using testing::snapshot_sample;

namespace {

/// A shelf over snapshots of eight-byte numbers, one in each chunk.
struct shelf_scene {
    using policies = quorate_test::snapshot_policies;

    static snapshot_sample sample(std::uint64_t index, std::size_t numbers = 4) {
        auto s = make_sample(index, 8 * numbers, 8);
        s.head.version = 0;
        return s;
    }
    void keep(std::uint64_t index, std::size_t numbers = 4) {
        BOOST_TEST(!save_sample(store, sample(index, numbers)).second);
    }
    /// Receives the first chunk, and gives up.
    void receive_some(std::uint64_t index) {
        auto const s = sample(index);
        quorate_test::kept_snapshots::draft d;
        BOOST_TEST(!shelf.receive(s.head, s.id(), d));
        BOOST_TEST(!write_chunks(d, s, 1));
    }
    std::vector<std::uint64_t> parts() { return indices(store.open().first.parts); }
    std::vector<std::uint64_t> whole() { return indices(store.list()); }
    /// The log has the entries 11 to 90, all of term 1.
    failure restore(cluster_id own = {}, log_index joined = {}) {
        return restore(shelf, own, joined);
    }
    template <class P>
    failure restore(driver::snapshot_shelf<P>& to, cluster_id own = {}, log_index joined = {}) {
        recovered_log log;
        log.identity.cluster = own;
        log.base = {{1}, {10}};
        log.last = {90};
        log.terms = {{{1}, {11}}};
        log.joined = joined;
        return to.restore(log, machine, progress);
    }

    quorate_test::refusing_snapshots store;
    driver::snapshot_shelf<policies> shelf{{&store}};
    driver::hosted_machine machine = driver::hosted_machine::host(quorate_test::counting_machine{});
    work_progress progress;

private:
    static std::vector<std::uint64_t> indices(std::vector<snapshot_id> const& ids) {
        std::vector<std::uint64_t> all;
        for (auto const& id : ids) all.push_back(id.at.index.value);
        return all;
    }
};

using numbers = std::vector<std::uint64_t>;

namespace fs = std::filesystem;

/// The same with real files.
struct file_scene : shelf_scene {
    struct file_policies {
        using snapshot_store = snapshot_stores::files<log_stores::system_files>;
    };

    std::string path_of(std::uint64_t index) const {
        return directory.path() + "/" + snapshot_stores::to_file_name(sample(index).id());
    }
    std::string save(std::uint64_t index) {
        file_policies::snapshot_store files{{directory.path()}};
        BOOST_REQUIRE(!files.open().second && !save_sample(files, sample(index)).second);
        return path_of(index);
    }
    /// Not even root can read a directory as a file.
    void make_unreadable(std::uint64_t index) const {
        fs::rename(path_of(index), path_of(index) + ".away");
        fs::create_directory(path_of(index));
    }
    void make_readable(std::uint64_t index) const {
        fs::remove(path_of(index));
        fs::rename(path_of(index) + ".away", path_of(index));
    }
    failure start() {
        return restore(started.emplace(file_policies::snapshot_store::options{directory.path()}));
    }

    wal_test::temporary_directory directory;
    std::optional<driver::snapshot_shelf<file_policies>> started;
};

/// Keeps its state itself.
struct durable_numbers : quorate_test::counting_machine {
    void commit(machine_position const& p) { at = p; }
    machine_position position() const { return at; }
    durable_numbers fresh() const { return {}; }
    machine_position at;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(who_begins_to_receive_removes_the_parts_of_others, shelf_scene) {
    receive_some(20);
    BOOST_TEST((parts() == numbers{20}));
    receive_some(20);
    BOOST_TEST((parts() == numbers{20}));
    receive_some(30);
    BOOST_TEST((parts() == numbers{30}));
}

BOOST_FIXTURE_TEST_CASE(parts_of_an_earlier_run_go_with_the_log_or_with_the_next, shelf_scene) {
    keep(10);
    for (std::uint64_t const index : {9U, 10U, 11U, 12U}) {
        auto const s = sample(index, 5);
        quorate_test::kept_snapshots::draft d;
        BOOST_TEST(!store.receive(s.head, s.id().digest, d));
    }
    BOOST_TEST(!restore());
    BOOST_TEST((parts() == numbers{11, 12}));
    receive_some(12);  // another state after this entry
    BOOST_TEST((parts() == numbers{12}));
}

// The same state was saved here while another node sent it.
BOOST_FIXTURE_TEST_CASE(a_whole_snapshot_stays_though_a_part_of_it_was_received, shelf_scene) {
    receive_some(20);
    keep(20);
    receive_some(30);
    BOOST_TEST((whole() == numbers{20}));
}

BOOST_FIXTURE_TEST_CASE(the_newest_and_the_one_before_it_stay, shelf_scene) {
    for (std::uint64_t const index : {10U, 20U, 30U, 40U}) keep(index);
    shelf.remove_before({});
    BOOST_TEST(whole().size() == 4U);
    shelf.remove_before({sample(30).id(), sample(10).id()});
    BOOST_TEST((whole() == numbers{10, 30, 40}));
}

// Otherwise a machine that loses power behind each snapshot would fill its disk with them.
BOOST_FIXTURE_TEST_CASE(a_start_removes_what_a_power_loss_has_brought_back, shelf_scene) {
    for (std::uint64_t const index : {15U, 20U, 30U, 40U, 95U}) keep(index);
    BOOST_TEST(!restore());
    BOOST_TEST((whole() == numbers{30, 40, 95}));  // the log ends before the last one
}

BOOST_FIXTURE_TEST_CASE(a_part_goes_when_this_node_has_a_snapshot_that_reaches_further,
                        shelf_scene) {
    receive_some(20);
    keep(10);
    shelf.remove_before({sample(10).id(), {}});
    BOOST_TEST((parts() == numbers{20}));
    keep(30);
    shelf.remove_before({sample(30).id(), sample(10).id()});
    BOOST_TEST((parts() == numbers{}));
    receive_some(40);
    shelf.remove_parts();
    BOOST_TEST((parts() == numbers{}));
}

// Somebody changed the program. Whoever wiped the disks of a cluster for that would lose its data.
BOOST_FIXTURE_TEST_CASE(a_state_that_the_machine_does_not_read_is_not_called_damaged, shelf_scene) {
    auto later = sample(20);
    later.head.version = 1;
    BOOST_TEST(!save_sample(store, later).second);
    auto const bad = restore();
    BOOST_TEST((bad.code == errc::store_version));
    BOOST_TEST(
        bad.text.find("nothing is damaged: start the program that wrote it") != std::string::npos,
        bad.text);
    BOOST_TEST(!shelf.anew().has_value());
}

// Nor may the log be given up for that, or where an operator has only named a wrong directory.
BOOST_FIXTURE_TEST_CASE(a_log_without_its_snapshots_is_refused_and_stays, shelf_scene) {
    BOOST_TEST((restore().code == errc::store_corrupt));
    BOOST_TEST(!shelf.anew().has_value());
}

BOOST_FIXTURE_TEST_CASE(a_log_stays_while_an_unreadable_snapshot_may_be_intact, file_scene) {
    save(10);
    fs::resize_file(save(20), 10);
    make_unreadable(10);
    auto const bad = start();
    BOOST_TEST((bad.code == errc::store_io));
    BOOST_TEST(bad.text.find(path_of(10)) != std::string::npos, bad.text);
    BOOST_TEST(!started->anew().has_value());

    make_readable(10);
    BOOST_TEST(!start());
    BOOST_TEST((started->restored().newest == sample(10).id()));
}

BOOST_FIXTURE_TEST_CASE(an_unreadable_snapshot_before_the_log_prevents_no_repair, file_scene) {
    save(9);
    fs::resize_file(save(20), 10);
    make_unreadable(9);
    BOOST_TEST((start().code == errc::store_corrupt));
    BOOST_TEST(started->anew().has_value());
}

// The machine has committed a received snapshot, which had not replaced the log yet.
BOOST_FIXTURE_TEST_CASE(a_state_at_an_unreadable_snapshot_shows_no_loss_of_entries, file_scene) {
    for (std::uint64_t const index : {30U, 95U}) save(index);
    make_unreadable(95);
    durable_numbers ahead;
    ahead.at.at = sample(95).id().at;
    machine = driver::hosted_machine::host(ahead);
    BOOST_TEST((start().code == errc::store_io));
    BOOST_TEST(!started->anew().has_value());
}

// It has lost entries anyway.
BOOST_FIXTURE_TEST_CASE(a_log_in_repair_begins_behind_the_newest_snapshot, shelf_scene) {
    for (std::uint64_t const index : {5U, 30U, 95U}) keep(index);
    BOOST_TEST(!restore({}, in_repair));
    BOOST_REQUIRE(shelf.anew().has_value());
    BOOST_TEST((shelf.anew()->at == sample(95).head.base.at));
    BOOST_TEST((shelf.restored().newest == sample(95).id()));
}

// Its machine has never got more than the log held durably, or a whole snapshot that was about to
// take the place of the log.
// (rule: lost-log-has-no-vote)
BOOST_FIXTURE_TEST_CASE(a_state_ahead_of_the_log_shows_that_the_log_has_lost_entries, shelf_scene) {
    for (std::uint64_t const index : {30U, 95U}) keep(index);
    for (std::uint64_t const index : {90U, 91U, 95U, 5U}) {
        durable_numbers ahead;
        ahead.at.at = {{1}, {index}};
        driver::snapshot_shelf<policies> opened{{&store}};
        machine = driver::hosted_machine::host(ahead);
        BOOST_TEST(!restore(opened));
        BOOST_TEST((opened.anew().has_value() == (index == 91)));
        if (opened.anew()) BOOST_TEST((opened.anew()->at == sample(30).head.base.at));
    }
}

// (rule: damaged-snapshot-is-replaced)
BOOST_FIXTURE_TEST_CASE(a_durable_machine_keeps_a_snapshot_that_is_intact, shelf_scene) {
    for (std::uint64_t const index : {10U, 20U, 30U}) keep(index);
    durable_numbers current;
    current.at.at = {{1}, {90}};
    machine = driver::hosted_machine::host(current);
    store.unreadable = {errc::store_corrupt, "chunk 0 is damaged"};
    BOOST_TEST(!restore());
    BOOST_TEST((whole() == numbers{10, 30}));
}

BOOST_FIXTURE_TEST_CASE(who_is_told_to_stop_loads_no_further_chunk, shelf_scene) {
    keep(20, 100);
    keep(30, 100);
    quorate_test::counting_machine::on_load = [&] {
        if (quorate_test::counting_machine::loaded == 7) progress.must_end = true;
    };
    auto const bad = restore();
    quorate_test::counting_machine::on_load = {};
    BOOST_TEST((bad.code == errc::not_running));
    BOOST_TEST(quorate_test::counting_machine::loaded == 7);
    BOOST_TEST(progress.bytes == 56U);
    BOOST_TEST(progress.of == 800U);  // the one before was not begun
}

// An operator who puts lost snapshots back may take the wrong directory.
BOOST_FIXTURE_TEST_CASE(a_snapshot_of_another_cluster_is_refused_by_name, shelf_scene) {
    keep(20);
    auto const bad = restore({7, 7});
    BOOST_TEST((bad.code == errc::store_corrupt));
    BOOST_TEST(bad.text.find("the snapshot of entry 20 belongs to cluster ") != std::string::npos);
    BOOST_TEST((shelf.restored().newest == snapshot_id{}));
    BOOST_TEST(!shelf.anew().has_value());
    BOOST_TEST(!restore(sample(20).head.cluster));
}

BOOST_AUTO_TEST_SUITE_END()
