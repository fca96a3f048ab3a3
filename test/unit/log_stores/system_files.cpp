// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/system_files.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <vector>

// What log_stores/files.hpp asks of every file policy, of the one of this system.
BOOST_AUTO_TEST_SUITE(log_stores_system_files)

using namespace quorate;
using log_stores::file_mode;
using log_stores::system_files;
using wal_test::temporary_directory;

namespace {

std::vector<std::byte> bytes_of(std::string const& text) {
    auto const bytes = std::as_bytes(std::span{text});
    return {bytes.begin(), bytes.end()};
}

struct disk {
    temporary_directory dir;
    system_files files;

    std::string path(std::string const& name) const { return dir.path() + "/" + name; }
    void write(system_files::file& f, std::uint64_t offset, std::vector<std::byte> const& bytes) {
        std::array<bytes_view, 1> const parts{bytes};
        BOOST_REQUIRE(!files.write(f, offset, parts));
    }
    void make(std::string const& name, std::string const& text) {
        system_files::file f;
        BOOST_REQUIRE(!files.open(path(name), file_mode::create, f));
        write(f, 0, bytes_of(text));
    }
    std::string read(system_files::file const& f, std::uint64_t offset = 0) {
        std::string text(100, '?');
        std::size_t got = 0;
        BOOST_TEST(!files.read(f, offset, std::as_writable_bytes(std::span{text}), got));
        return text.substr(0, got);
    }
    std::string read(std::string const& name) {
        system_files::file f;
        auto const bad = files.open(path(name), file_mode::read, f);
        return bad ? bad.text : read(f);
    }
    std::vector<std::string> names() {
        std::vector<std::string> all;
        BOOST_TEST(!files.list(dir.path(), all));
        std::ranges::sort(all);
        return all;
    }
};

using name_list = std::vector<std::string>;

}  // namespace

BOOST_AUTO_TEST_CASE(what_is_written_in_parts_of_any_size_is_read) {
    disk d;
    system_files::file f;
    BOOST_REQUIRE(!d.files.open(d.path("f"), file_mode::create, f));
    std::vector<std::byte> expected(10);  // a hole
    std::vector<std::vector<std::byte>> parts;
    for (std::size_t const size : {3U, 0U, 1U, 16380U, 1U, 5U, 100000U, 16384U, 16385U, 7U, 0U}) {
        std::vector<std::byte> part(size);
        for (std::size_t i = 0; i < size; ++i)
            part[i] = static_cast<std::byte>(expected.size() + i * 7);
        expected.insert(expected.end(), part.begin(), part.end());
        parts.push_back(std::move(part));
    }
    std::vector<bytes_view> const views{parts.begin(), parts.end()};
    BOOST_REQUIRE(!d.files.write(f, 10, views));
    BOOST_TEST(!d.files.sync(f));
    std::uint64_t size = 0;
    BOOST_TEST(!d.files.size(f, size));
    BOOST_TEST(size == expected.size());
    std::vector<std::byte> found(expected.size() + 10);
    std::size_t got = 0;
    BOOST_TEST(!d.files.read(f, 0, found, got));
    BOOST_TEST(got == expected.size());
    found.resize(got);
    BOOST_TEST((found == expected));
    BOOST_TEST(d.read(f, size) == "");
    BOOST_TEST(d.read(f, size + 1000) == "");
}

BOOST_AUTO_TEST_CASE(a_directory_has_the_names_that_it_was_given) {
    disk d;
    BOOST_TEST(!d.files.make_directory(d.path("one/two//three/")));
    BOOST_TEST(!d.files.make_directory(d.path("one/two")));
    d.make("a", "first");
    d.make("b", "second");
    BOOST_TEST(d.names() == (name_list{"a", "b", "one"}), boost::test_tools::per_element());
    BOOST_TEST(!d.files.rename(d.path("a"), d.path("b")));
    BOOST_TEST(d.read("b") == "first");
    BOOST_TEST(!d.files.rename(d.path("b"), d.path("one/two/three/c")));
    BOOST_TEST(d.read("one/two/three/c") == "first");
    BOOST_TEST(!d.files.remove(d.path("one/two/three/c")));
    BOOST_TEST(!d.files.sync_directory(d.path("one")));
    BOOST_TEST(d.names() == (name_list{"one"}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(what_cannot_be_is_refused_by_its_path) {
    disk d;
    d.make("file", "bytes");
    BOOST_REQUIRE(!d.files.make_directory(d.path("directory")));
    system_files::file f;
    std::vector<std::string> names;
    auto const says = [&](failure const& bad, errc code, char const* name) {
        BOOST_TEST_INFO(bad.text);
        BOOST_TEST((bad.code == code));
        BOOST_TEST(bad.text.starts_with(d.path(name) + ": "));
    };
    says(d.files.open(d.path("file"), file_mode::create, f), errc::store_io, "file");
    says(d.files.open(d.path("none"), file_mode::read, f), errc::store_io, "none");
    says(d.files.open(d.path("none"), file_mode::update, f), errc::store_io, "none");
    says(d.files.open(d.path("directory"), file_mode::read, f), errc::store_io, "directory");
    says(d.files.open(d.path("directory"), file_mode::update, f), errc::store_io, "directory");
    says(d.files.lock(d.path("directory"), f), errc::store_io, "directory");
    says(d.files.list(d.path("none"), names), errc::store_not_found, "none");
    says(d.files.make_directory(d.path("file/below")), errc::store_io, "file");
    says(d.files.rename(d.path("none"), d.path("to")), errc::store_io, "to");
    says(d.files.remove(d.path("none")), errc::store_io, "none");
    BOOST_TEST(d.read("file") == "bytes");
}

BOOST_AUTO_TEST_CASE(an_open_file_stays_what_it_is_while_its_name_changes) {
    disk d;
    d.make("a", "first");
    d.make("b", "second");
    system_files::file first;
    system_files::file second;
    BOOST_REQUIRE(!d.files.open(d.path("a"), file_mode::update, first));
    BOOST_REQUIRE(!d.files.open(d.path("b"), file_mode::read, second));
    BOOST_TEST(!d.files.rename(d.path("a"), d.path("c")));
    BOOST_TEST(d.read("c") == "first");
    d.write(first, 5, bytes_of(" more"));
    BOOST_TEST(d.read("c") == "first more");
    // A new file takes the name of the one that was removed, and both have their own bytes.
    BOOST_TEST(!d.files.remove(d.path("b")));
    BOOST_TEST(d.names() == (name_list{"c"}), boost::test_tools::per_element());
    d.make("b", "new");
    BOOST_TEST(d.read(second) == "second");
    BOOST_TEST(d.read("b") == "new");
    second = {};
    BOOST_TEST(d.names() == (name_list{"b", "c"}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_file_is_replaced_while_others_read_it) {
    disk d;
    d.make("old", "old");
    d.make("new", "new");
    system_files::file old;
    BOOST_REQUIRE(!d.files.open(d.path("old"), file_mode::read, old));
    BOOST_TEST(!d.files.rename(d.path("new"), d.path("old")));
    BOOST_TEST(d.read(old) == "old");
    BOOST_TEST(d.read("old") == "new");
    BOOST_TEST(d.names() == (name_list{"old"}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(paths_may_be_long_and_have_any_characters) {
    disk d;
    std::string deep = "Zähler/счётчик/计数器/🐘";
    for (int i = 0; i < 5; ++i) deep += "/" + std::string(100, static_cast<char>('a' + i));
    BOOST_REQUIRE(!d.files.make_directory(d.path(deep)));
    BOOST_TEST(!d.files.sync_directory(d.path(deep)));
    d.make(deep + "/é", "bytes");
    BOOST_TEST(!d.files.rename(d.path(deep + "/é"), d.path(deep + "/ü 1")));
    std::vector<std::string> names;
    BOOST_TEST(!d.files.list(d.path(deep), names));
    BOOST_TEST(names == (name_list{"ü 1"}), boost::test_tools::per_element());
    BOOST_TEST(d.read(deep + "/ü 1") == "bytes");
    BOOST_TEST(!d.files.remove(d.path(deep + "/ü 1")));
}

BOOST_AUTO_TEST_CASE(a_lock_holds_until_its_file_is_closed) {
    disk d;
    system_files::file first;
    system_files::file second;
    BOOST_REQUIRE(!d.files.lock(d.path("lock"), first));
    auto const bad = d.files.lock(d.path("lock"), second);
    BOOST_TEST((bad.code == errc::store_locked));
    BOOST_TEST(bad.text.starts_with(d.path("lock") + ": lock held by process "));
    // The lock is that of the file, and not of its name.
    BOOST_TEST(!d.files.remove(d.path("lock")));
    BOOST_TEST(!d.files.lock(d.path("lock"), second));
    first = {};
    BOOST_TEST((d.files.lock(d.path("lock"), first).code == errc::store_locked));
    second = {};
    BOOST_TEST(!d.files.lock(d.path("lock"), first));
}

BOOST_AUTO_TEST_SUITE_END()
