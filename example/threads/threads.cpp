// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A node in a program without coroutines: one thread runs the node, and the main thread waits for
// futures. The commands are raw bytes, and messages that serialize themselves as protobuf's do.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/system/system_error.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <future>
#include <iostream>
#include <optional>
#include <quorate.hpp>
#include <stdexcept>
#include <string>
#include <thread>
#include <utility>
#include <variant>
#include <vector>

namespace asio = boost::asio;
using namespace std::chrono_literals;

/// Makes a command of any type that has these two functions of a protobuf message.
template <class Message>
struct serialized {
    Message message;
    void encode(quorate::writer& out) const { out.text(message.SerializeAsString()); }
    static std::optional<serialized> decode(quorate::reader& in) {
        serialized s;
        if (!s.message.ParseFromString(std::string{in.text()})) return std::nullopt;
        return s;
    }
};

/// Takes the place of a class that protoc generates, so that this example needs no protobuf.
class note {
public:
    std::string const& text() const { return text_; }
    void set_text(std::string text) { text_ = std::move(text); }
    std::string SerializeAsString() const { return text_; }
    bool ParseFromString(std::string const& bytes) {
        text_ = bytes;
        return true;
    }

private:
    std::string text_;
};

struct journal {
    using command = std::variant<std::string, serialized<note>>;  // a string holds any bytes
    /// Each returns the number of records.
    std::uint64_t apply(std::string bytes) {
        records.push_back(std::move(bytes));
        return records.size();
    }
    std::uint64_t apply(serialized<note> const& n) { return apply(n.message.text()); }
    std::vector<std::string> records;
};

/// The threads that run a node. Destroy the node first: the destructor waits until it has stopped.
struct node_threads {
    asio::io_context context{1};
    asio::thread_pool disk{2};
    asio::executor_work_guard<asio::io_context::executor_type> work{context.get_executor()};
    std::thread thread{[this] { context.run(); }};
    ~node_threads() {
        work.reset();
        thread.join();
    }
};

/// Blocks until the command is applied. Throws if it fails or if the deadline passes.
std::uint64_t append(quorate::node<journal>& node, journal::command const& command) {
    auto result = node.async_propose(command, asio::use_future);
    if (result.wait_for(30s) == std::future_status::timeout)
        throw std::runtime_error("no answer in time; the write may still be executed");
    return result.get();
}

int main() try {
    auto const data = std::filesystem::temp_directory_path() / "quorate-threads";
    std::filesystem::remove_all(data);  // each run begins a new cluster
    quorate::node_options options;
    options.id = {1};
    options.store.directory = data.string();
    options.nobody_else = true;

    node_threads threads;
    options.disk = threads.disk.get_executor();
    quorate::node<journal> node{threads.context.get_executor(), options};
    node.async_start({{{1}, "127.0.0.1:0"}}, asio::use_future).get();
    node.async_wait(quorate::until::leader_known, asio::use_future).get();

    std::string const bytes{'\0', '\xff', '\n'};
    append(node, bytes);
    serialized<note> greeting;
    greeting.message.set_text("hello");
    append(node, greeting);

    auto const query = [](journal const& j) { return j.records; };
    auto const records = node.async_read(query, asio::use_future).get();
    std::cout << "read back: " << records.at(0).size() << " bytes and " << records.at(1) << '\n';
    node.async_stop(asio::use_future).get();
} catch (boost::system::system_error const& e) {
    std::cerr << quorate::message_of(e.code()) << '\n';
    return 1;
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
