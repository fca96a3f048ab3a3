// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_GROUPS_HOST_OBSERVER_HPP
#define QUORATE_SERVICE_GROUPS_HOST_OBSERVER_HPP

#include <chrono>
#include <quorate/codecs/concat.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/log.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/observers/trace.hpp>
#include <quorate/service/process/server_observer.hpp>
#include <string>
#include <string_view>
#include <type_traits>

namespace quorate::inline v1::service {

/// Reduces a line to its words without digits, so that the same warning of many groups is of one
/// kind.
inline std::string without_numbers(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        auto const word = text.substr(0, text.find(' ', 1));
        if (word.find_first_of("0123456789") == word.npos) out += word;
        text.remove_prefix(word.size());
    }
    return out;
}

/// The log and the trace of a host and all its replicas. For the host's thread only. The arguments
/// must outlive it.
class host_events {
public:
    /// Opens `o.trace`, and throws std::runtime_error if that fails.
    host_events(process_options const& o, server_log& log, observers::repeated_lines& repeated)
        : log_{{&log}, o.id, repeated}, repeated_{repeated}, file_{o.trace} {
        log_.attach_to_host();
    }

    /// `group` is none for an event of the host itself.
    template <class Event>
    void on(group_id group, Event const& e) {
        if constexpr (events::heard_by<node_trace, Event>)
            if (file_) observers::trace<group_trace>{{file_, group}}.on(e);
        if constexpr (events::heard_by<decltype(log_), Event>)
            if (!group || is_worth_a_line(e)) log_.on(e);
    }

private:
    /// Adds the field "group" to each line.
    struct group_trace : trace_file {
        group_id group;
        void operator()(std::string_view line) const {
            if (!group) return trace_file::operator()(line);
            trace_file::operator()(
                codecs::concat({"{\"group\":", group.value, ",", line.substr(1)}));
        }
    };

    /// The elections and snapshots of thousands of groups would bury all other lines.
    template <class Event>
    bool is_worth_a_line([[maybe_unused]] Event const& e) {
        if constexpr (std::is_base_of_v<events::notice, Event>) {
            if (e.level != events::severity::warning) return e.level == events::severity::error;
            return repeated_.is_new(without_numbers(e.text), e.text,
                                    std::chrono::steady_clock::now());
        } else {
            return false;
        }
    }

    observers::log<to_server_log> log_;
    observers::repeated_lines& repeated_;
    trace_file file_;
};

/// The observer policy of `serve_groups`. Each replica has a copy, so it is small.
struct host_observer {
    host_events* shared = nullptr;  ///< must outlive the host; null for no log and no trace
    observers::metrics counts{};
    group_id group{};

    host_observer for_group(group_id own) const { return {shared, counts, own}; }

    template <class Event>
        requires events::heard_by<server_observer, Event>
    void on(Event const& e) {
        if constexpr (events::heard_by<observers::metrics, Event>) counts.on(e);
        if (shared) shared->on(group, e);
    }
};

}  // namespace quorate::inline v1::service

#endif
