// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SOCKETS_HPP
#define QUORATE_EXAMPLE_KV_SOCKETS_HPP

#include <boost/asio/io_context.hpp>
#include <boost/system/error_code.hpp>
#include <quorate/service/port/client_stream.hpp>
#include <quorate/service/port/listener.hpp>
#include <quorate/transports/tls_session.hpp>
#include "../service_layer.hpp"

namespace kv {

namespace asio = boost::asio;
using boost::system::error_code;
using quorate::transports::tls_session;

/// The clients' sockets have the executor of the io_context. With a polymorphic executor, each
/// completion would have to ask for its type.
using client_socket = basic_listener<asio::io_context::executor_type>::socket;
using client_stream = basic_client_stream<client_socket, tls_session>;

}  // namespace kv

#endif
