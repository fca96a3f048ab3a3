// error: admissible must be static bool admissible.*overload for each alternative
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/machines/detail/command_guards.hpp>
#include <variant>

struct shelf {
    struct add {};
    struct take {};
    using command = std::variant<add, take>;
    static bool admissible(add const&);
};
auto const admitted = quorate::machines::is_admissible<shelf>({});
