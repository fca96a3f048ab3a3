// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_SPACE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_SPACE_HPP

#include <quorate/cataloging/status.hpp>
#include <quorate/service/detail/admin/size_text.hpp>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <string>

/// What the routes, the status page and quoratectl show of a host's disk. Pure.
namespace quorate::inline v1::service {

inline payloads::host_space space_message(catalog_host const& h, catalog_status const& all) {
    auto const& s = *h.space;
    payloads::host_space m;
    if (s.capacity_bytes != 0) {
        m.used_bytes = s.free_bytes < s.capacity_bytes ? s.capacity_bytes - s.free_bytes : 0;
        m.free_bytes = s.free_bytes;
        m.room_bytes = s.room_bytes;
    }
    if (*all.has_margins) m.replica_bytes = s.replica_bytes;
    if (all.is_complete && s.has_forecast) {
        m.missing_bytes = s.missing_bytes;
        m.stranded = s.stranded;
    }
    return m;
}

/// Why the other hosts could not take this host's replicas. Empty if they could, or it is unknown.
inline std::string why_data_does_not_fit(payloads::host_space const& s) {
    std::string why;
    if (auto const missing = s.missing_bytes.value_or(0); missing != 0)
        why = "the others lack " + size_text(missing);
    if (auto const stranded = s.stranded.value_or(0); stranded != 0)
        why += (why.empty() ? "" : ", and ") + std::to_string(stranded) +
               (stranded == 1 ? " replica needs" : " replicas need") + " a further host";
    return why;
}

}  // namespace quorate::inline v1::service

#endif
