// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_REPLAY_HPP
#define QUORATE_HOSTING_DETAIL_REPLAY_HPP

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/group_image.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <set>
#include <type_traits>
#include <utility>
#include <variant>

namespace quorate::inline v1::hosting {

/// Rebuilds the images of all groups from the records of a host's log. Total: any input gives
/// images that a journal could have had, or a failure. It copies what it keeps, and takes memory
/// in proportion to its input.
///
/// An image counts from its `end` on. A crash may have cut it short, and then the `start` of the
/// next run discards it (rule: images-are-whole). Likewise, a state counts only with the new base
/// that follows it (rule: state-precedes-its-cut).
class replay {
public:
    /// `was_cut`: the log has lost its first entries, so it may begin with obsolete records.
    explicit replay(bool was_cut) : was_cut_{was_cut}, may_begin_inside_{was_cut} {}

    /// Applies the records of the next entry, which is at `where`.
    failure take(bytes_view payload, log_offset where) {
        records::record r;
        for (reader in{payload}; in.remaining() != 0;) {
            at_ = where;
            at_.offset += payload.size() - in.remaining();
            if (auto f = records::decode(in, r)) return f;
            if (!may_follow_state(r) || !codecs::match(r.content, [&](auto const& content) {
                    return apply(r.group, content);
                }))
                return {errc::store_corrupt,
                        codecs::concat({"a record of group ", r.group.value,
                                        " is inconsistent with the earlier records"})};
        }
        return {};
    }
    /// Call it after the last entry. Even after a failure, `out` gets the complete images.
    failure finish(image_list& out) {
        out = std::move(images_);
        if (!without_image_.empty())
            return {errc::store_corrupt,
                    codecs::concat({"group ", without_image_.begin()->value,
                                    " has records in the log, but its initial state is missing"})};
        return {};
    }
    /// Call it after the last entry. Its groups have images, unless `finish` fails.
    std::map<group_id, pending_change> take_pending() { return std::move(pending_); }
    records::catalog const& catalog() const { return catalog_; }

private:
    using memory = log_stores::memory;

    bool may_follow_state(records::record const& r) const {
        auto const& c = r.content;
        bool const is_base = std::holds_alternative<records::compact>(c) ||
                             std::holds_alternative<records::reset>(c);
        return !state_ || std::holds_alternative<records::start>(c) ||
               (is_base && r.group == state_group_);
    }

    // Each of these returns false if the record cannot stand here.

    bool apply(group_id, records::start) {
        unfinished_.reset();
        state_.reset();
        // Each run repeats them. Release 7400c5e0 does not, and may have made them obsolete.
        pending_.clear();
        return true;
    }
    bool apply(group_id group, pending_change const& r) {
        if (unfinished_) return false;
        if (!images_.find(group)) return skip(group);
        if (r.what == pending_change::kind::none) pending_.erase(group);
        else pending_[group] = r;
        return true;
    }
    bool apply(group_id, records::catalog const& r) {
        catalog_ = r;
        return !unfinished_;
    }
    bool apply(group_id group, records::state const& r) {
        state_ = r;
        state_group_ = group;
        return true;
    }
    bool apply(group_id group, records::begin const& r) {
        auto const old = images_.find(group);
        if (unfinished_ || (old && old->store != r.store)) return false;
        unfinished_ = std::make_shared<group_image>(group_image{group, r.store});
        unfinished_->begun = at_;
        may_begin_inside_ = false;
        return true;
    }
    bool apply(group_id group, records::end) {
        if (!unfinished_) return may_begin_inside_ && skip(group);
        if (unfinished_->group != group) return false;
        images_.put(std::exchange(unfinished_, {}));
        without_image_.erase(group);
        return true;
    }
    bool apply(group_id group, records::gone) {
        if (unfinished_ || (!images_.find(group) && !was_cut_)) return false;
        images_.erase(group);
        pending_.erase(group);
        without_image_.erase(group);
        return true;
    }
    template <class Change>
    bool apply(group_id group, Change const& r) {
        auto const image = unfinished_ ? unfinished_ : images_.find(group);
        auto state = std::exchange(state_, std::nullopt);
        if (!image) return skip(group);
        if constexpr (std::is_same_v<Change, cluster_id>)
            if (!unfinished_) pending_.erase(group);
        if constexpr (requires { r.to; }) {
            if (state && state->id().at.index < r.to.at.index) return false;
            image->state = std::move(state);
        }
        return image->group == group && change(image->log, r);
    }
    /// The image to which this record belongs was cut off. So a newer one, or `gone`, must follow.
    bool skip(group_id group) {
        without_image_.insert(group);
        return was_cut_;
    }

    static bool change(memory& log, ballot const& r) { return log.save_ballot(r), true; }
    static bool change(memory& log, records::joined r) { return log.save_joined(r.at), true; }
    static bool change(memory& log, records::commit r) {
        log.save_commit(log_stores::unpack_commit(r.packed, log.last()));
        log.save_joined(r.joined);
        return true;
    }
    static bool change(memory& log, cluster_id const& r) { return log.bind_cluster(r), true; }
    static bool change(memory& log, records::entries const& r) {
        if (r.first != next(log.last()) || log.last() + r.count <= log.last()) return false;
        auto run = check_run(r.first, r.count, shared_bytes::copy_of(r.bytes));
        if (!run) return false;
        bool ascend = true;
        auto before = log.id_at(log.last()).term;
        for_each_entry(*run, [&](entry_view const& e) {
            ascend = ascend && before <= e.header.term;
            before = e.header.term;
        });
        if (ascend) log.append(std::move(*run));
        return ascend;
    }
    static bool change(memory& log, records::truncate r) {
        if (r.last < log.base().index || log.last() <= r.last) return false;
        log.truncate_after(r.last);
        return true;
    }
    static bool change(memory& log, records::compact const& r) {
        auto const at = r.to.at;
        if (at.index <= log.base().index || log.last() < at.index || log.id_at(at.index) != at)
            return false;
        log.compact_to(r.to);
        return true;
    }
    static bool change(memory& log, records::reset const& r) { return log.reset_to(r.to), true; }

    bool was_cut_;
    bool may_begin_inside_;  ///< no `begin` has come, so an `end` may lack its own
    log_offset at_;          ///< of the present record
    image_list images_;
    image_list::pointer unfinished_;
    base_state state_;  ///< of the previous record
    group_id state_group_;
    std::set<group_id> without_image_;
    std::map<group_id, pending_change> pending_;
    records::catalog catalog_;
};

}  // namespace quorate::inline v1::hosting

#endif
