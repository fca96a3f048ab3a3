// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_PENDING_COMMANDS_HPP
#define QUORATE_EXAMPLE_KV_SERVER_PENDING_COMMANDS_HPP

#include <boost/asio/cancellation_signal.hpp>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The slow commands of one connection that are in flight: a snapshot, a backup or a membership
/// change may take a long time. The node's handlers reach the connection only through this class,
/// so a client that has left frees its place among the connections at once. Not thread-safe.
class pending_commands {
    struct command {
        std::function<void(std::string)> done;  ///< null: it is answered or abandoned
        boost::asio::cancellation_signal cancel;
    };

public:
    /// Takes the reply of one command.
    class receiver {
    public:
        void operator()(std::string reply) const {
            if (auto const done = std::exchange(command_->done, nullptr)) done(std::move(reply));
        }
        /// Signals that the client is gone. Valid as long as a copy of this receiver exists.
        boost::asio::cancellation_slot slot() const { return command_->cancel.slot(); }

    private:
        friend pending_commands;
        explicit receiver(std::shared_ptr<command> c) : command_{std::move(c)} {}
        std::shared_ptr<command> command_;
    };

    /// `done` may own the connection, and with it this object.
    receiver add(std::function<void(std::string)> done) {
        std::erase_if(all_, [](auto const& known) { return known.expired(); });
        auto added = std::make_shared<command>();
        added->done = std::move(done);
        all_.push_back(added);
        return receiver{std::move(added)};
    }
    /// Releases each `done` uncalled. Precondition: the caller keeps the connection alive.
    void abandon() {
        for (auto const& known : std::exchange(all_, {}))
            if (auto const c = known.lock(); c && std::exchange(c->done, nullptr))
                c->cancel.emit(boost::asio::cancellation_type::terminal);
    }

private:
    std::vector<std::weak_ptr<command>> all_;
};

}  // namespace quorate::inline v1::service

#endif
