// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sys/stat.h>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <future>
#include <quorate/transports/tls_credentials.hpp>
#include <sstream>
#include <string>
#include <support/authority.hpp>
#include <thread>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(transports_tls_credentials)

using namespace quorate;
using namespace quorate::transports;
using namespace std::chrono_literals;
using tls_test::authority;

namespace {

/// Whether these files are refused for that reason, and the report names the file.
void check_refused(tls_files const& f, std::string const& file, std::string const& reason) {
    tls_credentials c{f};
    auto const why = c.load();
    BOOST_TEST((why.code == errc::certificate_invalid));
    BOOST_TEST(why.text.find(file) != std::string::npos, why.text);
    BOOST_TEST(why.text.find(reason) != std::string::npos, why.text);
    BOOST_TEST(!c.now().context);
}

/// A certificate for a key of that kind, of that authority.
void make_with_key(authority const& a, std::string const& name, std::string const& kind,
                   std::string const& by = "authority") {
    auto const hash = kind.ends_with("-sha1") ? std::string{"-sha1"} : std::string{};
    a.openssl("req -new -newkey " + kind.substr(0, kind.find(" -sha1")) +
              " -noenc -subj /CN=" + name + " -keyout " + name +
              ".key -out csr -addext subjectAltName=URI:quorate://any/1");
    a.openssl("x509 -req " + hash + " -in csr -copy_extensions copy -CA " + by + ".crt -CAkey " +
              by + ".key -out " + name + ".crt");
    std::filesystem::permissions(a.path(name + ".key"), std::filesystem::perms{0600});
}

}  // namespace

BOOST_AUTO_TEST_CASE(good_files_are_loaded_and_say_when_they_end) {
    authority const a;
    tls_credentials c{a.of_node(1, 30)};
    auto const why = c.load();
    BOOST_TEST(!why, why.text);
    auto const now = c.now();
    BOOST_TEST(static_cast<bool>(now.context));
    auto const left = now.expires - std::chrono::system_clock::now();
    BOOST_TEST((29 * 24h < left && left <= 30 * 24h));
    BOOST_TEST(now.text.starts_with("'CN = node-1' (quorate://any/1; valid until 2"), now.text);
}

// Authorities write the year 9999 if a certificate shall never expire, and some write it for all.
BOOST_AUTO_TEST_CASE(a_certificate_may_last_for_ever) {
    authority const a;
    tls_credentials c{a.of_node(1, 365 * 7900)};
    auto const why = c.load();
    BOOST_TEST(!why, why.text);
    BOOST_TEST(c.now().text.find("valid until 99") != std::string::npos, c.now().text);
}

BOOST_AUTO_TEST_CASE(what_cannot_be_used_is_refused_by_the_name_of_its_file) {
    authority const a;
    auto const good = a.of_node(1);
    auto f = good;
    f.certificate = a.path("missing.crt");
    check_refused(f, "missing.crt", "No such file");
    f = good;
    f.key = a.of_node(2).key;
    check_refused(f, "node-2.key", "key values mismatch");
    f = good;
    f.authorities = a.path("node-1.key");
    check_refused(f, "node-1.key", "no PEM certificate");
    f.authorities.clear();
    check_refused(f, "authorities", "needs a file");
    f = a.of_node(4);
    f.authorities = authority{}.of_node(4).authorities;
    check_refused(f, f.authorities, "No such file");  // that authority is gone
    authority const other;
    f.authorities = other.of_node(4).authorities;
    check_refused(f, "node-4.crt", "unable to get local issuer certificate");
    std::filesystem::permissions(good.key, std::filesystem::perms{0644});
    check_refused(good, "node-1.key", "other users of this host can access it");
}

// After a night in which all have expired, servers must start. But a valid certificate stays.
BOOST_AUTO_TEST_CASE(an_expired_certificate_is_taken_if_there_is_no_better_one) {
    authority const a;
    for (bool const mutual : {true, false}) {
        auto f = a.of_node(1, -1);
        f.mutual = mutual;
        tls_credentials c{f};
        BOOST_TEST(!c.load());
        BOOST_TEST(!c.load());
        BOOST_TEST((c.now().expires < std::chrono::system_clock::now()));
        a.of_node(1);
        BOOST_TEST(!c.load());
        auto const good = c.version();
        a.of_node(1, -1);
        auto const why = c.load().text;
        BOOST_TEST(why.find("node-1.crt") != std::string::npos, why);
        BOOST_TEST(why.find("has expired") != std::string::npos, why);
        BOOST_TEST(c.version() == good);
    }
}

// All kinds that nodes may have, and what a renewal that changes the kind leaves for a moment.
BOOST_AUTO_TEST_CASE(a_certificate_and_a_key_of_another_kind_are_refused) {
    authority const a;
    auto const old = a.of_node(1);
    std::vector<tls_files> all{old};
    for (std::string const kind : {"rsa:2048", "ed25519", "ec -pkeyopt ec_paramgen_curve:P-384"}) {
        auto const name = "node-" + std::to_string(all.size() + 1);
        make_with_key(a, name, kind);
        all.push_back({a.path(name + ".crt"), a.path(name + ".key"), old.authorities});
    }
    for (auto const& one : all)
        for (auto const& other : all) {
            tls_files const f{one.certificate, other.key, old.authorities};
            if (&one != &other)
                check_refused(f, other.key, "use the key that belongs to the certificate in");
            else BOOST_TEST(!tls_credentials{f}.load());
        }
}

BOOST_AUTO_TEST_CASE(a_chain_may_stand_in_its_file_in_any_order) {
    authority const a;
    auto f = a.of_node(1);
    // Another authority between that one and node 2.
    a.openssl(
        "req -new -newkey rsa:2048 -noenc -subj /CN=between -keyout between.key -out csr "
        "-addext basicConstraints=critical,CA:true");
    a.openssl(
        "x509 -req -in csr -copy_extensions copy -CA authority.crt -CAkey authority.key "
        "-out between.crt");
    make_with_key(a, "node-2", "ed25519", "between");
    f.certificate = a.path("chain.pem");
    f.key = a.path("node-2.key");
    for (auto const& order : {"node-2 between", "between node-2", "between between node-2 node-1",
                              "authority between node-2"}) {
        std::ofstream{f.certificate}.close();
        std::istringstream names{order};
        for (std::string name; names >> name;)
            tls_test::copy_file(a.path(name + ".crt"), f.certificate, true);
        tls_credentials c{f};
        auto const why = c.load();
        BOOST_TEST(!why, why.text);
        BOOST_TEST(c.now().text.find("CN = node-2") != std::string::npos, c.now().text);
        // The order in which all versions of TLS want it.
        STACK_OF(X509)* shown = nullptr;
        SSL_CTX_get0_chain_certs(c.now().context.get(), &shown);
        BOOST_REQUIRE(sk_X509_num(shown) >= 1);
        BOOST_TEST(describe(*sk_X509_value(shown, 0)).find("between") != std::string::npos);
        f.mutual = !f.mutual;
    }
}

BOOST_AUTO_TEST_CASE(a_key_with_a_password_is_refused) {
    authority const a;
    auto f = a.of_node(1);
    for (std::string const how : {"pkcs8 -topk8", "ec -aes128"}) {
        a.openssl(how + " -in node-1.key -out secret.key -passout pass:x");
        f.key = a.path("secret.key");
        check_refused(f, "secret.key", "protected by a password");
    }
}

// By the security level of OpenSSL, which all nodes have.
BOOST_AUTO_TEST_CASE(what_every_peer_would_refuse_is_refused_here) {
    authority const a;
    auto const good = a.of_node(1);
    tls_files const f{a.path("weak.crt"), a.path("weak.key"), good.authorities};
    make_with_key(a, "weak", "rsa:1024");
    check_refused(f, "weak.crt", "ee key too small");
    make_with_key(a, "weak", "rsa:2048 -sha1");
    check_refused(f, "weak.crt", "too weak");
    make_with_key(a, "weak", "ec -pkeyopt ec_paramgen_curve:secp256k1");
    check_refused(f, "weak.crt", "weak.crt");
    // The authority, which only the others look at.
    a.openssl("req -x509 -newkey rsa:1024 -noenc -subj /CN=old -keyout old.key -out old.crt");
    make_with_key(a, "weak", "rsa:2048", "old");
    check_refused({f.certificate, f.key, a.path("old.crt")}, "weak.crt", "ca key too small");
    make_with_key(a, "weak", "rsa:2048 -addext extendedKeyUsage=clientAuth");
    check_refused(f, "weak.crt", "purpose");
    check_refused({f.certificate, f.key, "", false}, "weak.crt", "purpose");
}

// The clock of the authority may be ahead.
BOOST_AUTO_TEST_CASE(a_certificate_that_is_not_valid_yet_waits_while_there_is_a_valid_one) {
    authority const a;
    auto f = a.of_node(1, 30);
    for (bool const mutual : {true, false}) {
        f.mutual = mutual;
        a.of_node(1, 30);
        tls_credentials c{f};
        BOOST_REQUIRE(!c.load());
        auto const old = c.now();
        a.of_node(1, 60);
        a.let_begin("node-1", 2);
        auto const why = c.load();
        BOOST_TEST(!why, why.text);
        BOOST_TEST((c.now().expires == old.expires));
        BOOST_TEST(c.now().next.find("node-1") != std::string::npos);
        auto const end = std::chrono::steady_clock::now() + 10s;
        while (c.now().expires == old.expires && std::chrono::steady_clock::now() < end)
            std::this_thread::sleep_for(10ms);
        BOOST_TEST((c.now().expires > old.expires));
        BOOST_TEST((c.now().begins <= std::chrono::system_clock::now()));
        BOOST_TEST(c.now().next.empty());
        BOOST_TEST(c.version() == old.version + 2);
    }
}

// Authorities are taken out when a key was stolen, so they do not wait with the certificate.
BOOST_AUTO_TEST_CASE(authorities_count_at_once_also_if_the_certificate_must_wait) {
    authority const a;
    authority const other;
    auto const f = a.of_node(1);
    auto const with_both = other.of_node(1).authorities;
    tls_test::copy_file(with_both, f.authorities, true);
    tls_credentials c{f};
    BOOST_REQUIRE(!c.load());
    a.let_begin("node-1", 1000);
    BOOST_REQUIRE(!c.load());
    auto const trusted = [&] {
        auto* const all = X509_STORE_get1_all_certs(SSL_CTX_get_cert_store(c.now().context.get()));
        auto const count = sk_X509_num(all);
        sk_X509_pop_free(all, X509_free);
        return count;
    };
    BOOST_TEST(trusted() == 2);
    // The old certificate is none of the other authority's. So there is no valid one.
    tls_test::copy_file(with_both, f.authorities);
    for (auto const* const file : {"node-1.crt", "node-1.key"})
        tls_test::copy_file(other.path(file), a.path(file));
    other.let_begin("node-1", 1000);
    tls_test::copy_file(other.path("node-1.crt"), f.certificate);
    BOOST_TEST(!c.load());
    BOOST_TEST(trusted() == 1);
    BOOST_TEST((c.now().begins > std::chrono::system_clock::now()));
}

// Z110.
BOOST_AUTO_TEST_CASE(files_are_replaced_while_in_use_and_bad_ones_change_nothing) {
    authority const a;
    auto const f = a.of_node(1, 30);
    tls_credentials c{f};
    auto const copy = c;
    BOOST_REQUIRE(!c.load());
    auto const before = copy.now();
    tls_test::copy_file(a.of_node(2).certificate, f.certificate);
    BOOST_TEST((c.load().code == errc::certificate_invalid));  // its key is still the old one
    BOOST_TEST(copy.now().context.get() == before.context.get());
    BOOST_TEST(copy.version() == before.version);
    tls_test::copy_file(a.path("node-2.key"), f.key);
    BOOST_TEST(!c.load());
    BOOST_TEST(copy.now().text.find("node-2") != std::string::npos);
    BOOST_TEST(copy.version() == before.version + 1);
}

BOOST_AUTO_TEST_CASE(of_two_loads_at_a_time_the_newer_files_count) {
    authority const a;
    auto const f = a.of_node(1);
    a.of_node(2);
    tls_credentials c{f};
    // The first load has read the certificate when it gets to a pipe, where it waits.
    std::filesystem::rename(f.authorities, a.path("kept"));
    BOOST_REQUIRE(::mkfifo(f.authorities.c_str(), 0600) == 0);
    auto first = std::async(std::launch::async, [&] { return c.load(); });
    std::ofstream pipe{f.authorities};
    std::filesystem::remove(f.authorities);
    for (auto const& [from, to] : {std::pair{a.path("kept"), f.authorities},
                                   {a.path("node-2.crt"), f.certificate},
                                   {a.path("node-2.key"), f.key}})
        tls_test::copy_file(from, to);
    auto second = std::async(std::launch::async, [&] { return c.load(); });
    second.wait_for(100ms);
    pipe << std::ifstream{a.path("kept")}.rdbuf();
    pipe.close();
    BOOST_TEST(!first.get());
    BOOST_TEST(!second.get());
    BOOST_TEST(c.now().text.find("node-2") != std::string::npos, c.now().text);
}

BOOST_AUTO_TEST_CASE(relative_paths_follow_their_links_but_not_the_working_directory) {
    namespace fs = std::filesystem;
    authority const a;
    auto const first = a.of_node(1);
    auto const link_to = [&](tls_files const& f) {
        for (auto const* name : {"live.crt", "live.key"}) fs::remove(a.path(name));
        fs::create_symlink(f.certificate, a.path("live.crt"));
        fs::create_symlink(f.key, a.path("live.key"));
    };
    link_to(first);
    auto const home = fs::current_path();
    fs::current_path(a.path("."));
    tls_credentials c{{"live.crt", "live.key", fs::relative(first.authorities).string()}};
    auto const at_start = c.load();
    fs::current_path(home);
    BOOST_TEST(!at_start, at_start.text);

    link_to(a.of_node(2));
    auto const renewed = c.load();
    BOOST_TEST(!renewed, renewed.text);
    BOOST_TEST(c.now().text.find("quorate://any/2") != std::string::npos, c.now().text);
}

BOOST_AUTO_TEST_CASE(a_renewal_must_keep_the_names_that_clients_dial) {
    authority const a;
    auto const renew = [&](tls_credentials& c, std::string const& subjects,
                           std::vector<std::string> const& hosts) {
        a.make("server", subjects);
        return c.load_for_clients(hosts).text;
    };
    tls_credentials c{{a.path("server.crt"), a.path("server.key"), "", false}};
    BOOST_TEST(renew(c, "DNS:all.example,DNS:one.a.example,IP:10.0.0.1", {}) == "");
    for (std::string const host : {"one.a.example", "ONE.a.example.", "10.0.0.1"}) {
        auto const why = renew(c, "DNS:all.example,DNS:two.a.example,IP:10.0.0.2", {host});
        BOOST_TEST(why.find("does not name " + host) != std::string::npos, why);
        BOOST_TEST(why.ends_with(tls_detail::restart_advice), why);
    }
    auto const of_all = renew(c, "DNS:b.example", {"unnamed"});
    BOOST_TEST(of_all.find("names none") != std::string::npos, of_all);
    BOOST_TEST(of_all.ends_with(tls_detail::restart_advice), of_all);
    BOOST_TEST(c.version() == 1U);
    BOOST_TEST(renew(c, "'DNS:*.a.example'", {"one.a.example", "unnamed"}) == "");
    BOOST_TEST(renew(c, "DNS:one.a.example,IP:10.0.0.1", {}) == "");
    BOOST_TEST(renew(c, "IP:10.0.0.1", {}) == "");
}

BOOST_AUTO_TEST_CASE(the_whole_chain_of_a_client_port_counts) {
    authority const a;
    a.make("other", "DNS:other");
    a.openssl(
        "req -new -newkey ed25519 -noenc -subj /CN=between -keyout between.key -out csr "
        "-addext basicConstraints=critical,CA:true");
    a.openssl(
        "x509 -req -in csr -copy_extensions copy -CA authority.crt -CAkey authority.key "
        "-days 2 -out between.crt");
    make_with_key(a, "server", "ed25519", "between");
    tls_credentials c{{a.path("chain.pem"), a.path("server.key"), "", false}};
    auto const renew = [&](bool has_intermediate) {
        tls_test::copy_file(a.path("server.crt"), a.path("chain.pem"));
        if (has_intermediate) tls_test::copy_file(a.path("between.crt"), a.path("chain.pem"), true);
        return c.load_for_clients({}).text;
    };
    BOOST_TEST(renew(true) == "");
    BOOST_TEST((c.now().expires <= std::chrono::system_clock::now() + 48h));
    BOOST_TEST(renew(false).find("append 'CN = between'") != std::string::npos);
    a.let_expire("between", -60);
    auto const why = renew(true);
    BOOST_TEST(why.find("with a chain that is valid until") != std::string::npos, why);
    BOOST_TEST((why.ends_with("has expired; renew it") && c.version() == 1), why);
}

BOOST_AUTO_TEST_CASE(stale_certificates_outside_the_path_do_not_count) {
    authority const a;
    a.make("other", "DNS:other");
    a.let_expire("other", -60);
    a.openssl(
        "req -new -newkey ed25519 -noenc -subj /CN=between -keyout between.key -out csr "
        "-addext basicConstraints=critical,CA:true");
    for (std::string const name : {"between", "stale"})
        a.openssl(
            "x509 -req -in csr -copy_extensions copy -CA authority.crt -CAkey authority.key "
            "-days 2 -out " +
            name + ".crt");
    a.let_expire("stale", -60);
    make_with_key(a, "server", "ed25519", "between");
    tls_test::copy_file(a.path("server.crt"), a.path("chain.pem"));
    tls_credentials c{{a.path("chain.pem"), a.path("server.key"), "", false}};
    BOOST_REQUIRE(!c.load());
    for (auto const* const name : {"stale.crt", "other.crt", "between.crt", "stale.crt"})
        tls_test::copy_file(a.path(name), a.path("chain.pem"), true);
    BOOST_TEST(c.load().text == "");
    auto const left = c.now().expires - std::chrono::system_clock::now();
    BOOST_TEST((24h < left && left <= 48h));
}

BOOST_AUTO_TEST_SUITE_END()
