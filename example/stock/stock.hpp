// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_STOCK_STOCK_HPP
#define QUORATE_EXAMPLE_STOCK_STOCK_HPP

#include <cstdint>
#include <string>
#include <variant>

// All that a client needs to know of the service in stock.cpp. When it connects, the server checks
// that these types have the structure of its own.
struct stock {
    struct add {
        std::string article;
        std::uint32_t count;
    };
    struct take {
        std::string article;
        std::uint32_t count;
    };
    struct left {
        std::string article;
    };
    using command = std::variant<add, take>;
    using result = bool;  // false: too few are left to take
    using query = std::variant<left>;
    std::uint64_t answer(left const&) const;
};

#endif
