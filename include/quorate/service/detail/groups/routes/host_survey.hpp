// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_SURVEY_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_HOST_SURVEY_HPP

#include <algorithm>
#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/admin/desk.hpp>
#include <quorate/service/detail/groups/routes/group_requests.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <quorate/service/detail/groups/routes/host_json.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Counts and lists the replicas of a host. The port may share its thread with the host, so this
/// works in short steps, and runs one count and one list at a time, however many clients ask. It
/// wakes no group. It runs on the port's strand.
class host_survey : public std::enable_shared_from_this<host_survey> {
public:
    static constexpr std::size_t counted_per_step = 256;
    /// Each of them is a request to its node.
    static constexpr std::size_t listed_per_step = 32;
    /// Lists in progress or waiting. They outlive their connections, so those do not bound them.
    static constexpr std::size_t lists_max = 64;

    host_survey(port_executor strand, host_handle host)
        : strand_{std::move(strand)}, host_{std::move(host)} {}

    port_executor const& strand() const { return strand_; }

    /// Calls back with a `host::status()` that was read after this call.
    void count(std::function<void(host_status const&)> done) {
        waiting_.push_back(std::move(done));
        if (counting_.empty()) begin_count();
    }
    /// Responds to GET /v1/groups.
    void list(group_paging paging, http_responder respond) {
        if (lists_.size() == lists_max)
            return respond(rejection(
                503, {errc::queue_full, "too many lists of groups are waiting; try again"}));
        lists_.push_back({paging, std::move(respond)});
        if (lists_.size() == 1) begin_list();
    }
    /// Drops the pending callbacks. No function may be called afterwards.
    void close() {
        waiting_.clear();
        counting_.clear();
        lists_.clear();
    }

private:
    struct pending_list {
        group_paging rest;
        http_responder respond;
    };

    void begin_count() {
        counting_.swap(waiting_);
        counted_ = host_.status();
        count_after({});
    }
    void count_after(group_id after) {
        post_job(strand_, [self = shared_from_this(), after] {
            if (!self->counting_.empty()) self->count_step(after);
        });
    }
    void count_step(group_id after) {
        auto const some = host_.groups(after, counted_per_step);
        for (auto const& r : some) hosting::count_replica(counted_, r);
        if (some.size() == counted_per_step) return count_after(some.back().group);
        auto const status = std::move(counted_);
        auto const served = std::exchange(counting_, {});
        if (!waiting_.empty()) begin_count();
        for (auto const& done : served) done(status);
    }

    void begin_list() {
        links_ = host_.status().links;
        out_ = {};
        out_.begin_object().key("groups").begin_array();
        ask_nodes();
    }
    void ask_nodes() {
        auto const rest = lists_.front().rest;
        step_ = host_.groups(rest.after, std::min(rest.limit, listed_per_step));
        views_.assign(step_.size(), std::nullopt);
        unanswered_ = 1;
        for (std::size_t i = 0; i < step_.size(); ++i) {
            auto const node = host_.find(step_[i].group);
            if (!node) continue;
            ++unanswered_;
            node->run({}, on_strand<cluster_answer>(*this, [i](host_survey& s, cluster_answer& a) {
                          s.views_[i] = std::move(a.view);
                          s.on_answer();
                      }));
        }
        post_job(strand_, [self = shared_from_this()] { self->on_answer(); });
    }
    void on_answer() {
        if (--unanswered_ != 0 || lists_.empty()) return;
        auto& rest = lists_.front().rest;
        for (std::size_t i = 0; i < step_.size(); ++i)
            write_replica(out_, step_[i], views_[i], links_);
        rest.limit -= step_.size();
        if (!step_.empty()) rest.after = step_.back().group;
        bool const has_more = !host_.groups(rest.after, 1).empty();
        if (has_more && rest.limit != 0) return ask_nodes();
        out_.end_array().field("next", has_more ? std::optional{rest.after.value} : std::nullopt);
        auto response = json_response(200, out_.end_object());
        auto const respond = std::move(lists_.front().respond);
        lists_.pop_front();
        if (!lists_.empty()) begin_list();
        respond(std::move(response));
    }

    port_executor strand_;
    host_handle host_;

    std::vector<std::function<void(host_status const&)>> waiting_;   ///< for the next count
    std::vector<std::function<void(host_status const&)>> counting_;  ///< for the one in progress
    host_status counted_;

    std::deque<pending_list> lists_;  ///< the first is in progress, and has the members below
    std::vector<link_status> links_;
    json_writer out_;
    std::vector<hosting::replica_status> step_;
    std::vector<std::optional<cluster_view>> views_;  ///< one for each of `step_`
    std::size_t unanswered_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
