// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_TOP_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_TOP_HPP

#include <chrono>
#include <string>
#include <thread>
#include <utility>
#include "ending.hpp"
#include "servers.hpp"
#include "terminal.hpp"
#include "top_table.hpp"

namespace quoratectl {

/// Shows a table each second. Without a terminal, or with `once`, it returns one table, which
/// covers one second.
inline ending top(servers& all, bool once) {
    constexpr std::chrono::seconds each{1};
    auto const look = [&] { return moment{steady::now(), all.look(reach::all, true)}; };
    auto const& columns = all.link().columns;
    auto before = look();
    // Servers that were just started need a moment.
    for (auto const end = before.when + 2 * each;
         before.seen.servers.empty() && steady::now() < end; before = look())
        std::this_thread::sleep_for(std::chrono::milliseconds{100});
    if (before.seen.servers.empty())
        return fail(exit_code::refused, joined(before.seen.missing, "; "));
    if (!before.seen.conflict.empty()) return fail(exit_code::refused, before.seen.conflict);
    if (once || !terminal::is_there()) {
        std::this_thread::sleep_until(before.when + each);
        return {.text = top_table(look(), before, columns)};
    }
    terminal const screen;
    auto const show = [&](moment const& now, moment const& old) {
        terminal::show(top_table(now, old, columns) + "\npress q to quit\n");
    };
    show(before, {});
    while (terminal::wait(before.when + each)) {
        auto now = look();
        show(now, before);
        before = std::move(now);
    }
    return {};
}

}  // namespace quoratectl

#endif
