// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_FILES_HPP
#define QUORATE_SNAPSHOT_STORES_FILES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/chunk_order.hpp>
#include <quorate/snapshot_stores/detail/conversion.hpp>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <quorate/snapshot_stores/detail/shelf.hpp>
#include <quorate/snapshot_stores/file_options.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// Snapshots in files, over the same file policy as the write-ahead log.
/// doc/contributing/formats/snapshot.md has the format.
///
/// The store has a directory of its own, such as `snapshots` in that of the log. There it removes
/// what it left unfinished, and touches nothing that it did not name. It takes no lock: the log's
/// lock guards both, or else the node locks the directory.
template <class Files>
class files {
    static_assert(log_stores::check_files<Files>());

public:
    using draft = file_draft<Files>;
    using source = file_source<Files>;

    using options = file_options<Files>;

    explicit files(options o)
        : files_{std::move(o.files)},
          former_files_{std::move(o.former_files)},
          directory_{log_stores::resolved<Files>(std::move(o.directory))} {}

    /// `has_one_policy`: no other file policy can have written here, so what it cannot read is
    /// damage.
    std::pair<found_snapshots, failure> open([[maybe_unused]] bool has_one_policy = false) {
        found_snapshots found;
        auto f = look_around(found);
        if constexpr (!std::same_as<Files, log_stores::system_files>)
            if (!f && !has_one_policy) f = convert_unread(found);
        found.whole = whole_.list();
        found.unreadable = unreadable_;
        return {std::move(found), std::move(f)};
    }
    std::vector<snapshot_id> list() const { return whole_.list(); }
    failure pin(snapshot_id const& id, source& out) {
        auto shared = whole_.find(id);
        auto const path = path_of(id);
        if (!shared) return {errc::store_not_found, path + ": there is no such snapshot"};
        source opened{files_, path, id};
        if (auto f = opened.open()) return f;
        opened.hold(std::move(shared));
        out = std::move(opened);
        return {};
    }
    failure remove(snapshot_id const& id) {
        if (whole_.is_pinned(id)) return {};
        std::vector<std::string> names;
        if (auto f = files_.list(directory_, names)) return f;
        // The caller knows only of its part, so an unreadable snapshot stays.
        if (is_unreadable(id)) std::erase(names, to_file_name(id));
        for (auto const& name : {to_file_name(id), part_name(id)})
            if (std::ranges::find(names, name) != names.end())
                if (auto f = files_.remove(codecs::concat({directory_, "/", name}))) return f;
        whole_.erase(id);
        remove_unused_ranges();
        return {};
    }

    /// A derived store may change the bytes that it writes, so the node links nothing there.
    using linker = files;
    /// For the node. Later drafts write linked ranges with these functions, unless this is null.
    void link_ranges_with(range_functions<Files> const* functions) {
        linking_ = functions;
        if (functions) may_have_ranges_ = true;
    }
    failure begin(snapshot_head const& head, draft& out) {
        auto const name = std::to_string(++begun_) + std::string{unfinished_suffix};
        draft fresh{files_, codecs::concat({directory_, "/", name}), head, std::nullopt, linking_};
        auto f = fresh.create();
        if (f && is_made_again()) f = fresh.create();
        if (f) return given_up(fresh, std::move(f));
        out = std::move(fresh);
        return {};
    }
    failure receive(snapshot_head const& head, snapshot_digest const& digest, draft& out);
    std::pair<snapshot_id, failure> finish(draft& d);
    void abandon(draft& d) {
        // If it cannot be removed, the next opening tries again, or finds a part.
        if (!d.path().empty()) static_cast<void>(files_.remove(d.path()));
        d = {};
        remove_unused_ranges();
    }

private:
    static std::string part_name(snapshot_id const& id) {
        return to_file_name(id) + std::string{part_suffix};
    }
    std::string path_of(snapshot_id const& id) const {
        return codecs::concat({directory_, "/", to_file_name(id)});
    }
    bool is_unreadable(snapshot_id const& id) const {
        return std::ranges::count(unreadable_, id) != 0;
    }
    failure given_up(draft& d, failure why) {
        abandon(d);
        return why;
    }
    /// Makes the directory if somebody has removed it. The node still has its state, and must save
    /// that before it stops.
    [[gnu::cold]] bool is_made_again() {
        std::vector<std::string> names;
        return files_.list(directory_, names).code == errc::store_not_found &&
               !files_.make_directory(directory_);
    }
    failure look_around(found_snapshots& found);
    failure look_at(snapshot_id const& id, found_snapshots& found);
    [[gnu::cold]] failure convert_unread(found_snapshots& found);
    failure publish(draft const& d, snapshot_id const& id);
    [[gnu::cold]] void remove_unused_ranges();

    Files files_;
    std::optional<Files> former_files_;
    std::string directory_;
    shelf<file_pin> whole_;
    std::vector<snapshot_id> damaged_;     // found by `open`, and not replaced yet
    std::vector<snapshot_id> unreadable_;  // likewise; these may be intact
    std::uint64_t begun_ = 0;              // names the next unfinished file
    range_functions<Files> const* linking_ = nullptr;
    bool may_have_ranges_ = false;
};

/// Removes the range files whose snapshot or draft is gone. After a failure, the next call does.
template <class Files>
void files<Files>::remove_unused_ranges() {
    std::vector<std::string> names;
    // Without the sync, a power failure could bring a snapshot back without its ranges.
    if (!may_have_ranges_ || files_.list(directory_, names) || files_.sync_directory(directory_))
        return;
    std::ranges::sort(names);
    for (auto const& name : names) {
        auto const owner = linked_range::owner_of(name);
        if (!owner.empty() && !std::ranges::binary_search(names, owner))
            static_cast<void>(files_.remove(codecs::concat({directory_, "/", name})));
    }
}

/// Lists the directory and removes what was not finished. What it reports stays after a power loss:
/// a process may have died between a rename and the sync of the directory, and the log must not be
/// cut to a snapshot whose name can go (rule: found-is-not-durable; Z63).
template <class Files>
failure files<Files>::look_around(found_snapshots& found) {
    found = {};
    whole_.clear();
    damaged_.clear();
    unreadable_.clear();
    std::vector<std::string> names;
    if (auto f = files_.make_directory(directory_)) return f;
    if (auto f = files_.list(directory_, names)) return f;
    std::ranges::sort(names);
    for (std::string_view const name : names) {
        auto const part = name.substr(0, name.size() - std::min(name.size(), part_suffix.size()));
        if (name.ends_with(unfinished_suffix)) {
            auto const path = codecs::concat({directory_, "/", name});
            if (auto f = files_.remove(path)) return f;
            found.note += path + ": removed this incomplete snapshot; ";
        } else if (auto const id = parse_file_name(name)) {
            if (auto f = look_at(*id, found)) return f;
        } else if (auto const begun = parse_file_name(part); begun && name.ends_with(part_suffix)) {
            found.parts.push_back(*begun);
        } else if (!linked_range::owner_of(name).empty()) {
            may_have_ranges_ = true;
        }
    }
    if (found.note.ends_with("; ")) found.note.resize(found.note.size() - 2);
    if (auto f = files_.sync_directory(directory_)) return f;
    remove_unused_ranges();
    return {};
}

/// A damaged snapshot is left out, and left alone until a newer one is whole: an operator may want
/// to see it.
template <class Files>
failure files<Files>::look_at(snapshot_id const& id, found_snapshots& found) {
    auto f = source{files_, path_of(id), id}.open();
    if (f.code == errc::store_shortage) return f;
    if (f.code == errc::store_corrupt) damaged_.push_back(id);
    else if (f) unreadable_.push_back(id);
    found.is_damaged = !damaged_.empty();
    if (f) found.note += f.text + "; ";
    else whole_.put(id, new file_pin);
    return {};
}

/// Converts the snapshots that another file policy has written. Fails if the key may be wrong: a
/// node would take that for damage, give up its log, and replace them (rule: one-file-policy).
template <class Files>
failure files<Files>::convert_unread(found_snapshots& found) {
    auto unread = damaged_;
    unread.insert(unread.end(), unreadable_.begin(), unreadable_.end());
    std::string unknown;
    bool has_converted = false;
    for (auto const& id : unread) {
        auto const [result, bad] = snapshot_stores::adopt(files_, former_files_, directory_, id);
        if (bad) return bad;
        if (result == adoption::unknown_policy) unknown = path_of(id);
        if (result == adoption::converted) has_converted = true;
    }
    if (has_converted)
        if (auto f = look_around(found)) return f;
    if (unknown.empty() || !whole_.list().empty()) return {};
    return {errc::store_foreign,
            unknown +
                ": the file policy does not read this snapshot; correct the key, or set "
                "snapshots.former_files to the policy that wrote it; if the file is damaged, move "
                "it out of the directory"};
}

template <class Files>
failure files<Files>::receive(snapshot_head const& head, snapshot_digest const& digest,
                              draft& out) {
    snapshot_id const id{head.base.at, digest};
    auto const name = part_name(id);
    draft fresh{files_, codecs::concat({directory_, "/", name}), head, digest, linking_};
    if (!is_lawful(digest, head.chunk_bytes))
        return {errc::store_corrupt,
                codecs::concat(
                    {fresh.path(), ": the announced size does not match the number of chunks"})};
    std::vector<std::string> names;
    if (auto f = files_.list(directory_, names))
        if (f.code != errc::store_not_found || !is_made_again()) return f;
    bool const there = std::ranges::find(names, name) != names.end();
    bool is_same = false;
    if (there)
        if (auto f = fresh.resume(digest.chunks, is_same)) return f;
    if (there && !is_same)
        if (auto f = files_.remove(fresh.path())) return f;
    if (!is_same)
        if (auto f = fresh.create()) return given_up(fresh, std::move(f));
    out = std::move(fresh);
    return {};
}

template <class Files>
std::pair<snapshot_id, failure> files<Files>::finish(draft& d) {
    auto f = d.seal();
    auto const id = d.id();
    if (!f) f = publish(d, id);
    if (f.code == errc::store_shortage) return {{}, std::move(f)};
    if (f) return {{}, given_up(d, std::move(f))};
    d = {};
    std::erase(unreadable_, id);
    std::erase_if(damaged_, [&](snapshot_id const& old) {
        return old == id || (old.at <= id.at && !files_.remove(path_of(old)));
    });
    remove_unused_ranges();
    return {id, {}};
}

/// Gives the file its name. Precondition: its bytes are durable (rule: whole-or-no-snapshot).
template <class Files>
failure files<Files>::publish(draft const& d, snapshot_id const& id) {
    auto const path = path_of(id);
    if (auto f = files_.rename(d.path(), path)) return f;
    auto f = files_.sync_directory(directory_);
    // The same state was saved before, and the log may have been cut to it. So the name stays,
    // whatever fails. It may still mean the old file after a power loss, which may be damaged.
    if (whole_.find(id) || (f && is_unreadable(id)))
        return f.code == errc::store_shortage ? failure{errc::store_io, std::move(f.text)} : f;
    if (!f) whole_.put(id, new file_pin);
    // The name may or may not be durable now. The next opening could not tell, so it must not find
    // it.
    if (f.code == errc::store_shortage) {
        if (auto back = files_.rename(path, d.path())) return back;
    } else if (f) {
        static_cast<void>(files_.remove(path));
    }
    return f;
}

}  // namespace quorate::inline v1::snapshot_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
