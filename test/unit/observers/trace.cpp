// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <fstream>
#include <quorate/observers/trace.hpp>
#include <quorate/testing/observer_suite.hpp>
#include <string>
#include <string_view>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(observers_trace)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct to_text_of_test {
    std::string* all = nullptr;
    void operator()(std::string_view line) const { *all += line; }
};

struct to_file {
    std::FILE* file = stderr;
    void operator()(std::string_view line) const { std::fwrite(line.data(), 1, line.size(), file); }
    static std::int64_t unix_ms() {  // optional: the time that each line begins with
        auto const now = std::chrono::system_clock::now().time_since_epoch();
        return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
    }
};

struct with_time : to_text_of_test {
    static std::int64_t unix_ms() { return 1'790'000'000'123; }
};

struct angry {
    void operator()(std::string_view) const { throw 7; }
};

struct without_batches : observers::trace<to_file> {
    using trace::on;
    using trace::trace;
    void on(events::applied const&) = delete;
    void on(events::disk_used const&) = delete;
};
static_assert(check_observer<without_batches>());

}  // namespace

// The page shows all events, as the suite tells them.
BOOST_AUTO_TEST_CASE(the_page_shows_a_line_of_each_event) {
    std::string all, shown;
    BOOST_TEST(testing::observer_suite(observers::trace{to_text_of_test{&all}}).empty());
    std::ifstream page{QUORATE_TEST_DIR "/../doc/reference/metrics.md"};
    for (std::string line; std::getline(page, line);)
        if (line.starts_with("{\"event\":")) shown += line + '\n';
    BOOST_TEST(all == shown);
}

BOOST_AUTO_TEST_CASE(any_text_stays_in_its_line) {
    std::string all;
    observers::trace o{to_text_of_test{&all}};
    o.on(events::notice{"a \"b\" \\ c\r\n\t\x01\x7F/\xC3\xA4\xF0\x9F\x98\x80"});
    BOOST_TEST(all ==
               "{\"event\":\"notice\",\"text\":\"a \\\"b\\\" \\\\ c\\u000d\\n\\u0009\\u0001"
               "\x7F/\xC3\xA4\xF0\x9F\x98\x80\"}\n");
}

BOOST_AUTO_TEST_CASE(what_is_no_utf_8_is_replaced_byte_by_byte) {
    // Alone, overlong, half of a surrogate pair, beyond the last character, cut off.
    for (std::string_view const bad : {"\xFF", "\x80", "\xC0\xAF", "\xE0\x80\xAF", "\xED\xA0\x80",
                                       "\xF4\x90\x80\x80", "\xF0\x8F\xBF\xBF", "\xE2\x82"}) {
        std::string all, marks;
        observers::trace{to_text_of_test{&all}}.on(events::notice{bad});
        for (std::size_t i = 0; i < bad.size(); ++i) marks += "\xEF\xBF\xBD";
        BOOST_TEST(all == "{\"event\":\"notice\",\"text\":\"" + marks + "\"}\n");
    }
}

BOOST_AUTO_TEST_CASE(a_line_has_the_time_if_there_is_a_clock) {
    std::string all;
    observers::trace o{with_time{{&all}}};
    o.on(events::disk_used{"sync", 1500us});
    BOOST_TEST(all ==
               "{\"unix_ms\":1790000000123,\"event\":\"disk_used\",\"call\":\"sync\","
               "\"seconds\":0.0015}\n");
}

BOOST_AUTO_TEST_CASE(what_the_function_throws_ends_no_node) {
    BOOST_TEST(testing::observer_suite(observers::trace<angry>{}).empty());
}

BOOST_AUTO_TEST_CASE(a_function_may_want_no_lines) {
    struct off {
        explicit operator bool() const { return false; }
        void operator()(std::string_view) const { BOOST_ERROR("a line was made"); }
    };
    BOOST_TEST(testing::observer_suite(observers::trace<off>{}).empty());
}

// So a node does not even measure how long its batches take.
BOOST_AUTO_TEST_CASE(an_event_can_be_left_out) {
    static_assert(events::heard_by<without_batches, events::notice>);
    static_assert(!events::heard_by<without_batches, events::applied>);
    wal_test::temporary_directory const directory;
    auto* const file = std::fopen((directory.path() + "/trace").c_str(), "w+");
    BOOST_REQUIRE(file);
    without_batches o{to_file{file}};
    o.on(events::overloaded{2});
    std::rewind(file);
    char line[100] = {};
    BOOST_TEST(std::fgets(line, sizeof line, file) == line);
    std::fclose(file);
    BOOST_TEST(std::string_view{line}.starts_with("{\"unix_ms\":"));
    BOOST_TEST(std::string_view{line}.ends_with(",\"event\":\"overloaded\",\"rejected\":2}\n"));
}

BOOST_AUTO_TEST_SUITE_END()
