// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_FILES_OR_MEMORY_HPP
#define QUORATE_SNAPSHOT_STORES_FILES_OR_MEMORY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <cstdint>
#include <quorate/detail/match.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/file_options.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// A snapshot that `files_or_memory` or `shared` has opened.
template <class Files>
class file_or_memory_source {
public:
    file_or_memory_source() = default;
    explicit file_or_memory_source(file_source<Files> s) : of_{std::move(s)} {}
    explicit file_or_memory_source(memory::source s) : of_{std::move(s)} {}
    snapshot_id const& id() const {
        return codecs::match(of_, [](auto const& s) -> snapshot_id const& { return s.id(); });
    }
    snapshot_head const& head() const {
        return codecs::match(of_, [](auto const& s) -> snapshot_head const& { return s.head(); });
    }
    failure read(std::uint32_t number, snapshot_chunk& out) {
        return codecs::match(of_, [&](auto& s) { return s.read(number, out); });
    }
    std::string range_path(std::uint64_t at, std::uint64_t size) const {
        auto const* const file = std::get_if<0>(&of_);
        return file ? file->range_path(at, size) : std::string{};
    }

private:
    friend files_or_memory<Files>;
    std::variant<file_source<Files>, memory::source> of_;
};

/// A snapshot that is being written to `files_or_memory` or `shared`.
template <class Files>
class file_or_memory_draft {
public:
    file_or_memory_draft() = default;
    snapshot_head const& head() const {
        return codecs::match(of_, [](auto const& d) -> snapshot_head const& { return d.head(); });
    }
    std::uint32_t chunks() const {
        return codecs::match(of_, [](auto const& d) { return d.chunks(); });
    }
    failure write(snapshot_chunk const& c) {
        return codecs::match(of_, [&](auto& d) { return d.write(c); });
    }
    void postpone_syncs() {
        if (auto* const file = std::get_if<0>(&of_)) file->postpone_syncs();
    }
    failure write_back(work_progress& progress) {
        auto* const file = std::get_if<0>(&of_);
        return file ? file->write_back(progress) : failure{};
    }
    void overlap_writes() {
        if (auto* const file = std::get_if<0>(&of_)) file->overlap_writes();
    }
    void reuse_from(snapshot_id const& previous) {
        if (auto* const file = std::get_if<0>(&of_)) file->reuse_from(previous);
    }
    bool has_reused(std::uint32_t chunk) const {
        auto const* const file = std::get_if<0>(&of_);
        return file && file->has_reused(chunk);
    }
    link_result link_range(std::uint64_t at, std::uint64_t size, char const* path) {
        auto* const file = std::get_if<0>(&of_);
        return file ? file->link_range(at, size, path) : link_result::copied;
    }
    failure write_reused(bytes_view bytes) { return std::get<0>(of_).write_reused(bytes); }

protected:
    friend files_or_memory<Files>;
    std::variant<file_draft<Files>, memory::draft> of_;
};

/// Snapshots in files or, if the options name no directory, in memory. A log on a disk has a
/// directory, and its snapshots are beside it. A log in memory has none, and its snapshots live as
/// long as it does.
template <class Files>
class files_or_memory {
    using in_files = files<Files>;

public:
    using options = file_options<Files>;

    explicit files_or_memory(options o) {
        if (!o.directory.empty()) store_.template emplace<in_files>(std::move(o));
    }

    using draft = file_or_memory_draft<Files>;
    using source = file_or_memory_source<Files>;

    bool is_volatile() const { return std::holds_alternative<memory>(store_); }
    std::pair<found_snapshots, failure> open() {
        return codecs::match(store_, [](auto& s) { return s.open(); });
    }
    std::vector<snapshot_id> list() const {
        return codecs::match(store_, [](auto const& s) { return s.list(); });
    }
    failure pin(snapshot_id const& id, source& out) {
        return with(out, [&](auto& s, auto& of) { return s.pin(id, of); });
    }
    failure remove(snapshot_id const& id) {
        return codecs::match(store_, [&](auto& s) { return s.remove(id); });
    }

    using linker = files_or_memory;
    void link_ranges_with(range_functions<Files> const* functions) {
        if (auto* const s = std::get_if<in_files>(&store_)) s->link_ranges_with(functions);
    }
    failure begin(snapshot_head const& head, draft& out) {
        return with(out, [&](auto& s, auto& of) { return s.begin(head, of); });
    }
    failure receive(snapshot_head const& head, snapshot_digest const& digest, draft& out) {
        return with(out, [&](auto& s, auto& of) { return s.receive(head, digest, of); });
    }
    std::pair<snapshot_id, failure> finish(draft& d) {
        return with(d, [](auto& s, auto& of) { return s.finish(of); });
    }
    void abandon(draft& d) {
        with(d, [](auto& s, auto& of) { s.abandon(of); });
    }

private:
    /// Calls f with the store and with what it has of that draft or source.
    template <class Part, class F>
    auto with(Part& part, F f) {
        return codecs::match(store_, [&]<class Store>(Store& s) {
            using of = std::conditional_t<std::same_as<Part, draft>, typename Store::draft,
                                          typename Store::source>;
            if (!std::holds_alternative<of>(part.of_)) part.of_.template emplace<of>();
            return f(s, std::get<of>(part.of_));
        });
    }

    std::variant<memory, in_files> store_;
};

}  // namespace quorate::inline v1::snapshot_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
