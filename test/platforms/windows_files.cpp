// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <quorate/log_stores/detail/windows_files.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <thread>
#include <vector>

// What only Windows does; unit/log_stores/system_files.cpp has what all systems do.
BOOST_AUTO_TEST_SUITE(platforms_windows_files)

using namespace quorate;
using log_stores::file_mode;
using log_stores::windows_files;
using wal_test::temporary_directory;

namespace {

std::vector<std::string> names_in(std::string const& directory) {
    std::vector<std::string> names;
    BOOST_TEST(!windows_files{}.list(directory, names));
    std::ranges::sort(names);
    return names;
}
std::string text_in(std::string const& path) {
    std::string text;
    std::ifstream{path} >> text;
    return text;
}

using name_list = std::vector<std::string>;

}  // namespace

BOOST_AUTO_TEST_CASE(a_path_in_another_code_page_is_refused_in_words) {
    windows_files files;
    windows_files::file f;
    std::vector<std::string> names;
    std::string const path = "Z\xE4hler";
    for (auto const& bad :
         {files.make_directory(path), files.list(path, names), files.sync_directory(path),
          files.open(path, file_mode::create, f), files.lock(path, f), files.remove(path)}) {
        BOOST_TEST((bad.code == errc::store_io));
        BOOST_TEST(bad.text.starts_with(path + ": cannot "));
        BOOST_TEST(bad.text.ends_with(": the path must be UTF-8"));
    }
}

BOOST_AUTO_TEST_CASE(a_program_that_shares_a_file_with_nobody_is_waited_for) {
    temporary_directory dir;
    auto const path = dir.path() + "/new";
    std::ofstream{path} << "bytes";
    auto const wide = std::filesystem::path{path}.wstring();
    auto* const scanner =
        ::CreateFileW(wide.c_str(), GENERIC_READ, 0, nullptr, OPEN_EXISTING, 0, nullptr);
    BOOST_REQUIRE(scanner != INVALID_HANDLE_VALUE);
    std::thread ends{[&] {
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
        ::CloseHandle(scanner);
    }};
    windows_files files;
    BOOST_TEST(!files.rename(path, dir.path() + "/renamed"));
    ends.join();
    BOOST_TEST(names_in(dir.path()) == name_list{"renamed"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_directory_is_replaced_only_if_it_is_empty) {
    temporary_directory const directory;
    auto const from = directory.path() + "/from";
    auto const to = directory.path() + "/to";
    std::filesystem::create_directories(from + "/new");
    std::filesystem::create_directories(to + "/old");
    windows_files files;
    BOOST_TEST(!!files.rename(from, to));
    BOOST_TEST(std::filesystem::remove(to + "/old"));
    BOOST_TEST(!files.rename(from, to));
    BOOST_TEST(std::filesystem::exists(to + "/new"));
}

BOOST_AUTO_TEST_CASE(a_list_ends_what_a_crash_has_left) {
    temporary_directory dir;
    auto const at = [&](char const* name) { return dir.path() + "/" + name; };
    std::ofstream{at("a.wal.17.quorate-removed")} << "gone";
    std::ofstream{at("b.snp.18.quorate-replaced")} << "old";  // the new one had no name yet
    std::ofstream{at("c.snp.19.quorate-replaced")} << "old";
    std::ofstream{at("c.snp")} << "new";
    for (int again = 0; again < 2; ++again)
        BOOST_TEST(names_in(dir.path()) == (name_list{"b.snp", "c.snp"}),
                   boost::test_tools::per_element());
    BOOST_TEST(text_in(at("b.snp")) == "old");
    BOOST_TEST(text_in(at("c.snp")) == "new");
    BOOST_TEST(!std::filesystem::exists(at("a.wal.17.quorate-removed")));
    BOOST_TEST(!std::filesystem::exists(at("c.snp.19.quorate-replaced")));
}

BOOST_AUTO_TEST_SUITE_END()
