// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_TYPE_RECORD_HPP
#define QUORATE_DRIVER_DETAIL_START_TYPE_RECORD_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/detail/type_names.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/start/command_scan.hpp>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/failure.hpp>
#include <quorate/fwd.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/space.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Which types the commands and the stored results in a data directory were written with
/// (rule: types-checked-at-open). The record has files of its own, which earlier releases ignore;
/// doc/contributing/formats/wal.md describes them.
namespace quorate::inline v1::driver {

struct recorded_types {
    struct alternative {
        std::uint64_t fingerprint = 0;  ///< known_types::upto
        std::string text;               ///< machine_traits::command_text
        friend bool operator==(alternative const&, alternative const&) = default;
    };
    incarnation store;  ///< a file that an earlier store left in the directory does not count
    std::vector<alternative> alternatives;
};

inline std::vector<std::byte> to_bytes(recorded_types const& types) {
    writer out;
    quorate::encode_value(out, types);
    out.u32(codecs::crc32c(0, out.view()));
    return {out.view().begin(), out.view().end()};
}
/// Nothing if the bytes are damaged.
inline std::optional<recorded_types> recorded_types_from(bytes_view bytes) {
    if (bytes.size() < 4) return std::nullopt;
    auto const body = bytes.first(bytes.size() - 4);
    if (reader{bytes.last(4)}.u32() != codecs::crc32c(0, body)) return std::nullopt;
    return quorate::decode_value<recorded_types>(body);
}

/// What a file records: the alternatives of the command, or those of the result.
struct type_kind {
    bool is_result = false;
    known_types known;
    std::string (*text)(std::uint32_t alternative) = nullptr;
    std::span<std::uint64_t const> of_0_3{};  ///< machine_traits::commands_of_0_3

    bool matches(std::uint32_t alternative, std::uint64_t recorded) const {
        return recorded == known.upto[alternative] ||
               (!of_0_3.empty() && recorded == of_0_3[alternative]);
    }
    /// A later build with QUORATE_ENCODINGS_OF_0_3 must accept it, where that can read the log.
    std::uint64_t to_record(std::uint32_t alternative) const {
        return (known.upto_of_0_3.empty() ? known.upto : known.upto_of_0_3)[alternative];
    }
};

inline constexpr std::string_view restore_file_name = "restored_from";

/// One file of the record. `make_directory`, `read`, `write` and `free_space` block.
template <class Files>
class record_file {
public:
    /// With an empty `directory` nothing is recorded. `name` must have static storage duration.
    record_file(Files files, std::string directory, std::string_view name)
        : files_{std::move(files)}, directory_{std::move(directory)}, name_{name} {}

    bool is_used() const { return !directory_.empty(); }
    std::string path() const { return codecs::concat({directory_, "/", name_}); }

    /// Creates the directory if it is missing. `read` reports why an existing one is unusable.
    [[gnu::cold]] failure make_directory() {
        std::vector<std::string> names;
        if (!is_used() || files_.list(directory_, names).code != errc::store_not_found) return {};
        return files_.make_directory(directory_);
    }
    /// Leaves `out` empty if there is no file. A damaged one counts as missing: it must not lock
    /// out the right program.
    [[gnu::cold]] failure read(incarnation store, std::vector<recorded_types::alternative>& out) {
        store_ = store;
        is_damaged_ = false;
        if (!is_used()) return {};
        std::vector<std::string> names;
        auto listed = files_.list(directory_, names);
        if (listed.code == errc::store_not_found) directory_.clear();  // the log is elsewhere
        else if (listed) return listed;
        if (std::ranges::find(names, name_) == names.end()) return {};
        typename Files::file file;
        std::uint64_t size = 0;
        std::size_t got = 0;
        if (auto f = files_.open(path(), log_stores::file_mode::read, file)) return f;
        if (auto f = files_.size(file, size)) return f;
        std::vector<std::byte> bytes(static_cast<std::uint32_t>(std::min(size, bytes_max)));
        if (auto f = files_.read(file, 0, bytes, got)) return f;
        auto found = recorded_types_from(bytes_view{bytes}.first(got));
        is_damaged_ = !found;
        if (found && found->store == store) out = std::move(found->alternatives);
        return {};
    }
    /// Of the disk that holds the file; nothing if that is unknown.
    std::optional<disk_space> free_space()
        requires log_stores::measuring_files<Files>
    {
        return is_used() ? files_.free_space(directory_) : std::nullopt;
    }
    /// Whether the last `read` has found such a file.
    bool is_damaged() const { return is_damaged_; }
    /// Replaces the file atomically and durably. After a failure the old file or the new one is
    /// there.
    [[gnu::cold]] failure write(std::vector<recorded_types::alternative> all) {
        auto const bytes = to_bytes({store_, std::move(all)});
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
        return files_.sync_directory(directory_);
    }

private:
    static constexpr std::uint64_t bytes_max = 16U << 20U;

    Files files_;
    std::string directory_;
    std::string_view name_;
    incarnation store_;
    bool is_damaged_ = false;
};

/// The structure of the commands, or of the result. `open` and `write` block, and never run at the
/// same time as another member function.
template <class Files>
class type_file {
public:
    /// With an empty `directory` nothing is recorded.
    type_file(Files files, std::string directory, type_kind const& kind)
        : file_{std::move(files), std::move(directory),
                kind.is_result ? "result_types" : "command_types"},
          kind_{kind} {}

    /// Reads the file, and fails with wrong_policies if an alternative that both know differs.
    [[gnu::cold]] failure open(incarnation store) {
        std::vector<recorded_types::alternative> found;
        if (auto f = file_.read(store, found)) return f;
        for (auto const& recorded : found) {
            if (count_ == kind_.known.upto.size()) break;
            if (!kind_.matches(count_, recorded.fingerprint)) return differs(count_, recorded.text);
            ++count_;
        }
        return {};
    }
    /// How many alternatives are recorded.
    std::uint32_t count() const { return count_; }

    /// True if `write` must follow, because fewer than `count` alternatives are recorded.
    bool extend_to(std::uint32_t count) {
        wanted_ = count;
        return is_due();
    }
    /// Replaces the file, if it lacks alternatives.
    [[gnu::cold]] failure write() {
        if (!is_due()) return {};
        std::vector<recorded_types::alternative> all;
        all.reserve(wanted_);
        for (std::uint32_t i = 0; i < wanted_; ++i)
            all.push_back({kind_.to_record(i), kind_.text(i)});
        if (auto f = file_.write(std::move(all))) return f;
        count_ = wanted_;
        return {};
    }

private:
    bool is_due() const { return file_.is_used() && count_ < wanted_; }
    failure differs(std::uint32_t alternative, std::string const& recorded) const {
        auto const own = kind_.text(alternative);
        auto const migration = member_migration(recorded, own);
        if (kind_.is_result)
            return {
                errc::wrong_policies,
                codecs::concat({"the result type is ", own, " in this program, but ", file_.path(),
                                " says that sessions store results of type ", recorded}) +
                    (!migration.empty()
                         ? migration
                         : "; start the program version that wrote it. A result type can only "
                           "change by appending alternatives to a variant")};
        return {errc::wrong_policies,
                codecs::concat({"command type ", alternative, " is ", own, " in this program, but ",
                                file_.path(), " says that the log was written with ", recorded,
                                migration.empty() ? changed_type_advice : migration})};
    }

    record_file<Files> file_;
    type_kind kind_;
    std::uint32_t count_ = 0;   ///< alternatives that are recorded
    std::uint32_t wanted_ = 0;  ///< alternatives that `write` records
};

/// The places of the names in the recorded types (rule: stored-bytes-keep-their-type). Both
/// functions block. `own` has the places that this program has for those types.
template <class Files>
class name_file {
public:
    name_file(Files files, std::string directory)
        : file_{std::move(files), std::move(directory), "type_names"} {}

    /// Fails with wrong_policies if a name has moved. `own` is empty if no types are recorded, and
    /// then an old file does not count.
    [[gnu::cold]] failure open(incarnation store, std::span<codecs::name_place const> own) {
        std::vector<recorded_types::alternative> found;
        if (auto f = file_.read(store, found)) return f;
        for (auto const& each : found)
            recorded_.push_back({static_cast<std::uint32_t>(each.fingerprint >> 8U),
                                 static_cast<std::uint8_t>(each.fingerprint)});
        auto const* const moved = codecs::find_moved(own, recorded_);
        if (!moved) return {};
        return {errc::wrong_policies,
                codecs::concat({moved->path, " has moved in this program, says ", file_.path(),
                                ", so the log would be misread; restore the earlier order, and "
                                "only append new commands and enumerators"})};
    }
    bool is_used() const { return file_.is_used(); }
    bool has(std::span<codecs::name_place const> own) const {
        return std::ranges::equal(own, recorded_);
    }
    [[gnu::cold]] failure write(std::vector<codecs::name_place> own) {
        if (!is_used() || has(own)) return {};
        std::vector<recorded_types::alternative> all;
        all.reserve(own.size());
        for (auto const& p : own)
            all.push_back({(std::uint64_t{p.key} << 8U) | p.position, p.path});
        if (auto f = file_.write(std::move(all))) return f;
        recorded_ = std::move(own);
        return {};
    }

private:
    record_file<Files> file_;
    std::vector<codecs::name_place> recorded_;
};

/// What the program's own quorum type answered, for as long as the log does not record that; see
/// stored_rules.hpp. Each row has a digest, and the encoding of its system.
template <class Files>
struct rule_file {
    record_file<Files> file;
    std::vector<recorded_types::alternative> rows{};
    log_id configuration{};  ///< the one that `rows` were made from; none if they were read
    bool is_due = false;     ///< the file lacks `rows`
};

/// The record of one directory. `open` and `write` block, and never run at the same time as another
/// member function.
template <class Files>
class type_record {
public:
    /// With an empty `directory` nothing is recorded. `machine` must outlive the record.
    type_record(Files const& files, std::string const& directory, machine_traits const& machine)
        : machine_{machine},
          commands_{files,
                    directory,
                    {false, machine.commands, machine.command_text, machine.commands_of_0_3}},
          results_{files,
                   machine.stored_result_text ? directory : std::string{},
                   {true, machine.results, machine.stored_result_text}},
          names_{files, machine.outlines ? directory : std::string{}},
          restore_file_{files, directory, restore_file_name},
          rules_{{files, directory, "quorum_rule"}} {}

    /// The file of the `restore_record`, which has the same directory and format.
    record_file<Files>& restore_file() { return restore_file_; }
    /// If it is due, `write` writes only this file. `open` does not read it.
    rule_file<Files>& rules() { return rules_; }
    /// Of the disk that holds the record; nothing if that is unknown. Blocks.
    std::optional<disk_space> free_space()
        requires log_stores::measuring_files<Files>
    {
        return restore_file_.free_space();
    }

    /// Call it before any file is read, because a custom store need not create its directory.
    /// Blocks.
    [[gnu::cold]] failure make_directory() { return restore_file_.make_directory(); }
    /// Fails with wrong_policies if a recorded type differs from this program's.
    [[gnu::cold]] failure open(incarnation store) {
        if (auto f = commands_.open(store)) return f;
        if (auto f = results_.open(store)) return f;
        // Later commands count too: a recorded one may have moved there.
        auto const own = names_upto(has_matched() ? ~0U : 0U, results_.count() != 0 ? ~0U : 0U);
        if (auto f = names_.open(store, own)) return f;
        lacks_names_ = names_.is_used() && !names_.has(names_in_use());
        return {};
    }
    /// After `open`: did the record confirm this program's command types?
    bool has_matched() const { return commands_.count() != 0; }

    /// Call it once the log has a command that was written with this program's types; a record
    /// made earlier could be that of a wrong program. True if `write` must follow. Alternatives
    /// above the cluster's level are left out, since they may still change.
    bool extend_to(std::uint32_t level) {
        auto const count = std::min(level & levels::alternatives, machine_.commands.count());
        // Later alternatives of the result may belong to commands that are not enabled yet.
        auto const usable = count == machine_.commands.count() ? machine_.results.count() : 1U;
        bool const lacks_results =
            results_.extend_to((level & levels::with_sessions) != 0 ? usable : 0U);
        return commands_.extend_to(count) || lacks_results || lacks_names_;
    }
    [[gnu::cold]] failure write() {
        if (rules_.is_due) {  // the types may not be certain yet
            auto bad = rules_.file.write(rules_.rows);
            rules_.is_due = static_cast<bool>(bad);
            return bad;
        }
        lacks_names_ = names_.is_used();
        if (auto f = commands_.write()) return f;
        if (auto f = results_.write()) return f;
        if (auto f = names_.write(names_in_use())) return f;
        lacks_names_ = false;
        return {};
    }

private:
    std::vector<codecs::name_place> names_upto(std::uint32_t commands,
                                               std::uint32_t results) const {
        if (!machine_.outlines) return {};
        return codecs::names_of(*machine_.outlines).in_use(commands, results);
    }
    std::vector<codecs::name_place> names_in_use() const {
        return names_upto(commands_.count(), results_.count());
    }

    machine_traits const& machine_;
    type_file<Files> commands_;
    type_file<Files> results_;
    name_file<Files> names_;
    record_file<Files> restore_file_;
    rule_file<Files> rules_;
    bool lacks_names_ = false;  ///< their file is missing, or has other names
};

/// The options of a host's node, which shares the record of the host's log.
template <class Options>
concept shares_type_record = requires(Options const& o) { o.store.log->types(); };

/// For a node with a log in memory, or with a file policy that does not resolve paths.
struct no_type_record {
    static failure make_directory() { return {}; }
    static failure open(incarnation) { return {}; }
    static bool has_matched() { return false; }
    static bool extend_to(std::uint32_t) { return false; }
    static failure write() { return {}; }
};

/// The record in this directory. With an empty one, nothing is recorded.
template <class Files>
auto type_record_in([[maybe_unused]] std::string const& directory,
                    [[maybe_unused]] Files const& files,
                    [[maybe_unused]] machine_traits const& machine) {
    if constexpr (log_stores::resolving_files<Files>)
        return type_record<Files>{files, directory.empty() ? "" : Files::resolve(directory),
                                  machine};
    else return no_type_record{};
}
/// The record of a node with these options.
template <class Policies, class Options>
auto make_type_record([[maybe_unused]] Options const& o,
                      [[maybe_unused]] machine_traits const& machine) {
    using store = typename Policies::log_store;
    if constexpr (shares_type_record<Options>) {
        return o.store.log->types().view(machine);
    } else if constexpr (store::blocking || !log_stores::volatile_log<store>) {
        // A simulation asks for the record by naming the log's directory (`keeps_records`).
        auto const directory = simulating_files<decltype(driver::record_files(o))>
                                   ? driver::directory_in(o.store)
                                   : driver::record_directory(o);
        return driver::type_record_in(directory, driver::record_files(o), machine);
    } else {
        return no_type_record{};
    }
}
template <class Policies>
using type_record_of = decltype(make_type_record<Policies>(
    std::declval<node_options<Policies> const&>(), std::declval<machine_traits const&>()));

}  // namespace quorate::inline v1::driver

#endif
