// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_LOG_HPP
#define QUORATE_OBSERVERS_LOG_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <chrono>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/detail/repeated_lines.hpp>
#include <quorate/observers/hints.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::observers {

/// A call of the log store that takes this long is logged.
inline constexpr std::chrono::milliseconds slow_disk_call{500};

/// Logs a line for each event that matters to an operator, such as a new leader, a refused peer or
/// a slow disk.
///
///     struct my_policies : quorate::default_policies {
///         using observer = quorate::observers::log<>;
///     };
///
/// `Write` is called with each line, without a '\n', on the node's strand, so it must not wait for
/// long, and must not throw. If it takes a second argument, that is the `events::severity`.
template <class Write = to_stderr>
class log {
public:
    log() = default;
    explicit log(Write write) : write_{std::move(write)} {}
    /// For a server with a timer. Only the lines about refused peers and a slow disk are counted,
    /// in `repeated`, which must outlive this; the server calls its `tell_due` on the node's
    /// strand. Any other notice is written unless it equals the previous one.
    log(Write write, node_id id, repeated_lines& repeated)
        : write_{std::move(write)}, id_{id}, shared_{&repeated} {}

    /// From now on, lines begin with "host" instead of "node". A host calls it.
    void attach_to_host() { is_host_ = true; }

    void on(events::state_changed const& e) { id_ = e.id; }
    void on(events::opening const& e) {
        write(codecs::concat(
            {"is starting: ", e.opened_bytes, " of ", e.opening_bytes, " bytes read"}));
    }
    void on(events::office_changed const& e) {
        auto text = codecs::concat({to_string(e.role), " in term ", e.term.value});
        if (e.is_transfer) return write(text + ": leadership is being transferred");
        if (!e.leader) text += ", no leader is known";
        else if (e.leader != id_) text += codecs::concat({", node ", e.leader.value, " leads"});
        if (e.lost != events::leader_loss::none) text += codecs::concat({": ", to_string(e.lost)});
        using enum events::leader_loss;
        write(text, e.lost == silent || e.lost == no_quorum ? severity::warning : severity::info);
    }
    /// A peer that does not answer has not been refused.
    void on(events::peer_refused const& e) {
        is_refusal_ = e.has_notice && e.why.code != errc::node_not_found;
    }
    /// A stranger who is refused tries again and again. The first such line is written, and the
    /// others are counted. No limit applies to errors.
    void on(events::notice const& e) {
        if (e.level == severity::error) return write(e.text, e.level);
        if (shared_) {
            if (std::exchange(is_refusal_, false)) write_counted(without_ports(e.text), e.text);
            else if (std::exchange(previous_, std::string{e.text}) != e.text)
                write(e.text, e.level);
            return;
        }
        auto const now = std::chrono::steady_clock::now();
        notices_.tell_due(now, [this](std::string_view line) { write(line, severity::warning); });
        if (notices_.is_new(without_ports(e.text), e.text, now)) write(e.text, e.level);
    }
    void on(events::snapshot_made const& e) {
        write(codecs::concat({"saved a snapshot at index ", e.report.at.index.value, ": ",
                              e.report.bytes, " bytes, ", ms(e.report.took), " ms"}));
    }
    void on(events::snapshot_installed const& e) {
        // Released demos match "goes on .* with a snapshot of".
        write(codecs::concat({"has caught up, and goes on from log index ", e.at.index.value,
                              " with a snapshot of node ", e.from.value}));
    }
    void on(events::disk_used const& e) {
        // A node loads its snapshot within that call, so the time says little about the disk.
        if (!is_host_ && e.call == "open") return;
        if (e.took >= slow_disk_call)
            write_counted("disk", codecs::concat({"the disk took ", ms(e.took), " ms for one ",
                                                  e.call, "; if this recurs, check the disk"}));
    }

private:
    using severity = events::severity;

    static std::uint64_t ms(duration d) {
        return static_cast<std::uint64_t>(
            std::chrono::duration_cast<std::chrono::milliseconds>(d).count());
    }
    void write(std::string_view text, [[maybe_unused]] severity level = severity::info) {
        auto const line = codecs::concat({is_host_ ? "host " : "node ", id_.value, ": ", text});
        if constexpr (std::is_invocable_v<Write&, std::string_view, severity>)
            write_(std::string_view{line}, level);
        else write_(std::string_view{line});
    }
    void write_counted(std::string kind, std::string_view text) {
        if (!shared_ || shared_->is_new(std::move(kind), text, std::chrono::steady_clock::now()))
            write(text, severity::warning);
    }

    Write write_{};
    node_id id_;  ///< none until the node is started
    bool is_host_ = false;
    repeated_lines notices_;
    repeated_lines* shared_ = nullptr;
    std::string previous_;     ///< the last notice that was no refusal
    bool is_refusal_ = false;  ///< of the next notice
};

}  // namespace quorate::inline v1::observers

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
