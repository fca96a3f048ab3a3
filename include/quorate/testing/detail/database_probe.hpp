// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_DATABASE_PROBE_HPP
#define QUORATE_TESTING_DETAIL_DATABASE_PROBE_HPP

#include <algorithm>
#include <cstddef>
#include <future>
#include <memory>
#include <quorate/failure.hpp>
#include <quorate/log_stores/database.hpp>
#include <quorate/log_stores/detail/database_calls.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// Keys with their values, or the bounds of ranges.
using string_pairs = std::vector<std::pair<std::string, std::string>>;

/// Calls a `Db` with all the freedom that its contract leaves to a node: each call runs on a new
/// thread, and a batch's bytes are overwritten after the call.
template <class Make>
class database_probe {
public:
    database_probe(Make& make, std::string directory)
        : make_{make}, directory_{std::move(directory)} {}

    /// Destroys the database's object, and opens a new one.
    failure open(bool const may_create) {
        close();
        auto bad = on_new_thread([&] {
            db_.reset(new database(make_()));  // `make_unique` would need a movable type
            return db_->open(std::as_const(directory_), may_create);
        });
        if (bad) close();
        return bad;
    }
    void close() {
        db_.reset();
        spent_.clear();
    }
    failure write(string_pairs erases, string_pairs puts) {
        std::vector<database_batch::range> ranges;
        std::vector<database_batch::row> rows;
        for (auto const& [from, to] : erases) ranges.push_back({from, to});
        for (auto const& [key, value] : puts) rows.push_back({key, value});
        database_batch const batch{ranges, rows};
        auto bad = on_new_thread([&] { return db_->write(batch); });
        spend(std::move(erases));
        spend(std::move(puts));
        return bad;
    }
    /// Appends all rows that the database shows. The visitor returns false from row `wanted` on.
    failure scan(std::string_view const from, std::size_t wanted, string_pairs& out) {
        auto take = [&](std::string_view key, std::string_view value) {
            out.emplace_back(key, value);
            return out.size() < wanted;
        };
        row_visitor const visit{&take};
        return on_new_thread([&] { return db_->scan(from, visit); });
    }

private:
    using database = std::invoke_result_t<Make&>;

    template <class Call>
    static failure on_new_thread(Call call) {
        return std::async(std::launch::async, [&] { return log_stores::call_database(call); })
            .get();
    }
    /// Keeps the memory, so that a database which still refers to it is wrong without crashing.
    void spend(string_pairs pairs) {
        for (auto& [first, second] : pairs) {
            std::ranges::fill(first, '?');
            std::ranges::fill(second, '?');
        }
        spent_.push_back(std::move(pairs));
    }

    Make& make_;
    std::string directory_;
    std::vector<string_pairs> spent_;
    std::unique_ptr<database> db_;
};

}  // namespace quorate::inline v1::testing

#endif
