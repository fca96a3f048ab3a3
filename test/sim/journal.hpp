// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_JOURNAL_HPP
#define QUORATE_TEST_SIM_JOURNAL_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/sim/subject.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <support/kinds.hpp>
#include <utility>
#include <vector>

/// What a user may put into the simulated world. The tests share it, because each subject is a
/// whole node more to compile.
namespace quorate_test {

/// A journal whose apply has no result.
struct journal {
    struct command {
        std::string line;
    };
    using result = void;
    void apply(command&& c) { lines.push_back(std::move(c.line)); }
    void save(quorate::writer& out) const { quorate::encode(out, lines); }
    void load(quorate::reader& in) { quorate::decode(in, lines); }
    std::vector<std::string> lines;
};
struct journal_workload {
    static journal::command command(quorate::sim::random&, std::uint64_t number, std::size_t size) {
        return {std::to_string(number) + std::string(size, '.')};
    }
};
/// With any quorum system, and with terms that no two nodes share.
struct journal_subject : quorate::sim::default_subject {
    using machine = journal;
    using workload = journal_workload;
    using quorum = any_kind<quorate::distinct_terms>;
    using terms = quorate::distinct_terms;
};

}  // namespace quorate_test

#endif
