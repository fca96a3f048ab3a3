// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <programs/sqlite/database.hpp>
#include <quorate/codec.hpp>
#include <stdexcept>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include <vector>
#include "random_sql.hpp"
#include "replica.hpp"

// Three replicas apply the same random commands, and must have the same results and snapshots.
// QUORATE_SEEDS and QUORATE_FIRST_SEED select a range of seeds. A failure prints the commands.
BOOST_AUTO_TEST_SUITE(sqlite_random)

using sqlite_test::replica;

namespace {

class random_cluster {
public:
    explicit random_cluster(std::uint64_t seed) : random_{seed} {}

    void run() {
        for (int n = 0; n < 300; ++n) {
            apply(next_command(lacks_table_ && random_.below(2) == 0 ? "@T" : "@S"));
            disturb(first_);
            disturb(second_);
        }
        for (replica* const r : {&first_, &second_})
            require_equal(r->snapshot(), original_.snapshot());
        // A wrong index entry is a difference that no statement has shown yet.
        auto const inside = original_.inspect();
        inside.db.run("PRAGMA ignore_check_constraints = ON");
        auto const found = inside.db.run("PRAGMA integrity_check(1)")[0][0].value();
        require(std::get<std::string>(found) == "ok", std::get<std::string>(found));
    }
    std::string const& history() const { return history_; }

private:
    sql::database::command next_command(char const* pattern) {
        std::vector<sql::statement> statements;
        do statements.push_back({random_.expand(pattern)});
        while (random_.below(6) == 0);
        bool const migrates = random_.below(20) == 0;
        history_ += migrates ? "\nmigrate:" : "\nexecute:";
        for (auto const& s : statements) history_ += " {" + s.sql + "}";
        if (migrates) return sql::migrate{std::move(statements)};
        return sql::execute{std::move(statements)};
    }
    void apply(sql::database::command const& command) {
        auto const expected = original_.machine().apply(command);
        original_.commit();
        history_ += " -> " + expected.error.value_or("done");
        lacks_table_ = expected.error.value_or("").find("no such table") != std::string::npos;
        for (replica* const r : {&first_, &second_}) {
            auto const result = r->machine().apply(command);
            require(quorate::encode_value(result) == quorate::encode_value(expected),
                    "another replica has another result: " + result.error.value_or("done"));
        }
    }
    /// Does what happens on one node only.
    void disturb(replica& r) {
        auto const choice = random_.below(100);
        if (choice >= 20) return;  // the next command shares the transaction
        r.commit();
        if (choice < 2) {
            history_ += "\nsnapshot";
            auto const snapshot = original_.snapshot();
            require_equal(r.snapshot(), snapshot);
            r.load(snapshot);
        } else if (choice < 3) {
            history_ += "\nrestart";
            r.restart();
        } else if (choice < 12) {
            auto const query = random_.expand("@Q");
            history_ += "\nquery: {" + query + "}";
            r.machine().answer({query});
        }
    }
    static void require_equal(sql::blob const& a, sql::blob const& b) {
        if (a == b) return;
        auto const at = std::ranges::mismatch(a, b).in1 - a.begin();
        auto const excerpt = [&](sql::blob const& bytes) {
            std::string text;
            for (auto i = std::max<std::ptrdiff_t>(at - 60, 0);
                 i < at + 20 && i < std::ssize(bytes); ++i) {
                auto const c = std::to_integer<char>(bytes[static_cast<std::size_t>(i)]);
                text += ' ' <= c && c <= '~' ? c : '.';
            }
            return text;
        };
        require(false, "the snapshots differ: {" + excerpt(a) + "} and {" + excerpt(b) + "}");
    }
    static void require(bool condition, std::string const& otherwise) {
        if (!condition) throw std::runtime_error{otherwise};
    }

    sqlite_test::random_sql random_;
    replica original_;  // never loads a snapshot, and commits after each command
    replica first_;
    replica second_;
    std::string history_;
    bool lacks_table_ = true;
};

}  // namespace

BOOST_AUTO_TEST_CASE(replicas_stay_equal) {
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const count = test::from_environment("QUORATE_SEEDS", 12);
    for (auto seed = first; seed < first + count; ++seed) {
        random_cluster cluster{seed};
        try {
            cluster.run();
        } catch (std::exception const& error) {
            BOOST_ERROR(cluster.history() << "\nseed " << seed << ": " << error.what());
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
