// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_FINDING_LIST_HPP
#define QUORATE_TESTING_DETAIL_FINDING_LIST_HPP

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::testing {

/// The rules that a suite has found broken, each listed once.
struct finding_list {
    std::vector<std::string> findings;

    void expect(bool good, std::string_view rule) {
        if (!good && std::ranges::find(findings, rule) == findings.end())
            findings.emplace_back(rule);
    }
};

}  // namespace quorate::inline v1::testing

#endif
