// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ANALYSIS_DETAIL_DOUBLE_DOUBLE_HPP
#define QUORATE_ANALYSIS_DETAIL_DOUBLE_DOUBLE_HPP

#include <compare>

// Every server includes this header, and <cmath> is costly to compile.
#if !defined(__GNUC__) || defined(__FAST_MATH__) || defined(__ASSOCIATIVE_MATH__)
#include <cmath>
#endif

namespace quorate::inline v1::analysis {

/// A number of about 32 digits, as the sum of two doubles: the second one holds what rounding has
/// taken from the first. Unlike `long double` it has so many digits on every machine.
class double_double {
public:
    double_double() = default;
    double_double(double value) : high_{value} {}  // implicit, since it loses nothing

    explicit operator double() const { return high_; }

    friend double_double operator-(double_double a) { return {-a.high_, -a.low_}; }
    friend double_double operator+(double_double a, double_double b) {
        auto const highs = sum(a.high_, b.high_);
        return sum(highs.high_, highs.low_ + (a.low_ + b.low_));
    }
    friend double_double operator-(double_double a, double_double b) { return a + -b; }
    friend double_double operator*(double_double a, double_double b) {
        auto const product = rounded(a.high_ * b.high_);
        auto const lost = rounded(fused(a.high_, b.high_, -product));
        return sum(product, lost + (a.high_ * b.low_ + a.low_ * b.high_));
    }
    friend double_double operator/(double_double a, double_double b) {
        auto const quotient = a.high_ / b.high_;
        return sum(quotient, (a - b * quotient).high_ / b.high_);
    }
    friend std::partial_ordering operator<=>(double_double const&, double_double const&) = default;

private:
    double_double(double high, double low) : high_{high}, low_{low} {}

    // With -ffast-math the compiler would simplify the formulas for rounding errors to zero.
    static double rounded(double value) {
#if defined(__FAST_MATH__) || defined(__ASSOCIATIVE_MATH__) || defined(_M_FP_FAST)
        double const volatile stored = value;
        return stored;
#else
        return value;
#endif
    }
    // With -ffast-math Clang would round the product first, unless it cannot see what is called.
    static double fused(double a, double b, double c) {
#if defined(__FAST_MATH__) || defined(__ASSOCIATIVE_MATH__)
        double (*const volatile call)(double, double, double) = ::fma;
        return call(a, b, c);
#elif defined(__GNUC__)
        return __builtin_fma(a, b, c);
#else
        return std::fma(a, b, c);
#endif
    }
    // The exact sum of two doubles.
    static double_double sum(double first, double second) {
        auto const a = rounded(first);
        auto const b = rounded(second);
        auto const high = rounded(a + b);
        auto const of_b = rounded(high - a);
        return {high, rounded(a - rounded(high - of_b)) + rounded(b - of_b)};
    }

    double high_ = 0;
    double low_ = 0;
};

}  // namespace quorate::inline v1::analysis

#endif
