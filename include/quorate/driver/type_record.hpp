// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_TYPE_RECORD_HPP
#define QUORATE_DRIVER_TYPE_RECORD_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/concat.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/driver/command_scan.hpp>
#include <quorate/driver/machine/machine_traits.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

/// Which types the commands and the stored results in a data directory were written with
/// (rule: types-checked-at-open). The record has files of its own, which earlier releases ignore;
/// doc/formats/wal.md describes them.
namespace quorate::inline v1::driver {

struct recorded_types {
    struct alternative {
        std::uint64_t fingerprint = 0;  ///< known_types::upto
        std::string text;               ///< machine_traits::command_text
    };
    incarnation store;  ///< a file that an earlier store left in the directory does not count
    std::vector<alternative> alternatives;
};

inline std::vector<std::byte> to_bytes(recorded_types const& types) {
    writer out;
    encode_value(out, types);
    out.u32(codecs::crc32c(0, out.view()));
    return {out.view().begin(), out.view().end()};
}
/// Nothing if the bytes are damaged.
inline std::optional<recorded_types> recorded_types_from(bytes_view bytes) {
    if (bytes.size() < 4) return std::nullopt;
    auto const body = bytes.first(bytes.size() - 4);
    if (reader{bytes.last(4)}.u32() != codecs::crc32c(0, body)) return std::nullopt;
    return decode_value<recorded_types>(body);
}

/// What a file records: the alternatives of the command, or those of the result.
struct type_kind {
    bool is_result = false;
    std::span<std::uint64_t const> fingerprints;  ///< known_types::upto
    std::string (*text)(std::uint32_t alternative) = nullptr;
};

/// One file of the record. `open` and `write` block, and never run at the same time as another
/// member function.
template <class Files>
class type_file {
public:
    /// With an empty `directory` nothing is recorded.
    type_file(Files files, std::string directory, type_kind const& kind)
        : files_{std::move(files)}, directory_{std::move(directory)}, kind_{kind} {}

    /// Reads the file, and fails with wrong_policies if an alternative that both know differs. A
    /// damaged file counts as missing: it must not lock out the right program.
    [[gnu::cold]] failure open(incarnation store) {
        store_ = store;
        if (directory_.empty()) return {};
        std::vector<std::byte> bytes;
        if (auto f = read(bytes)) return f;
        auto const found = recorded_types_from(bytes);
        if (!found || found->store != store) return {};
        auto const& own = kind_.fingerprints;
        for (auto const& recorded : found->alternatives) {
            if (count_ == own.size()) break;
            if (recorded.fingerprint != own[count_]) return differs(count_, recorded.text);
            ++count_;
        }
        return {};
    }
    bool has_matched() const { return count_ != 0; }

    /// True if `write` must follow, because fewer than `count` alternatives are recorded.
    bool extend_to(std::uint32_t count) {
        wanted_ = count;
        return is_due();
    }
    /// Replaces the file atomically and durably, if it lacks alternatives. After a failure the old
    /// file or the new one is there.
    [[gnu::cold]] failure write() {
        if (!is_due()) return {};
        recorded_types types{store_, {}};
        for (std::uint32_t i = 0; i < wanted_; ++i)
            types.alternatives.push_back({kind_.fingerprints[i], kind_.text(i)});
        auto const bytes = to_bytes(types);
        bytes_view const parts[] = {bytes};
        auto const draft = path() + ".new";
        static_cast<void>(files_.remove(draft));  // a crash may have left one
        {
            typename Files::file file;
            if (auto f = files_.open(draft, log_stores::file_mode::create, file)) return f;
            if (auto f = files_.write(file, 0, parts)) return f;
            if (auto f = files_.sync(file)) return f;
        }
        if (auto f = files_.rename(draft, path())) return f;
        if (auto f = files_.sync_directory(directory_)) return f;
        count_ = wanted_;
        return {};
    }

private:
    static constexpr std::uint64_t bytes_max = 16U << 20U;

    bool is_due() const { return !directory_.empty() && count_ < wanted_; }
    std::string_view file_name() const {
        return kind_.is_result ? "result_types" : "command_types";
    }
    std::string path() const { return codecs::concat({directory_, "/", file_name()}); }
    /// No bytes if there is no file.
    failure read(std::vector<std::byte>& bytes) {
        std::vector<std::string> names;
        auto listed = files_.list(directory_, names);
        if (listed.code == errc::store_not_found) directory_.clear();  // the log is elsewhere
        else if (listed) return listed;
        if (std::ranges::find(names, file_name()) == names.end()) return {};
        typename Files::file file;
        std::uint64_t size = 0;
        std::size_t got = 0;
        if (auto f = files_.open(path(), log_stores::file_mode::read, file)) return f;
        if (auto f = files_.size(file, size)) return f;
        bytes.resize(static_cast<std::uint32_t>(std::min(size, bytes_max)));
        auto f = files_.read(file, 0, bytes, got);
        bytes.resize(got);
        return f;
    }
    failure differs(std::uint32_t alternative, std::string const& recorded) const {
        auto const own = kind_.text(alternative);
        if (kind_.is_result)
            return {errc::wrong_policies,
                    codecs::concat({"the result type is ", own, " in this program, but ", path(),
                                    " says that sessions store results of type ", recorded}) +
                        "; start the program version that wrote it. A result type can only change "
                        "by appending alternatives to a variant"};
        return {errc::wrong_policies,
                codecs::concat({"command type ", alternative, " is ", own, " in this program, but ",
                                path(), " says that the log was written with ", recorded,
                                changed_type_advice})};
    }

    Files files_;
    std::string directory_;
    type_kind kind_;
    incarnation store_;
    std::uint32_t count_ = 0;   ///< alternatives that are recorded
    std::uint32_t wanted_ = 0;  ///< alternatives that `write` records
};

/// The record of one directory. `open` and `write` block, and never run at the same time as another
/// member function.
template <class Files>
class type_record {
public:
    /// With an empty `directory` nothing is recorded. `machine` must outlive the record.
    type_record(Files const& files, std::string const& directory, machine_traits const& machine)
        : machine_{machine},
          commands_{files, directory, {false, machine.commands.upto, machine.command_text}},
          results_{files,
                   machine.stored_result_text ? directory : std::string{},
                   {true, machine.results.upto, machine.stored_result_text}} {}

    /// Fails with wrong_policies if a recorded type differs from this program's.
    [[gnu::cold]] failure open(incarnation store) {
        if (auto f = commands_.open(store)) return f;
        return results_.open(store);
    }
    /// After `open`: did the record confirm this program's command types?
    bool has_matched() const { return commands_.has_matched(); }

    /// Call it once the log has a command that was written with this program's types; a record
    /// made earlier could be that of a wrong program. True if `write` must follow. Alternatives
    /// above the cluster's level are left out, since they may still change.
    bool extend_to(std::uint32_t level) {
        auto const count = std::min(level & levels::alternatives, machine_.commands.count());
        // Later alternatives of the result may belong to commands that are not enabled yet.
        auto const usable = count == machine_.commands.count() ? machine_.results.count() : 1U;
        bool const lacks_results =
            results_.extend_to((level & levels::with_sessions) != 0 ? usable : 0U);
        return commands_.extend_to(count) || lacks_results;
    }
    [[gnu::cold]] failure write() {
        if (auto f = commands_.write()) return f;
        return results_.write();
    }

private:
    machine_traits const& machine_;
    type_file<Files> commands_;
    type_file<Files> results_;
};

/// For a node whose log is not in a directory of a real file system.
struct no_type_record {
    static failure open(incarnation) { return {}; }
    static bool has_matched() { return false; }
    static bool extend_to(std::uint32_t) { return false; }
    static failure write() { return {}; }
};

/// The record in the directory of a log store with these options.
template <class StoreOptions, class Files>
auto type_record_in([[maybe_unused]] StoreOptions const& store, [[maybe_unused]] Files const& files,
                    [[maybe_unused]] machine_traits const& machine) {
    if constexpr (log_stores::resolving_files<Files> &&
                  requires { std::string{store.directory}; }) {
        std::string const directory{store.directory};
        return type_record<Files>{files, directory.empty() ? "" : Files::resolve(directory),
                                  machine};
    } else return no_type_record{};
}
/// The record of a node with these options. It uses the file policy of the log store, or else that
/// of the snapshot store. The nodes of a host share the record of its log.
template <class Policies, class Options>
auto make_type_record([[maybe_unused]] Options const& o,
                      [[maybe_unused]] machine_traits const& machine) {
    constexpr bool has_disk = Policies::log_store::blocking;
    if constexpr (requires { o.store.log->types().view(machine); })
        return o.store.log->types().view(machine);
    else if constexpr (has_disk && requires { o.store.files; })
        return type_record_in(o.store, o.store.files, machine);
    else if constexpr (has_disk && requires { o.snapshots.files; })
        return type_record_in(o.store, o.snapshots.files, machine);
    else return no_type_record{};
}

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
