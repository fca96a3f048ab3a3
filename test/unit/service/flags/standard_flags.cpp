// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/standard_flags.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_standard_flags)

using namespace quorate::service;

namespace {

std::string parse(std::vector<std::string> const& words, process_options& o) {
    flag_table t;
    add_start_flags(t, o, {"p"});
    add_address_flags(t, o, {"p"});
    add_tls_flags(t, o);
    add_admin_port_flags(t, o);
    add_access_flags(t, o, "--admin");
    add_tuning_flags(t, o);
    auto const error = t.parse(words, o.help);
    return error.empty() ? complete_options(o) : error;
}

/// What is wrong with these words; without an error, what they advertise.
std::string advertised(std::vector<std::string> words) {
    process_options o;
    words.insert(words.begin(), {"--id", "1", "--dir", "d"});
    auto const error = parse(words, o);
    return error.empty() ? o.advertise : error;
}

/// What is wrong with these flags of a program with a separate admin port.
std::string admin_error(std::vector<std::string> words, std::string const& login_flag = "") {
    process_options o;
    words.insert(words.begin(), {"--id", "1", "--dir", "d"});
    auto const error = parse(words, o);
    return error.empty() ? refuse_admin_flags(o, login_flag) : error;
}

}  // namespace

BOOST_AUTO_TEST_CASE(options_say_what_is_wrong_with_them) {
    auto const error = [](std::vector<std::string> const& words) {
        process_options o;
        return parse(words, o);
    };
    std::string const no_address = " is not an address: give host:port or [IPv6]:port";
    BOOST_TEST(error({"--id", "1", "--dir", "d"}) == "");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--bootstrap", "1=h:1,2=[::1]:2"}) == "");
    BOOST_TEST(error({"--dir", "d"}) == "--id is needed: this node's ID, a number of 1 or more");
    BOOST_TEST(error({"--id", "x"}) == "--id: 'x' is not a number of 1 or more");
    BOOST_TEST(error({"--id", "1"}) == "--dir is needed: the data directory");
    BOOST_TEST(error({"--id"}) == "--id needs a value");
    BOOST_TEST(error({"--what"}) == "unknown option '--what'; --help lists them");
    BOOST_TEST(error({"--bootstrap", "1=h"}) == "--bootstrap: 'h' lacks the port: give host:port");
    BOOST_TEST(error({"--bootstrap", "1=h:1,1=h:2"}) == "--bootstrap: member 1 is listed twice");
    BOOST_TEST(error({"--bootstrap", ""}) == "--bootstrap: needs at least one member");
    BOOST_TEST(error({"--id", "2", "--dir", "d", "--bootstrap", "1=h:1"}) ==
               "--bootstrap: the list must contain this node, 2");
    BOOST_TEST(
        error({"--join", "--bootstrap", "1=h:1"}) ==
        "give only one of --bootstrap, --found, --join, --restore and --recover-lost-quorum");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--recover-lost-quorum", "--yes-lose-data"}) ==
               "");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--yes-lose-data"}) ==
               "--yes-lose-data needs --recover-lost-quorum");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--restore", "b", "--skip-ahead", "9000000000"}) ==
               "");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--skip-ahead", "1"}) ==
               "--skip-ahead needs --restore");
    BOOST_TEST(error({"--skip-ahead", "-1"}) ==
               "--skip-ahead: '-1' is not a number from 0 to 9223372036854775807");
    BOOST_TEST(
        error({"--join", "--recover-lost-quorum"}) ==
        "give only one of --bootstrap, --found, --join, --restore and --recover-lost-quorum");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--client", "h:70000"}) ==
               "--client: 'h:70000'" + no_address);
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--client", ""}) == "--client: ''" + no_address);
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--peer", "[::1:7"}) ==
               "--peer: '[::1:7'" + no_address);
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--advertise", "a b:7"}) ==
               "--advertise: 'a b:7'" + no_address);
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--advertise", "a-b.c_d:7"}) == "");
    BOOST_TEST(error({"--id", "1", "--dir", "d", "--peer", "[::1]"}) ==
               "--peer: '[::1]' lacks the port: give host:port");
    BOOST_TEST(error({"--bootstrap", "1=a=b:1"}) == "--bootstrap: 'a=b:1'" + no_address);
    BOOST_TEST(error({"--bootstrap", "1=h:1,"}) == "--bootstrap: '' is not id=host:port");
}

BOOST_AUTO_TEST_CASE(the_times_of_elections_fit_together) {
    process_options o;
    auto const error = [&o](std::vector<std::string> words) {
        o = {};
        words.insert(words.end(), {"--id", "1", "--dir", "d"});
        return parse(words, o);
    };
    BOOST_TEST(error({}) == "");
    BOOST_TEST((o.election_timeout == 1000 && o.heartbeat == 100 && o.election_wait == 2000));
    BOOST_TEST(error({"--election-timeout", "5000"}) == "");
    BOOST_TEST((o.election_timeout == 5000 && o.heartbeat == 500 && o.election_wait == 10000));
    BOOST_TEST(o.fast_failover);
    BOOST_TEST(error({"--no-fast-failover"}) == "");
    BOOST_TEST(!o.fast_failover);
    BOOST_TEST(error({"--heartbeat", "50", "--election-wait", "0"}) == "");
    BOOST_TEST((o.election_timeout == 1000 && o.heartbeat == 50 && o.election_wait == 0));
    BOOST_TEST(error({"--heartbeat", "1500"}) ==
               "--election-timeout 1000 is too short for a heartbeat every 1500 milliseconds: "
               "it must be at least three times --heartbeat");
    BOOST_TEST(error({"--election-timeout", "0"}).starts_with("--election-timeout 0 is too short"));
    BOOST_TEST(error({"--heartbeat", "0"}) == "--heartbeat: must be at least 1 millisecond");
    BOOST_TEST(error({"--heartbeat=1s", "--election-timeout=0.5m", "--snapshot-log=1G",
                      "--disk-reserve=2G"}) == "");
    BOOST_TEST((o.heartbeat == 1000 && o.election_timeout == 30'000 && o.snapshot_log == 1024 &&
                o.disk_reserve == 2048));
    BOOST_TEST((error({"--snapshot-rate=5M"}).empty() && o.snapshot_rate == 5U << 20U));
    BOOST_TEST(error({"--snapshot-rate=5"}).starts_with("--snapshot-rate"));
}

BOOST_AUTO_TEST_CASE(the_others_dial_what_the_list_says) {
    std::string const list = "1=kv1:7479,2=kv2:7479";
    BOOST_TEST(advertised({"--bootstrap", list}) == "");
    BOOST_TEST(advertised({"--bootstrap", list, "--peer", "0.0.0.0:7479"}) == "kv1:7479");
    BOOST_TEST(advertised({"--found", list, "--peer", "[::]:7479"}) == "kv1:7479");
    BOOST_TEST(advertised({"--bootstrap", list, "--peer", "0.0.0.0:1", "--advertise",
                           "kv1:7479"}) == "kv1:7479");
    for (auto const& words :
         std::vector<std::vector<std::string>>{{"--bootstrap", list, "--peer", "127.0.0.1:1"},
                                               {"--bootstrap", list, "--peer", "0.0.0.0:1"},
                                               {"--bootstrap", list, "--advertise", "kv1:1"},
                                               {"--bootstrap", "1=0.0.0.0:7479"},
                                               {"--join", "--peer", "0.0.0.0:7479"}}) {
        auto const error = advertised(words);
        BOOST_TEST(error.find("--advertise ") != std::string::npos, error);
    }
}

BOOST_AUTO_TEST_CASE(the_flags_of_the_admin_port_are_read) {
    process_options o;
    BOOST_TEST(parse({"--id", "1", "--dir", "d", "--admin", "7579", "--host", "a", "--host", "b",
                      "--admin-tls", "c,k"},
                     o) == "");
    BOOST_TEST(o.admin == "127.0.0.1:7579");
    BOOST_TEST(o.hosts == (std::vector<std::string>{"a", "b"}));
    BOOST_TEST(o.admin_tls.key == "k");
    BOOST_TEST(admin_error({"--admin", "1", "--admin-tls", "c,k,"}) ==
               "--admin-tls: give CERTIFICATE,KEY or CERTIFICATE,KEY,AUTHORITIES");
    BOOST_TEST(admin_error({"--admin", "1", "--host", "a:1"}) ==
               "--host: 'a:1' is not a host name without a port");
    BOOST_TEST(admin_error({"--admin", "1", "--access", ""}) == "--access needs a value");
    BOOST_TEST(admin_error({"--admin", "h"}).starts_with("--admin: "));
}

struct unused_tls {
    std::string certificate, key, authorities;
    operator any_tls() const { return {}; }
};

BOOST_AUTO_TEST_CASE(the_limits_of_an_http_port_apply_to_the_admin_port) {
    std::vector<std::string> words{"--id=1", "--dir=d", "--admin=1"};
    for (std::string const flag :
         {"--max-headers=2000", "--max-new-connections=3", "--header-timeout=400",
          "--idle-timeout=5000", "--unknown-status=504"}) {
        BOOST_TEST(admin_error({flag}) == flag.substr(0, flag.find('=')) + " needs --admin");
        words.push_back(flag);
    }
    process_options o;
    BOOST_TEST(parse(words, o) == "");
    auto const a = admin_options_of<unused_tls>(o, {"p"});
    BOOST_TEST((a.limits.head_bytes_max == 2000 && a.limits.strangers_max == 3 &&
                a.limits.head_time.count() == 400 && a.limits.idle_time.count() == 5000 &&
                a.unknown_status == 504));
    BOOST_TEST(a.limits.body_bytes_max == http_limits{}.body_bytes_max);
}

BOOST_AUTO_TEST_CASE(an_advertised_address_can_be_dialled) {
    for (std::string const option : {"--advertise-client", "--advertise-admin"}) {
        BOOST_TEST(admin_error({"--admin", "1", option, "h:1"}) == "");
        for (auto const* address : {"h:0", "0.0.0.0:1", "[::]:1", "h"})
            BOOST_TEST(admin_error({"--admin", "1", option, address}).starts_with(option + ": "));
    }
}

BOOST_AUTO_TEST_CASE(flags_that_would_protect_nothing_are_refused) {
    BOOST_TEST(admin_error({"--access", "f"}) == "--access needs --admin");
    BOOST_TEST(admin_error({"--admin-tls", "c,k"}) == "--admin-tls needs --admin");
    BOOST_TEST(admin_error({"--trust-network"}) == "");  // it is also for the other ports
}

BOOST_AUTO_TEST_CASE(the_admin_port_is_no_way_around_the_checks_on_clients) {
    BOOST_TEST(admin_error({}, "--users") == "");
    BOOST_TEST(admin_error({"--admin", "1"}) == "");
    BOOST_TEST(admin_error({"--admin", "1", "--access", "f"}, "--users") == "");
    BOOST_TEST(admin_error({"--admin", "1", "--trust-network"}, "--users")
                   .starts_with("--users does not protect --admin"));
    BOOST_TEST(admin_error({"--admin", "1", "--client-tls", "c,k"}) == "");
    BOOST_TEST(admin_error({"--admin", "1", "--client-tls", "c,k,a"})
                   .starts_with("--client-tls does not protect --admin"));
    BOOST_TEST(admin_error({"--admin", "1", "--client-tls", "c,k,a", "--admin-tls", "c,k,a"}) ==
               "");
}

BOOST_AUTO_TEST_CASE(a_list_of_members_marks_its_witnesses) {
    process_options o;
    BOOST_TEST(parse({"--id=1", "--dir=d", "--bootstrap=1=h:1,2=[::1]:2/witness"}, o) == "");
    BOOST_REQUIRE(o.members.size() == 2U);
    BOOST_TEST((!o.members[0].witness && o.members[1].witness));
    BOOST_TEST(o.members[1].address == "[::1]:2");
    for (std::string const item : {"2=h:2/witnes", "2=h:2/", "2=h:2/witness/witness"})
        BOOST_TEST(advertised({"--bootstrap", "1=h:1," + item}) ==
                   "--bootstrap: '" + item +
                       "' has an unknown suffix: give id=host:port for a server, or "
                       "append /witness, /spare or both");
    BOOST_TEST(advertised({"--bootstrap=1=h:1,2=h/witness"}) ==
               "--bootstrap: 'h' lacks the port: give host:port");
    BOOST_TEST(advertised({"--bootstrap=1=http://h:1"})
                   .starts_with("--bootstrap: 'http://h:1' is not an address"));
    BOOST_TEST(advertised({"--bootstrap=1=h:1,2=h:1/witness"}).ends_with("the same address, h:1"));
}

BOOST_AUTO_TEST_CASE(a_list_of_members_marks_its_spares) {
    process_options o;
    BOOST_TEST(parse({"--id=1", "--dir=d", "--found=1=h:1,2=h:2/spare,3=h:3/witness/spare"}, o) ==
               "");
    BOOST_REQUIRE(o.members.size() == 3U);
    BOOST_TEST((!o.members[0].spare && o.members[1].spare && o.members[2].spare));
    BOOST_TEST((!o.members[1].witness && o.members[2].witness));
    BOOST_TEST(o.members[2].address == "h:3");
    BOOST_TEST(advertised({"--found=1=h:1/spare,2=h:2/witness"}) ==
               "--found: the list needs a member that is neither a spare nor a witness");
}

BOOST_AUTO_TEST_CASE(a_host_name_gives_its_number_plus_one) {
    quorate::node_id id;
    for (auto const& [host, expected] :
         {std::pair{"stock-0", 1U}, {"s3-db-12.zone7.example", 13U}, {"web007", 8U}, {"4", 5U}}) {
        BOOST_TEST(read_host_id(host, id) == "");
        BOOST_TEST(id.value == expected);
    }
    for (auto const* const host :
         {"", "stock", "stock.0", "stock-1a", "stock-99999999999999999999"})
        BOOST_TEST(read_host_id(host, id).ends_with("rename the host, or give --id N"));
}

BOOST_AUTO_TEST_CASE(found_excludes_the_other_starts_in_any_order) {
    for (std::string const other :
         {"--found=2=h:2", "--bootstrap=2=h:2", "--join", "--restore=f", "--recover-lost-quorum"}) {
        BOOST_TEST(advertised({"--found=1=h:1", other}) == start_flags_conflict);
        BOOST_TEST(advertised({other, "--found=1=h:1"}) == start_flags_conflict);
    }
}

// (rule: witness-serves-nothing)
BOOST_AUTO_TEST_CASE(a_witness_refuses_the_flags_of_servers) {
    BOOST_TEST(advertised({"--witness", "--join"}) == "");
    BOOST_TEST(advertised({"--witness", "--found=1=h:1/witness,2=h:2"}) == "");
    BOOST_TEST(advertised({"--found=1=h:1/witness,2=h:2"}).ends_with("or remove /witness"));
    BOOST_TEST(advertised({"--witness", "--found=1=h:1,2=h:2"}).ends_with("or omit --witness"));
    BOOST_TEST(advertised({"--witness", "--bootstrap=1=h:1/witness,2=h:2"})
                   .starts_with("--bootstrap: a witness cannot create a cluster"));
    BOOST_TEST(advertised({"--witness", "--restore=f"}).starts_with("--restore is not for a wit"));
    BOOST_TEST(advertised({"--witness", "--recover-lost-quorum"})
                   .starts_with("--recover-lost-quorum is not for a witness"));
}

BOOST_AUTO_TEST_CASE(a_witness_has_a_smaller_disk_reserve_unless_one_is_given) {
    auto const reserve = [](std::vector<std::string> words) {
        process_options o;
        words.insert(words.end(), {"--id=1", "--dir=d"});
        BOOST_TEST(parse(words, o) == "");
        return o.disk_reserve;
    };
    BOOST_TEST(reserve({}) == 256U);
    BOOST_TEST(reserve({"--witness"}) == 16U);
    BOOST_TEST(reserve({"--disk-reserve=256", "--witness"}) == 256U);
}

BOOST_AUTO_TEST_SUITE_END()
