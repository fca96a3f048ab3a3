// error: the return type of an `answer` cannot be encoded; .* instead of std::string_view
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/service/machine/interface.hpp>
#include <string_view>

struct shelf {
    using command = int;
    using result = void;
    using query = int;
    std::string_view answer(int) const;
};
constexpr bool is_usable = quorate::service::check_interface<shelf>();
