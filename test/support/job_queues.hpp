// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_JOB_QUEUES_HPP
#define QUORATE_TEST_SUPPORT_JOB_QUEUES_HPP

#include <cstdint>
#include <deque>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/context.hpp>
#include <string>
#include <variant>

/// Three releases of one service.
namespace job_queues {

using quorate::since;

struct empty {};

/// The form that released programs have.
struct first {
    struct submit {
        std::string payload;
    };
    struct claim {};
    struct receipt {
        std::uint32_t id;
    };
    struct job {
        std::string payload;
    };
    struct peek {};
    using command = std::variant<submit, claim>;
    using result = std::variant<empty, receipt, job>;
    using query = std::variant<peek>;

    result apply(command const& c) {
        if (auto const* const s = std::get_if<submit>(&c)) {
            jobs.push_back({s->payload});
            return receipt{++last_id};
        }
        if (jobs.empty()) return empty{};
        result oldest = jobs.front();
        jobs.pop_front();
        return oldest;
    }
    job answer(peek /*query*/) const { return jobs.empty() ? job{} : jobs.front(); }
    void save(quorate::writer& out) const { out(last_id, jobs); }
    void load(quorate::reader& in) { in(last_id, jobs); }

    std::uint32_t last_id = 0;
    std::deque<job> jobs;
};

/// It adopts one `apply` for each command, and has a new field in each kind of type.
struct second {
    struct submit {
        std::string payload;
        since<2, std::uint32_t> priority{};
        since<2, quorate::user> by{};
    };
    struct claim {};
    struct count {};
    struct clear {};
    struct receipt {
        std::uint32_t id;
        since<2, std::uint32_t> queued{};
    };
    struct job {
        since<2, std::string> owner{};
        std::string payload;
    };
    struct peek {
        since<2, bool> newest{};
    };
    using command = std::variant<submit, claim, quorate::release<2>, count, clear>;
    using result = std::variant<empty, receipt, job>;
    using query = std::variant<peek>;

    /// It sets new fields whatever the cluster's release is.
    receipt apply(submit const& s) {
        jobs.push_back({s.by->name.empty() ? "nobody" : s.by->name, s.payload});
        *submitted += 1 + s.priority;
        return {++last_id, static_cast<std::uint32_t>(jobs.size())};
    }
    std::variant<empty, job> apply(claim /*command*/) {
        if (jobs.empty()) return empty{};
        auto oldest = jobs.front();
        jobs.pop_front();
        return oldest;
    }
    std::uint64_t apply(count /*command*/) const { return submitted; }
    void apply(clear /*command*/) { jobs.clear(); }
    job answer(peek const& q) const {
        if (jobs.empty()) return {};
        return q.newest ? jobs.back() : jobs.front();
    }

    std::uint32_t last_id = 0;
    std::deque<job> jobs;
    since<2, std::uint64_t> submitted{};
};

/// It writes `save` and `load` by hand again.
struct third : second {
    struct where {};
    using command =
        std::variant<submit, claim, quorate::release<2>, count, clear, quorate::release<3>, where>;

    using second::apply;
    static quorate::context apply(where /*command*/, quorate::context const& at) { return at; }
    receipt apply(submit const& s) {
        ++*seen;
        return second::apply(s);
    }
    void save(quorate::writer& out) const { out(last_id, jobs, submitted, seen); }
    void load(quorate::reader& in) { in(last_id, jobs, submitted, seen); }

    since<3, std::uint64_t> seen{};
};

}  // namespace job_queues

#endif
