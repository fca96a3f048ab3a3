// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_TIME_STAMPS_HPP
#define QUORATE_TESTING_DETAIL_TIME_STAMPS_HPP

#include <algorithm>
#include <chrono>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>

/// Makes the stamps that a leader would write. `Machine` is a timed machine in its plain form.
namespace quorate::inline v1::testing {

template <class Machine>
typename Machine::command time_stamp(cluster_time time) {
    writer out;
    timing::access<Machine>::write_stamp(out, time);
    typename Machine::command stamp{};
    static_cast<void>(quorate::decode_value(out.view(), stamp));
    return stamp;
}

/// A stamp for a conformance kit. With `fires` it is at the next deadline, if there is one.
/// Otherwise it is a millisecond after the last stamp, so that most deadlines stay pending.
template <class Machine>
typename Machine::command sample_stamp(Machine const& m, bool fires) {
    auto const time = timing::access<Machine>::status(m);
    // Machines add to the time, so a deadline that means "never" could make them overflow.
    bool const is_in_reach = time.deadline.time_since_epoch() < duration::max() / 2;
    return testing::time_stamp<Machine>(fires && is_in_reach
                                            ? std::max(time.now, time.deadline)
                                            : time.now + std::chrono::milliseconds{1});
}

/// With the default options, a leader reports a deadline after about so many calls.
inline constexpr int deadline_calls_max = 10'000;

/// Applies stamps of this time while a deadline is due, at the entries after `last`. Returns false
/// if one is still due after `deadline_calls_max` of them.
template <class Machine>
bool fire_due(Machine& m, cluster_time time, entry_place& last) {
    for (int calls = 0; timing::access<Machine>::status(m).deadline <= time; ++calls) {
        if (calls == deadline_calls_max) return false;
        last.at.index = next(last.at.index);
        static_cast<void>(machines::apply(m, testing::time_stamp<Machine>(time), last));
    }
    return true;
}

}  // namespace quorate::inline v1::testing

#endif
