// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_WORD_READER_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_WORD_READER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "../command_table.hpp"
#include "../common/seen_server.hpp"

namespace quoratectl {

/// Reads the words of a command for hosts, and keeps the first error. Pure.
class word_reader {
public:
    explicit word_reader(std::span<std::string const> words) : words_{words} {}

    std::span<std::string const> rest() const { return words_.subspan(at_); }
    /// What is wrong with the words, including any that were not read; empty if nothing is.
    std::string error(std::string_view command) {
        if (!rest().empty()) fail(service::in_quotes(words_[at_]) + " is an unexpected argument");
        return error_.empty() ? "" : concat({error_, "; usage: ", usage_for_hosts(command)});
    }

    std::uint8_t read_number(char const* what, int low, int high) {
        auto const text = word(what);
        auto const number = service::parse_integer(text).value_or(-1);
        if (low <= number && number <= high) return static_cast<std::uint8_t>(number);
        fail(service::in_quotes(text) + " is not a number from " + std::to_string(low) + " to " +
             std::to_string(high));
        return 0;
    }
    group_set read_groups() {
        auto const text = word("a list of groups");
        auto const set = group_set::parse(text);
        if (!set)
            fail(service::in_quotes(text) + " is not a list of groups, such as 7 or 1-3000,4000");
        return set.value_or(group_set{});
    }
    node_id read_host(std::string_view text) {
        auto const id = service::parse_id(text);
        if (!id) fail(service::in_quotes(text) + " is not a host's ID, which is a number from 1");
        return id.value_or(node_id{});
    }
    std::vector<node_id> read_hosts() {
        std::vector<node_id> ids;
        for (auto const part : service::split_list(word("a list of hosts")))
            ids.push_back(read_host(part));
        std::ranges::sort(ids);
        if (std::ranges::adjacent_find(ids) != ids.end()) fail("a host is named twice");
        return ids;
    }

    std::string_view word(char const* what) {
        if (at_ < words_.size()) return words_[at_++];
        fail(std::string{what} + " is missing");
        return {};
    }
    bool is_next(std::string_view w) const {
        return at_ < words_.size() && service::same_word(words_[at_], w);
    }
    bool take(std::string_view w) {
        if (!is_next(w)) return false;
        ++at_;
        return true;
    }
    void fail(std::string const& what) {
        if (error_.empty()) error_ = what;
    }

private:
    std::span<std::string const> words_;
    std::size_t at_ = 0;
    std::string error_;
};

}  // namespace quoratectl

#endif
