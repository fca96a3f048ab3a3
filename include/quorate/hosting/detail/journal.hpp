// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_JOURNAL_HPP
#define QUORATE_HOSTING_DETAIL_JOURNAL_HPP

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/group_image.hpp>
#include <quorate/hosting/detail/log_figures.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/hosting/detail/replay.hpp>
#include <quorate/log_store.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Adds the directory and a remedy to a failure of `journal::open`.
inline failure with_advice(failure f, std::string const& directory) {
    if (f) f.text = directory + ": " + f.text;
    if (f.code == errc::store_foreign) f.text += "; check the host's id, name and directory";
    if (f.code == errc::store_version) f.text += "; run a newer program";
    if (f.code == errc::store_corrupt)
        f.text +=
            "; replace this host with one that has a new id and an empty directory, and "
            "keep these files until all groups have a leader";
    return f;
}

/// The logs of many groups as the entries of one log store. It does no I/O of its own.
///
/// Each change goes to the group's image in memory and to the next entry in one step, so replaying
/// the entries gives the images. The log is kept to three times the live bytes plus a slack by
/// *cleaning*: the groups with the oldest images are written again, and the log is cut before the
/// oldest image that remains.
class journal {
public:
    struct limits {
        std::uint64_t slack_bytes = 64U << 20U;
        /// An entry is closed when it has this many bytes of records. A sync moves this many bytes
        /// more than it writes otherwise.
        std::uint64_t entry_bytes = 256U << 10U;
    };

    explicit journal(limits l) : limits_{l} {}

    /// Reads all entries of a store that has just been opened, and stages the start of this run.
    /// Blocks as the store does. After a failure the journal must not be used.
    template <class Store>
    failure open(Store& store, recovered_log const& log, node_id host, cluster_id name,
                 work_progress& progress, thread_share thread = {}) {
        if (auto f = check_owner(log, host, name, thread)) return f;
        if (auto f = read_entries(store, log, progress)) return f;
        label_ = records::encode_label(host, is_witness(log.identity.store), thread);
        if (!log.last) add_entry(entry_kind::configuration, label_.view());
        if (!log.identity.cluster) unbound_name_ = name;
        write({}, records::start{});
        // In the same entry as `start`, which ends them: a crash may keep only some entries.
        for (auto const& [group, pending] : pending_) records::encode(records_, group, pending);
        return {};
    }

    image_list const& images() const { return images_; }
    /// Precondition: the group has no image, and is not 0.
    void create(group_id group, incarnation store) {
        assert(group && !images_.find(group));
        auto const image = std::make_shared<group_image>(group_image{group, store});
        image->is_new = true;
        images_.put(image);
        live_ += image->weight();
        write_image(*image);
        image->newest = next_;
    }
    /// Precondition: the image is in `images()`.
    void drop(group_image const& image) {
        assert(images_.find(image.group).get() == &image);
        live_ -= image.weight();
        forget_pending(image.group);
        write(image.group, records::gone{});
        std::erase(new_commits_, &image);
        images_.erase(image.group);
    }

    /// Of kind `none` if there is none.
    pending_change pending(group_id group) const {
        auto const at = pending_.find(group);
        return at == pending_.end() ? pending_change{} : at->second;
    }
    /// Precondition: the group has an image.
    void save_pending(group_id group, pending_change const& now) {
        assert(images_.find(group));
        write(group, now);
        forget_pending(group);
        if (now.what == pending_change::kind::none) return;
        live_ += now.weight();
        pending_[group] = now;
    }

    records::catalog const& catalog() const { return catalog_; }
    /// Precondition: `now.group` is not none.
    void save_catalog(records::catalog now) {
        assert(now.group);
        catalog_ = std::move(now);
        make_room();
        catalog_at_ = here();
        write(catalog_.group, catalog_);
    }

    // The staging calls of log_store.hpp, with its preconditions. The image must be in `images()`.
    // An entry, a state, or the configurations of a base have at most records::command_bytes_max.

    void save_ballot(group_image& image, ballot b) {
        change(image, b, [&] { image.log.save_ballot(b); });
    }
    void save_joined(group_image& image, log_index i) {
        change(image, records::joined{i}, [&] { image.log.save_joined(i); });
    }
    void bind_cluster(group_image& image, cluster_id c) {
        change(image, c, [&] { image.log.bind_cluster(c); });
        forget_pending(image.group);
    }
    void append(group_image& image, entry_run run) {
        // A small run may be a slice of a large receive buffer, which an idle group would keep.
        if (run.bytes.size() < limits_.entry_bytes)
            run.bytes = shared_bytes::copy_of(run.bytes.view());
        auto const first = run.first;
        live_ += run.bytes.size();
        image.log.append(std::move(run));
        write_entries(image, first);
        image.newest = next_;
    }
    void truncate_after(group_image& image, log_index i) {
        if (image.log.last() <= i) return;
        change(image, records::truncate{i}, [&] { image.log.truncate_after(i); });
    }
    /// `state` replaces that of the image. Without one, the new base depends on a snapshot file.
    void compact_to(group_image& image, log_base base, base_state state = {}) {
        if (base.at.index <= image.log.base().index) return;
        replace_state(image, std::move(state));
        records::compact r{std::move(base)};
        change(image, r, [&] { image.log.compact_to(std::move(r.to)); });
        if (!image.state) last_base_ = next_;
    }
    void reset_to(group_image& image, log_base base, base_state state = {}) {
        replace_state(image, std::move(state));
        records::reset r{std::move(base)};
        change(image, r, [&] { image.log.reset_to(std::move(r.to)); });
        if (!image.state) last_base_ = next_;
    }
    /// It becomes a record in the next `hand_over`, and is not one of `has_records`.
    void save_commit(group_image& image, log_index i) {
        if (i <= image.log.commit()) return;
        image.log.save_commit(i);
        if (!std::exchange(image.is_commit_new, true)) new_commits_.push_back(&image);
    }
    bool has_new_commits() const { return !new_commits_.empty(); }

    /// The entry that has the newest record. It may still be open.
    log_index last() const { return records_.size() == 0 ? next_ - 1 : next_; }
    /// The newest entry of this run that gives a group a base whose snapshot is a file.
    log_index last_base() const { return last_base_; }
    /// Whether there are records that the store has not been given.
    bool has_records() const { return records_.size() != 0 || !closed_.empty(); }
    /// Whether cleaning has begun and needs more calls of `hand_over`.
    bool is_cleaning() const { return is_cleaning_; }

    /// Does one step of cleaning, and stages everything up to `last()` in the store. The cut comes
    /// last, because a crash keeps a prefix: before the images that allow it, it would lose their
    /// groups (rule: cut-follows-images).
    template <class Store>
    void hand_over(Store& store) {
        for (group_image* const image : new_commits_) write_commit(*image);
        new_commits_.clear();
        clean();
        if (catalog_.group && catalog_at_.entry < oldest_image().entry) save_catalog(catalog_);
        close_entry();
        for (auto& run : closed_) store.append(std::move(run));
        cut(store);
        closed_.clear();
        if (unbound_name_) store.bind_cluster(std::exchange(unbound_name_, {}));
        handed_ = written_;
    }
    /// Counts bytes that the store has written besides the entries, such as a durable mark.
    void count_overhead(std::uint64_t bytes) { written_ += bytes; }

    /// Replaces `limits::slack_bytes`. Cleaning begins if the log is too long for it.
    void set_slack(std::uint64_t bytes) {
        if (std::exchange(limits_.slack_bytes, bytes) != bytes && is_longer_than(bytes))
            is_cleaning_ = true;
    }
    /// The bytes of all entries in this run, which a cut does not lower.
    std::uint64_t written() const { return written_; }

    /// The counts of syncs are left zero.
    log_figures figures() const { return {here().offset - first_.entry_offset, live_, moved_}; }

private:
    static constexpr term only_term{1};
    /// In bytes: the header of an entry, and about that of its batch in the store.
    static constexpr std::uint64_t entry_overhead = entry_header_size + 64;

    static failure check_owner(recovered_log const& log, node_id host, cluster_id name,
                               thread_share thread) {
        if (!log.last) return {};
        auto const& found = log.configurations;
        if (found.size() != 1 || found.front().at != log_id{only_term, {1}})
            return {errc::store_corrupt, "the log's first record is missing"};
        thread_share stored;
        auto [owner, bad] = records::decode_label(found.front().payload.view(), &stored);
        if (bad) return std::move(bad);
        if (owner != host)
            return {errc::store_foreign, codecs::concat({"this is the log of host ", owner.value,
                                                         ", not of host ", host.value})};
        if (log.identity.cluster && log.identity.cluster != name)
            return {errc::store_foreign, "this is the log of a host with a different name option"};
        return check_thread(stored, thread);
    }
    template <class Store>
    failure read_entries(Store& store, recovered_log const& log, work_progress& progress) {
        next_ = next(log.base.index);
        first_ = here();
        replay found{log_index{1} < log.base.index};
        failure bad;
        auto const take = [&](entry_view const& e) {
            if (bad) return;
            if (e.header.kind == entry_kind::command) bad = found.take(e.payload, here());
            else if (next_ != log_index{1}) bad = {errc::store_corrupt, "it holds no records"};
            if (bad) bad.text = codecs::concat({"log entry ", next_.value, ": ", bad.text});
            pass_entry(e.payload.size());
        };
        for (entry_runs runs; !bad && next_ <= log.last; runs.clear()) {
            if (auto f = store.read(next_, ~std::uint32_t{0}, 1U << 20U, runs)) return f;
            if (runs.empty()) return {errc::store_corrupt, "log entries are missing"};
            if (auto f = progress.pass(driver::count_bytes(runs))) return f;
            for (auto const& run : runs) for_each_entry(run, take);
        }
        if (!bad) bad = found.finish(images_);
        live_ = images_.weight();
        pending_ = found.take_pending();
        catalog_ = found.catalog();
        for (auto const& each : pending_) live_ += each.second.weight();
        if (written_ < log.bytes) written_ = log.bytes;
        handed_ = written_;
        return bad;
    }

    /// Where the next record goes, unless the open entry is full.
    log_offset here() const { return {next_, written_, written_ + records_.size()}; }
    void pass_entry(std::size_t payload_bytes) {
        next_ = next(next_);
        written_ += entry_overhead + payload_bytes;
    }
    void add_entry(entry_kind kind, bytes_view payload) {
        closed_.push_back(driver::seal_run({only_term, next_}, kind, {&payload, 1}));
        pass_entry(payload.size());
    }
    void close_entry() {
        if (records_.size() == 0) return;
        add_entry(entry_kind::command, records_.view());
        if (4 * limits_.entry_bytes < records_.size()) records_ = {};  // frees the memory
        else records_.clear();
    }
    void make_room() {
        if (limits_.entry_bytes <= records_.size()) close_entry();
    }
    template <class Content>
    void write(group_id group, Content const& content) {
        make_room();
        records::encode(records_, group, content);
    }
    template <class Content, class Apply>
    void change(group_image& image, Content const& content, Apply apply) {
        write(image.group, content);
        image.newest = next_;
        live_ -= image.weight();
        apply();
        live_ += image.weight();
    }
    /// The record of the new base must follow (rule: state-precedes-its-cut).
    void replace_state(group_image& image, base_state state) {
        if (state) write(image.group, *state);
        live_ -= group_image::weight_of(image.state);
        live_ += group_image::weight_of(state);
        image.state = std::move(state);
    }
    /// Writes the entries of the image from `first` on.
    void write_entries(group_image const& image, log_index first) {
        for (entry_runs runs; image.log.load(first, ~std::uint32_t{0}, limits_.entry_bytes, runs);
             runs.clear()) {
            write(image.group, runs);
            first = next(runs.back().last());
        }
    }
    void write_commit(group_image& image) {
        image.is_commit_new = false;
        if (auto const packed = log_stores::pack_commit(image.log.commit(), image.log.last()))
            write(image.group, records::commit{packed, image.log.joined()});
    }
    void write_image(group_image& image) {
        auto found = image.log.contents();
        std::erase_if(found.configurations,
                      [&](auto const& c) { return found.base.index < c.at.index; });
        make_room();
        image.begun = here();
        write(image.group, records::begin{image.store});
        write(image.group, found.ballot);
        write(image.group, records::joined{found.joined});
        write(image.group, found.identity.cluster);
        if (image.state) write(image.group, *image.state);
        write(image.group, records::reset{{found.base, std::move(found.configurations)}});
        write_entries(image, next(found.base.index));
        write_commit(image);
        write(image.group, records::end{});
        if (auto const at = pending_.find(image.group); at != pending_.end())
            write(image.group, at->second);
    }
    void forget_pending(group_id group) {
        if (auto const found = pending_.extract(group)) live_ -= found.mapped().weight();
    }

    bool is_longer_than(std::uint64_t slack) const {
        return !images_.empty() &&
               3 * live_ + slack < here().offset - images_.oldest().begun.offset;
    }
    /// Once begun, cleaning frees a quarter of the slack, so that most syncs have no cut: a sync
    /// with one is slower.
    void clean() {
        is_cleaning_ = is_cleaning_ || is_longer_than(limits_.slack_bytes);
        auto const most = moved_ + limits_.entry_bytes + (here().offset - handed_);
        while (is_cleaning_ && moved_ < most) {
            is_cleaning_ = is_longer_than(limits_.slack_bytes - limits_.slack_bytes / 4);
            if (!is_cleaning_) return;
            auto& image = images_.oldest();
            write_image(image);
            images_.rotate();
            moved_ += here().offset - image.begun.offset;
        }
    }
    log_offset oldest_image() const { return images_.empty() ? here() : images_.oldest().begun; }
    template <class Store>
    void cut(Store& store) {
        auto needed = oldest_image();
        if (catalog_.group && catalog_at_.entry < needed.entry) needed = catalog_at_;
        if (needed.entry <= first_.entry) return;
        first_ = needed;
        store.compact_to({{only_term, needed.entry - 1}, {{{only_term, {1}}, label_}}});
    }

    limits limits_;
    shared_bytes label_;
    cluster_id unbound_name_;  ///< to which the store is still to be bound
    image_list images_;
    std::map<group_id, pending_change> pending_;
    std::vector<group_image*> new_commits_;  ///< those of `images_` with `is_commit_new`
    records::catalog catalog_;
    log_offset catalog_at_{};  ///< of its newest record in this run; it is repeated before a cut
    writer records_;           ///< of the open entry
    std::vector<entry_run> closed_;  ///< entries that the store has not been given
    log_index next_{1};              ///< of the open entry
    log_index last_base_;
    log_offset first_;           ///< where the log begins
    std::uint64_t written_ = 0;  ///< the offset of the open entry
    std::uint64_t handed_ = 0;   ///< the offset up to which the store has the entries
    std::uint64_t live_ = 0;     ///< the weight of all images
    std::uint64_t moved_ = 0;
    bool is_cleaning_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
