// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_SIMPLEX_HPP
#define QUORATE_ANALYSIS_DETAIL_SIMPLEX_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <quorate/analysis/detail/double_double.hpp>
#include <type_traits>
#include <vector>

/// The one solver of linear programs: the simplex method in two phases, on a dense tableau. It ends
/// at an optimal vertex and not near one, so rounding is its only error, and it checks each answer
/// by the dual program. It is made for few constraints and many variables, with numbers near 1.
namespace quorate::inline v1::analysis {

/// `factors` times the variables is at most `bound`, or equal to it.
struct constraint {
    std::vector<double> factors;  ///< one for each variable
    double bound = 0;             ///< not negative
    bool is_equation = false;
};

/// Minimizes `costs[0]` times the variables, none of which is negative. Among the optimal solutions
/// it minimizes `costs[1]`, and so on.
struct linear_program {
    std::vector<std::vector<double>> costs;  ///< at least one list, with a cost for each variable
    std::vector<constraint> constraints;
};

struct solution {
    /// `unproven`: rounding has spoilt the answer, or kept the method from ending.
    enum class kind : std::uint8_t { optimal, infeasible, unbounded, unproven };
    kind is = kind::optimal;
    /// If optimal, the least value of the first costs. If infeasible, by how much the equations
    /// must fall short of their bounds together.
    double value = 0;
    std::vector<double> variables;
    /// An optimal solution of the dual program, one price for each constraint. It proves `value`:
    /// no inequality has a positive price, no variable costs less than its factors times the
    /// prices, and the bounds times the prices are `value`. If the program is infeasible, the
    /// prices prove that in the same way, with costs of 0.
    std::vector<double> prices;
    std::uint64_t steps = 0;  ///< how many cells of the tableau were computed
};

/// A linear program, solved for one variable in each constraint: the basis. The columns are the
/// variables, one more variable for each constraint that takes up its slack, and the bounds. The
/// last row has the reduced costs.
template <class Number>
class tableau {
public:
    /// What is nearer to 0 than this is an error of rounding.
    static constexpr double noise = std::is_same_v<Number, double> ? 1e-10 : 1e-15;

    explicit tableau(linear_program const& program)
        : rows_{program.constraints.size()},
          variables_{program.costs.front().size()},
          bounds_{variables_ + rows_},
          cells_((rows_ + 1) * (bounds_ + 1)),
          basis_(rows_),
          is_barred_(bounds_) {
        for (std::size_t r = 0; r < rows_; ++r) {
            auto const& factors = program.constraints[r].factors;
            std::copy(factors.begin(), factors.end(), row(r));
            basis_[r] = variables_ + r;
            row(r)[basis_[r]] = 1;
            row(r)[bounds_] = program.constraints[r].bound;
        }
    }

    /// Moves to a vertex that is optimal for these costs. Columns behind the list cost nothing.
    solution::kind minimize(std::vector<double> const& costs) {
        std::fill(std::copy(costs.begin(), costs.end(), row(rows_)), row(rows_) + bounds_ + 1, 0.0);
        for (std::size_t r = 0; r < rows_; ++r) eliminate(rows_, r, basis_[r]);
        // The steepest column leads to the optimum soonest, but may go round in circles at one
        // vertex. Bland's rule cannot, so it takes over where the value has long stood still.
        for (std::size_t pivots = 0, idle = 0; pivots < 1000 * (rows_ + 10); ++pivots) {
            bool const by_bland = idle > 10 * (rows_ + 10);
            auto const column = entering(by_bland);
            if (!column) return solution::kind::optimal;
            auto const r = leaving(*column, by_bland);
            if (!r) return solution::kind::unbounded;
            idle = row(*r)[bounds_] > noise ? 0 : idle + 1;
            pivot(*r, *column);
        }
        return solution::kind::unproven;
    }
    /// Keeps the slack of a constraint at 0 from now on. Precondition: it is 0 now.
    void close(std::size_t constraint) {
        auto const slack = variables_ + constraint;
        is_barred_[slack] = 1;
        auto const r = static_cast<std::size_t>(std::ranges::find(basis_, slack) - basis_.begin());
        if (r == rows_) return;
        auto largest = slack;
        double size = pivot_min;
        for (std::size_t c = 0; c < bounds_; ++c)
            if (is_barred_[c] == 0 && std::abs(cell(r, c)) > size) {
                largest = c;
                size = std::abs(cell(r, c));
            }
        row(r)[bounds_] = 0;
        pivot(r, largest);
    }
    /// Keeps the value of the last costs from now on: bars each column that would raise it.
    void keep_optimal() {
        for (std::size_t c = 0; c < bounds_; ++c)
            if (row(rows_)[c] > noise) is_barred_[c] = 1;
    }

    double value() const { return -cell(rows_, bounds_); }
    std::vector<double> variables() const {
        std::vector<double> values(variables_);
        for (std::size_t r = 0; r < rows_; ++r)
            if (basis_[r] < variables_) values[basis_[r]] = std::max(cell(r, bounds_), 0.0);
        return values;
    }
    /// Precondition: these are the costs that were minimized last.
    std::vector<double> prices(std::vector<double> const& costs) const {
        std::vector<double> values(rows_);
        for (auto c = variables_; c < bounds_; ++c)
            values[c - variables_] = (c < costs.size() ? costs[c] : 0) - cell(rows_, c);
        return values;
    }
    std::uint64_t steps() const { return steps_; }

private:
    // A division by less would make errors of rounding as large as the numbers themselves.
    static constexpr double pivot_min = 10 * noise;

    Number* row(std::size_t r) { return cells_.data() + r * (bounds_ + 1); }
    Number const* row(std::size_t r) const { return cells_.data() + r * (bounds_ + 1); }
    double cell(std::size_t r, std::size_t c) const { return static_cast<double>(row(r)[c]); }

    // A column that lowers the value: the steepest one, or by Bland's rule the first one.
    std::optional<std::size_t> entering(bool by_bland) const {
        std::optional<std::size_t> best;
        Number steepest = -noise;
        auto const* const costs = row(rows_);
        for (std::size_t c = 0; c < bounds_; ++c) {
            if (costs[c] >= steepest || is_barred_[c] != 0) continue;
            if (by_bland) return c;
            best = c;
            steepest = costs[c] - noise;
        }
        return best;
    }
    // The row that is used up first as the column grows. Of several such rows, the one with the
    // largest pivot loses the least to rounding; Bland's rule takes the lowest variable.
    std::optional<std::size_t> leaving(std::size_t column, bool by_bland) const {
        auto const room = [&](std::size_t r) { return std::max<Number>(row(r)[bounds_], 0); };
        Number reach = 1e300;
        for (std::size_t r = 0; r < rows_; ++r)
            if (row(r)[column] > pivot_min)
                reach = std::min(reach, (room(r) + noise / 100) / row(r)[column]);
        std::optional<std::size_t> best;
        for (std::size_t r = 0; r < rows_; ++r) {
            auto const factor = row(r)[column];
            if (factor <= pivot_min || room(r) / factor > reach) continue;
            if (!best || (by_bland ? basis_[r] < basis_[*best] : factor > row(*best)[column]))
                best = r;
        }
        return best;
    }
    void pivot(std::size_t r, std::size_t column) {
        auto* const cells = row(r);
        auto const divisor = cells[column];
        cells[bounds_] = std::max<Number>(cells[bounds_], 0);
        for (std::size_t c = 0; c <= bounds_; ++c) cells[c] = cells[c] / divisor;
        steps_ += 4 * bounds_;  // a division and the search for the column take longer
        for (std::size_t other = 0; other <= rows_; ++other)
            if (other != r) eliminate(other, r, column);
        basis_[r] = column;
    }
    // Subtracts the multiple of row `source` that leaves 0 in this column of row `target`.
    void eliminate(std::size_t target, std::size_t source, std::size_t column) {
        auto* const to = row(target);
        auto const* const from = row(source);
        auto const times = to[column];
        if (times == 0) return;
        for (std::size_t c = 0; c <= bounds_; ++c) to[c] = to[c] - times * from[c];
        steps_ += bounds_;
    }

    std::size_t rows_;
    std::size_t variables_;
    std::size_t bounds_;  // the column of the bounds, which is the last one
    std::vector<Number> cells_;
    std::vector<std::size_t> basis_;
    std::vector<char> is_barred_;  // by column: it must not enter the basis
    std::uint64_t steps_ = 0;
};

template <class Number>
solution solve_in(linear_program const& program) {
    using enum solution::kind;
    auto const& constraints = program.constraints;
    tableau<Number> t{program};
    // The first phase finds a vertex at which no equation has slack.
    std::vector<double> slacks(program.costs.front().size());
    for (auto const& c : constraints) slacks.push_back(c.is_equation ? 1 : 0);
    if (t.minimize(slacks) != optimal) return {unproven, 0, {}, {}, t.steps()};
    if (t.value() > 1e-9) return {infeasible, t.value(), {}, t.prices(slacks), t.steps()};
    for (std::size_t i = 0; i < constraints.size(); ++i)
        if (constraints[i].is_equation) t.close(i);

    solution found;
    found.is = t.minimize(program.costs.front());
    found.value = t.value();
    found.prices = t.prices(program.costs.front());
    for (std::size_t i = 1; i < program.costs.size() && found.is == optimal; ++i) {
        t.keep_optimal();
        found.is = t.minimize(program.costs[i]);
    }
    found.variables = t.variables();
    found.steps = t.steps();
    return found;
}

/// Do the variables keep the constraints, and do the prices prove the value, to eight digits? It is
/// computed from the program, so it does not share the errors that the tableau has gathered.
inline bool is_checked(linear_program const& program, solution const& found) {
    bool const has_variables = found.is == solution::kind::optimal;
    if (!has_variables && found.is != solution::kind::infeasible) return false;
    auto const count = program.costs.front().size();
    auto reduced = has_variables ? program.costs.front() : std::vector<double>(count);
    auto const x = has_variables ? found.variables : reduced;
    double primal = has_variables ? 0 : found.value;
    for (std::size_t j = 0; j < count; ++j) primal += reduced[j] * x[j];
    double dual = 0;
    // A cost below 0 counts by how large its variable may get: as large as the factors beside it,
    // where it has to make up for them.
    std::vector<double> reach(count, 1);
    auto const slack = 1e-8 * std::abs(primal) + 1e-14;
    for (std::size_t i = 0; i < program.constraints.size(); ++i) {
        auto const& [factors, bound, is_equation] = program.constraints[i];
        auto const price = is_equation ? found.prices[i] : std::min(found.prices[i], 0.0);
        double excess = -bound;
        double size = bound;
        auto const largest = count == 0 ? 0 : std::ranges::max(factors);
        for (std::size_t j = 0; j < count; ++j) {
            excess += factors[j] * x[j];
            size += std::abs(factors[j] * x[j]);
            reduced[j] -= factors[j] * price;
            if (factors[j] < 0) reach[j] = std::max(reach[j], largest / -factors[j]);
        }
        if (has_variables && (is_equation ? std::abs(excess) : excess) > 1e-8 * size + 1e-14)
            return false;
        dual += bound * price;
    }
    for (std::size_t j = 0; j < count; ++j)
        if (reduced[j] * std::max(x[j], reach[j]) < -slack) return false;
    return std::abs(primal - dual) <= slack;
}

/// An answer that is `optimal` or `infeasible` has been checked. Where doubles were too short for
/// that, as with numbers of very different sizes, the program is solved again with twice as many
/// digits. Takes 8 bytes, or then 16, for each constraint times variables and constraints together.
inline solution solve(linear_program const& program) {
    auto quick = solve_in<double>(program);
    if (is_checked(program, quick)) return quick;
    auto precise = solve_in<double_double>(program);
    precise.steps = quick.steps + 10 * precise.steps;
    if (precise.is != solution::kind::unbounded && !is_checked(program, precise))
        precise.is = solution::kind::unproven;
    return precise;
}

}  // namespace quorate::inline v1::analysis

#endif
