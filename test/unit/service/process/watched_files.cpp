// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sys/stat.h>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <quorate/service/detail/process/watched_files.hpp>
#include <string>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(service_process_watched_files)

using quorate::service::watched_files;
namespace fs = std::filesystem;

namespace {

struct two_files {
    std::string write(char const* name, std::string const& text) const {
        std::ofstream{root / name, std::ios::binary} << text;
        return (root / name).string();
    }
    /// A character for each poll: '.' for nothing new, 'L' for loaded, 'F' for failed, 'P' for
    /// postponed.
    std::string polls(std::size_t count) {
        std::string all;
        while (all.size() < count) all += ".LFP"[static_cast<int>(files.poll())];
        return all;
    }

    wal_test::temporary_directory directory;
    fs::path root{directory.path()};
    std::string error;
    int loads = 0;
    watched_files files{{write("crt", "old\n"), write("key", "old\n"), ""}, [this] {
                            ++loads;
                            return error;
                        }};
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(files_are_loaded_once_all_have_stopped_changing, two_files) {
    write("crt", "old\n");
    BOOST_TEST(polls(100) == std::string(100, '.'));
    write("crt", "new\n");
    BOOST_TEST(polls(4) == "....");
    write("key", "new\n");
    BOOST_TEST(polls(100) == "....L" + std::string(95, '.'));
    BOOST_TEST(loads == 1);
}

BOOST_FIXTURE_TEST_CASE(a_link_to_a_file_of_the_same_size_and_time_is_a_change, two_files) {
    fs::last_write_time(write("other", "new\n"), fs::last_write_time(root / "key"));
    fs::create_symlink("other", root / "link");
    fs::rename(root / "link", root / "key");
    BOOST_TEST(polls(5) == "....L");
    fs::permissions(root / "other", fs::perms::owner_read);
    BOOST_TEST(polls(5) == "....L");
}

BOOST_FIXTURE_TEST_CASE(each_bad_change_is_reported_once_and_tried_again, two_files) {
    error = "bad";
    fs::remove(root / "key");
    BOOST_TEST(polls(200) == "....F" + std::string(195, '.'));
    write("key", "");
    BOOST_TEST((polls(4) == "...." && files.error() == "bad"));
    BOOST_TEST(polls(1) == "F");
    BOOST_TEST(files.error() == "bad");
    error.clear();
    BOOST_TEST(polls(60).ends_with(".L"));
    BOOST_TEST(files.error().empty());
}

BOOST_FIXTURE_TEST_CASE(a_file_without_a_final_line_end_is_loaded_after_sixty_polls, two_files) {
    auto const waiting = "....P" + std::string(55, '.');
    write("key", "new\nha");
    BOOST_TEST(polls(60) == waiting);
    write("key", "new\nhalf");
    BOOST_TEST(polls(61) == waiting + "L");
    write("key", "never ended");
    BOOST_TEST(polls(61) == waiting + "L");
    BOOST_TEST((loads == 2 && files.error().empty()));
    write("key", "on request");
    BOOST_TEST((files.load() == watched_files::result::loaded));
    BOOST_TEST(polls(100) == std::string(100, '.'));
    write("key", "ended\n");
    write("crt", std::string(4093, 'x') + "-----");
    BOOST_TEST(polls(5) == "....L");
    write("crt", {"\xFF\xFEx\0\n\0", 6});
    BOOST_TEST(polls(5) == "....L");
}

BOOST_FIXTURE_TEST_CASE(a_change_is_pending_until_a_load_has_tried_it, two_files) {
    BOOST_TEST((polls(1) == "." && !files.is_pending()));
    error = "bad";
    write("key", "half");
    BOOST_TEST((polls(1) == "." && files.is_pending()));
    BOOST_TEST((polls(59).ends_with('.') && files.is_pending()));
    BOOST_TEST((polls(1) == "F" && !files.is_pending()));
}

BOOST_FIXTURE_TEST_CASE(a_pipe_is_not_opened, two_files) {
    auto const path = (root / "pipe").string();
    BOOST_REQUIRE(::mkfifo(path.c_str(), 0600) == 0);
    files = {{path}, nullptr};
    BOOST_TEST(polls(6) == "......");
}

BOOST_AUTO_TEST_SUITE_END()
