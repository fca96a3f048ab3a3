// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <functional>
#include <quorate/testing/transport_suite.hpp>
#include <quorate/transports/in_process.hpp>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <variant>

BOOST_AUTO_TEST_SUITE(testing_transport_suite)

using namespace quorate;
using transports::in_process;

namespace {

/// in_process, with one named flaw at a time.
struct flawed {
    struct options : in_process::options {
        std::string_view flaw;
    };

    /// The flaws between the endpoint and its receiver.
    template <class Receiver>
    struct filter {
        Receiver& to;
        std::string_view flaw;
        local_identity self{};
        std::function<void(node_id)> give_up{};
        std::set<node_id> unbound{};  ///< the peers that were met without a cluster

        peer_identity altered(peer_identity p) const {
            if (flaw == "start") p.start = {1};
            if (flaw == "cluster") p.cluster = self.cluster;
            if (flaw == "address") p.address = {};
            if (flaw == "configuration") p.configuration = {};
            if (flaw == "answered_at") p.answered_at = p.address;
            if (flaw == "first_members") p.first_members = {};
            if (flaw == "affiliation") p.affiliation->clear();
            if (flaw == "level_most") p.level_most = 0;
            if (flaw == "announced") p.announced.leader_address = {};
            return p;
        }
        void alter(parcel& p) const {
            auto& m = p.message;
            if (flaw == "alters bodies" && !p.body.empty()) p.body = p.body.slice(0, 1);
            if (flaw == "drops results" && get_if<messages::forward_reply>(&m.body)) p.body = {};
            if (flaw == "drops entries") p.entries.clear();
            if (flaw == "miscounts entries" && !p.entries.empty()) p.entries[0].count = 2;
            if (flaw == "alters the sender") m.from.store = {0, 7};
            if (flaw == "fills in the recipient") m.to = self.self;
            if (flaw == "fills in the start") m.start = {1};
            if (flaw == "shortens terms") m.term.value &= 0xFFFF'FFFF;
            if (auto* reply = get_if<messages::vote_reply>(&m.body);
                reply && flaw == "drops a flag")
                reply->pre = false;
        }
        void on_parcel(parcel&& p, cluster_id c) {
            if (flaw == "drops votes" && get_if<messages::vote>(&p.message.body)) return;
            if (flaw == "drops large parcels" && transports::beside_size(p) > (4U << 20U)) return;
            if (flaw == "reports its own cluster") c = self.cluster;
            if (flaw == "binds no open connection" && unbound.contains(p.message.from.id)) c = {};
            alter(p);
            to.on_parcel(std::move(p), c);
        }
        void on_peer(peer_identity const& peer) {
            if (!peer.cluster) unbound.insert(peer.who.id);
            if (flaw == "refuses joiners" && !peer.cluster) return give_up(peer.who.id);
            if (flaw == "hides callers" && peer.answered_at.empty()) return;
            if (flaw == "uses a thread") return std::thread{[&] { to.on_peer(peer); }}.join();
            to.on_peer(altered(peer));
        }
        void on_lost(node_id id, bool dialled) {
            if (flaw == "gives up after a loss") give_up(id);
            if (flaw == "loses silently" || (flaw == "loses callers silently" && !dialled)) return;
            to.on_lost(flaw == "loses nobody" ? node_id{} : id,
                       dialled != (flaw == "mistakes who dialled"));
        }
        void on_refused(node_id id, failure const& why) {
            if (flaw == "gives up after a refusal") give_up(id);
            if (flaw == "takes refusals for deaths") transports::report_down(to, id);
            if (flaw != "refuses silently") to.on_refused(id, why);
        }
        void on_answer(node_id id, peer_identity const& peer, failure const& why) {
            if (flaw == "waits for the dead" && why.code == errc::node_not_found) return;
            to.on_answer(id, peer, flaw == "answers yes to all" ? failure{} : why);
        }
        void on_asked(peer_identity peer) {
            if (flaw == "alters askers") peer.announced = {};
            transports::report_question(to, peer);
        }
    };

    /// The flaws between the node and the endpoint.
    template <class Executor, class Receiver>
    class endpoint : filter<Receiver>, public in_process::endpoint<Executor, filter<Receiver>> {
        using base = in_process::endpoint<Executor, filter<Receiver>>;
        using filter<Receiver>::flaw;

    public:
        endpoint(Executor const& e, options const& o, Receiver& r)
            : filter<Receiver>{r, o.flaw},
              base{e, o, static_cast<filter<Receiver>&>(*this)},
              executor_{e} {
            this->give_up = [this](node_id id) { base::disconnect(id); };
        }
        failure listen(local_identity who) {
            this->self = who;
            if (flaw == "ignores clusters" && who.cluster) who.cluster = {0xC, 0};
            if (flaw == "ignores fingerprints") who.fingerprint = 0;
            if (flaw == "ignores term policies") who.terms = {};
            if (flaw == "ignores quorum kinds") who.quorum_kinds = {};
            if (flaw == "ignores witnesses" && is_witness(who.self.store)) who.self.store.high = 1;
            if (flaw == "ignores levels") who.level = 0;
            if (flaw == "lowers levels") who.level = std::min(who.level, 1U);
            if (flaw == "ignores results") who.results = {};
            return base::listen(who);
        }
        void bind_cluster(cluster_id c) {
            if (flaw != "never binds") base::bind_cluster(c);
        }
        void introduce(local_identity const& who) {
            if (flaw == "introduces the cluster") base::bind_cluster(who.cluster);
            if (flaw != "never introduces") base::introduce(who);
        }
        void connect(node_id id, std::string const& address) {
            if (flaw == "keeps the old address" && is_linked_) return;
            base::connect(
                id, flaw == "tries one address" ? address.substr(0, address.find(',')) : address);
        }
        void disconnect(node_id id) {
            if (flaw != "never disconnects") base::disconnect(id);
        }
        void ask(node_id id, std::string const& address) {
            if (flaw == "answers inside") this->to.on_certificate({});
            base::ask(flaw == "reports any asker" ? node_id{} : id, address);
        }
        bool send(parcel&& p) {
            auto const taken = base::send(std::move(p));
            is_linked_ = is_linked_ || taken;
            return taken || (is_linked_ && flaw == "takes without limit");
        }
        void close() {
            if (flaw == "calls after close")
                boost::asio::post(executor_, [this] { this->to.on_certificate({}); });
            base::close();
        }

    private:
        Executor executor_;
        bool is_linked_ = false;
    };
};

auto findings_of(std::string_view flaw, std::chrono::milliseconds wait_max) {
    transports::in_process_hub hub;
    return quorate::testing::transport_suite<flawed>(
        [&] {
            return flawed::options{{.hub = &hub, .listen = "", .queue_parcels_max = 50}, flaw};
        },
        wait_max);
}

/// A busy machine may end a scenario before it reaches the flaw, so a miss gets more time.
void expect_found(char const* flaw, std::string const& part) {
    auto const is_found = [&](int wait_ms) {
        return std::ranges::any_of(
            findings_of(flaw, std::chrono::milliseconds{wait_ms}),
            [&](auto const& f) { return f.find(part) != std::string::npos; });
    };
    BOOST_TEST((is_found(100) || is_found(3000)), flaw);
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_correct_transport_passes) {
    for (auto const& finding : findings_of("", std::chrono::seconds{10})) BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(flaws_in_parcels_are_found) {
    expect_found("alters bodies", "must deliver the body unchanged");
    expect_found("drops results", "the result of a forwarded write");
    expect_found("drops entries", "must deliver the entries unchanged");
    expect_found("miscounts entries", "the count of each run");
    expect_found("alters the sender", "the sender's node ID and store ID");
    expect_found("fills in the recipient", "must not replace the store ID");
    expect_found("fills in the start", "every field of every kind");
    expect_found("shortens terms", "every field of every kind");
    expect_found("drops a flag", "every field of every kind");
    expect_found("drops votes", "every kind of message must arrive");
    expect_found("drops large parcels", "5 MiB");
    expect_found("reports its own cluster", "must report the sender's cluster");
    expect_found("takes without limit", "once its queue is full");
}

BOOST_AUTO_TEST_CASE(flaws_in_identities_are_found) {
    for (auto const* field : {"start", "cluster", "address", "configuration", "first_members",
                              "affiliation", "level_most", "announced"})
        expect_found(field, std::string{"on_peer: must report the peer's `"} + field);
    expect_found("answered_at", "answered_at must be empty");
    expect_found("hides callers", "on_peer: must be called on both sides");
    expect_found("alters askers", "report_question: must report the peer's `announced`");
    expect_found("never introduces", "after introduce: must report the peer's `announced`");
    expect_found("introduces the cluster", "after introduce: must report the peer's `cluster`");
    expect_found("never binds", "a connected peer must get on_peer");
    expect_found("binds no open connection", "also on open connections");
}

BOOST_AUTO_TEST_CASE(flaws_in_handshakes_are_found) {
    for (auto const* flaw : {"ignores clusters", "ignores fingerprints", "ignores term policies",
                             "ignores quorum kinds"})
        expect_found(flaw, "a refused peer must not be connected");
    expect_found("refuses joiners", "no cluster yet");
    expect_found("ignores witnesses", "must accept a witness");
    expect_found("ignores levels", "must accept a peer with more commands");
    expect_found("lowers levels", "lacks commands of the cluster's level");
    expect_found("ignores results", "common commands or results differ");
    expect_found("refuses silently", "on_refused: must be called on both sides");
    expect_found("answers yes to all", "must report wrong_identity");
    expect_found("reports any asker", "must not report a refused peer");
    expect_found("waits for the dead", "if nobody is at the address");
}

BOOST_AUTO_TEST_CASE(flaws_in_connections_are_found) {
    expect_found("loses silently", "must be called when a peer closes");
    expect_found("loses callers silently", "on the side that accepted");
    expect_found("loses nobody", "on_lost: must report the peer's ID");
    expect_found("mistakes who dialled", "must set `dialled`");
    expect_found("gives up after a loss", "be able to reconnect");
    expect_found("gives up after a refusal", "must dial again");
    expect_found("takes refusals for deaths", "report_down");
    expect_found("keeps the old address", "must replace the earlier address");
    expect_found("tries one address", "each address of a list");
    expect_found("never disconnects", "send must fail afterwards");
    expect_found("answers inside", "must be posted");
    expect_found("uses a thread", "on the endpoint's executor");
    expect_found("calls after close", "must not be called afterwards");
}

BOOST_AUTO_TEST_SUITE_END()
