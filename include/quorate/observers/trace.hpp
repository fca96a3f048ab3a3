// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_TRACE_HPP
#define QUORATE_OBSERVERS_TRACE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/core/no_exceptions_support.hpp>
#include <cstdint>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/detail/text.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::observers {

/// One JSON object in one line.
class json_line {
public:
    void begin() { line_ = '{'; }
    std::string_view end() { return line_ += "}\n"; }

    void text(std::string_view name, std::string_view value) {
        put_name(name);
        append_json_string(line_, value);
    }
    void number(std::string_view name, std::uint64_t value) {
        put_name(name);
        line_ += std::to_string(value);
    }
    /// Null if there is none.
    void node(std::string_view name, node_id id) {
        if (id) return number(name, id.value);
        put_name(name);
        line_ += "null";
    }
    void flag(std::string_view name, bool value) {
        put_name(name);
        line_ += value ? "true" : "false";
    }
    void seconds(std::string_view name, duration value) {
        put_name(name);
        append_seconds(line_, value);
    }

private:
    void put_name(std::string_view name) {
        if (line_.size() > 1) line_ += ',';
        line_.append("\"").append(name).append("\":");
    }

    std::string line_;
};

/// Writes each event as one line of JSON, for programs. doc/reference/metrics.md lists the fields.
///
/// `Write` is a function of yours. It is called with a line and its '\n', on the node's strand, so
/// it must not wait for long. If it also has a function `unix_ms()`, each line has that time. If it
/// has an `operator bool`, no line is made while that says false. What it throws is dropped, and so
/// is a line for which there is no memory: a node must not end because its trace does.
template <class Write>
class trace {
public:
    trace() = default;
    explicit trace(Write write) : write_{std::move(write)} {}

    void on(events::state_changed const& e) {
        tell("state_changed", [&] {
            line_.text("state", to_string(e.now));
            put(e.why);
        });
    }
    void on(events::opening const& e) {
        tell("opening", [&] {
            line_.number("opened_bytes", e.opened_bytes);
            line_.number("opening_bytes", e.opening_bytes);
        });
    }
    void on(events::office_changed const& e) {
        tell("office_changed", [&] {
            line_.text("role", to_string(e.role));
            line_.number("term", e.term.value);
            line_.node("leader", e.leader);
            if (e.lost != events::leader_loss::none) line_.text("lost", to_string(e.lost));
            if (e.is_transfer) line_.flag("transfer", true);
        });
    }
    void on(events::configuration_changed const& e) {
        tell("configuration_changed", [&] {
            put(e.at);
            line_.text("text", e.text);
        });
    }
    void on(events::change_ended const& e) {
        tell("change_ended", [&] { line_.text("result", to_string(e.why)); });
    }
    void on(events::peer_met const& e) {
        tell("peer_met", [&] {
            line_.node("peer", e.peer.who.id);
            line_.text("store", to_text(e.peer.who.store));
            line_.text("address", e.peer.address);
        });
    }
    void on(events::peer_lost const& e) {
        tell("peer_lost", [&] { line_.node("peer", e.id); });
    }
    void on(events::peer_refused const& e) {
        tell("peer_refused", [&] {
            line_.node("peer", e.id);
            put(e.why);
        });
    }
    void on(events::disk_used const& e) {
        tell("disk_used", [&] {
            line_.text("call", e.call);
            line_.seconds("seconds", e.took);
        });
    }
    void on(events::work_stalled const& e) {
        tell("work_stalled", [&] {
            line_.flag("disk", e.now.disk);
            line_.flag("machine", e.now.machine);
        });
    }
    void on(events::exposure_changed const& e) {
        tell("exposure_changed", [&] { line_.flag("exposed", e.exposed); });
    }
    void on(events::snapshot_made const& e) {
        tell("snapshot_made", [&] {
            put(e.report.at);
            line_.number("bytes", e.report.bytes);
            line_.seconds("seconds", e.report.took);
        });
    }
    void on(events::snapshot_installed const& e) {
        tell("snapshot_installed", [&] {
            put(e.at);
            line_.node("from", e.from);
        });
    }
    void on(events::states_differ const& e) {
        tell("states_differ", [&] {
            line_.number("index", e.at.value);
            line_.text("text", e.text);
        });
    }
    void on(events::applied const& e) {
        tell("applied", [&] {
            line_.number("index", e.upto.value);
            line_.seconds("seconds", e.took);
        });
    }
    void on(events::notice const& e) {
        tell("notice", [&] { line_.text("text", e.text); });
    }
    void on(events::overloaded const& e) {
        tell("overloaded", [&] { line_.number("rejected", e.rejected); });
    }

private:
    template <class Fields>
    void tell(std::string_view event, Fields put_fields) noexcept {
        if constexpr (requires { write_.operator bool(); })
            if (!write_) return;
        BOOST_TRY {
            line_.begin();
            if constexpr (requires { write_.unix_ms(); })
                line_.number("unix_ms", static_cast<std::uint64_t>(write_.unix_ms()));
            else
                QUORATE_WARN_IF_DECLARED(
                    Write, unix_ms,
                    "trace: unix_ms is ignored; it must be public std::int64_t unix_ms()");
            line_.text("event", event);
            put_fields();
            write_(line_.end());
        }
        BOOST_CATCH(...) {}
        BOOST_CATCH_END
    }
    void put(log_id at) {
        line_.number("term", at.term.value);
        line_.number("index", at.index.value);
    }
    /// Nothing if nothing has failed.
    void put(failure const& why) {
        if (!why) return;
        line_.text("error", to_string(why.code));
        line_.text("text", why.text);
    }

    Write write_{};
    json_line line_;  ///< kept, so that most lines need no new memory
};

}  // namespace quorate::inline v1::observers

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
