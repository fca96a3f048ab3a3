// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CHANGED_KEYS_HPP
#define QUORATE_EXAMPLE_KV_CHANGED_KEYS_HPP

#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include "operations.hpp"

namespace kv {

/// The keys that commands may have changed, each once, or all of them.
struct changed_keys {
    std::set<std::string> names;
    bool all = false;

    bool empty() const { return !all && names.empty(); }
    void add(log_command const& c) {
        std::visit([this](auto const& one) { take(one); }, c);
    }

private:
    template <class Command>
    void take(Command const& c) {
        if constexpr (requires { c.key; }) names.insert(c.key);
        else if constexpr (requires { c.keys; }) names.insert(c.keys.begin(), c.keys.end());
        else if constexpr (std::is_same_v<Command, delete_all>) all = true;
    }
    void take(set_for const& c) { take(c.what); }
    /// GETEX without options only reads.
    void take(limit_life const& c) {
        if (c.life.kind != lifetime_kind::unchanged) names.insert(c.key);
    }
    void take(set_many const& c) {
        for (auto const& one : c.values) names.insert(one.first);
    }
    void take(operation const& o) {
        std::visit([this](auto const& one) { take(one); }, o);
    }
    void take(timed const& t) { take(t.what); }
    void take(transaction const& t) {
        for (auto const& step : t.steps)
            if (auto const* const o = std::get_if<operation>(&step)) take(*o);
    }
    void take(numbered const& n) {
        if (n.digest == 0) return;  // the number is given up, and `what` is only a placeholder
        std::visit([this](auto const& one) { take(one); }, n.what);
    }
};

}  // namespace kv

#endif
