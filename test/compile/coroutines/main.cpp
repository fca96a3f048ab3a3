// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// g++ 12 copies a temporary aggregate in a co_await expression bit by bit, and destroys both
// copies: `co_await node.async_propose(put{text}, token)` frees the text twice, also without
// quorate, and so does a query with captures. Of `x ? co_await a : co_await b` it destroys the
// value twice. Here are the forms that are right all the same, and then these two, as the documents
// have them; test/compile/coroutines/run runs them with ASan. The operations take and keep what
// they are given as those of a node do.
#include <boost/asio/async_result.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstddef>
#include <cstdio>
#include <exception>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/error_category.hpp>
#include <string>

namespace asio = boost::asio;
constexpr bool is_gcc_12 = __GNUC__ == 12;  // clang says 4

struct put {
    std::string text;
};

struct counter_of_letters {
    asio::io_context& context;

    template <class Token>
    auto async_propose(put const& command, Token&& token) {
        return asio::async_initiate<Token, void(quorate::error_code, std::size_t)>(
            [this](auto&& handler, put const& c) {
                auto op = quorate::driver::make_operation<quorate::error_code, std::size_t>(
                    std::forward<decltype(handler)>(handler), context.get_executor());
                complete(op, quorate::error_code{}, c.text.size());
            },
            token, command);
    }
    template <class Query, class Token>
    auto async_read(Query query, Token&& token) {
        return asio::async_initiate<Token, void(quorate::error_code, std::size_t)>(
            [this](auto&& handler, Query q) {
                auto op = quorate::driver::make_operation<quorate::error_code, std::size_t>(
                    std::forward<decltype(handler)>(handler), context.get_executor());
                complete(op, quorate::error_code{}, q(*this));
            },
            token, std::move(query));
    }
};

asio::awaitable<std::string> greeting(std::string name) { co_return "a long greeting for " + name; }

asio::awaitable<void> run(counter_of_letters& node, std::string text, std::size_t& sum) {
    put const command{text};
    sum += co_await node.async_propose(command, asio::use_awaitable);

    auto operation = node.async_propose(put{text}, asio::use_awaitable);
    sum += co_await std::move(operation);

    auto const query = [text](counter_of_letters const&) { return text.size(); };
    sum += co_await node.async_read(query, asio::use_awaitable);

    std::string said;
    if (sum != 0) said = co_await greeting(text);
    else said = co_await greeting("nobody");
    sum += said.size() - 20;

    if (is_gcc_12) co_return;
    sum += co_await node.async_propose(put{text}, asio::use_awaitable);
    sum +=
        co_await node.async_read([text](auto const&) { return text.size(); }, asio::use_awaitable);
    std::string const again = sum != 0 ? co_await greeting(text) : co_await greeting("nobody");
    sum += again.size() - 20;
}

int main() {
    asio::io_context context;
    counter_of_letters node{context};
    std::size_t sum = 0;
    asio::co_spawn(context, run(node, std::string(100, 'x'), sum), [](std::exception_ptr e) {
        if (e) std::rethrow_exception(e);
    });
    context.run();
    std::printf("coroutines: %zu letters\n", sum);
    return sum == (is_gcc_12 ? 400 : 700) ? 0 : 1;
}
