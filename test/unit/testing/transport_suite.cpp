// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstring>
#include <quorate/testing/transport_suite.hpp>
#include <quorate/transports/in_process.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(testing_transport_suite)

using namespace quorate;
using transports::in_process;

namespace {

enum class wrong {
    nothing,
    alters_bodies,
    swaps_the_pair,  // tells a wrong sender
    takes_without_limit,
    answers_inside,  // calls the receiver inside send
    forgets_the_cluster,
    loses_silently,  // a peer that went away
    mistakes_who_dialled,
    refuses_silently,
    answers_yes_to_all,
};

/// in_process, with one thing wrong at a time between it and its receiver.
struct flawed {
    struct options : in_process::options {
        wrong what;
    };

    template <class Receiver>
    struct filter {
        Receiver& to;
        wrong what;
        void on_parcel(parcel&& p, cluster_id c) {
            if (what == wrong::alters_bodies && p.body.size() != 0) {
                auto other = shared_bytes::allocate(p.body.size());
                std::memset(other.mutable_data(), 1, other.size());
                p.body = other;
            }
            if (what == wrong::swaps_the_pair) p.message.from.store = {0, 7};
            to.on_parcel(std::move(p), what == wrong::forgets_the_cluster ? cluster_id{} : c);
        }
        void on_peer(peer_identity const& peer) { to.on_peer(peer); }
        void on_lost(node_id id, bool dialled) {
            if (what == wrong::mistakes_who_dialled) dialled = !dialled;
            if (what != wrong::loses_silently) to.on_lost(id, dialled);
        }
        void on_refused(node_id id, failure const& why) {
            if (what != wrong::refuses_silently) to.on_refused(id, why);
        }
        void on_answer(node_id id, peer_identity const& peer, failure const& why) {
            to.on_answer(id, peer, what == wrong::answers_yes_to_all ? failure{} : why);
        }
    };

    template <class Executor, class Receiver>
    class endpoint : filter<Receiver>, public in_process::endpoint<Executor, filter<Receiver>> {
        using base = in_process::endpoint<Executor, filter<Receiver>>;

    public:
        endpoint(Executor const& e, options const& o, Receiver& r)
            : filter<Receiver>{r, o.what}, base{e, o, static_cast<filter<Receiver>&>(*this)} {}
        bool send(parcel&& p) {
            if (this->what == wrong::answers_inside) this->to.on_lost({9}, true);
            auto const taken = base::send(std::move(p));
            linked_ = linked_ || taken;
            return taken || (this->what == wrong::takes_without_limit && linked_);
        }

    private:
        bool linked_ = false;
    };
};

bool finds(wrong what, char const* expected) {
    transports::in_process_hub hub;
    auto const all = quorate::testing::transport_suite<flawed>(
        [&] {
            return flawed::options{{.hub = &hub, .listen = "", .queue_parcels_max = 1000}, what};
        },
        std::chrono::milliseconds{what == wrong::nothing ? 10000 : 500});
    for (auto const& f : all) BOOST_TEST_MESSAGE(f);
    return expected ? std::ranges::find(all, expected) != all.end() : all.empty();
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    BOOST_TEST(finds(wrong::nothing, nullptr));
    BOOST_TEST(finds(wrong::alters_bodies, "on_parcel: must deliver the body unchanged"));
    BOOST_TEST(
        finds(wrong::swaps_the_pair, "on_parcel: must report the sender's node ID and store ID"));
    BOOST_TEST(finds(wrong::takes_without_limit, "send: must return false once its queue is full"));
    BOOST_TEST(
        finds(wrong::answers_inside,
              "the receiver's callbacks must be posted, not run inside a call to the transport"));
    BOOST_TEST(finds(wrong::forgets_the_cluster, "on_parcel: must report the sender's cluster"));
    BOOST_TEST(finds(wrong::loses_silently, "on_lost: must be called when a peer closes"));
    BOOST_TEST(finds(wrong::mistakes_who_dialled,
                     "on_lost: must set `dialled` on the side that connected"));
    BOOST_TEST(finds(wrong::refuses_silently,
                     "on_refused: must be called on both sides if their clusters, policies or "
                     "quorum systems differ"));
    BOOST_TEST(finds(wrong::answers_yes_to_all,
                     "on_answer: must report wrong_identity if another node answers"));
}

BOOST_AUTO_TEST_SUITE_END()
