// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_RESERVED_ADDRESS_HPP
#define QUORATE_TEST_SUPPORT_RESERVED_ADDRESS_HPP

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <string>

namespace quorate_test {

/// A loopback address for a server that starts later, or restarts. On Linux, its port stays bound
/// until this process ends, so the kernel gives it to no other test. A server can still listen
/// there with SO_REUSEADDR. Other systems would refuse that, so there the port is only free now.
inline std::string reserved_address() {
    namespace ip = boost::asio::ip;
    boost::asio::io_context context;
    ip::tcp::socket holder{context, ip::tcp::endpoint{ip::address_v4::loopback(), 0}};
    auto const port = holder.local_endpoint().port();
#ifdef __linux__
    holder.set_option(ip::tcp::socket::reuse_address{true});
    holder.release();
#endif
    return "127.0.0.1:" + std::to_string(port);
}

}  // namespace quorate_test

#endif
