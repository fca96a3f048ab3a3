// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_MEMBERS_JSON_HPP
#define QUORATE_EXAMPLE_KV_CTL_MEMBERS_JSON_HPP

#include <boost/json.hpp>
#include <kv/store.hpp>
#include <kv_client/redis_connection.hpp>
#include <string>
#include <string_view>
#include "members_table.hpp"

/// The reply to CLUSTER.MEMBERS, for programs. What is not known is null.
namespace kv_ctl {

inline boost::json::value number_or_null(std::string_view text) {
    auto const number = quorate::service::parse_integer(text);
    return number ? boost::json::value(*number) : nullptr;
}

inline boost::json::value text_or_null(std::string_view text) {
    return text == "none" ? boost::json::value{} : boost::json::value(text);
}

inline boost::json::value yes_or_null(std::string_view text) {
    return text == "?" ? boost::json::value{} : boost::json::value(text == "yes");
}

inline boost::json::object members_json(std::string_view text) {
    auto const field = [&](char const* name) { return kv_client::info_field(text, name); };
    boost::json::array members;
    for_each_member(text, [&](std::string_view line) {
        auto const sent = part(line, "snapshot");
        members.push_back({{"id", number_or_null(part(line, "id"))},
                           {"address", part(line, "address")},
                           {"store", part(line, "store")},
                           {"votes", part(line, "votes") == "yes"},
                           {"priority", number_or_null(part(line, "priority"))},
                           {"answers", yes_or_null(part(line, "answers"))},
                           {"lag", number_or_null(part(line, "lag"))},
                           {"snapshot_percent", number_or_null(sent == "waits" ? "0" : sent)},
                           {"other_store", text_or_null(part(line, "other_store"))},
                           {"repairs", part(line, "repairs") == "yes"},
                           {"refuses", part(line, "refuses") == "yes"}});
    });
    return {{"system", field("system")},
            {"index", number_or_null(field("index"))},
            {"committed", field("committed") == "yes"},
            {"commit", number_or_null(field("commit"))},
            {"leader", number_or_null(field("leader"))},
            {"change", text_or_null(field("change"))},
            {"members", std::move(members)}};
}

}  // namespace kv_ctl

#endif
