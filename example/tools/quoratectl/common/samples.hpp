// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_SAMPLES_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_SAMPLES_HPP

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace quoratectl {

/// The metrics of a server, from the text format of Prometheus. A sample is found by its name and
/// labels as they are written there: `quorate_stalled{work="disk"}`.
class samples {
public:
    samples() = default;
    explicit samples(std::string_view text) {
        while (!text.empty()) {
            auto const line = text.substr(0, text.find('\n'));
            text.remove_prefix(std::min(line.size() + 1, text.size()));
            auto const blank = line.rfind(' ');
            if (line.starts_with('#') || blank == line.npos) continue;
            values_[std::string{line.substr(0, blank)}] =
                std::strtod(std::string{line.substr(blank)}.c_str(), nullptr);
        }
    }

    /// 0 if there is none.
    double value(std::string_view name) const {
        auto const at = values_.find(name);
        return at == values_.end() ? 0 : at->second;
    }

    /// How much the counter has grown since `before`. If the server was restarted meanwhile, all of
    /// it is new.
    double growth(std::string_view name, samples const& before) const {
        auto const now = value(name);
        auto const old = before.value(name);
        return old <= now ? now - old : now;
    }

    /// How long the slowest hundredth took at least, of what a histogram got since `before`;
    /// nothing if it got nothing. `buckets` is what they begin with: `x_bucket{kind="a",le="`. The
    /// place inside of a bucket is guessed as histogram_quantile of Prometheus does it.
    std::optional<double> p99(std::string_view buckets, samples const& before) const {
        std::map<double, double> upto;  // by the upper ends
        for (auto at = values_.lower_bound(buckets);
             at != values_.end() && at->first.starts_with(buckets); ++at)
            if (auto const end = std::strtod(at->first.c_str() + buckets.size(), nullptr);
                !std::isnan(end))
                upto[end] = growth(at->first, before);
        if (upto.empty() || upto.rbegin()->second == 0) return std::nullopt;
        auto const rank = 0.99 * upto.rbegin()->second;
        double begin = 0;
        double below = 0;
        for (auto const& [end, count] : upto) {
            if (end == upto.rbegin()->first) break;  // it has no upper end
            if (rank <= count) return begin + (end - begin) * (rank - below) / (count - below);
            begin = end;
            below = count;
        }
        return begin;
    }

private:
    std::map<std::string, double, std::less<>> values_;
};

}  // namespace quoratectl

#endif
