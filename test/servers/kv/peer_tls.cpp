// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <signal.h>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/transports/tls_credentials.hpp>
#include <string>
#include <support/authority.hpp>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_peer_tls)

namespace {

using namespace process;

std::string option(quorate::transports::tls_files const& f) {
    return f.certificate + "," + f.key + "," + f.authorities;
}

/// Three servers. Each of them has a certificate of its own, in the files of one authority.
struct secure_cluster {
    tls_test::authority ca;
    cluster nodes{3};

    secure_cluster() {
        for (std::uint64_t id = 1; id <= 3; ++id) start(id, id);
        BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() != 0; }), nodes.logs());
    }
    /// With the certificate of node `named`, which is valid for so many days.
    void start(std::uint64_t id, std::uint64_t named, int days = 90) {
        nodes.options = {"--peer-tls", option(ca.of_node(named, days))};
        nodes.start(id);
    }
};

}  // namespace

// Z111: nobody takes a new connection from it.
BOOST_AUTO_TEST_CASE(a_leader_whose_certificate_expires_hands_over_until_it_has_another_one) {
    secure_cluster c;
    auto const old = c.nodes.leader();
    auto const name = "node-" + std::to_string(old);
    c.ca.let_expire(name, 3);
    c.nodes[old].signal(SIGHUP);
    BOOST_TEST(eventually([&] { return c.nodes.leader() != old && c.nodes.leader() != 0; }),
               c.nodes.logs());
    auto const warning = [&] { return c.nodes.field(old, "certificate_warning"); };
    BOOST_TEST(warning().find(name) != std::string::npos, warning());
    auto const set = c.nodes.connect(old).call({"SET", "key", "value"});
    BOOST_TEST((set && set->text == "OK"));
    c.ca.of_node(old);
    c.nodes[old].signal(SIGHUP);
    BOOST_TEST(eventually([&] { return warning().empty(); }), c.nodes.logs());
}

BOOST_AUTO_TEST_CASE(servers_start_after_the_night_in_which_all_certificates_have_expired) {
    secure_cluster c;
    for (std::size_t id = 1; id <= 3; ++id) c.nodes[id].kill();
    for (std::size_t id = 1; id <= 3; ++id) c.start(id, id, -1);
    for (std::size_t id = 1; id <= 3; ++id)
        BOOST_TEST(eventually([&] {
                       auto const warning = c.nodes.field(id, "certificate_warning");
                       return warning.find("has expired") != std::string::npos;
                   }),
                   c.nodes.logs());
    for (std::size_t id = 1; id <= 3; ++id) {
        c.ca.of_node(id);
        c.nodes[id].signal(SIGHUP);
    }
    BOOST_TEST(eventually([&] { return c.nodes.leader() != 0; }), c.nodes.logs());
}

// The clock of the authority is ahead. Nobody sends another SIGHUP when its certificates are valid.
BOOST_AUTO_TEST_CASE(certificates_that_are_not_valid_yet_are_used_in_time) {
    secure_cluster c;
    auto const expires = [&](std::size_t id) { return c.nodes.field(id, "certificate_expires"); };
    auto const old = expires(1);
    c.ca.of_node(1, 200);
    c.ca.let_begin("node-1", 3);
    c.nodes[1].signal(SIGHUP);
    auto const says = [&](char const* what) {
        return eventually([&] {
            return c.nodes.field(1, "certificate_warning").find(what) != std::string::npos;
        });
    };
    BOOST_TEST(says("once it becomes valid"));
    BOOST_TEST(expires(1) == old);
    BOOST_TEST(eventually([&] { return expires(1) != old; }), c.nodes.logs());

    for (std::size_t id = 1; id <= 3; ++id) c.nodes[id].kill();
    for (std::size_t id = 1; id <= 3; ++id) {
        auto const files = c.ca.of_node(id);
        c.ca.let_begin("node-" + std::to_string(id), 4);
        c.nodes.options = {"--peer-tls", option(files)};
        c.nodes.start(id);
    }
    BOOST_TEST(says("is not valid before"));
    BOOST_TEST(eventually([&] { return c.nodes.leader() != 0; }), c.nodes.logs());
}

// Z113: an operator who looks at either of the two sees the certificate and the reason.
BOOST_AUTO_TEST_CASE(a_refusal_is_told_on_both_sides_by_certificate_and_reason) {
    secure_cluster c;
    auto const leader = c.nodes.leader();
    auto const wrong = leader == 3 ? std::size_t{2} : std::size_t{3};
    auto const third = leader == 1 ? std::size_t{2} : std::size_t{1};
    // Before it has stored an entry, a node calls nobody, and so nobody tells it the reason. Its
    // commit index may be ahead of its disk, but a write without the third node needs that disk.
    c.nodes[third].signal(SIGSTOP);
    BOOST_REQUIRE(eventually([&] {
        auto const set = c.nodes.connect(wrong).call({"SET", "key", "value"});
        return set && set->text == "OK";
    }));
    c.nodes[third].signal(SIGCONT);
    c.nodes[wrong].kill();
    c.start(wrong, 1);
    for (auto const id : {wrong, std::size_t{1}})
        BOOST_TEST(eventually([&] {
                       auto const note = c.nodes.field(id, "note");
                       return note.find("quorate://any/1") != std::string::npos &&
                              note.find("does not name node") != std::string::npos;
                   }),
                   c.nodes.logs());
}

BOOST_AUTO_TEST_SUITE_END()
