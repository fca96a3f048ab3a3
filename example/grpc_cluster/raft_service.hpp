// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_GRPC_CLUSTER_RAFT_SERVICE_HPP
#define QUORATE_EXAMPLE_GRPC_CLUSTER_RAFT_SERVICE_HPP

#include <grpcpp/grpcpp.h>
#include <services.grpc.pb.h>
#include <chrono>
#include <future>
#include <list>
#include <quorate/transports/tunnel.hpp>
#include <string>
#include <thread>

/// Carries a node's connections over gRPC. Register it with your server. It must outlive the node.
class raft_service final : public rpc::Raft::Service {
public:
    quorate::transports::connection_inbox inbox;

    /// gRPC must end the calls of a silent peer, because the node cannot see the network.
    static constexpr int keepalive_ms = 5000;

    void add_to(grpc::ServerBuilder& builder) {
        builder.RegisterService(this);
        builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, keepalive_ms);
        builder.AddChannelArgument(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
        builder.AddChannelArgument(GRPC_ARG_HTTP2_MIN_RECV_PING_INTERVAL_WITHOUT_DATA_MS, 1000);
    }

    void dial(std::string const& address, quorate::transports::dial_done const& done) {
        calls_.remove_if([](auto const& each) {
            return each.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
        });
        calls_.push_back(std::async(std::launch::async, call, address, done));
    }

private:
    using stream = grpc::ServerReaderWriter<rpc::Chunk, rpc::Chunk>;

    /// Copies bytes in both directions until either node or the network ends the connection.
    static void carry(quorate::transports::tunnel const& node, auto& peer) {
        std::jthread const receiving{[&] {
            for (rpc::Chunk in; peer.Read(&in) && !in.data().empty();) node.write(in.data());
            node.close();
        }};
        rpc::Chunk out;
        do out.set_data(node.read());
        while (peer.Write(out) && !out.data().empty());
    }

    grpc::Status Connect(grpc::ServerContext*, stream* peer) override {
        carry(quorate::transports::tunnel{inbox}, *peer);
        return grpc::Status::OK;
    }

    static void call(std::string const& address, quorate::transports::dial_done const& done) {
        // A new channel keeps snapshots apart from heartbeats, and avoids gRPC's long backoff.
        grpc::ChannelArguments arguments;
        arguments.SetInt(GRPC_ARG_USE_LOCAL_SUBCHANNEL_POOL, 1);
        arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, keepalive_ms);
        arguments.SetInt(GRPC_ARG_HTTP2_MAX_PINGS_WITHOUT_DATA, 0);
        rpc::Raft::Stub stub{
            grpc::CreateCustomChannel(address, grpc::InsecureChannelCredentials(), arguments)};
        grpc::ClientContext context;
        // gRPC bounds the attempt, but hides why it fails. So each failure counts as a dead peer.
        auto const peer = stub.Connect(&context);
        carry(quorate::transports::tunnel{done}, *peer);
        context.TryCancel();
        peer->Finish();
    }

    std::list<std::future<void>> calls_;  // only the node's strand dials
};

#endif
