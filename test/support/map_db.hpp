// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_MAP_DB_HPP
#define QUORATE_TEST_SUPPORT_MAP_DB_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <quorate/log_stores/database.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace wal_test {

/// The rows of a `map_db`, which outlive it, and the faults that a test orders.
struct map_rows {
    std::map<std::string, std::string> rows;
    std::function<quorate::failure(std::string_view call)> before_call;
    std::size_t most_erased = 0;  ///< rows, by one write
    std::size_t writes = 0;
    std::string directory;
};

/// A `Db` in memory. It checks that each batch is what database.hpp promises.
class map_db {
public:
    using options = map_rows*;
    explicit map_db(options state) : state_{*state} {}

    quorate::failure open(std::string const& directory, bool) {
        state_.directory = directory;
        return fault("open");
    }
    quorate::failure write(quorate::database_batch const& batch) {
        if (auto f = fault("write")) return f;
        if (!keeps_the_contract(batch)) BOOST_ERROR("a batch breaks the contract of a Db");
        auto& rows = state_.rows;
        auto const before = rows.size();
        for (auto const& [from, to] : batch.erases)
            rows.erase(rows.lower_bound(std::string{from}), rows.lower_bound(std::string{to}));
        state_.most_erased = std::max(state_.most_erased, before - rows.size());
        for (auto const& [key, value] : batch.puts) rows[std::string{key}] = value;
        ++state_.writes;
        return {};
    }
    quorate::failure scan(std::string_view from, quorate::row_visitor visit) {
        if (auto f = fault("scan")) return f;
        if (from.empty()) BOOST_ERROR("a scan begins at an empty key");
        auto at = state_.rows.lower_bound(std::string{from});
        while (at != state_.rows.end() && visit(at->first, at->second)) ++at;
        return {};
    }

private:
    static bool keeps_the_contract(quorate::database_batch const& batch) {
        std::set<std::string_view> keys;
        for (auto const& [key, value] : batch.puts)
            if (key.empty() || key.size() > 8 || value.empty() || !keys.insert(key).second)
                return false;
        return std::ranges::all_of(batch.erases, [&](auto const& r) {
            return !r.from.empty() && r.from < r.to &&
                   keys.lower_bound(r.from) == keys.lower_bound(r.to);
        });
    }
    quorate::failure fault(std::string_view call) const {
        return state_.before_call ? state_.before_call(call) : quorate::failure{};
    }

    map_rows& state_;
};

}  // namespace wal_test

#endif
