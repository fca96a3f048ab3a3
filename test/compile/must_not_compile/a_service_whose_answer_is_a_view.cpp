// error: the `answer` of the query shown here returns a view or pointer.* such as std::string
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/service/detail/machine/interface.hpp>
#include <string_view>

struct shelf {
    using command = int;
    using result = void;
    using query = int;
    std::string_view answer(int) const;
};
constexpr bool is_usable = quorate::service::check_interface<shelf>();
