// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_GENERATED_PAGE_HPP
#define QUORATE_TEST_SUPPORT_GENERATED_PAGE_HPP

#include <boost/test/unit_test.hpp>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

/// Parts of the manual that are generated from tables in the code.
namespace quorate_test {

/// A help text for a cell of a Markdown table in doc/reference/, with flags as code and pages as
/// links.
inline std::string markdown_cell(std::string_view help) {
    std::istringstream words{std::string{help}};
    std::string out;
    for (std::string word; words >> word;) {
        auto const first = word.starts_with('(') ? 1U : 0U;
        auto const core = word.substr(first, word.find_last_not_of(".,;:)") + 1 - first);
        if (core.starts_with("--") || core.find("://") != std::string::npos)
            word.replace(first, core.size(), "`" + core + "`");
        if (core.starts_with("doc/"))
            word.replace(first, core.size(), "[" + core.substr(4) + "](../" + core.substr(4) + ")");
        if (!out.empty()) out += ' ';
        for (char const c : word) out.append(c == '|' ? "\\" : "").push_back(c);
    }
    return out;
}

/// Checks that `page` in doc/reference/ has `text`, which ends with a line end, between the lines
/// `<!-- generated: NAME -->` and `<!-- end generated -->`. With the environment variable
/// QUORATE_WRITE_PAGES, writes it there instead.
inline void check_generated(std::string const& page, std::string const& name,
                            std::string const& text) {
    auto const path = QUORATE_TEST_DIR "/../doc/reference/" + page;
    std::ostringstream old;
    old << std::ifstream{path}.rdbuf();
    auto all = old.str();
    auto const mark = "<!-- generated: " + name + " -->\n";
    auto const first = all.find(mark);
    auto const last = all.find("<!-- end generated -->", first);
    BOOST_TEST_REQUIRE((last != std::string::npos), page << " lacks the marks of " << name);
    all.replace(first, last - first, mark + "\n" + text + "\n");
    if (std::getenv("QUORATE_WRITE_PAGES") != nullptr) std::ofstream{path} << all;
    else
        BOOST_TEST((all == old.str()),
                   page << " is outdated: run this test with QUORATE_WRITE_PAGES=1");
}

}  // namespace quorate_test

#endif
