// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <rocksdb/env.h>
#include <rocksdb/options.h>
#include <boost/mp11/list.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <future>
#include <memory>
#include <programs/kv/values/rocks_values.hpp>
#include <programs/large_store/rocks_table.hpp>
#include <set>
#include <string>
#include <support/directory_contents.hpp>
#include <support/temporary_directory.hpp>
#include <utility>

/// A power failure leaves a prefix of the commits in the examples' RocksDB databases.
BOOST_AUTO_TEST_SUITE(power_failures_rocksdb)

namespace {

namespace fs = std::filesystem;

quorate::machine_position position_at(std::uint64_t index) { return {{1, 1}, {{1}, {index}}}; }

/// Each example commits one row at each index. 64 rows fill a write buffer.
struct large_store_example {
    using store = large_store::rocks_table;
    static void commit_row(store& s, std::uint64_t index) {
        s.apply(large_store::table::put{std::to_string(index), std::string(16U << 10U, 'x')});
        s.commit(position_at(index));
    }
    static bool has_row(store const& s, std::uint64_t index) {
        return s.answer({std::to_string(index)}).has_value();
    }
};
struct kv_example {
    using store = kv::rocks_values;
    static void commit_row(store& s, std::uint64_t index) {
        s.put(std::to_string(index), {{{}, std::string(1U << 20U, 'x')}, 0, 1});
        s.commit(position_at(index), {}, {});
    }
    static bool has_row(store const& s, std::uint64_t index) {
        return static_cast<bool>(s.get(std::to_string(index)).value);
    }
};
using examples = boost::mp11::mp_list<large_store_example, kv_example>;

/// Returns the index of the database's position, and checks that it has exactly the rows up to it.
template <class Example>
std::uint64_t check_prefix(std::string const& directory, std::uint64_t last) {
    typename Example::store const store{directory};
    auto const position = store.position().at.index.value;
    int wrong_rows = 0;
    for (std::uint64_t index = 1; index <= last; ++index)
        if (Example::has_row(store, index) != (index <= position)) ++wrong_rows;
    BOOST_TEST(wrong_rows == 0, wrong_rows << " rows contradict the position " << position);
    return position;
}

/// Occupies RocksDB's flush threads while it exists, as other databases can.
class delayed_flushes {
public:
    delayed_flushes() {
        auto const wait = [](void* argument) {
            std::unique_ptr<signal const> { static_cast<signal const*>(argument) } -> wait();
        };
        auto const released = release_.get_future().share();
        auto& env = *rocksdb::Env::Default();
        for (int i = 0; i < env.GetBackgroundThreads(rocksdb::Env::HIGH); ++i)
            env.Schedule(wait, new signal{released}, rocksdb::Env::HIGH);
    }

private:
    using signal = std::shared_future<void>;
    std::promise<void> release_;  ///< its destructor ends the waits
};

struct disk {
    /// Copies the files as a kill leaves them.
    void kill() const { quorate_test::copy_at_one_instant(live, image); }
    /// Copies the files, but the oldest write-ahead log loses what was written since `mark`.
    void cut_power() const {
        kill();
        fs::resize_file(oldest_log(image), marked_bytes);
    }
    void mark() { marked_bytes = fs::file_size(oldest_log(live)); }
    static fs::path oldest_log(fs::path const& directory) {
        std::set<fs::path> logs;
        for (auto const& file : fs::recursive_directory_iterator{directory})
            if (file.path().extension() == ".log") logs.insert(file.path());
        BOOST_REQUIRE(!logs.empty());
        return *logs.begin();
    }

    wal_test::temporary_directory root;
    std::string live = root.path() + "/live";
    std::string image = root.path() + "/image";
    std::uintmax_t marked_bytes = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE_TEMPLATE(a_failure_during_a_flush_leaves_no_hole, Example, examples) {
    constexpr std::uint64_t last = 80;  // the second write buffer is in use, and not full
    disk d;
    {
        typename Example::store store{d.live};
        Example::commit_row(store, 1);
        d.mark();
        delayed_flushes const delay;
        for (std::uint64_t index = 2; index <= last; ++index) Example::commit_row(store, index);
        d.cut_power();
    }
    check_prefix<Example>(d.image, last);
    BOOST_TEST(check_prefix<Example>(d.live, last) == last, "a clean stop keeps every commit");
}

// Release 0.4 left its newest commits there.
BOOST_AUTO_TEST_CASE_TEMPLATE(commits_in_a_write_ahead_log_are_kept, Example, examples) {
    disk const d;
    typename Example::store store{d.live, rocksdb::WriteOptions{}};
    for (std::uint64_t index = 1; index <= 3; ++index) Example::commit_row(store, index);
    d.kill();
    BOOST_TEST(check_prefix<Example>(d.image, 3) == 3U);
}

BOOST_AUTO_TEST_CASE(kv_keeps_the_first_commit_of_a_new_state) {
    disk const d;
    kv::rocks_values old{d.live};
    kv_example::commit_row(old, 2);
    auto loaded = old.fresh();
    kv_example::commit_row(loaded, 1);
    d.cut_power();
    BOOST_TEST(check_prefix<kv_example>(d.image, 2) == 1U);
}

BOOST_AUTO_TEST_CASE(large_store_keeps_a_synced_state_until_its_successor_is_durable) {
    disk const d;
    large_store::rocks_table table{d.live};
    large_store_example::commit_row(table, 1);
    table.sync_commits();
    auto loaded = table.fresh();
    for (std::uint64_t index = 1; index <= 2; ++index)
        large_store_example::commit_row(loaded, index);
    table = std::move(loaded);  // deletes the old rows
    d.kill();
    BOOST_TEST(check_prefix<large_store_example>(d.image, 2) >= 1U);
}

BOOST_AUTO_TEST_SUITE_END()
