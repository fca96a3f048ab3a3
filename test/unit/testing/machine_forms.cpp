// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Both machine suites with machines that load in place, save files, defer, or have a digest.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <future>
#include <memory>
#include <numeric>
#include <quorate/machines/sessions.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/testing/durable_machine_suite.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <span>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_machine_forms)

using namespace quorate;
using quorate_test::expect_finding;
namespace fs = std::filesystem;

namespace {

enum class defect : std::uint8_t {
    none,
    load_merges,
    load_resumes,
    always_has_data,
    never_has_data,
    ignores_empty_position,
    saves_position,
    does_not_sync,
    links_live_file,
    links_symbolically,
    clears_staging,
    drops_completion,
    fails_batches,
    reverses_batches,
    constant_digest,
    unstable_digest,
    freezes_nothing,
};

using rows = std::vector<std::uint32_t>;
rows samples() { return {1, 2, 3, 4}; }
std::uint32_t sum_of(rows const& r) { return std::accumulate(r.begin(), r.end(), 0U); }
void expect_none(std::vector<std::string> const& findings) {
    for (auto const& finding : findings) BOOST_ERROR(finding);
}
template <class Make>
auto check_machine(Make make) {
    using command = typename decltype(make())::command;
    auto const all = samples();
    return testing::state_machine_suite(make, std::vector<command>(all.begin(), all.end()),
                                        {.prefixes_max = 2, .draws = 5});
}

struct contents {
    rows values;
    machine_position at;
    bool is_loading = false;
};
struct store : contents {
    contents synced{};
    fs::path directory{};
};

/// Keeps the commands of a turn in memory, where `save` does not see them.
struct adapter {
    static constexpr bool loads_in_place = true;
    using command = std::uint32_t;
    using result = std::uint32_t;

    defect what;
    std::shared_ptr<store> data;
    rows pending{};

    result apply(command c) {
        pending.push_back(c);
        return sum_of(data->values) + sum_of(pending);
    }
    bool has_data() const {
        return what == defect::always_has_data ||
               (what != defect::never_has_data && !data->values.empty());
    }
    machine_position position() const { return data->at; }
    void commit(machine_position const& to) {
        for (auto const c : std::exchange(pending, {})) data->values.push_back(c);
        if (to.at.index || what != defect::ignores_empty_position) data->at = to;
        if (what == defect::links_live_file) write_file(data->directory / "live");
    }
    std::uint64_t sync_commits() const {
        if (what != defect::does_not_sync) data->synced = static_cast<contents const&>(*data);
        return 0;
    }
    void write_file(fs::path const& path) const {
        std::ofstream out{path};
        for (auto const value : data->values) out << value << ' ';
    }
};
struct streamed : adapter {
    void save(writer& out) const {
        if (what == defect::saves_position) out(data->at);
        for (auto const value : data->values) out.u32(value);
        out.u32(0);
    }
    void load(reader& in) {
        bool const resumes = std::exchange(data->is_loading, true) && what == defect::load_resumes;
        if (what == defect::saves_position) in(data->at);
        if (what != defect::load_merges && !resumes) data->values.clear();
        while (auto const value = in.u32()) data->values.push_back(value);
        data->is_loading = false;
    }
};
struct in_files : adapter {
    fs::path staging_directory() const { return data->directory / "staging"; }
    std::uint64_t state_digest() const { return sum_of(data->values); }
    void save_files(fs::path const& folder) const {
        auto const live = data->directory / "live";
        write_file(live);
        fs::create_directory(folder);
        if (what == defect::links_live_file) fs::create_hard_link(live, folder / "rows");
        else if (what == defect::links_symbolically) fs::create_symlink(live, folder / "rows");
        else fs::copy(live, folder / "rows");
    }
    void load_files(fs::path const& folder) {
        if (what != defect::load_merges) data->values.clear();
        std::ifstream in{folder / "rows"};
        for (command value = 0; in >> value;) data->values.push_back(value);
        if (what == defect::clears_staging) fs::remove_all(staging_directory());
    }
};

template <class Machine>
struct place {
    defect what;
    wal_test::temporary_directory root{wal_test::memory_directory()};
    std::shared_ptr<store> live = std::make_shared<store>(store{{}, {}, root.path() + "/live"});

    Machine open() {
        BOOST_REQUIRE_MESSAGE(live.use_count() == 1, "two machines share a store");
        fs::create_directory(live->directory);
        return {{what, live}};
    }
    Machine image() { return copy_of(*live); }
    Machine synced_image() { return copy_of(live->synced); }
    Machine copy_of(contents const& found) {
        auto const copy = std::make_shared<store>(store{found, {}, root.path() + "/image"});
        fs::remove_all(copy->directory);
        fs::copy(live->directory, copy->directory, fs::copy_options::recursive);
        return {{what, copy}};
    }
};
template <class Machine>
auto check_state(defect what) {
    place<Machine> only{what};
    return check_machine([&] {
        static_cast<contents&>(*only.live) = {};
        return only.open();
    });
}
template <class Machine>
auto check_crashes(defect what) {
    return testing::durable_machine_suite(place<Machine>{what}, samples());
}

struct deferring {
    using command = std::uint32_t;
    using result = std::uint32_t;

    defect what{};
    result total = 0;
    std::future<void> worker{};

    void apply(std::span<command> commands, std::span<result> results, turn_done const& done) {
        if (what == defect::drops_completion && commands.back() == 3) return;
        if (what == defect::fails_batches && 1 < commands.size()) return done.fail("too many");
        if (what == defect::reverses_batches) std::ranges::reverse(commands);
        worker = std::async(std::launch::async, [=, this] {
            for (std::size_t i = 0; i < commands.size(); ++i) results[i] = total += commands[i];
            done();
        });
    }
    void save(writer& out) const { out(total); }
    void load(reader& in) { in(total); }
};

/// No two machines save the same bytes.
struct salted {
    static constexpr bool compares_states = false;
    static inline std::uint32_t made = 0;
    using command = std::uint32_t;

    defect what{};
    std::uint32_t total = 0;
    std::uint32_t salt = ++made;

    std::uint32_t apply(command c) { return total += c; }
    salted freeze() const { return what == defect::freezes_nothing ? salted{} : *this; }
    void save(writer& out) const { out(total + salt, salt); }
    void load(reader& in) {
        std::uint32_t sum = 0;
        std::uint32_t other = 0;
        in(sum, other);
        total = sum - other + (what == defect::load_merges ? total : 0);
    }
};
struct digested : salted {
    std::uint64_t state_digest() const {
        if (what == defect::constant_digest) return 0;
        return what == defect::unstable_digest ? total + salt : total;
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(machines_that_load_in_place) {
    expect_none(check_state<streamed>(defect::none));
    expect_finding(check_state<streamed>(defect::load_merges), "replace the whole previous");
    expect_finding(check_state<streamed>(defect::always_has_data), "has_data: must be false");
    expect_finding(check_state<streamed>(defect::never_has_data), "has_data: must be true");
    expect_none(check_crashes<streamed>(defect::none));
    expect_finding(check_crashes<streamed>(defect::load_merges), "must replace all data");
    expect_finding(check_crashes<streamed>(defect::load_resumes), "an interrupted load");
    expect_finding(check_crashes<streamed>(defect::ignores_empty_position), "leave no position");
    expect_finding(check_crashes<streamed>(defect::saves_position), "leave no position");
    expect_finding(check_crashes<streamed>(defect::does_not_sync), "power failure");
}

BOOST_AUTO_TEST_CASE(machines_that_save_files) {
    expect_none(check_state<in_files>(defect::none));
    expect_finding(check_state<in_files>(defect::load_merges), "replace the whole previous");
    expect_finding(check_state<in_files>(defect::links_live_file), "save_files:");
    expect_finding(check_state<in_files>(defect::links_symbolically), "neither a file nor");
    expect_none(check_crashes<in_files>(defect::none));
    expect_finding(check_crashes<in_files>(defect::load_merges), "must replace all data");
    expect_finding(check_crashes<in_files>(defect::links_live_file), "save_files:");
    expect_finding(check_crashes<in_files>(defect::clears_staging), "leave no position");
}

BOOST_AUTO_TEST_CASE(machines_that_defer) {
    auto const check = [](defect what) { return check_machine([=] { return deferring{what}; }); };
    expect_none(check(defect::none));
    expect_none(check_machine([] { return sessions<deferring>{}; }));
    expect_finding(check(defect::drops_completion), "destroyed without a call");
    expect_finding(check(defect::fails_batches), "too many");
    expect_finding(check(defect::reverses_batches), "the same results as single calls");
}

BOOST_AUTO_TEST_CASE(machines_whose_bytes_differ) {
    auto const blind = [](defect what) { return check_machine([=] { return salted{what}; }); };
    expect_none(blind(defect::none));
    expect_finding(blind(defect::load_merges), "a loaded machine must behave");
    auto const check = [](defect what) { return check_machine([=] { return digested{{what}}; }); };
    expect_none(check(defect::none));
    expect_finding(check(defect::constant_digest), "must change with the state");
    expect_finding(check(defect::unstable_digest), "equal digests");
    expect_finding(check(defect::freezes_nothing), "freeze:");
}

BOOST_AUTO_TEST_SUITE_END()
