// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: certificates-name-nodes)
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdlib>
#include <optional>
#include <quorate/transports/detail/tls_session.hpp>
#include <span>
#include <string>
#include <support/authority.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(transports_tls_session)

using namespace quorate;
using namespace quorate::transports;
using tls_test::authority;

namespace {

/// Also what `load` refuses, as somebody may come with it all the same.
tls_identity take(tls_files const& f) {
    tls_identity own;
    own.context.reset(SSL_CTX_new(TLS_method()));
    auto const why = tls_detail::read_files(f, *own.context);
    BOOST_REQUIRE_MESSAGE(!why, why.text);
    tls_detail::set_rules(f, *own.context);
    own.text = describe(*SSL_CTX_get0_certificate(own.context.get()));
    return own;
}

/// Whoever trusts that authority, and has nothing from it.
tls_identity without_certificate(authority const& a) {
    tls_identity own;
    own.context.reset(SSL_CTX_new(TLS_method()));
    SSL_CTX_load_verify_file(own.context.get(), a.path("authority.crt").c_str());
    return own;
}

/// Node 1 dials node 2.
struct pair {
    tls_identity one;
    tls_identity two;
    tls_session dialler{one, &names_node, {{2}, {}}};
    tls_session listener{two, &names_node};

    pair(tls_files const& a, tls_files const& b) : one{take(a)}, two{take(b)} {}

    /// What `from` has to say comes to `to`, and this is its plain text.
    static std::string carry(tls_session& from, tls_session& to) {
        auto const bytes = std::exchange(from.output(), {});
        std::string text(bytes.size() + 1, '\0');
        to.receive(bytes);
        if (to.shake_hands()) text.resize(to.read(std::as_writable_bytes(std::span{text})));
        else text.clear();
        return text;
    }
    /// Whether both are content.
    bool shake_hands() {
        dialler.shake_hands();
        for (int i = 0; i < 3; ++i) {
            carry(dialler, listener);
            carry(listener, dialler);
        }
        return dialler.shake_hands() && listener.shake_hands();
    }
};

void check_says(failure const& why, std::string const& certificate, std::string const& reason) {
    BOOST_TEST((why.code == errc::certificate_invalid));
    BOOST_TEST(why.text.find(certificate) != std::string::npos, why.text);
    BOOST_TEST(why.text.find(reason) != std::string::npos, why.text);
}

}  // namespace

// A node may be a static object. The memory of what ended before it has got other bytes by then.
BOOST_AUTO_TEST_CASE(a_connection_may_be_the_last_thing_that_ends) {
    static struct {
        std::optional<tls_session> session;
        std::vector<std::string> others;
        void end() {
            for (std::size_t size = 16; size < 512; ++size) others.emplace_back(size, 'x');
            session.reset();
        }
    } last;
    authority const a;
    auto const own = take(a.of_node(1));
    auto const child = ::fork();
    if (child == 0) {
        std::atexit([] { last.end(); });
        last.session.emplace(own, &names_node);
        std::exit(0);
    }
    int status = -1;
    ::waitpid(child, &status, 0);
    BOOST_TEST(status == 0);
}

BOOST_AUTO_TEST_CASE(two_nodes_of_one_authority_understand_each_other) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    BOOST_REQUIRE(p.shake_hands());
    BOOST_TEST(!p.listener.vouch({{1}, {}}));
    check_says(p.listener.vouch({{3}, {}}), "quorate://any/1", "does not name node 3");
    std::string const text(100'000, 'x');
    for (int i = 0; i < 3; ++i) {
        p.dialler.write(std::as_bytes(std::span{text}));
        p.dialler.finish_record();
        // Whole records: 100,000 bytes need seven.
        BOOST_TEST(p.dialler.output().size() <= text.size() + std::size_t{7} * 22 + 32);
        BOOST_TEST((pair::carry(p.dialler, p.listener) == text));
        p.dialler.renew_key();
    }
}

BOOST_AUTO_TEST_CASE(small_parts_share_a_record) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    BOOST_REQUIRE(p.shake_hands());
    std::string const part(100, 'x');
    for (int i = 0; i < 100; ++i) p.dialler.write(std::as_bytes(std::span{part}));
    p.dialler.finish_record();
    BOOST_TEST(p.dialler.output().size() == 100U * 100U + 22U);
    BOOST_TEST(pair::carry(p.dialler, p.listener).size() == 100U * 100U);
}

// Z113: both sides can say whose certificate it was, and why.
BOOST_AUTO_TEST_CASE(who_has_no_valid_certificate_is_refused_and_both_sides_know_why) {
    authority const a;
    authority const other;
    auto const good = a.of_node(1);
    auto const listener = a.of_node(2);

    pair expired{a.of_node(7, -1), listener};
    BOOST_TEST(!expired.shake_hands());
    check_says(expired.listener.why(), "node-7", "certificate has expired");
    check_says(expired.dialler.why(), "node-7", "certificate expired");

    auto stranger = other.of_node(7);
    stranger.authorities = good.authorities;
    pair foreign{stranger, listener};
    BOOST_TEST(!foreign.shake_hands());
    check_says(foreign.listener.why(), "node-7", "unable to get local issuer certificate");
    check_says(foreign.dialler.why(), "node-7", "unknown CA");

    pair wrong{good, a.of_node(3)};
    BOOST_TEST(!wrong.shake_hands());
    check_says(wrong.dialler.why(), "quorate://any/3", "does not name node 2");
    check_says(wrong.listener.why(), "quorate://any/3", "bad certificate");
}

BOOST_AUTO_TEST_CASE(who_shows_no_certificate_is_refused) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    auto const own = without_certificate(a);
    tls_session nobody{own, &names_node, {{2}, {}}};
    nobody.shake_hands();
    for (int i = 0; i < 3; ++i) {
        pair::carry(nobody, p.listener);
        pair::carry(p.listener, nobody);
    }
    BOOST_TEST(p.listener.is_over());
    BOOST_TEST(p.listener.why().text.find("did not return a certificate") != std::string::npos,
               p.listener.why().text);
}

// One such hello would cost this side twenty milliseconds, and its sender nothing.
BOOST_AUTO_TEST_CASE(a_caller_cannot_choose_an_expensive_way_to_agree_on_a_key) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    BOOST_REQUIRE(SSL_CTX_set1_groups_list(p.one.context.get(), "ffdhe8192:P-521") == 1);
    tls_session stranger{p.one, &names_node, {{2}, {}}};
    stranger.shake_hands();
    pair::carry(stranger, p.listener);
    BOOST_TEST(p.listener.is_over());
    pair::carry(p.listener, stranger);
    check_says(stranger.why(), "rejected this node, whose", "handshake failure");
}

// Each new key costs this side fifty microseconds, and the other one hardly anything.
// (rule: strangers-cost-little)
BOOST_AUTO_TEST_CASE(who_asks_for_new_keys_again_and_again_is_cut_off) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    BOOST_REQUIRE(p.shake_hands());
    int count = 0;
    for (; count < 1000 && !p.listener.is_over(); ++count) {
        p.dialler.renew_key();
        p.dialler.write(std::as_bytes(std::span{"x", 1}));
        p.dialler.finish_record();
        pair::carry(p.dialler, p.listener);
    }
    BOOST_TEST(count > 32);  // one who sends much for long needs some
    BOOST_TEST(count < 100);
}

// While one authority replaces another, both count. Then the old one is taken out.
BOOST_AUTO_TEST_CASE(an_authority_that_was_removed_counts_no_more_for_open_connections) {
    authority const old;
    authority const fresh;
    auto both = old.of_node(2);
    tls_test::copy_file(fresh.of_node(2).authorities, both.authorities, true);
    auto one = old.of_node(1);
    pair p{one, both};
    BOOST_REQUIRE(p.shake_hands());
    BOOST_TEST(!p.listener.recheck(take(both)));
    check_says(p.listener.recheck(take(fresh.of_node(2))), "node-1", "self-signed certificate in");
}

BOOST_AUTO_TEST_CASE(clients_that_are_no_nodes_need_a_certificate_if_there_are_authorities) {
    authority const a;
    auto files = a.of_node(2);
    auto const nobody = without_certificate(a);
    files.mutual = false;
    for (bool const are_there : {true, false}) {
        if (!are_there) files.authorities.clear();
        auto const own = take(files);
        tls_session server{own};
        tls_session client{nobody, &names_node, {{2}, {}}};
        // In the middle of a handshake, authorities may be others than those that it began with.
        BOOST_TEST(bool{server.recheck(own)} == are_there);
        client.shake_hands();
        for (int i = 0; i < 3; ++i) {
            pair::carry(client, server);
            pair::carry(server, client);
        }
        BOOST_TEST(server.is_over() == are_there);
        BOOST_TEST(server.is_open() != are_there);
        if (are_there) continue;
        BOOST_TEST(!server.recheck(own));
        server.seal(std::as_bytes(std::span{"hello", 5}));
        server.end();
        BOOST_TEST(pair::carry(server, client) == "hello");
        BOOST_TEST(client.is_over());
    }
}

// RFC 8446, 6.1: only the direction of the one who says so is closed.
BOOST_AUTO_TEST_CASE(who_has_said_that_nothing_more_comes_still_gets_an_answer) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    BOOST_REQUIRE(p.shake_hands());
    p.dialler.seal(std::as_bytes(std::span{"hello", 5}));
    p.dialler.end();
    BOOST_TEST(pair::carry(p.dialler, p.listener) == "hello");
    BOOST_TEST(p.listener.is_over());
    BOOST_TEST(p.listener.may_write());
    p.listener.seal(std::as_bytes(std::span{"good bye", 8}));
    p.listener.end();
    BOOST_TEST(!p.listener.may_write());
    BOOST_TEST(pair::carry(p.listener, p.dialler) == "good bye");
    BOOST_TEST(p.dialler.is_over());
    BOOST_TEST(!p.dialler.why(), p.dialler.why().text);
    p.listener.end();
    BOOST_TEST(p.listener.output().empty());
}

// An OpenSSL for FIPS may lack X25519. Then the others are still the only ones.
BOOST_AUTO_TEST_CASE(a_way_to_agree_on_a_key_that_is_not_known_does_not_allow_all_others) {
    authority const a;
    pair p{a.of_node(1), a.of_node(2)};
    auto& context = *p.two.context;
    BOOST_TEST(!tls_detail::allow_only(std::array{"none"}, context));
    BOOST_REQUIRE(tls_detail::allow_only(std::array{"none", "P-256"}, context));
    tls_session listener{p.two, &names_node};
    BOOST_REQUIRE(SSL_CTX_set1_groups_list(p.one.context.get(), "ffdhe8192:P-521") == 1);
    tls_session stranger{p.one, &names_node, {{2}, {}}};
    stranger.shake_hands();
    pair::carry(stranger, listener);
    BOOST_TEST(listener.is_over());
}

BOOST_AUTO_TEST_CASE(a_certificate_names_nodes_of_one_cluster_or_of_any) {
    authority const a;
    cluster_id const here{1, 2};
    auto const names = [&](std::string const& uri, peer_claim const& claim) {
        auto const own = take(a.make("x", "URI:" + uri));
        return names_node(*SSL_CTX_get0_certificate(own.context.get()), claim);
    };
    BOOST_TEST(names("quorate://any/7", {{7}, here}));
    BOOST_TEST(!names("quorate://any/17", {{7}, here}));
    BOOST_TEST(!names("quorate://any/7/7", {{7}, here}));
    BOOST_TEST(!names("quorate://7", {{7}, {}}));
    BOOST_TEST(!names("https://any/7", {{7}, here}));
    BOOST_TEST(names("quorate://" + to_text(here) + "/7", {{7}, here}));
    BOOST_TEST(names("quorate://" + to_text(here) + "/7", {{7}, {}}));
    BOOST_TEST(!names("quorate://" + to_text(here) + "/7", {{7}, {2, 2}}));
    BOOST_TEST(names("https://a,URI:quorate://any/6,URI:quorate://any/7", {{7}, here}));
}

BOOST_AUTO_TEST_CASE(a_client_accepts_only_a_certificate_that_names_its_host) {
    authority const a;
    auto const named = a.make("common.test", "DNS:stock.test,IP:fe80::1");
    auto const client_identity = without_certificate(a);
    auto const accepts = [&](tls_files files, std::string const& host) {
        files.mutual = false;
        files.authorities.clear();
        auto const server_identity = take(files);
        tls_session server{server_identity};
        tls_session client{client_identity, host};
        client.shake_hands();
        for (int i = 0; i < 3; ++i) {
            pair::carry(client, server);
            pair::carry(server, client);
        }
        return client.is_open();
    };
    for (auto const* host : {"stock.test", "stock.test.", "fe80::1", "fe80::1%eth0"})
        BOOST_TEST(accepts(named, host), host);
    for (auto const* host : {"common.test", "stock.test..", "stock.test%1", ".test", ".", ""})
        BOOST_TEST(!accepts(named, host), host);

    auto const files = a.make("stock.test", "URI:quorate://any/9");
    BOOST_TEST(!accepts(files, "stock.test"));
    a.openssl("req -new -key stock.test.key -subj /CN=stock.test -out plain.csr");
    a.openssl("x509 -req -in plain.csr -CA authority.crt -CAkey authority.key -out stock.test.crt");
    BOOST_TEST(accepts(files, "stock.test"));  // it has no alternative names now
    BOOST_TEST(!accepts(files, "other.test"));
}

BOOST_AUTO_TEST_SUITE_END()
