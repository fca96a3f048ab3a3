// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_RULE_HPP
#define QUORATE_NODE_DETAIL_RULE_HPP

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cassert>
#include <concepts>
#include <cstddef>
#include <optional>
#include <quorate/node/start.hpp>
#include <string>
#include <utility>
#include <vector>

/// A program's quorum rule, which gives a quorum system for any voters and their zones.
namespace quorate::inline v1::ruling {

/// A quorum system for some voters, or why there is none.
template <class Quorum>
struct rule_value {
    std::optional<Quorum> system{};
    std::string why_not{};
    bool uses_zones = true;  ///< false if no zones could change this result
};

/// Only rule_maker.hpp fills this table, so a program without a rule contains no code of one.
template <class Quorum>
struct rule_table {
    rule_value<Quorum> (*value_for)(rule_table&, std::vector<first_member> const&,
                                    Quorum const&) = nullptr;
    bool (*are_equivalent)(Quorum const&, Quorum const&) = nullptr;
    void (*destroy)(rule_table*) = nullptr;
    std::atomic<unsigned> shares{0};

    friend void intrusive_ptr_add_ref(rule_table* t) noexcept { ++t->shares; }
    friend void intrusive_ptr_release(rule_table* t) noexcept {
        if (--t->shares == 0) t->destroy(t);
    }
};

/// A rule, or none. Copies share it, and any thread may call them.
template <class Quorum>
class shared_rule {
public:
    shared_rule() = default;
    explicit shared_rule(rule_table<Quorum>* table) : table_{table} {}

    explicit operator bool() const { return table_ != nullptr; }
    /// The value for these voters, which may be in any order, with the lease of `now`. It does not
    /// throw. Precondition: there is a rule.
    rule_value<Quorum> value_for(std::vector<first_member> const& voters,
                                 Quorum const& now = {}) const {
        assert(table_);
        return table_->value_for(*table_, voters, now);
    }
    /// Whether a system gives the answers of this value. Precondition: it has the same members.
    bool is_value(Quorum const& value, Quorum const& system) const {
        assert(table_);
        return table_->are_equivalent(value, system);
    }

private:
    boost::intrusive_ptr<rule_table<Quorum>> table_;
};

/// Specialized in rule_maker.hpp.
template <class Quorum, class Terms, class Commits>
struct rule_maker {
    static shared_rule<Quorum> make(Commits const&, auto const&) {
        static_assert(!std::same_as<Commits, Commits>,
                      "node_options::rule: include <quorate/rule_policies.hpp>, and use "
                      "rule_policies, or another quorum type that can hold a rule");
        return {};
    }
};

/// The type of `node_options::rule`.
template <class Quorum, class Terms>
struct rule_option : shared_rule<Quorum> {
    rule_option() = default;
    rule_option(shared_rule<Quorum> rule) : shared_rule<Quorum>{std::move(rule)} {}
    template <class Commits, class Elects = std::nullptr_t>
        requires(!std::derived_from<Commits, shared_rule<Quorum>>)
    rule_option(Commits commits, Elects elects = nullptr)
        : shared_rule<Quorum>{
              rule_maker<Quorum, Terms, Commits>::make(std::move(commits), std::move(elects))} {}
};

}  // namespace quorate::inline v1::ruling

#endif
