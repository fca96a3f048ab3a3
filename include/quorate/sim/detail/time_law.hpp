// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_TIME_LAW_HPP
#define QUORATE_SIM_DETAIL_TIME_LAW_HPP

#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::sim {

/// The oracles know each command by a number. The number of a time stamp (quorate::with_time) is
/// its time with this bit, so two stamps may have the same number.
inline constexpr std::uint64_t time_stamp_bit = std::uint64_t{1} << 63U;

constexpr std::uint64_t number_of_time_stamp(cluster_time time) {
    return time_stamp_bit | static_cast<std::uint64_t>(time.time_since_epoch().count());
}
/// Nothing for the number of a client's command.
constexpr std::optional<cluster_time> time_in(std::uint64_t number) {
    if ((number & time_stamp_bit) == 0) return std::nullopt;
    return cluster_time{duration{static_cast<duration::rep>(number & ~time_stamp_bit)}};
}

/// How wrong the clocks of the nodes may be.
struct clock_errors {
    std::int32_t drift_ppm = 0;
    duration step{};
    /// A process may stop between reading its clock and appending the stamp.
    bool has_stops = false;
};

/// O26: the time in the committed log never decreases, and never advances more than real time did
/// (rule: time-never-outruns-real-time). Pure; it gets the committed commands in their order.
class time_law {
public:
    explicit time_law(clock_errors errors = {}) : errors_{errors} {}

    /// A client may count a lease from the moment when it proposed the command
    /// (rule: stamps-are-fresh).
    void on_command(log_index at, instant proposed) { count_from(at, proposed); }
    /// Returns a line if the stamp breaks the law.
    std::string on_stamp(log_id at, cluster_time time, instant appended) {
        auto const entry = "O26: the time stamp at index " + std::to_string(at.index.value);
        if (!last_at_.index && time != cluster_time{}) return entry + " is the first, but not 0";
        if (time < last_) return entry + " sets the time back by " + text(last_ - time);
        // Each leader may gain one step of its clock. The microsecond is for rounding.
        auto const leaders = static_cast<duration::rep>(1 + at.term.value - last_at_.term.value);
        if (base_) lead_max_ += leaders * errors_.step + std::chrono::microseconds{1};
        last_at_ = at;
        last_ = time;
        if (base_ && lead_max_ < lead(appended))
            return entry + " is " + text(lead(appended) - lead_max_) +
                   " ahead of the real time that has passed since entry " +
                   std::to_string(base_.value);
        if (!errors_.has_stops) count_from(at.index, appended);
        return {};
    }

private:
    /// How far the last stamp is ahead of the fastest possible clock at that instant.
    duration lead(instant real) const {
        auto const passed = real.time_since_epoch();
        return last_.time_since_epoch() - passed - passed / 1000 * errors_.drift_ppm / 1000;
    }
    void count_from(log_index at, instant real) {
        if (base_ && lead_max_ <= lead(real)) return;
        base_ = at;
        lead_max_ = lead(real);
    }
    static std::string text(duration d) { return std::to_string(d.count() / 1000) + " us"; }

    clock_errors errors_;
    log_id last_at_;  ///< of the last stamp
    cluster_time last_{};
    log_index base_;  ///< the entry that bounds later stamps most tightly
    duration lead_max_{};
};

}  // namespace quorate::inline v1::sim

#endif
