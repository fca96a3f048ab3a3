// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_ORDER_BOOK_HPP
#define QUORATE_TEST_SUPPORT_ORDER_BOOK_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/admission.hpp>
#include <quorate/codec.hpp>
#include <quorate/error_category.hpp>
#include <string>
#include <variant>
#include <vector>

namespace client_test {

/// A state machine that records which writes of each client it has executed, and in which order.
struct order_book {
    static constexpr std::uint32_t clients_max = 8;

    struct step {
        std::uint32_t client = 0;
        std::uint64_t number = 0;
    };
    /// Consecutive numbers that were executed one after the other.
    struct run {
        std::uint64_t first = 0;
        std::uint64_t last = 0;
    };
    struct total {};
    struct runs_of {
        std::uint32_t client = 0;
    };
    using command = step;
    using result = std::uint64_t;  ///< its place among all writes, from 1
    using query = std::variant<total, runs_of>;

    static quorate::admission admissible(step const& s) {
        return s.client < clients_max ? true : quorate::admission::refuse("no such client");
    }
    result apply(step const& s) {
        auto& own = runs.at(s.client);
        if (!own.empty() && own.back().last + 1 == s.number) ++own.back().last;
        else own.push_back({s.number, s.number});
        return ++count;
    }
    std::uint64_t answer(total const&) const { return count; }
    std::vector<run> answer(runs_of const& q) const { return runs.at(q.client); }
    void save(quorate::writer& out) const { out(count, runs); }
    void load(quorate::reader& in) { in(count, runs); }

    std::uint64_t count = 0;
    std::vector<std::vector<run>> runs = std::vector<std::vector<run>>(clients_max);
};

/// Checks what the clients of an `order_book` are told. Each result is a place in one order of all
/// writes, and each read of the total is a place too. So the history is linearizable if the places
/// of writes differ, and no operation is placed before one that ended before it began.
class order_checker {
public:
    struct write {
        order_book::step step;
        std::uint64_t floor = 0;
    };

    /// The first thing that was wrong; empty if nothing was.
    std::string const& violation() const { return violation_; }
    void require(bool holds, char const* what, std::uint64_t number = 0) {
        if (!holds && violation_.empty()) violation_ = what + (": " + std::to_string(number));
    }
    /// The highest place that any client was told.
    std::uint64_t known() const { return known_; }
    std::uint64_t writes(quorate::outcome o) const { return counts_[static_cast<std::size_t>(o)]; }

    write begin_write(std::uint32_t client) {
        ++begun_;
        outcomes_[client].push_back(quorate::outcome::unknown);
        return {{client, outcomes_[client].size()}, known_};
    }
    void end_write(write const& w, quorate::error_code const& ec, std::uint64_t place) {
        auto const how = quorate::outcome_of(ec);
        outcomes_[w.step.client][w.step.number - 1] = how;
        ++counts_[static_cast<std::size_t>(how)];
        if (ec) return;
        require(w.floor < place, "a write is placed before an earlier operation", place);
        if (!is_possible(place)) return;
        is_taken_.resize(std::max<std::size_t>(is_taken_.size(), place + 1));
        require(!is_taken_[place], "two writes have one place", place);
        is_taken_[place] = true;
        known_ = std::max(known_, place);
    }
    /// `floor` is what the read must see: for a linearizable one, `known()` when it began.
    void end_read(std::uint64_t floor, std::uint64_t total) {
        require(floor <= total, "a read is stale", total);
        if (is_possible(total)) known_ = std::max(known_, total);
    }
    /// Compares the outcomes of a client's writes with the final state.
    void check_end(std::uint32_t client, std::vector<order_book::run> const& runs, bool in_order) {
        auto const& told = outcomes_[client];
        std::vector<int> times(told.size());
        std::uint64_t previous = 0;
        for (auto const& run : runs) {
            require(!in_order || previous < run.first, "a write ran out of order", run.first);
            for (auto number = run.first; number <= run.last; ++number) ++times.at(number - 1);
            previous = run.last;
        }
        for (std::size_t i = 0; i != told.size(); ++i) {
            require(times[i] <= 1, "a write ran twice", i + 1);
            if (told[i] == quorate::outcome::applied)
                require(times[i] == 1, "a write is lost", i + 1);
            if (told[i] == quorate::outcome::rejected)
                require(times[i] == 0, "a rejected write ran", i + 1);
        }
    }

private:
    bool is_possible(std::uint64_t place) {
        require(place <= begun_, "more writes ran than were begun", place);
        return place <= begun_;
    }

    std::vector<quorate::outcome> outcomes_[order_book::clients_max];
    std::uint64_t counts_[3]{};
    std::vector<bool> is_taken_;
    std::uint64_t begun_ = 0;
    std::uint64_t known_ = 0;
    std::string violation_;
};

}  // namespace client_test

#endif
