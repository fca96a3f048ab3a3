// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_LOGIN_QUEUE_HPP
#define QUORATE_EXAMPLE_KV_LOGIN_QUEUE_HPP

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <sys/resource.h>
#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/service/detail/port/fair_queue.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <stdexcept>
#include <string>
#include <system_error>
#include <utility>
#include <vector>
#include "../password_hash.hpp"
#include "../server/guess_budget.hpp"
#include "../service_layer.hpp"
#include "users.hpp"
#include "users_file.hpp"

namespace kv {

/// Checks passwords, one at a time and in a thread of its own: to hash one takes longer than to
/// serve thousands of requests. Everything else runs on the network's executor.
///
/// The first login of a user leaves a proof, which the later ones are compared with. It takes a
/// microsecond. So a thousand clients that connect again do not wait for each other, and from then
/// on a wrong password costs no hash either, unless its machine has tried many. A proof is a MAC of
/// the password by a key that only this process has, and only as long as it runs.
class login_queue {
public:
    /// A client that wants to log in.
    struct attempt {
        /// One for each password that may be the right one; none if there is no such user.
        std::vector<std::shared_ptr<account>> may_be;
        std::string password;
        /// Gets the account, or null if there is no such user or the password is wrong.
        std::function<void(std::shared_ptr<account const>)> done;
        boost::asio::steady_timer timer;  ///< of the answer, if that is no
        bool is_gone = false;             ///< nobody waits for the answer any more
    };

    login_queue(boost::asio::io_context& network, std::string path)
        : network_{network}, path_{std::move(path)} {
        if (::RAND_bytes(key_.data(), static_cast<int>(key_.size())) != 1)
            throw std::runtime_error{
                "OpenSSL cannot generate random numbers: check openssl.cnf, and allow the system "
                "call getrandom"};
        // A stranger can keep this thread busy, but not the processors, if others want them.
        boost::asio::post(worker_.get_executor(), [] { ::setpriority(PRIO_PROCESS, 0, 10); });
    }

    /// Reads the file for `use_file`, and returns what is wrong with it. Any thread may call it,
    /// but not during another call of either function.
    std::string read_file() {
        std::vector<user> users;
        if (auto error = read_users(path_, users); !error.empty()) {
            // A mistake in one line must not keep a revoked password alive.
            auto const text = read_.empty() ? std::nullopt : read_refused_access(path_);
            if (!text) return error;
            read_ = still_listed(read_, *text);
            return error + " (passwords that the file lacks are revoked anyway)";
        }
        // Later loads follow symbolic links again, but not a new working directory.
        std::error_code ec;
        if (auto const fixed = std::filesystem::absolute(path_, ec); !ec) path_ = fixed.string();
        read_ = std::move(users);
        return "";
    }
    /// Replaces the users. Call it after `read_file`, even if that has failed.
    void use_file() {
        auto users = read_;
        warning_ = warn_of_old_hashes(users);
        std::vector<std::shared_ptr<account>> accounts;
        for (auto& u : users) {
            auto const same =
                std::ranges::find_if(accounts_, [&](auto const& known) { return known->who == u; });
            accounts.push_back(
                same != accounts_.end() ? *same : std::make_shared<account>(account{std::move(u)}));
        }
        accounts_ = std::move(accounts);
    }
    /// What the operator should know of the users that were read last; empty if nothing.
    std::string const& warning() const { return warning_; }
    /// Whether the file still has this user with the right and the password of the login.
    bool has(std::shared_ptr<account const> const& who) const {
        return std::ranges::find(accounts_, who) != accounts_.end();
    }
    /// Passwords that were wrong, so far.
    std::uint64_t refused() const { return refused_; }

    /// Calls done(), later. A name that is unknown looks like a password that is wrong, and costs
    /// the client the same time, unless more attempts wait than can be checked in that.
    template <class Done>
    std::weak_ptr<attempt> check(std::string const& name, std::string password,
                                 boost::asio::ip::address const& from, Done done) {
        auto a = std::make_shared<attempt>(attempt{
            {}, std::move(password), std::move(done), boost::asio::steady_timer{network_, pause}});
        for (auto const& known : accounts_)
            if (known->who.name == name) a->may_be.push_back(known);
        auto const now = std::chrono::steady_clock::now();
        bool const must_hash = guesses_.is_spent(from, now);
        auto const right = must_hash ? nullptr : find_proved(*a);
        if (!right && !a->may_be.empty()) {
            waiting_.push(from, a);
            begin_next();
        } else {
            if (!right) guesses_.charge(from, now);
            boost::asio::post(network_, [this, a, right] { end(a, right); });
        }
        return a;
    }

private:
    /// Between a wrong password and its answer.
    static constexpr std::chrono::milliseconds pause{500};

    std::string prove(std::string const& password) const {
        std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
        unsigned int size = 0;
        ::HMAC(::EVP_sha256(), key_.data(), static_cast<int>(key_.size()),
               reinterpret_cast<unsigned char const*>(password.data()), password.size(), mac.data(),
               &size);
        return {mac.begin(), mac.begin() + size};
    }
    /// In a time that does not tell how much of it is right.
    static bool is_same(std::string const& a, std::string const& b) {
        return a.size() == b.size() && ::CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
    }

    /// The account whose proof fits the password, if there is one. Leaves those to the attempt that
    /// have no proof yet.
    std::shared_ptr<account> find_proved(attempt& a) const {
        auto const mac = prove(a.password);
        for (auto const& known : a.may_be)
            if (is_same(known->proof, mac)) return known;
        std::erase_if(a.may_be, [](auto const& known) { return !known->proof.empty(); });
        return nullptr;
    }

    void begin_next() {
        if (is_busy_) return;
        waiting_.drop_if([](auto const& a) { return a->is_gone; });
        if (waiting_.empty()) return;
        auto const a = waiting_.pop();
        is_busy_ = true;
        boost::asio::post(worker_.get_executor(), [this, a] {
            auto const at = std::ranges::find_if(a->may_be, [&](auto const& known) {
                return is_password(a->password, known->who.hash);
            });
            auto const right = at == a->may_be.end() ? nullptr : *at;
            boost::asio::post(network_, [this, a, right] {
                is_busy_ = false;
                if (right) right->proof = prove(a->password);
                end(a, right);
                begin_next();
            });
        });
    }

    /// `right`: whose password it is; null if it is wrong.
    void end(std::shared_ptr<attempt> const& a, std::shared_ptr<account> const& right) {
        // The file may have been read again meanwhile.
        if (right && has(right)) return std::exchange(a->done, {})(right);
        ++refused_;
        a->timer.async_wait(
            [a](boost::system::error_code) { std::exchange(a->done, {})(nullptr); });
    }

    boost::asio::io_context& network_;
    std::string path_;
    std::vector<user> read_;
    std::string warning_;
    std::vector<std::shared_ptr<account>> accounts_;
    fair_queue<std::shared_ptr<attempt>> waiting_;
    guess_budget guesses_;
    std::array<unsigned char, 32> key_{};  // of the proofs
    std::uint64_t refused_ = 0;
    bool is_busy_ = false;
    worker_pool worker_{1};  // last: it ends before what it uses
};

}  // namespace kv

#endif
