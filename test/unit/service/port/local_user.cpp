// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/http/guard.hpp>
#include <quorate/service/detail/port/local_user.hpp>
#include <string>
#include <support/local_users.hpp>
#include <vector>

// (rule: only-the-owner-administers)
BOOST_AUTO_TEST_SUITE(service_port_local_user)

using namespace quorate::service;

#ifdef __linux__
BOOST_AUTO_TEST_CASE(only_an_open_socket_has_a_user) {
    using tcp = boost::asio::ip::tcp;
    boost::asio::io_context context;
    tcp::acceptor port{context, {boost::asio::ip::address_v4::loopback(), 0}};
    tcp::socket client{context};
    client.connect(port.local_endpoint());
    auto const accepted = port.accept();
    auto const ends = ends_of(accepted);
    auto const expected =
        quorate_test::system_tells_local_users() ? local_user::owner : local_user::unknown;
    BOOST_TEST((user_of(ends) == expected));
    client.shutdown(tcp::socket::shutdown_send);
    BOOST_TEST((user_of(ends) == expected));

    // The kernel attributes these sockets to root, or to whoever listens.
    client.close();
    BOOST_TEST((user_of(ends) == local_user::unknown));
    BOOST_TEST((user_of({ends.server, {ends.server.address(), 1}}) == local_user::unknown));
    BOOST_TEST((user_of({}) == local_user::unknown));
}
#endif

BOOST_AUTO_TEST_CASE(only_the_owner_passes_and_only_without_a_proxy) {
    std::vector<std::string> const aliases{"stock.example"};
    auto const refusal = [&](http_head const& head, local_user who = local_user::owner) {
        return refuse_unless_owner(head, who, aliases).value_or(http_response{}).body;
    };
    auto const has = [](std::string const& text, char const* part) {
        return text.find(part) != std::string::npos;
    };
    http_head const direct{.method = "POST", .path = "/", .fields = {{"Host", "localhost:1"}}};
    BOOST_TEST(refusal(direct) == "");
    BOOST_TEST(has(refusal(direct, local_user::other), "run the command as one of them"));
    BOOST_TEST(has(refusal(direct, local_user::unknown), "--trust-network"));
    for (auto const* name : {"forwarded", "Via", "X-Real-Ip", "x-forwarded-for"}) {
        auto head = direct;
        head.fields.emplace_back(name, "");
        BOOST_TEST(has(refusal(head), name));
    }
    auto head = direct;
    head.is_http_1_0 = true;
    BOOST_TEST(has(refusal(head), "HTTP/1.0"));
    head = direct;
    head.fields.front().second = "Stock.Example.:80";
    BOOST_TEST(has(refusal(head), "Stock.Example"));
}

BOOST_AUTO_TEST_SUITE_END()
