// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Judges a history from a file; the text below is what --help prints.

#include <boost/json/src.hpp>
#include <fstream>
#include <iostream>
#include <quorate/service/process/flags.hpp>
#include <quorate/testing/detail/linearizability.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "json_history.hpp"

namespace {

namespace testing = quorate::testing;

constexpr std::string_view help = R"(check_history: checks whether a history is linearizable

Usage: check_history FILE
       check_history --version

A history of client operations is linearizable if a single server that executes one operation at a
time could have returned the same results. Use - as FILE to read the standard input.

The file has one JSON object per line for each operation, in any order:

    {"client":1,"call":10,"ret":14,"f":"write","key":"x","args":7,"result":null}
    {"client":2,"call":11,"ret":null,"f":"cas","key":"x","args":[7,8],"result":null}
    {"client":1,"call":15,"ret":16,"f":"read","key":"x","args":null,"result":8}

All seven fields are required. "call" and "ret" are the times at which the operation was called and
returned. They are integers, and only their order matters. "client" and "key" are strings or
integers. The value of a key is null until it is written.

    f        args              result
    read     null              any value
    write    any value         null
    delete   null              null
    cas      [expected, new]   true or false
    append   any value         null            Appends to a list; null counts as an empty list.
    add      an integer        the sum         Null counts as 0. The sum must fit in 64 bits.

If it is unknown whether an operation took effect, set "ret" and "result" to null. That must be the
last operation of its client, so record later operations under a new client name. Omit operations
that certainly had no effect.

Numbers are compared by value, so 1 equals 1.0. Integers may have up to 64 bits. Other numbers are
read as doubles and must be below 2^53. Write larger numbers as strings. If a field appears twice in
a line, the last value is used.

Exit codes: 0 linearizable, 1 not linearizable, 2 undecided within the step limit, 3 invalid input.
)";

constexpr std::uint64_t steps_most = 50'000'000;

void print(check_history::history const& h, std::vector<std::size_t> const& which) {
    constexpr std::size_t shown_most = 20;
    for (std::size_t i = 0; i < which.size() && i < shown_most; ++i) {
        auto const& o = h[which[i]];
        std::cout << "  line " << o.what.line << ": client " << o.what.client << ", from " << o.call
                  << " to ";
        if (o.ret == testing::never) std::cout << "an unknown time";
        else std::cout << o.ret;
        std::cout << ": " << check_history::name_of(o.what.verb) << " of key " << o.what.key
                  << ", args " << o.what.args << ", result " << o.what.result << "\n";
    }
    if (shown_most < which.size())
        std::cout << "  ... and " << which.size() - shown_most << " more\n";
}

int judge(check_history::history const& h) {
    auto const r = testing::check_linearizable<check_history::values>(h, steps_most);
    switch (r.is) {
        case testing::verdict::linearizable:
            std::cout << "linearizable: " << h.size() << " operations, " << r.steps << " steps\n";
            return 0;
        case testing::verdict::not_linearizable:
            std::cout << "NOT linearizable. These operations cannot follow the others on their key "
                         "in any order:\n";
            print(h, r.culprits);
            return 1;
        case testing::verdict::unknown:
            std::cout << "undecided after " << r.steps
                      << " steps: too many operations on this key overlap. Record a history with "
                         "more keys, or fewer clients:\n";
            print(h, r.culprits);
            return 2;
    }
    return 3;
}

int fail(std::string const& why) {
    std::cerr << "check_history: " << why << '\n';
    return 3;
}

}  // namespace

int main(int argc, char** argv) {
    std::vector<std::string> const arguments(argv + 1, argv + argc);
    std::vector<std::string> paths;
    quorate::service::flag_table flags;
    flags.add_words(paths);
    bool wants_version = false;
    flags.add_version(wants_version);
    bool wants_help = false;
    if (auto const bad = flags.parse(arguments, wants_help); !bad.empty()) return fail(bad);
    if (wants_help) std::cout << help;
    if (wants_version) std::cout << quorate::service::version_line("check_history");
    if (wants_help || wants_version) return 0;
    if (paths.size() != 1) return fail("name one file, or - for the standard input; see --help");
    auto const& path = paths.front();
    std::ifstream file;
    if (path != "-") file.open(path);
    if (path != "-" && !file)
        return fail(path + ": cannot be read; check the path and its permissions");
    auto const read = check_history::read_history(path == "-" ? std::cin : file);
    if (auto const* wrong = std::get_if<std::string>(&read)) return fail(path + ": " + *wrong);
    return judge(std::get<0>(read));
}
