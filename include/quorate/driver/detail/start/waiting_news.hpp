// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_WAITING_NEWS_HPP
#define QUORATE_DRIVER_DETAIL_START_WAITING_NEWS_HPP

#include <cassert>
#include <chrono>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::driver {

/// Decides when a node says that it waits for others: after five seconds, and again when it waits
/// for somebody else. Elections and the start of a cluster by hand take less.
class waiting_news {
public:
    static constexpr duration told_after = std::chrono::seconds{5};

    /// Whether the node waits now. Called whenever that may have changed.
    void look(bool waits, instant now) {
        if (!waits) *this = {};
        else if (due_ == instant::max()) due_ = now + told_after;
    }
    instant deadline() const { return due_; }
    /// The same until something was reported, and then never. Later news needs another timer.
    instant first_deadline() const { return told_ ? instant::max() : due_; }
    bool is_due(instant now) const { return due_ <= now; }
    /// Gives `text` if it is news, else nothing. Precondition: it is due.
    std::string take(std::string text, instant now) {
        assert(is_due(now));
        due_ = now + told_after;
        if (text.empty()) told_.reset();
        if (text.empty() || (told_ && *told_ == text)) return "";
        return told_.get_or_make() = std::move(text);
    }

private:
    instant due_ = instant::max();
    core::on_demand<std::string> told_;
};

/// "node 2 at 10.0.0.2:7001, node 3 at 10.0.0.3:7001"
class places_text {
public:
    void add(node_id id, std::string_view address) {
        text_ += codecs::concat({text_.empty() ? "" : ", ", "node ", id.value, " at ", address});
    }
    bool empty() const { return text_.empty(); }
    std::string const& text() const { return text_; }

private:
    std::string text_;
};

}  // namespace quorate::inline v1::driver

#endif
