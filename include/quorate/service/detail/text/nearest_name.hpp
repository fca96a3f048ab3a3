// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_TEXT_NEAREST_NAME_HPP
#define QUORATE_SERVICE_DETAIL_TEXT_NEAREST_NAME_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <quorate/node/detail/text/words.hpp>
#include <string_view>

namespace quorate::inline v1::service {

/// Finds the valid name that a mistyped one most likely means. It refers to the texts that it gets.
class nearest_name {
public:
    explicit nearest_name(std::string_view typed) : typed_{significant(typed)} {}

    [[gnu::cold]] void consider(std::string_view name) {
        auto const valid = significant(name);
        auto cost = edits_to(valid);
        // "data-dir" means "dir", and "election" means "election-wait", unless a name is closer.
        if (cost > (typed_.size() + 1) / 3) {
            if (std::min(valid.size(), typed_.size()) < 3) return;
            if (valid.find(typed_) == valid.npos && typed_.find(valid) == valid.npos) return;
            cost += size_max;
        }
        if (!best_.empty() && best_cost_ <= cost) return;
        best_ = name;
        best_cost_ = cost;
    }
    /// Empty if no name was similar.
    std::string_view best() const { return best_; }

private:
    static constexpr std::size_t size_max = 64;

    static std::string_view significant(std::string_view name) {
        while (name.starts_with('-')) name.remove_prefix(1);
        return name.substr(0, size_max);
    }
    /// Counts insertions, deletions, replacements and swaps of neighbors, without regard to case.
    std::size_t edits_to(std::string_view valid) const {
        std::array<std::size_t, size_max + 1> row{};
        auto above = row;
        for (std::size_t j = 0; j <= valid.size(); ++j) row[j] = j;
        for (std::size_t i = 1; i <= typed_.size(); ++i) {
            auto const two_above = above;
            above = row;
            row[0] = i;
            for (std::size_t j = 1; j <= valid.size(); ++j) {
                bool const differs = upper(typed_[i - 1]) != upper(valid[j - 1]);
                row[j] =
                    std::min(std::min(above[j], row[j - 1]) + 1, above[j - 1] + (differs ? 1 : 0));
                if (i > 1 && j > 1 && typed_[i - 1] == valid[j - 2] &&
                    typed_[i - 2] == valid[j - 1])
                    row[j] = std::min(row[j], two_above[j - 2] + 1);
            }
        }
        return row[valid.size()];
    }

    std::string_view typed_;
    std::string_view best_;
    std::size_t best_cost_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
