// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_HOST_OBSERVER_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_HOST_OBSERVER_HPP

#include <chrono>
#include <cstddef>
#include <functional>
#include <mutex>
#include <quorate/detail/concat.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/log.hpp>
#include <quorate/observers/metrics.hpp>
#include <quorate/observers/trace.hpp>
#include <quorate/service/detail/process/server_observer.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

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
        trace(group, e);
        log(group, e);
    }
    /// May be called from any thread.
    template <class Event>
    void trace([[maybe_unused]] group_id group, [[maybe_unused]] Event const& e) const {
        if constexpr (events::heard_by<node_trace, Event>)
            if (file_) observers::trace<group_trace>{{file_, group}}.on(e);
    }
    template <class Event>
    void log([[maybe_unused]] group_id group, [[maybe_unused]] Event const& e) {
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

/// Takes the events of one of a host's several threads to the log, which belongs to the first
/// thread, and to the metrics, which allow one writer at a time.
class thread_events {
public:
    /// What the threads share. `post` queues a function for the first thread.
    struct common {
        std::function<void(std::function<void()>)> post;
        std::mutex guard;  ///< protects the metrics
    };

    explicit thread_events(common& all) : all_{all} {}

    /// Each write causes this event, so it is counted with the next sync, and takes no lock.
    void count(observers::metrics& counts, events::applied const& e) {
        applied_.push_back(e);
        if (applied_.size() < applied_max) return;
        std::lock_guard const lock{all_.guard};
        count_applied(counts);
    }
    template <class Event>
    void count(observers::metrics& counts, Event const& e) {
        std::lock_guard const lock{all_.guard};
        count_applied(counts);
        counts.on(e);
    }

    /// A host logs only notices and slow calls of its disk.
    template <class Event>
    void record(host_events& to, group_id group, Event const& e) {
        to.trace(group, e);
        if constexpr (std::is_base_of_v<events::notice, Event>) {
            all_.post([&to, group, text = std::string{e.text}, level = e.level] {
                to.log(group, events::notice{text, level});
            });
        } else if constexpr (std::is_same_v<Event, events::disk_used>) {
            if (observers::slow_disk_call <= e.took)
                all_.post([&to, group, e] { to.log(group, e); });
        }
    }

private:
    static constexpr std::size_t applied_max = 256;

    void count_applied(observers::metrics& counts) {
        for (auto const& e : applied_) counts.on(e);
        applied_.clear();
    }

    common& all_;
    std::vector<events::applied> applied_;
};

/// The observer policy of `serve_groups`. Each replica has a copy, so it is small.
struct host_observer {
    host_events* shared = nullptr;  ///< must outlive the host; null for no log and no trace
    observers::metrics counts{};
    group_id group{};
    thread_events* thread = nullptr;  ///< null with one thread

    host_observer for_group(group_id own) const { return {shared, counts, own, thread}; }

    template <class Event>
        requires events::heard_by<server_observer, Event>
    void on(Event const& e) {
        if constexpr (events::heard_by<observers::metrics, Event>) {
            if (thread) thread->count(counts, e);
            else counts.on(e);
        }
        if (shared && thread) thread->record(*shared, group, e);
        else if (shared) shared->on(group, e);
    }
};

}  // namespace quorate::inline v1::service

#endif
