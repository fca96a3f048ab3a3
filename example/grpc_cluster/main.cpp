// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three gRPC servers replicate a counter through the ports that their clients use.
#include <boost/asio/use_future.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <optional>
#include <quorate.hpp>
#include <quorate/threaded_node.hpp>
#include <quorate/transports/supplied.hpp>
#include <stdexcept>
#include <string>
#include <vector>
#include "raft_service.hpp"

using boost::asio::use_future;

struct counter {
    using command = std::int64_t;
    std::int64_t apply(command delta) { return value += delta; }
    std::int64_t value = 0;
};

struct dial_over_grpc {
    void operator()(std::string const& peer, quorate::transports::dial_done const& done) const {
        raft->dial(peer, done);
    }
    raft_service* raft = nullptr;
};
struct policies : quorate::default_policies {
    using transport = quorate::transports::supplied<dial_over_grpc>;
};

struct counter_server final : rpc::Counter::Service {
    counter_server(quorate::node_id id, std::filesystem::path const& data) {
        int port = 0;  // with a fixed port, construct the node before clients can call
        grpc::ServerBuilder builder;
        builder.AddListeningPort("127.0.0.1:0", grpc::InsecureServerCredentials(), &port);
        raft.add_to(builder.RegisterService(this));
        server = builder.BuildAndStart();
        if (!server) throw std::runtime_error{"cannot start the gRPC server"};
        address = "127.0.0.1:" + std::to_string(port);

        quorate::node_options<policies> options;
        options.id = id;
        options.store.directory = (data / std::to_string(id.value)).string();
        options.leader_wait = std::chrono::seconds{10};
        options.transport.advertise = address;
        options.transport.dial = {&raft};
        options.transport.inbox = raft.inbox;
        node.emplace(options);
    }
    ~counter_server() override {
        node->async_stop(use_future).wait();  // ends the calls of peers, for which Shutdown waits
        server->Shutdown();
    }
    grpc::Status Add(grpc::ServerContext*, rpc::Number const* delta, rpc::Number* sum) override
        try {
        sum->set_value(node->async_propose(delta->value(), use_future).get());
        return grpc::Status::OK;
    } catch (boost::system::system_error const& e) {
        return {grpc::StatusCode::UNKNOWN, e.what()};
    }

    std::string address;
    raft_service raft;
    std::unique_ptr<grpc::Server> server;
    std::optional<quorate::threaded_node<counter, policies>> node;
};

void add(std::string const& address, std::int64_t value) {
    rpc::Counter::Stub stub{grpc::CreateChannel(address, grpc::InsecureChannelCredentials())};
    grpc::ClientContext context;
    rpc::Number delta, sum;
    delta.set_value(value);
    if (auto const status = stub.Add(&context, delta, &sum); !status.ok())
        throw std::runtime_error{status.error_message()};
    std::cout << "added " << value << ", now " << sum.value() << std::endl;
}

int main() try {
    auto const data = std::filesystem::temp_directory_path() / "quorate-grpc-cluster";
    std::filesystem::remove_all(data);  // each run begins a new cluster
    std::map<quorate::node_id, counter_server> servers;
    std::vector<quorate::first_member> members;
    for (quorate::node_id id{1}; id.value <= 3; ++id.value)
        members.push_back({id, servers.try_emplace(id, id, data).first->second.address});
    servers.at({2}).node->async_join(use_future).get();
    servers.at({3}).node->async_join(use_future).get();
    servers.at({1}).node->async_bootstrap(members, use_future).get();
    for (auto& [id, s] : servers)
        s.node->async_wait(quorate::until::leader_known, use_future).get();
    for (auto const& [id, s] : servers) add(s.address, 5);

    auto const old = servers.at({3}).node->status().leader;
    servers.erase(old);
    auto& other = servers.begin()->second;
    auto const has_new_leader = [](quorate::node_status const& s, std::uint64_t id) {
        return s.leader && s.leader.value != id;
    };
    other.node->async_wait(quorate::condition{has_new_leader, old.value}, use_future).get();
    std::cout << "stopped the leader, node " << old.value << std::endl;
    add(other.address, 7);
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
