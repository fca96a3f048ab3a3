// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Services that keep structs of the library, for structs.py. This file also compiles with the
// headers of fb26f50a. The variable REGISTRY names the state machine; without it, the program
// prints the JSON of a sample.
#define QUORATE_OMIT_ADDED_FIELDS 1
#include <cstdlib>
#include <iostream>
#include <map>
#include <quorate/cataloging/status.hpp>
#include <quorate/json.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/serve.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

struct record {
    std::vector<quorate::member_report> members;
    std::vector<quorate::wanted_membership<std::string>> changes;
    std::vector<quorate::autopilot_status> autopilots;
    std::vector<quorate::catalog_status> catalogs;
    std::vector<quorate::peer_identity> peers;
    std::uint32_t last = 0;  ///< is misread if any struct has another size
};

record sample() {
    record r;
    r.members.resize(2);
    r.changes.resize(1);
    r.autopilots.resize(1);
    r.catalogs.resize(1);
    r.peers.resize(1);
    r.last = 77;
    r.members[1].zone = "north";
    r.changes[0].quorum = "majority";
    r.autopilots[0].text = "all is well";
    r.catalogs[0].hosts.resize(1);
    r.catalogs[0].groups.moves_done = 5;
    r.peers[0].level_most = 3;
#ifdef QUORATE_ENCODINGS_OF_0_3  // otherwise these fields are not stored
    r.members[0].is_full = true;
    r.changes[0].lent_votes->resize(1);
    r.autopilots[0].disk_losses_survived = 1U;
    r.catalogs[0].hosts[0].space->free_bytes = 6;
    r.catalogs[0].groups.weakened = 7U;
    r.peers[0].affiliation = "shop";
#endif
    return r;
}

struct get {
    std::string name;
};
struct put {
    std::string name;
    record value;
};
struct put_with_priority {
    static constexpr std::string_view json_name = "put";
    std::string name;
    record value;
    quorate::since<2, std::uint32_t> priority{};
};

/// Its state is saved automatically. A write returns the value that it has stored.
template <class Put, class... Marker>
struct registry {
    using command = std::variant<Put, Marker...>;
    using query = std::variant<get>;

    record apply(Put const& p) { return values[p.name] = p.value; }
    record answer(get const& q) const { return values.at(q.name); }
    std::map<std::string, record> values;
};

/// Only `save` and `load` see the structs, so 0.3 compiles it without a marker.
class saved_by_hand {
public:
    struct put {
        std::string name;
        std::string value;
    };
    using command = std::variant<put>;
    using query = std::variant<get>;

    std::string apply(put const& p) {
        return quorate::from_json(p.value, values_[p.name]) ? "" : answer({p.name});
    }
    std::string answer(get const& q) const { return quorate::to_json(values_.at(q.name)); }
    void save(quorate::writer& out) const { out(values_); }
    void load(quorate::reader& in) { in(values_); }

private:
    std::map<std::string, record> values_;
};

int main(int argc, char** argv) {
    using quorate::release;
    using quorate::serve;
    char const* const variable = std::getenv("REGISTRY");
    std::string_view const name = variable ? variable : "";
#ifndef QUORATE_ENCODINGS_OF_0_3
    if (name == "unmarked") return serve<registry<put>>(argc, argv);
#endif
    if (name == "marked") return serve<registry<put, release<2>>>(argc, argv);
    if (name == "with_since") return serve<registry<put_with_priority, release<2>>>(argc, argv);
    if (name == "by_hand") return serve<saved_by_hand>(argc, argv);
    std::cout << quorate::to_json(sample()) << '\n';
}
