// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: strangers-cost-little)
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <programs/kv/quorum.hpp>
#include <programs/kv/store.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <support/authority.hpp>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_strangers)

namespace {

using namespace process;
namespace t = quorate::transports;

/// Connections that have said something to a node, and stay.
class callers {
public:
    /// Says a valid hello.
    void call(std::string const& address, std::uint64_t id) {
        std::array<std::byte, t::handshake_header_size + 1> answer{};
        boost::asio::read(greet(address, id), boost::asio::buffer(answer));
        BOOST_REQUIRE(answer.back() == std::byte{2});  // accepted
    }
    /// Likewise, and gives all that the node says before it ends the connection.
    std::string call_in_vain(std::string const& address, std::uint64_t id) {
        std::string answer;
        boost::system::error_code end;
        boost::asio::read(greet(address, id), boost::asio::dynamic_buffer(answer), end);
        return answer;
    }
    void begin_tls(std::string const& address) {
        boost::asio::write(connect(address), boost::asio::buffer("\x16\x03\x01", 3));
    }

private:
    boost::asio::ip::tcp::socket& connect(std::string const& address) {
        auto& socket = all_.emplace_back(context_);
        socket.connect(*t::numeric_endpoint(*t::parse_address(address)));
        return socket;
    }
    boost::asio::ip::tcp::socket& greet(std::string const& address, std::uint64_t id) {
        quorate::local_identity who;
        who.self = {{id}, {id, 1}};
        auto const machine = quorate::driver::traits_of<kv::store>();
        who.fingerprint = machine.fingerprint;
        who.commands = machine.commands;
        who.results = machine.results;
        who.terms = kv::policies::terms::name;
        who.quorum = kv::policies::quorum::name;
        auto& socket = connect(address);
        boost::asio::write(socket, boost::asio::buffer(t::encode(t::hello{{}, 1, {}, who})));
        return socket;
    }

    boost::asio::io_context context_;
    std::vector<boost::asio::ip::tcp::socket> all_;
};

}  // namespace

// Z78: before, there was no leader as long as they stayed.
BOOST_AUTO_TEST_CASE(who_holds_hundreds_of_connections_does_not_keep_a_cluster_from_its_work) {
    cluster nodes{3};
    nodes.start_all();
    callers strangers;
    for (std::uint64_t i = 0; i < 130; ++i)
        for (std::size_t id = 1; id <= 3; ++id) strangers.call(nodes.peer_address(id), 100 + i);
    for (int round = 0; round < 2; ++round) {
        auto const old = nodes.leader();
        BOOST_REQUIRE(old != 0);
        nodes[old].kill();
        nodes.start(old);
        BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() != 0; }), nodes.logs());
        BOOST_TEST(eventually([&] {
            auto const r = nodes.connect(old).call({"SET", "key", "value"});
            return r && r->text == "OK";
        }));
    }
}

// The same with TLS between the nodes, for callers that have no certificate. Half of them begin a
// TLS handshake, and half of them say hello without TLS, in the name of a member.
BOOST_AUTO_TEST_CASE(who_has_no_certificate_learns_nothing_and_stops_nothing) {
    tls_test::authority const ca;
    auto const f = ca.make("all", "URI:quorate://any/1,URI:quorate://any/2,URI:quorate://any/3");
    cluster nodes{3};
    nodes.options = {"--peer-tls", f.certificate + "," + f.key + "," + f.authorities};
    nodes.start_all();
    auto const cluster_id = nodes.field(1, "cluster");
    std::string answers;
    for (int round = 0; round < 2; ++round) {
        callers strangers;
        for (int i = 0; i < 70; ++i)
            for (std::size_t id = 1; id <= 3; ++id) {
                strangers.begin_tls(nodes.peer_address(id));
                answers += strangers.call_in_vain(nodes.peer_address(id), 1 + id % 3);
            }
        auto const old = nodes.leader();
        BOOST_REQUIRE(old != 0);
        nodes[old].kill();
        nodes.start(old);
        BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() != 0; }), nodes.logs());
        BOOST_TEST(eventually([&] {
            auto const r = nodes.connect(old).call({"SET", "key", "value"});
            return r && r->text == "OK";
        }));
    }
    BOOST_TEST(answers.find("without TLS") != std::string::npos);
    BOOST_TEST(answers.find("majority") == std::string::npos);
    BOOST_TEST(nodes.field(1, "cluster") == cluster_id);
    BOOST_TEST(nodes.field(1, "members").find("127.0.0.1") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
