// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SIMULATE_SESSION_WORKLOAD_HPP
#define QUORATE_EXAMPLE_SIMULATE_SESSION_WORKLOAD_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/codec.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/sim/detail/session_clients.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/sim/subject.hpp>
#include <quorate/types.hpp>
#include <string>
#include <variant>

namespace simulate {

/// Counts how often each command was executed. One that comes behind a later one of its client
/// counts twice: it was given up.
class tally {
public:
    struct write {
        std::uint64_t id = 0;
    };
    struct fill {
        std::string bytes;
    };
    using command = std::variant<write, fill>;
    struct result {
        std::uint64_t times = 0;
        quorate::log_index at;  ///< so it shows if two nodes tell a machine another place
    };

    result apply(command const& c, quorate::entry_place const& at) {
        if (auto const* const w = std::get_if<write>(&c)) {
            auto& newest = newest_[w->id % quorate::sim::session_clients_max];
            auto& times = times_[w->id];
            times += w->id < newest ? 2 : 1;
            newest = std::max(newest, w->id);
            return {times, at.at.index};
        }
        filler_ = std::get<fill>(c).bytes;
        return {0, at.at.index};
    }
    std::uint64_t times(std::uint64_t id) const {
        auto const at = times_.find(id);
        return at == times_.end() ? 0 : at->second;
    }
    tally freeze() const { return *this; }
    void save(quorate::writer& out) const { out(times_, newest_, filler_); }
    void load(quorate::reader& in) { in(times_, newest_, filler_); }

private:
    std::map<std::uint64_t, std::uint64_t> times_;
    std::array<std::uint64_t, quorate::sim::session_clients_max> newest_{};
    std::string filler_;
};

struct session_workload {
    static quorate::sessions<tally>::command command(quorate::sim::random&, std::uint64_t,
                                                     std::size_t size) {
        return tally::fill{std::string(size, 'x')};
    }
    static tally::command once(std::uint64_t id) { return tally::write{id}; }
    static std::uint64_t times(tally const& t, std::uint64_t id) { return t.times(id); }
};

struct session_subject : quorate::sim::default_subject {
    using machine = quorate::sessions<tally>;
    using workload = session_workload;
};

}  // namespace simulate

#endif
