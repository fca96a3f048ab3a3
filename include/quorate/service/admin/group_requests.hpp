// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_GROUP_REQUESTS_HPP
#define QUORATE_SERVICE_ADMIN_GROUP_REQUESTS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/admin/group_path.hpp>
#include <quorate/service/admin/group_removal.hpp>
#include <quorate/service/admin/host_handle.hpp>
#include <quorate/service/admin/request_json.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

/// Reads the requests that only a host has. Errors: request_invalid, naming the field. Pure.
namespace quorate::inline v1::service {

/// The query of GET /v1/groups.
struct group_paging {
    static constexpr std::size_t limit_max = 1000;

    group_id after{};
    std::size_t limit = limit_max;
};

inline failure read_group_paging(std::string_view query, group_paging& paging) {
    bool has_after = false;
    bool has_limit = false;
    while (!query.empty()) {
        auto const part = query.substr(0, query.find('&'));
        query.remove_prefix(std::min(query.size(), part.size() + 1));
        auto const name = part.substr(0, part.find('='));
        auto const value = parse_unsigned(part.substr(std::min(part.size(), name.size() + 1)));
        auto const bad = [&](std::string const& what) {
            return failure{errc::request_invalid, "parameter " + in_quotes(name) + ": " + what};
        };
        if (name != "after" && name != "limit") return bad("is unknown; use after and limit");
        if (std::exchange(name == "after" ? has_after : has_limit, true))
            return bad("is given twice");
        if (name == "after") {
            if (!value) return bad("must be the `next` of the previous page, or another group");
            paging.after = {*value};
        } else {
            if (!value || *value == 0 || group_paging::limit_max < *value)
                return bad("must be from 1 to " + std::to_string(group_paging::limit_max));
            paging.limit = static_cast<std::size_t>(*value);
        }
    }
    return {};
}

inline first_member read_first_member(field_reader& in) {
    first_member m;
    in.object({"id", "address", "priority"}, 2, [&](std::string const& name) {
        if (name == "id") m.id = in.id();
        if (name == "address") in.fail(refuse_member_address(m.address = in.text()));
        if (name == "priority") m.priority = static_cast<std::uint8_t>(in.integer(0, 255));
    });
    return m;
}

/// The body of POST /v1/groups/ID/create.
inline failure read_creation_request(std::string_view body, creation_request& r) {
    field_reader in{body};
    return in.read_all({"members", "system", "plan"}, 1, [&](std::string const& name) {
        if (name == "plan") r.plan = in.flag();
        if (name == "system")
            in.fail(refuse_system_syntax(r.system = with_plain_blanks(in.text())));
        if (name != "members") return;
        in.list(R"(must look like [{"id": 1, "address": "10.0.0.1:7479"}])", [&] {
            auto m = read_first_member(in);
            for (auto const& other : r.members)
                if (other.id == m.id || other.address == m.address)
                    in.fail("each host needs an id and an address of its own");
            r.members.push_back(std::move(m));
        });
    });
}

/// The request in the words of `quoratectl`. For a log.
inline std::string to_text(creation_request const& r) {
    std::string hosts;
    for (auto const& m : r.members)
        hosts += (hosts.empty() ? "" : ",") + std::to_string(m.id.value);
    return "create on " + hosts + (r.system.empty() ? "" : " by " + r.system);
}

/// The body of POST /v1/groups/ID/destroy or drop.
inline failure read_removal_request(std::string_view body, bool takes_force, removal_request& r) {
    field_reader in{body};
    std::vector<std::string_view> known{"plan"};
    if (takes_force) known.emplace_back("force");
    return in.read_all(known, 0, [&](std::string const& name) {
        (name == "plan" ? r.plan : r.force) = in.flag();
    });
}

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
