// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SHARED_IDENTITY_HPP
#define QUORATE_HOSTING_DETAIL_SHARED_IDENTITY_HPP

#include <cstddef>
#include <memory>
#include <quorate/detail/on_demand.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// A replica's `local_identity` in a fifth of the memory. Most of it describes the program and the
/// host, and is stored once for all replicas. Not thread-safe.
class shared_identity {
public:
    /// The common parts that were used last.
    using pool = std::vector<std::shared_ptr<local_identity const>>;

    explicit shared_identity(local_identity whole)
        : self_{std::exchange(whole.self, {})},
          start_{std::exchange(whole.start, {})},
          cluster_{std::exchange(whole.cluster, {})},
          configuration_{std::exchange(whole.configuration, {})} {
        if (!whole.first_members.empty())
            first_members_.get_or_make(std::exchange(whole.first_members, {}));
        common_ = std::make_shared<local_identity const>(std::move(whole));
    }

    local_identity get() const {
        auto whole = *common_;
        whole.self = self_;
        whole.start = start_;
        whole.cluster = cluster_;
        whole.configuration = configuration_;
        if (first_members_) whole.first_members = *first_members_;
        return whole;
    }
    void bind_cluster(cluster_id c) { cluster_ = c; }

    /// Replaces the common part by an equal one of the pool, or adds it there.
    void share(pool& with) {
        std::erase_if(with, [](auto const& known) { return known.use_count() == 1; });
        for (auto const& known : with) {
            if (*known != *common_) continue;
            common_ = known;
            return;
        }
        if (pool_size_max <= with.size()) with.erase(with.begin());
        with.push_back(common_);
    }

private:
    static constexpr std::size_t pool_size_max = 32;

    member_id self_;
    start_number start_;
    cluster_id cluster_;
    log_id configuration_;
    core::on_demand<std::string> first_members_;
    std::shared_ptr<local_identity const> common_;  ///< without the fields above
};

}  // namespace quorate::inline v1::hosting

#endif
