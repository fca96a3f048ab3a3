// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_HINTS_HPP
#define QUORATE_OBSERVERS_HINTS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdio>
#include <quorate/detail/concat.hpp>
#include <quorate/observer.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::observers {

/// Writes a line to stderr in one call; the default output of `observers::log`.
struct to_stderr {
    void operator()(std::string_view line) const {
        auto const text = codecs::concat({"quorate: ", line, "\n"});
        std::fwrite(text.data(), 1, text.size(), stderr);
    }
};

/// The default observer, which prints only warnings to stderr. It reports that a node has waited
/// for others for five seconds, and for whom; that the members have different states; that a state
/// machine may lose its settings, or that its snapshot has paused writes; that work has stalled, or
/// a save has failed; and that a replica stops because of an error. Without it, a program would
/// hang silently if an address is mistyped or a member was not started. `none` prints nothing, and
/// `log` prints more.
struct hints {
    /// An observer that calls `log.write(std::string_view, events::severity)` instead of writing to
    /// stderr. The calls are on the node's strand, and must not throw. `log` must outlive the node.
    template <class Log>
    static hints writing_to(Log& log) {
        hints h;
        h.log_ = &log;
        h.write_ = [](void* to, std::string_view line, events::severity level) {
            static_cast<Log*>(to)->write(line, level);
        };
        return h;
    }

    /// From now on, lines begin with "host" instead of "node". A host calls it.
    void attach_to_host() { is_host_ = true; }

    void on(events::waiting const& e) const { put(e.id, {e.text}); }
    void on(events::machine_warning const& e) const { put(e.id, e); }
    void on(events::needs_attention const& e) const { put(e.id, {e.text}); }
    void on(events::states_differ const& e) const { put({}, {e.text}); }
    void on(events::failed const& e) const { put(e.id, {e.text, events::severity::error}); }

private:
    void put(node_id id, events::notice const& e) const {
        auto const* const kind = is_host_ ? "host " : "node ";
        auto const line = id ? codecs::concat({kind, id.value, ": ", e.text}) : std::string{e.text};
        if (write_) write_(log_, line, e.level);
        else to_stderr{}(line);
    }

    void* log_ = nullptr;
    void (*write_)(void*, std::string_view, events::severity) = nullptr;
    bool is_host_ = false;
};

}  // namespace quorate::inline v1::observers

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
