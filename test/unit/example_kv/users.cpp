// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <memory>
#include <programs/kv/password_hash.hpp>
#include <programs/kv/users/login_queue.hpp>
#include <programs/kv/users/users.hpp>
#include <programs/kv/users/users_file.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_users)

namespace {

std::string load(kv::login_queue& logins) {
    auto error = logins.read_file();
    if (error.empty()) logins.use_file();
    return error;
}

/// Cheap hashes: what a slow one costs is not the point here.
std::string line(std::string const& name, std::string const& may, std::string const& password) {
    return name + " " + may + " " + kv::hash_password(password, "$6$", 1000) + "\n";
}

struct users_file {
    wal_test::temporary_directory directory;
    std::string path = directory.path() + "/users";
    void write(std::string const& text) const {
        std::ofstream{path} << text;
        std::filesystem::permissions(
            path, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
    }
    std::string error() const {
        std::vector<kv::user> users;
        auto const text = kv::read_users(path, users);
        return text.substr(std::min(text.size(), path.size()));
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_hash_is_slow_and_salted_and_knows_its_password_only) {
    auto const hash = kv::hash_password("secret");
    BOOST_TEST(hash.starts_with("$y$"));
    BOOST_TEST(kv::is_password_hash(hash));
    BOOST_TEST(kv::is_password("secret", hash));
    BOOST_TEST(!kv::is_password("Secret", hash));
    BOOST_TEST(!kv::is_password("", hash));
    BOOST_TEST(kv::hash_password("secret") != hash);
    // crypt(3) would end at the zero byte.
    BOOST_TEST(!kv::is_password(std::string("secret\0x", 8), hash));
    BOOST_TEST(kv::hash_password(std::string(4096, 'x')) == "");
    BOOST_TEST(!kv::is_password(std::string(4096, 'x'), hash));
}

BOOST_FIXTURE_TEST_CASE(a_file_is_refused_with_the_reason, users_file) {
    BOOST_TEST(error() == " is not a file: No such file or directory");
    write("# nobody\n\n");
    BOOST_TEST(error() ==
               " names no user, so nobody could log in: add a line that kv_ctl user prints");
    auto const good = line("a", "admin", "x");
    write(good + "b admin\n");
    BOOST_TEST(error() ==
               ", line 2: expected a name, a right and a hash; kv_ctl user prints such a line");
    write("a all $6$x$y\n");
    BOOST_TEST(error() == ", line 1: 'all' is not a right: use read, write or admin");
    write("a admin secret\n");
    std::string const no_hash =
        ", line 1: the password hash is incomplete or unknown to crypt(5); kv_ctl user prints a "
        "line";
    BOOST_TEST(error() == no_hash);
    for (std::size_t lost : {2U, 3U, 40U}) {
        write(good.substr(0, good.size() - lost));
        BOOST_TEST(error() == no_hash);
    }
    write(good + line("a", "read", "x"));
    BOOST_TEST(error() ==
               ", line 2: 'a' has another right in an earlier line: use the same in all");
    std::string many;
    for (int i = 0; i < 9; ++i) many += line("a", "admin", std::to_string(i));
    write(many);
    BOOST_TEST(error() ==
               ", line 9: 'a' has more than 8 passwords: remove those that are no longer used");
    write(good + good);
    BOOST_TEST(error() == "");
}

// Kubernetes gives a server that is not root its secrets as root:GROUP 0440.
BOOST_FIXTURE_TEST_CASE(the_group_may_read_the_file_and_nobody_else_may, users_file) {
    using std::filesystem::perms;
    write(line("a", "admin", "x"));
    for (auto const& [more, is_taken] : {std::pair{perms::group_read, true},
                                         {perms::group_read | perms::group_write, true},
                                         {perms::others_read, false},
                                         {perms::others_write, false}}) {
        std::filesystem::permissions(path, perms::owner_read | more);
        BOOST_TEST(error().empty() == is_taken);
        BOOST_TEST((is_taken || error().find("chmod 600") != std::string::npos));
    }
}

// Whoever moves to kv from another server brings the hashes along. Not all can be guessed slowly.
BOOST_AUTO_TEST_CASE(older_hashes_are_taken_and_named) {
    std::vector<kv::user> users;
    for (auto const* const method : {"$1$", "$5$", "$6$", "$2b$", "$7$", "$y$", ""}) {
        auto const hash = *method ? kv::hash_password("x", method) : kv::hash_with("x", "ab");
        BOOST_TEST(kv::is_password_hash(hash), hash);
        BOOST_TEST(!kv::is_password_hash(hash.substr(0, hash.size() - 1)), hash);
        BOOST_TEST(kv::is_password("x", hash), hash);
        users.push_back({*method ? method : "DES", kv::right::read, hash});
    }
    BOOST_TEST(kv::warn_of_old_hashes(users).find(": $1$, $5$, DES; ") != std::string::npos);
    users = {users[2]};
    BOOST_TEST(kv::warn_of_old_hashes(users) == "");
}

namespace {

/// Clients who log in, and how each attempt ended: with the user's name, or with "no".
struct clients : users_file {
    std::weak_ptr<kv::login_queue::attempt> begin(std::string const& name,
                                                  std::string const& password,
                                                  char const* from = "10.0.0.1") {
        return logins.check(name, password, boost::asio::ip::make_address(from),
                            [this](std::shared_ptr<kv::account const> const& who) {
                                ends += (ends.empty() ? "" : " ") + (who ? who->who.name : "no");
                                last = who;
                                --waited_for;
                            });
    }
    std::string ends_of(int attempts) {
        auto const work = boost::asio::make_work_guard(network);
        network.restart();
        for (waited_for += attempts; waited_for > 0;) network.run_one();
        return std::exchange(ends, {});
    }

    boost::asio::io_context network;
    kv::login_queue logins{network, path};
    std::string ends;
    std::shared_ptr<kv::account const> last;
    int waited_for = 0;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(who_knows_the_password_is_let_in_again_and_again, clients) {
    write(line("a", "read", "x") + line("b", "write", "y"));
    BOOST_REQUIRE(load(logins) == "");
    for (int round = 0; round < 2; ++round) {
        begin("a", "x");
        BOOST_TEST(ends_of(1) == "a");
        begin("a", "y");
        begin("c", "x");
        BOOST_TEST(ends_of(2) == "no no");
    }
    BOOST_TEST(logins.refused() == 4U);
}

// Otherwise a new password locks out all clients until each of them has it.
BOOST_FIXTURE_TEST_CASE(an_old_and_a_new_password_count_while_both_are_there, clients) {
    auto const fresh = line("a", "read", "new");
    write(line("a", "read", "old") + fresh);
    BOOST_REQUIRE(load(logins) == "");
    for (int round = 0; round < 2; ++round) {
        begin("a", "new");
        begin("a", "old");
        begin("a", "none");
        BOOST_TEST(ends_of(3) == "a a no");
    }
    begin("a", "old");
    ends_of(1);
    auto const late = last;
    begin("a", "new");
    ends_of(1);
    write(fresh);
    BOOST_REQUIRE(load(logins) == "");
    BOOST_TEST(!logins.has(late));
    BOOST_TEST(logins.has(last));
    begin("a", "old");
    BOOST_TEST(ends_of(1) == "no");
}

BOOST_FIXTURE_TEST_CASE(machines_take_turns, clients) {
    write(line("a", "read", "x") + line("b", "read", "x") + line("c", "read", "x") +
          line("d", "read", "x"));
    BOOST_REQUIRE(load(logins) == "");
    begin("a", "x");
    auto const gone = begin("b", "x");
    begin("c", "x");
    begin("d", "x", "10.0.0.2");
    gone.lock()->is_gone = true;
    BOOST_TEST(ends_of(3) == "a d c");
    // Who was there before waits for no hash: the answer is there at once.
    begin("a", "x", "10.0.0.2");
    network.restart();
    network.poll();
    BOOST_TEST(ends == "a");
}

// Whoever guesses need not wait for the answer "no", since a right password is answered at once.
BOOST_FIXTURE_TEST_CASE(who_guesses_much_waits_for_hashes_again, clients) {
    write(line("a", "read", "x") + line("b", "read", "x"));
    BOOST_REQUIRE(load(logins) == "");
    begin("a", "x");
    begin("b", "x");
    BOOST_TEST(ends_of(2) == "a b");
    for (int i = 0; i < 200; ++i) begin("a", "guess " + std::to_string(i));
    begin("a", "x");  // waits for a hundred hashes
    begin("b", "x", "10.0.0.2");
    auto const order = ends_of(202);
    BOOST_TEST(order.starts_with("b "), order);
}

// They took turns with each other only.
BOOST_FIXTURE_TEST_CASE(two_machines_that_flood_it_do_not_keep_out_a_third_one, clients) {
    write(line("a", "read", "x") + line("b", "read", "x"));
    BOOST_REQUIRE(load(logins) == "");
    for (int i = 0; i < 5; ++i)
        for (auto const* const from : {"10.0.0.1", "2001:db8::1", "2001:db8::2"})
            begin("a", "x", from);
    begin("b", "x", "10.0.0.2");
    auto const order = ends_of(16);
    BOOST_TEST(order.starts_with("a a a b "), order);
}

BOOST_FIXTURE_TEST_CASE(a_file_is_read_again_and_a_bad_one_changes_nothing, clients) {
    auto const a = line("a", "read", "x");
    write(a + line("b", "read", "x"));
    BOOST_REQUIRE(load(logins) == "");
    begin("a", "x");
    ends_of(1);
    auto const who = last;
    write("broken");
    BOOST_TEST(load(logins) != "");
    BOOST_TEST(logins.has(who));
    write(line("b", "read", "y") + a);
    BOOST_TEST(load(logins) == "");
    BOOST_TEST(logins.has(who));
    write(line("a", "read", "x"));  // the same password with another salt: it may be a new one
    BOOST_TEST(load(logins) == "");
    BOOST_TEST(!logins.has(who));
}

BOOST_FIXTURE_TEST_CASE(a_relative_path_follows_its_link_but_not_the_working_directory,
                        users_file) {
    namespace fs = std::filesystem;
    write(line("a", "read", "x"));
    auto const link = directory.path() + "/link";
    fs::create_symlink(path, link);
    boost::asio::io_context network;
    kv::login_queue logins{network, "link"};
    auto const home = fs::current_path();
    fs::current_path(directory.path());
    auto const at_start = load(logins);
    fs::current_path(home);
    BOOST_TEST(at_start == "");
    BOOST_TEST(load(logins) == "");

    path += ".new";
    write("broken");
    fs::remove(link);
    fs::create_symlink(path, link);
    BOOST_TEST(load(logins).find("line 1") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
