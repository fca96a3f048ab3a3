// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_COMMAND_SCAN_HPP
#define QUORATE_DRIVER_DETAIL_START_COMMAND_SCAN_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/disk/store_checks.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::driver {

inline constexpr char const* changed_type_advice =
    "; start the program version that wrote it, and add a new command type instead of changing an "
    "existing one";

/// The remedy if a type has changed only because it holds a struct of the library that gained
/// fields; otherwise empty. The arguments are `type_text`s, and `recorded` is empty if unknown.
[[gnu::cold]] inline std::string member_migration(std::string_view recorded, std::string_view own) {
    struct grown {
        std::string_view name, before, now;
    };
    static constexpr grown all[] = {
        {"first_member", "{{u64}, string, byte}", "{{u64}, string, byte, bool, bool, string}"},
        {"wanted_member", "{{u64}, string, {u64, u64}, byte}",
         "{{u64}, string, {u64, u64}, byte, bool, optional<string>, optional<bool>}"}};
    constexpr auto none = std::string_view::npos;
    for (auto const& [name, before, now] : all)
        if (own.find(now) != none && (recorded.empty() || recorded.find(before) != none))
            return codecs::concat({"; quorate::", name,
                                   " has gained fields since release 7400c5e0; for data from then,",
                                   " replace it in your types by quorate::former_", name,
                                   ", from <quorate/node/former_members.hpp>"});
    return {};
}

/// Decides from the entries of a log whether this program can decode its commands
/// (rule: types-checked-at-open).
///
/// A command that the state machine has yet to apply must decode. A command that its state already
/// includes is only evidence, and a later command of the same alternative that decodes overrules
/// it. Otherwise a log that an earlier release continued with a changed type would open for nobody.
class command_scan {
public:
    /// `applied`: the last entry that the initial state of the machine includes.
    command_scan(machine_traits const& machine, log_index applied)
        : machine_{machine}, applied_{applied} {}

    /// Takes the entries in the order of the log. Throws what a user's `decode` throws.
    void take(entry_view const& e) {
        if (e.header.kind != entry_kind::command || is_decided()) return;
        auto const level = machine_.level_of(e.payload);
        std::erase_if(undecodable_, [&](command const& c) { return c.level == level; });
        if (!machine_.decodes(e.payload)) undecodable_.push_back({e.header.index, level});
    }
    /// True if no later entry can change the verdict.
    bool is_decided() const {
        return !undecodable_.empty() && applied_ < undecodable_.back().index;
    }

    failure verdict() const {
        if (undecodable_.empty()) return {};
        auto const [index, level] = undecodable_.back();
        auto const alternative = (level - 1) & levels::alternatives;
        bool const is_known = alternative < machine_.commands.count();
        auto const own = is_known ? machine_.command_text(alternative) : std::string{};
        auto const why = is_known
                             ? codecs::concat({"it does not decode as command type ", alternative,
                                               ", which is ", own, " in this program"})
                             : codecs::concat({"it has command type ", alternative,
                                               ", unknown to this program"});
        return {errc::command_not_decodable,
                codecs::concat({"entry ", index.value,
                                " of the log is not a valid command of this state machine: ", why,
                                changed_type_advice, member_migration({}, own)})};
    }

private:
    struct command {
        log_index index;
        std::uint32_t level = 0;  ///< identifies the alternative
    };

    machine_traits const& machine_;
    log_index applied_;
    std::vector<command> undecodable_;  ///< at most one for each level, the newest last
};

/// Decodes the commands that a store passes on while it opens (open_request::preview), so that
/// they need not be read again for a `command_scan`.
class command_preview {
public:
    /// Starts anew, and makes a store that is opened with this request call `take`. This object and
    /// the traits must outlive the opening.
    void attach(open_request& request, machine_traits const& machine) {
        *this = {};
        machine_ = &machine;
        request.preview_context = this;
        request.preview = [](void* self, entry_view const& e) {
            static_cast<command_preview*>(self)->take(e);
        };
    }
    /// Up to which entry a log that ends at `last` must be scanned. All later commands decode.
    log_index unchecked(log_index last) const {
        return first_ && all_decode_ ? std::min(first_ - 1, last) : last;
    }

private:
    void take(entry_view const& e) {
        if (!first_) first_ = e.header.index;
        if (e.header.kind != entry_kind::command || !all_decode_) return;
        // An exception is left to the scan, which knows whether the entry is still in the log.
        all_decode_ = false;
        static_cast<void>(
            call_machine([] { return ""; }, [&] { all_decode_ = machine_->decodes(e.payload); }));
    }

    machine_traits const* machine_ = nullptr;
    log_index first_;  ///< of the first entry that was taken
    bool all_decode_ = true;
};

/// Scans the entries (after, last] of a store that has just been opened. Blocks.
template <class Store>
[[gnu::cold]] failure scan_commands(Store& store, log_index after, log_index last,
                                    command_scan scan, work_progress& progress) {
    entry_runs runs;
    while (after < last && !scan.is_decided()) {
        if (auto f = progress.pass(0)) return f;
        runs.clear();
        if (auto f = driver::checked_read(store, next(after), 1024, 1U << 20U, runs)) return f;
        if (runs.empty()) break;  // reported if the state machine ever needs these entries
        auto const take_all = [&] {
            for (auto const& run : runs)
                for_each_entry(run, [&](entry_view const& e) { scan.take(e); });
        };
        if (auto f = call_machine([] { return "decoded the commands of the log"; }, take_all))
            return {f.code, f.text +
                                "; the node cannot start: if memory was short, start it again "
                                "with more, and otherwise start the program that wrote them"};
        after = runs.back().last();
    }
    return scan.verdict();
}

/// The same, without reading the entries that the preview has decoded.
template <class Store>
[[gnu::cold]] failure scan_commands(Store& store, log_index after, log_index last,
                                    command_scan const& scan, command_preview const& preview,
                                    work_progress& progress) {
    auto const unchecked = preview.unchecked(last);
    auto bad = scan_commands(store, after, unchecked, scan, progress);
    // A later command may overrule an earlier one that does not decode.
    if (bad.code != errc::command_not_decodable || unchecked == last) return bad;
    return scan_commands(store, after, last, scan, progress);
}

}  // namespace quorate::inline v1::driver

#endif
