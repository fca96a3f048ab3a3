// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// For rocksdb_log.py, which compiles it with the headers of each release.
//   rocksdb_log DIRECTORY SEED   prints the log, and then changes it at random unless SEED is 0
//   rocksdb_log DIRECTORY rows   prints the rows of the database, unless RELEASED is defined
#include <rocksdb/db.h>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <quorate/log_stores/rocksdb.hpp>
#include <random>
#include <string>
#if __has_include(<quorate/testing/detail/log_facts.hpp>)
#include <quorate/testing/detail/log_facts.hpp>
#else  // its path in the releases
#include <quorate/testing/log_facts.hpp>
#endif

namespace {

using namespace quorate;
using testing::log_facts;

void require(failure const& f) {
    if (!f) return;
    std::cerr << f.text << '\n';
    std::_Exit(1);
}

void print(recovered_log const& log, log_facts const& f) {
    std::cout << "start " << log.start.value << " created " << log.created << " store "
              << log.identity.store.low << " cluster " << f.cluster.low << " term "
              << f.ballot.term.value << " vote " << f.ballot.voted_for.id.value << " joined "
              << f.joined.value << " base " << f.base.term.value << '/' << f.base.index.value;
    for (auto const& [term, sum] : f.entries) std::cout << " entry " << term << '/' << sum;
    for (auto const& [at, sum] : f.configurations)
        std::cout << " configuration " << at.index.value << '/' << sum;
    std::cout << '\n' << std::flush;
}

void change(log_stores::rocksdb& store, log_facts& f, std::mt19937& random) {
    auto const inside = f.base.index + random() % (f.entries.size() + 1);
    auto const kind = random() % 12;
    if (kind == 0) {
        store.truncate_after(inside);
        f.truncate_after(inside);
    } else if (kind == 1 && f.base.index < inside && 2 <= inside.value) {
        auto const base = testing::make_base(f.id_at(inside));
        store.compact_to(base);
        f.compact_to(base);
    } else if (kind == 2) {
        auto const base = testing::make_base({{++f.ballot.term.value}, {2 + random() % 600}});
        store.reset_to(base);
        f.reset_to(base);
    } else if (kind == 3) {
        store.save_joined(inside);
        store.bind_cluster({5, 6});
    } else {
        auto const term = ++f.ballot.term.value;
        store.save_ballot({{term}, {{1 + term % 3}, {term, 1}}});
        auto const count = static_cast<std::uint32_t>(1 + random() % 9);
        auto const run =
            testing::make_run(term, next(f.last()).value, count, random() % 2000,
                              kind == 4 ? entry_kind::configuration : entry_kind::command);
        store.append(run);
        f.append(run);
    }
}

void save_commit(auto& store, log_index i) {
    if constexpr (requires { store.save_commit(i); }) store.save_commit(i);
}

#ifndef RELEASED
int print_rows(std::string const& directory) {
    std::unique_ptr<rocksdb::DB> database;
    if (!log_stores::open_database(rocksdb::Options{}, directory, database).ok()) return 1;
    std::unique_ptr<rocksdb::Iterator> const at{database->NewIterator({})};
    for (at->SeekToFirst(); at->Valid(); at->Next())
        std::cout << at->key().ToString(true) << ' ' << at->value().ToString(true) << '\n';
    return at->status().ok() ? 0 : 1;
}
#endif

}  // namespace

int main(int argc, char** argv) {
    if (argc != 3) return 2;
#ifndef RELEASED
    if (std::string{argv[2]} == "rows") return print_rows(argv[1]);
#endif
    auto const seed = static_cast<std::uint32_t>(std::stoul(argv[2]));
    log_stores::rocksdb store{{.directory = argv[1]}};
    auto [log, bad] = store.open({open_mode::create_if_missing, {1}, {3, seed}});
    require(bad);
    auto facts = testing::facts_of(store, log, bad);
    require(bad);
    print(log, facts);
    std::mt19937 random{seed};
    for (int syncs = 0; seed != 0 && syncs < 4; ++syncs) {
        for (int changes = 0; changes < 4; ++changes) change(store, facts, random);
        store.begin_sync();
        require(store.sync());
        store.end_sync();
        save_commit(store, facts.base.index);
    }
    if (seed % 2 == 1) std::_Exit(0);  // as after a kill
    store.close();
}
