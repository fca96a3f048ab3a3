// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <quorate/service/detail/port/access.hpp>
#include <string>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(service_port_access)

using namespace quorate::service;

namespace {

std::string const token = "0123456789abcdef0123456789abcdef";
std::string const clean =
    "# operators\nada admin token " + token + "\nbob read certificate Bob B\n";

std::string error_of(std::string const& text) {
    access_list list;
    auto const bad = parse_access("file", text, list);
    BOOST_TEST(bad.text.find(token.substr(0, 8)) == std::string::npos, bad.text);
    return bad.text;
}

struct access_file {
    quorate::failure read(std::string const& bytes,
                          std::filesystem::perms mode = std::filesystem::perms::owner_all) {
        std::ofstream{path, std::ios::binary} << bytes;
        std::filesystem::permissions(path, mode);
        return read_access(path, list);
    }
    wal_test::temporary_directory directory;
    std::string path = directory.path() + "/access";
    access_list list;
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_file_means_the_same_however_it_was_saved) {
    auto const replaced = [](std::string text, char from, std::string const& to) {
        for (auto at = text.find(from); at != std::string::npos;
             at = text.find(from, at + to.size()))
            text.replace(at, 1, to);
        return text;
    };
    std::string utf16 = "\xFF\xFE";
    for (char const c : replaced(clean, '\n', "\r\n")) utf16.append({c, '\0'});
    for (auto const& saved :
         {clean, "\xEF\xBB\xBF" + clean.substr(clean.find("ada")), utf16,
          replaced(clean, '\n', "\r\n"), replaced(clean, '\n', "\r"),
          replaced(clean, '\n', " \t# note\n\n"), replaced(clean, ' ', "\t"),
          replaced(clean, ' ', "\xC2\xA0"), replaced(clean, '\n', "\xE2\x80\x8B\n"), clean + "\x1A",
          clean + clean, clean.substr(0, clean.size() - 1)}) {
        access_file f;
        BOOST_TEST(f.read(saved).text == "", saved);
        std::vector<access_entry> const expected{{"ada", right::admin, true, token},
                                                 {"bob", right::read, false, "Bob B"}};
        BOOST_TEST(std::ranges::equal(f.list.entries(), expected), saved);
    }
}

BOOST_AUTO_TEST_CASE(a_file_with_a_mistake_still_revokes) {
    auto const kept_after = [](std::string const& text) {
        access_list list;
        BOOST_REQUIRE(!parse_access("file", clean, list));
        list.revoke_missing(text);
        std::string kept;
        for (auto const& e : list.entries()) kept += e.name + " " + to_string(e.may) + ";";
        return kept;
    };
    BOOST_TEST(kept_after(clean + "cy wirte token x\n") == "ada admin;bob read;");
    BOOST_TEST(kept_after("# ada admin token " + token + "\n") == "");
    BOOST_TEST(kept_after("ada admni token " + token + "\nbob read certificate Bob\n") ==
               "ada admin;");
    BOOST_TEST(kept_after("ada read token " + token + "\nbob admin certificate Bob B\nx\n") ==
               "ada read;bob read;");
}

BOOST_AUTO_TEST_CASE(a_wrong_line_is_named_and_its_token_is_not_repeated) {
    auto const names = [](std::string const& line, char const* part) {
        auto const text = error_of("\n" + line);
        BOOST_TEST((text.starts_with("file, line 2: ") && text.find(part) != std::string::npos),
                   text);
    };
    names("ada admin " + token, "expected NAME RIGHT token");
    names("ada " + token + " token admin", "must be a right");
    names("ada admin token short", "32 to 256");
    names("ada admin token " + token + " old", "one word");
    names("ada admin token \"" + token + "\"", "quote");
    names("ada admin token " + token + "\xE2\x80\x93", "an en dash");
    names("bob admin certificate \"Bob B\"", "quote");
    BOOST_TEST(
        error_of(clean + "eve read token " + token).starts_with("file, line 4: an earlier line"));
    BOOST_TEST(error_of("# nobody\n").starts_with("file lists no users"));
}

#ifndef _WIN32
// (rule: secrets-are-private)
BOOST_AUTO_TEST_CASE(a_file_that_other_users_can_read_is_refused) {
    using std::filesystem::perms;
    access_file f;
    BOOST_TEST(f.read(clean, perms::owner_all | perms::others_read).text.find("chmod 600") !=
               std::string::npos);
    BOOST_TEST(f.list.entries().empty());
    BOOST_TEST(!f.read(clean, perms::owner_all | perms::group_read));
    BOOST_TEST((f.read("broken").code == quorate::errc::option_invalid));
    BOOST_TEST(f.list.entries().size() == 2U);  // as before
}
#endif

BOOST_AUTO_TEST_CASE(each_bit_and_the_length_of_a_secret_count) {
    using quorate::service::equals_secret;
    for (std::string secret; secret.size() <= 25; secret += 'a') {
        BOOST_TEST(equals_secret(std::string{secret}, secret));
        BOOST_TEST(!equals_secret(secret + 'a', secret));
        BOOST_TEST(!equals_secret(secret, secret + 'a'));
        for (std::size_t bit = 0; bit < 8 * secret.size(); ++bit) {
            auto given = secret;
            given[bit / 8] = static_cast<char>(given[bit / 8] ^ 1 << bit % 8);
            BOOST_REQUIRE(!equals_secret(given, secret));
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
