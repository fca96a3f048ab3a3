// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <programs/kv/store.hpp>
#include <quorate/codec.hpp>
#include <quorate/sim/detail/registers.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_state_machine_suite)

using namespace quorate;
using quorate::testing::state_machine_suite;

namespace {

enum class wrong {
    nothing,
    shares_state,        // between all machines of the process
    counts_itself,       // the state names the instance
    saves_in_any_order,  // equal states, other bytes: an unordered container
    save_changes,
    load_adds,     // to what was there
    load_forgets,  // something that later results depend on
    load_reads_less,
    load_throws,
    apply_throws,
    draws,  // chance in a result
    moves_badly,
    broken_by_damage,  // what a damaged snapshot left stays
    keeps_views,       // of what it reads, until it has read all
    freezes_nothing,   // the frozen state is that of the machine
    batches_backwards,
    batch_drops_results,
};

/// The items seen so far; the result is how often an item was. One thing wrong at a time.
struct flawed {
    using command = std::string;
    using result = std::uint64_t;

    explicit flawed(wrong w) : what{w} { ++made; }
    flawed(flawed&& o) noexcept : what{o.what}, items{o.items}, saves{o.saves}, me{o.me} {
        if (what == wrong::moves_badly) items.clear();
    }
    flawed& operator=(flawed&& o) noexcept {
        items = o.items;
        return *this;
    }

    result apply(command c) {
        if (what == wrong::apply_throws && c == "x") throw std::runtime_error{"no x, please"};
        auto const count = std::ranges::count_if(items, [&](auto const& i) { return i == c; }) + 1;
        items.push_back(std::move(c));
        if (what == wrong::shares_state) return static_cast<result>(count) + (++all / 3) % 2;
        if (what == wrong::draws) return static_cast<result>(count) + ++all % 2;
        if (what == wrong::load_forgets) return static_cast<result>(count) + ++since_load;
        return static_cast<result>(count);
    }
    void apply(std::span<command> commands, std::span<result> results) {
        if (what == wrong::batches_backwards) std::ranges::reverse(commands);
        for (std::size_t i = 0; i < commands.size(); ++i) results[i] = apply(commands[i]);
        if (what == wrong::batch_drops_results) results.back() = 0;
    }
    void save(writer& out) const {
        if (what == wrong::save_changes) ++saves;
        auto list = items;
        if (what == wrong::saves_in_any_order && loaded) std::ranges::reverse(list);
        quorate::encode(out, list);
        quorate::encode(out, what == wrong::counts_itself ? me : saves);
    }
    void load(reader& in) {
        loaded = true;
        std::vector<std::string> list;
        if (what == wrong::keeps_views) list = read_late(in);
        else quorate::decode(in, list);
        if (what == wrong::load_throws && !in.ok()) throw std::runtime_error{"damaged"};
        if (what != wrong::load_adds) items.clear();
        items.insert(items.end(), list.begin(), list.end());
        if (what != wrong::load_reads_less) quorate::decode(in, saves);
        if (what == wrong::broken_by_damage && !in.ok()) hurt = true;
        if (hurt && in.ok()) items.push_back("?");
    }

    struct frozen {
        std::vector<std::string> items;
        std::vector<std::string> const* live;
        void save(writer& out) const {
            auto const list = live ? *live : items;
            quorate::encode(out, list);
            quorate::encode(out, std::uint64_t{0});
        }
    };
    frozen freeze() const { return {items, what == wrong::freezes_nothing ? &items : nullptr}; }

    /// Copies the texts when all are read. By then the bytes of the first are gone, unless the
    /// whole snapshot is in memory.
    static std::vector<std::string> read_late(reader& in) {
        std::vector<std::string_view> views;
        for (auto left = in.u32(); left != 0 && in.ok(); --left) views.push_back(in.text());
        return in.ok() ? std::vector<std::string>(views.begin(), views.end())
                       : std::vector<std::string>{};
    }

    wrong what;
    std::vector<std::string> items;
    mutable std::uint64_t saves = 0;
    std::uint64_t me = made;
    std::uint64_t since_load = 0;
    bool loaded = false;
    bool hurt = false;
    static inline std::uint64_t made = 0;
    static inline std::uint64_t all = 0;
};

/// One maker, so that the suite is compiled once.
struct make_flawed {
    wrong what;
    flawed operator()() const { return flawed{what}; }
};

bool finds(wrong what, char const* expected) {
    auto const all = state_machine_suite(make_flawed{what}, {"a", "b", "a", "x", "c", "c", "a"});
    for (auto const& f : all) BOOST_TEST_MESSAGE(f);
    return expected ? std::ranges::find(all, expected) != all.end() : all.empty();
}

struct silent {  // a machine without results
    using command = std::int64_t;
    using result = void;
    void apply(command c) { sum += c; }
    void apply(std::span<command> commands) {
        for (auto const c : commands) apply(c);
    }
    void save(writer& out) const { quorate::encode(out, sum); }
    void load(reader& in) { quorate::decode(in, sum); }
    silent freeze() const { return *this; }
    std::int64_t sum = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(our_own_machines_pass) {
    std::vector<sim::registers::command> writes;
    for (std::uint8_t i = 0; i < 100; ++i)
        writes.push_back({static_cast<std::uint8_t>(i % 8), {}, i, "f"});
    for (auto const& finding : state_machine_suite([] { return sim::registers{}; }, writes))
        BOOST_ERROR(finding);
    std::vector<kv::store::command> const commands{
        kv::set_value{"k", "v", kv::set_if::always, true},
        kv::set_value{"k", "w", kv::set_if::missing, true},
        kv::add_number{"n", 5},
        kv::add_number{"n", -7},
        kv::add_number{"k", 1},
        kv::append_text{"k", "tail"},
        kv::append_text{"new", "text"},
        kv::delete_keys{{"k", "n", "none"}},
        kv::set_value{"k", "z"}};
    for (auto const& finding : state_machine_suite([] { return kv::store{}; }, commands))
        BOOST_ERROR(finding);
    for (auto const& finding : state_machine_suite([] { return silent{}; }, {1, 2, -3}))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(no_commands_are_no_pass) {
    auto const findings = state_machine_suite(make_flawed{wrong::shares_state}, {});
    BOOST_TEST(findings == std::vector<std::string>{"commands: pass at least one sample command"});
}

BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    BOOST_TEST(finds(wrong::nothing, nullptr));
    BOOST_TEST(finds(wrong::shares_state,
                     "apply: must not depend on static data or on data shared between machines"));
    BOOST_TEST(finds(wrong::counts_itself,
                     "save: must not change the state, and equal states must give equal bytes"));
    BOOST_TEST(finds(wrong::saves_in_any_order,
                     "load: a new machine must save the same bytes that it loaded"));
    BOOST_TEST(finds(wrong::save_changes, "save: must write the same bytes each time"));
    BOOST_TEST(finds(wrong::load_adds, "load: must replace the whole previous state"));
    BOOST_TEST(finds(wrong::load_forgets,
                     "load: a loaded machine must behave like one that applied every command"));
    BOOST_TEST(finds(wrong::load_reads_less, "load: must read all that save wrote, and no more"));
    BOOST_TEST(finds(wrong::load_throws,
                     "load: damaged bytes must make the reader fail, not throw an exception"));
    BOOST_TEST(
        finds(wrong::apply_throws, "apply: must not throw, because that would stop every node"));
    BOOST_TEST(finds(wrong::draws,
                     "apply: two machines must give equal results for equal commands; use no clock "
                     "or randomness"));
    BOOST_TEST(
        finds(wrong::moves_badly, "a moved-to state machine must have the state of the original"));
    BOOST_TEST(finds(wrong::broken_by_damage,
                     "load: an intact snapshot must load correctly after a damaged one"));
    BOOST_TEST(
        finds(wrong::keeps_views,
              "load: must not keep views into the reader, because a snapshot arrives in pieces"));
    BOOST_TEST(finds(wrong::freezes_nothing,
                     "freeze: the frozen value must save the state at the time of freeze, whatever "
                     "is applied later"));
    BOOST_TEST(finds(wrong::batches_backwards,
                     "apply of several commands: must leave the same state as single calls"));
    BOOST_TEST(finds(wrong::batch_drops_results,
                     "apply of several commands: must return the same results as single calls"));
}

namespace {

enum class defect : std::uint8_t {
    none,
    fresh_shares_state,
    fresh_loses_settings,
    assignment_skips_field,
    freezes_once,
    freeze_ignores_level,
    save_ignores_level,
    load_ignores_version,
    migrates_at_each_call,
    version_too_high,
};

/// Has a setting, and a second release that added `notes_`.
class upgraded_sum {
public:
    using command = std::variant<std::uint32_t, std::string>;
    static constexpr std::uint32_t snapshot_version = 2;
    static std::uint32_t snapshot_version_at(std::uint32_t level) { return level + excess; }
    static inline std::uint32_t excess = 0;

    upgraded_sum(defect what, std::uint32_t factor) : what_{what}, factor_{factor} {}
    upgraded_sum(upgraded_sum&&) = default;
    upgraded_sum& operator=(upgraded_sum&& other) noexcept {
        factor_ = other.factor_;
        level_ = other.level_;
        sum_ = other.sum_;
        if (what_ != defect::assignment_skips_field) notes_ = other.notes_;
        return *this;
    }
    upgraded_sum fresh() const {
        upgraded_sum m{what_, what_ == defect::fresh_loses_settings ? 1 : factor_};
        if (what_ == defect::fresh_shares_state) m.sum_ = sum_;
        return m;
    }
    void use_level(std::uint32_t level) {
        level_ = level;
        if (what_ == defect::migrates_at_each_call && level == 2) *sum_ *= 100;
    }
    void apply(std::uint32_t n) { *sum_ += n * factor_; }
    void apply(std::string const&) { ++notes_; }

    struct frozen {
        std::uint32_t sum;
        std::uint32_t notes;
        bool has_notes;
        void save(writer& out) const {
            out(sum);
            if (has_notes) out(notes);
        }
    };
    frozen freeze() const {
        if (!last_ || what_ != defect::freezes_once)
            last_ = {*sum_, notes_, level_ == 2 || what_ == defect::freeze_ignores_level};
        return *last_;
    }
    void save(writer& out) const {
        frozen{*sum_, notes_, level_ == 2 || what_ == defect::save_ignores_level}.save(out);
    }
    void load(reader& in, std::uint32_t version = 2) {
        in(*sum_);
        if (version == 2 || what_ == defect::load_ignores_version) in(notes_);
    }

private:
    defect what_;
    std::uint32_t factor_;
    std::uint32_t level_ = 2;
    std::shared_ptr<std::uint32_t> sum_ = std::make_shared<std::uint32_t>();
    std::uint32_t notes_ = 0;
    mutable std::optional<frozen> last_;
};

std::vector<std::string> findings_of(defect what) {
    upgraded_sum::excess = what == defect::version_too_high ? 1 : 0;
    return state_machine_suite(
        [what] {
            return upgraded_sum{what, 3};
        },
        {1U, "a", 2U, "b"}, {.draws = 5});
}

}  // namespace

BOOST_AUTO_TEST_CASE(defects_of_replacement_and_levels_are_found) {
    using quorate_test::expect_finding;
    for (auto const& finding : findings_of(defect::none)) BOOST_ERROR(finding);
    expect_finding(findings_of(defect::fresh_shares_state), "must not change the running one");
    expect_finding(findings_of(defect::fresh_loses_settings), "must keep the settings");
    expect_finding(findings_of(defect::assignment_skips_field), "move assignment");
    expect_finding(findings_of(defect::freezes_once), "each frozen value");
    expect_finding(findings_of(defect::freeze_ignores_level), "each frozen value");
    expect_finding(findings_of(defect::save_ignores_level), "snapshot_version_at:");
    expect_finding(findings_of(defect::load_ignores_version), "snapshot_version_at:");
    expect_finding(findings_of(defect::migrates_at_each_call), "use_level:");
    expect_finding(findings_of(defect::version_too_high), "must not exceed");
}

namespace {

struct account {  // a command that comes twice counts once
    struct command {
        std::uint64_t client = 0;  // whose command it is: drawn once by the client
        std::uint64_t number = 0;  // which one of this client: 1, 2, 3, ...
        std::int64_t amount = 0;
    };
    using result = std::int64_t;
    result apply(command const& c) {
        auto& last = answers[c.client];
        if (c.number <= last.number) return last.balance;  // it was executed
        last = {c.number, balance += c.amount};
        return balance;
    }
    void save(writer& out) const { out(balance, answers); }
    void load(reader& in) { in(balance, answers); }

    struct answer {
        std::uint64_t number = 0;
        std::int64_t balance = 0;
    };
    std::int64_t balance = 0;
    std::map<std::uint64_t, answer> answers;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_machine_may_know_a_command_that_is_sent_again) {
    account a;
    BOOST_TEST(a.apply({7, 1, 10}) == 10);
    BOOST_TEST(a.apply({8, 1, 10}) == 20);
    BOOST_TEST(a.apply({7, 1, 10}) == 10);  // what it was told, or would have been
    BOOST_TEST(a.apply({7, 2, 10}) == 30);
    auto const findings = state_machine_suite([] { return account{}; },
                                              {{7, 1, 10}, {8, 1, 5}, {7, 1, 10}, {7, 2, 1}});
    BOOST_TEST(findings.empty());
}

BOOST_AUTO_TEST_SUITE_END()
