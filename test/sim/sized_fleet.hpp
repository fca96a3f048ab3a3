// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_SIZED_FLEET_HPP
#define QUORATE_TEST_SIM_SIZED_FLEET_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <quorate/backups/take.hpp>
#include <quorate/catalog.hpp>
#include <quorate/detail/concat.hpp>
#include <string>
#include <tools/simulate/fleet.hpp>
#include <utility>
#include <vector>
#include "catalog_laws.hpp"
#include "sized_machines.hpp"

namespace quorate_test::sized {

using codecs::concat;
using std::chrono::milliseconds;
using std::chrono::seconds;

inline constexpr std::uint64_t kib = 1024;
inline constexpr std::uint64_t mib = 1024 * kib;
inline constexpr std::size_t founders = 3;
inline constexpr duration dead_after = seconds{2};

struct sized_layout {
    std::size_t hosts = 0;
    std::string zones;  ///< a letter for each host; empty: no host has a zone
    slot_set witnesses;
    std::vector<std::uint64_t> group_bytes;
    std::uint64_t reserve_bytes = 0;
    std::uint32_t moves_max = 0;
    std::uint32_t copies_max = 0;  ///< the saves, and the transfers, of one host at a time

    sim::fleet_options options() const {
        sim::fleet_options o;
        o.cluster.nodes = hosts;
        o.cluster.core.election_timeout = milliseconds{300};
        o.cluster.core.heartbeat_interval = milliseconds{100};
        o.cluster.witnesses = witnesses;
        o.cluster.snapshot_log_bytes = 512;
        o.cluster.disk.most = milliseconds{1};
        o.cluster.disk_reserve_bytes = reserve_bytes;
        o.snapshot_transfers_max = copies_max;
        return o;
    }
};

/// Hosts with a catalog and disks of limited size, and the oracle that no disk becomes full (O42).
/// It measures the files on the simulated disks, and takes the members of groups from their logs.
template <class Machine>
class sized_fleet {
public:
    using fleet_type = sim::basic_fleet<sized_subject<Machine>>;
    using group_type = typename fleet_type::group_type;
    using catalog_type = quorate::catalog<sim::fleet_policies>;

    sized_fleet(std::uint64_t seed, sized_layout l)
        : plan{std::move(l)},
          hosts{seed, plan.options()},
          catalog_oracle{hosts.watch({hosting::group_number_max})} {
        catalog_oracle.has_ledger = false;
        catalog_oracle.may_be_seeded = true;
        while (hosts.groups().size() < plan.group_bytes.size())
            hosts.add_group().oracle().may_be_seeded = true;
        hosts.adjust_options = [this](auto& o) { o.snapshot_jobs_max = plan.copies_max; };
        hosts.before_open = [this](std::size_t n, typename fleet_type::host_type& h) {
            hosts.at(n).companion = {new catalog_type{h, options_of(n)},
                                     [](void* c) { delete static_cast<catalog_type*>(c); }};
        };
    }

    sized_layout const plan;
    fleet_type hosts;
    sim::group_witness& catalog_oracle;
    std::map<std::string, std::uint64_t> reached;
    std::size_t drained = 0;  ///< a host, or 0
    bool has_clients = false;

    std::vector<std::size_t> serving() const {
        std::vector<std::size_t> all;
        for (std::size_t n = 1; n <= plan.hosts; ++n)
            if (hosts.is_serving(n)) all.push_back(n);
        return all;
    }
    catalog_type& catalog(std::size_t n) {
        return *static_cast<catalog_type*>(hosts.at(n).companion.get());
    }
    /// Empty while the catalog has no leader.
    catalog_status status() {
        for (auto const n : serving())
            if (auto s = catalog(n).status(); s.leader.value == n) return s;
        return {};
    }
    cataloged::true_hosts truth(sim::witness const& of) const {
        cataloged::true_hosts all{};
        for (std::size_t n = 1; n <= plan.hosts; ++n) {
            bool const runs = hosts.is_serving(n);
            all[n] = {plan.zones.empty() ? '\0' : plan.zones[n - 1], hosts.is_witness_host(n), runs,
                      runs && n != drained, runs ? of.at(n).store() : incarnation{}};
        }
        return all;
    }

    // ---- disks

    std::uint64_t used(std::size_t n) { return hosts.at(n).disk.bytes(); }
    std::uint64_t capacity(std::size_t n) { return hosts.at(n).disk.capacity; }
    void resize(std::size_t n, std::uint64_t bytes) {
        hosts.at(n).disk.capacity = hosts.at(n).disk.faults.bytes_max = bytes;
        note(disk_text(n));
    }
    std::uint64_t bytes_of(group_id id) const { return plan.group_bytes[id.value - 1]; }
    /// The free bytes that the manual asks for: the reserve, and the host's four largest groups.
    std::uint64_t needed(std::size_t n) {
        std::vector<std::uint64_t> own(4);
        for (auto const id : hosts.at(n).node->groups())
            if (!hosts.is_witness_host(n)) own.push_back(bytes_of(id));
        std::ranges::sort(own, std::greater{});
        return plan.reserve_bytes + own[0] + own[1] + own[2] + own[3];
    }

    // ---- events

    void start(std::size_t n) {
        note(concat({"host ", n, " starts"}));
        hosts.start(n);
        await("a host does not start", [&] { return hosts.is_serving(n); });
    }
    /// A simulated power loss could bring back deleted files whose space has been reused.
    void crash(std::size_t n) {
        note(concat({"host ", n, " crashes"}));
        backups_[n].reset();
        hosts.crash_now(n, sim::crash::process);
    }
    /// Takes backups of all groups of the host at once, and holds them until `release_backups`.
    void take_backups(std::size_t n) {
        note(concat({"backups on host ", n}));
        // Only a database's save can be refused, so others must not hold their earlier backups.
        if (!backups_[n] || !syncing_machine<Machine>)
            backups_[n] = std::make_shared<std::vector<backup>>();
        auto const hold = [this, held = std::weak_ptr{backups_[n]}](error_code ec, backup taken) {
            if (ec == errc::store_full) ++reached["backups refused"];
            if (ec || held.expired()) return;
            ++reached["backups taken"];
            held.lock()->push_back(std::move(taken));
        };
        for (auto& g : hosts.groups())
            if (hosts.refresh(g).started(n)) backups::async_take(g.node(n), hold);
    }
    void release_backups() { backups_ = {}; }

    // ---- time

    void run_for(duration d) {
        auto& world = hosts.world();
        for (auto const end = world.now() + d; world.now() < end && !hosts.failed();) {
            for (int i = 0; i < 50; ++i) {
                auto const before = world.events();
                hosts.run_for(milliseconds{1});
                if (world.events() != before) check_disks();
            }
            check_hosts();
            auto& g = hosts.groups()[world.dice().below(hosts.groups().size())];
            if (!has_clients || !world.dice().chance(1, 8)) continue;
            if (auto const n = hosts.refresh(g).leader()) g.write(n, 0, [](error_code) {});
        }
    }
    /// Runs until `done()`. The limit allows for several of the longest pauses between retries.
    bool await(std::string const& otherwise, std::function<bool()> const& done) {
        for (auto const end = hosts.world().now() + seconds{300}; !hosts.failed() && !done();) {
            if (end < hosts.world().now()) hosts.oracle().fail("O43: " + otherwise);
            run_for(milliseconds{50});
        }
        return !hosts.failed();
    }

    void note(std::string const& text) {
        auto const now = hosts.world().now().time_since_epoch();
        story_ += "\n  " + std::to_string(now / milliseconds{1}) + " ms: " + text;
    }
    /// The first violation, with all that has led to it; empty if there is none.
    std::string failure() {
        if (!hosts.failed()) return {};
        for (auto const n : serving()) note(disk_text(n) + large_files(n));
        auto const s = status();
        note("the catalog reports: " + s.text);
        for (auto const* const notes : {&s.moves, &s.troubles})
            for (auto const& t : *notes) note(concat({"  group ", t.group.value, ": ", t.text}));
        return hosts.oracle().violation() + story_;
    }

private:
    using backup = typename group_type::node_type::backup;

    catalog_options options_of(std::size_t n) const {
        catalog_options o{.first_groups = group_set::of({1, plan.group_bytes.size()}),
                          .zone = plan.zones.empty() ? "" : plan.zones.substr(n - 1, 1),
                          .stable_after = milliseconds{600},
                          .dead_after = dead_after,
                          .moves_max = plan.moves_max};
        for (std::size_t k = 1; k <= founders; ++k)
            o.hosts.push_back({{k}, sim::network::address_of(k), 0, hosts.is_witness_host(k)});
        return o;
    }
    std::string disk_text(std::size_t n) {
        return concat({"host ", n, " uses ", used(n) / kib, " of ", capacity(n) / kib, " KiB"});
    }
    std::string large_files(std::size_t n) {
        std::string text;
        for (auto const& [path, file] : hosts.at(n).disk.names())
            if (auto const size = file->seen().size() / kib; 64 < size)
                text += concat({"\n    ", size, " KiB in ", path.substr(0, path.find('-'))});
        return text;
    }
    void check_disks() {
        for (std::size_t n = 1; n <= plan.hosts; ++n)
            if (capacity(n) < used(n) + std::min(plan.reserve_bytes, capacity(n) / 4))
                hosts.oracle().fail(concat({"O42: ", disk_text(n), ", including its reserve"}));
    }
    void check_hosts() {
        for (auto const n : serving()) {
            if (auto const s = hosts.at(n).node->status(); s.is_full)
                hosts.oracle().fail(
                    concat({"O42: host ", n, " is full: it has ", s.disk.available_bytes / kib,
                            " KiB free, and needs ", s.disk.needed_bytes / kib}));
        }
        for (auto& g : hosts.groups()) {
            auto const* const c = g.oracle().committed_configuration();
            if (!c) continue;
            auto const text = cataloged::text_of(c->now) +
                              (c->goal ? " ->" + cataloged::text_of(*c->goal) : std::string{});
            if (std::exchange(members_[g.id()], text) != text)
                note(concat({"group ", g.id().value, ":", text}));
        }
    }

    std::array<std::shared_ptr<std::vector<backup>>, sim::nodes_max + 1> backups_;
    std::map<group_id, std::string> members_;  ///< as last noted
    std::string story_;
};

}  // namespace quorate_test::sized

#endif
