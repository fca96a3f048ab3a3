// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <programs/kv/store.hpp>
#include <quorate.hpp>
#include <quorate/log_stores/memory.hpp>
#include <string>
#include <string_view>
#include <support/temporary_directory.hpp>
#include <tuple>
#include <utility>
#include <vector>

// Programs that were written for the released library, by the parts that they may leave out, and
// what they have stored.
BOOST_AUTO_TEST_SUITE(node_released)

using namespace quorate;
using namespace std::chrono_literals;
using boost::system::error_code;

namespace {

struct in_memory : default_policies {
    using log_store = log_stores::memory;
};

template <class Policies>
node_options<Policies> options() {
    node_options<Policies> o;
    o.id = {1};
    o.nobody_else = true;
    o.transport.listen = "127.0.0.1:0";
    return o;
}

/// Runs the context until the operation gives its results.
template <class... Results>
std::tuple<Results...> result_of(boost::asio::io_context& context, auto begin) {
    std::optional<std::tuple<Results...>> got;
    begin([&](Results... r) { got.emplace(std::move(r)...); });
    auto const end = std::chrono::steady_clock::now() + 20s;
    while (!got && std::chrono::steady_clock::now() < end) context.run_one_for(100ms);
    BOOST_REQUIRE(got.has_value());
    return std::move(*got);
}

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command by) { return value += by; }
    void save(writer& out) const { quorate::encode(out, value); }
    void load(reader& in) { quorate::decode(in, value); }
    std::int64_t value = 0;
};

struct resuming : counter {
    static constexpr bool loads_in_place = true;
    static constexpr bool resumes_after_stop = true;
    void sync_with_token(std::string const&) const {}
    std::string stored_token() const { return {}; }
};

struct warnings {
    void write(std::string_view line, events::severity) { text += line; }
    std::string text;
};

struct opened {
    std::size_t keys;  ///< 0 if an expected key is missing or has another value
    std::uint32_t level;
};

/// Opens a copy of the directory that the server of this commit has written.
opened open_released(std::string const& commit) {
    wal_test::temporary_directory dir;
    auto const released = QUORATE_TEST_DIR "/data/released/" + commit + "/kv-1";
    std::filesystem::copy(released, dir.path(), std::filesystem::copy_options::recursive);
    boost::asio::io_context context;
    auto o = options<default_policies>();
    o.store.directory = dir.path();
    node<kv::store> n{context.get_executor(), o, kv::store{}};
    auto const [bad, report] =
        result_of<error_code, start_report>(context, [&](auto done) { n.async_open(done); });
    BOOST_REQUIRE_MESSAGE(!bad, report.text);
    result_of<error_code, node_status>(context,
                                       [&](auto done) { n.async_wait(until::leader_known, done); });
    std::map<std::string, std::string> expected;
    std::ifstream lines{released + ".expected"};
    for (std::string key, value; std::getline(lines, key, '\t') && std::getline(lines, value);)
        expected[key] = value;
    auto const look = [&](kv::store const& s) {
        auto same = s.size();
        for (auto const& [key, value] : expected) {
            auto const found = s.find(key);
            if (!found || *found != value) same = 0;
        }
        return same;
    };
    auto const [unread, same] =
        result_of<error_code, std::size_t>(context, [&](auto done) { n.async_read(look, done); });
    BOOST_TEST(!unread);
    auto const [unknown, members] = result_of<error_code, membership_report<majority>>(
        context, [&](auto done) { n.async_membership(done); });
    BOOST_TEST(!unknown);
    result_of<error_code>(context, [&](auto done) { n.async_stop(done); });
    return {same, members.level};
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_log_in_memory_needs_no_directory_for_snapshots) {
    boost::asio::io_context context;
    node<counter, in_memory> n{context.get_executor(), options<in_memory>()};
    auto const [bad, report] = result_of<error_code, start_report>(context, [&](auto done) {
        n.async_bootstrap(std::vector<first_member>{{{1}, "127.0.0.1:0"}}, majority::of(1), done);
    });
    BOOST_REQUIRE_MESSAGE(!bad, report.text);
    result_of<error_code, node_status>(context,
                                       [&](auto done) { n.async_wait(until::leader_known, done); });
    auto const [refused, value] =
        result_of<error_code, std::int64_t>(context, [&](auto done) { n.async_propose(5, done); });
    BOOST_TEST(!refused);
    auto const [failed, taken] = result_of<error_code, snapshot_report>(
        context, [&](auto done) { n.async_take_snapshot(done); });
    BOOST_TEST(!failed);
    result_of<error_code>(context, [&](auto done) { n.async_stop(done); });
}

BOOST_AUTO_TEST_CASE(a_node_with_a_log_in_memory_says_that_it_cannot_resume) {
    warnings told;
    boost::asio::io_context context;
    auto o = options<in_memory>();
    o.observer = observers::hints::writing_to(told);
    node<resuming, in_memory> n{context.get_executor(), o, resuming{}};
    auto const [bad, report] =
        result_of<error_code, start_report>(context, [&](auto done) { n.async_join(done); });
    BOOST_TEST(!bad, report.text);
    BOOST_TEST(told.text.find("resumes_after_stop has no effect") != std::string::npos);
    result_of<error_code>(context, [&](auto done) { n.async_stop(done); });
}

BOOST_AUTO_TEST_CASE(a_program_opens_the_log_that_the_one_of_2dab5b9_has_written) {
    BOOST_TEST(open_released("2dab5b9").keys == 200U);
}

BOOST_AUTO_TEST_CASE(a_program_opens_the_directory_of_7067f30f_at_its_level) {
    auto const found = open_released("7067f30f");
    BOOST_TEST(found.keys == 152U);
    BOOST_TEST(found.level == 9U);
}

BOOST_AUTO_TEST_SUITE_END()
