// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Writes keys at a steady rate, in a process of its own, and notes every acknowledgement when it
// arrives. Later it proves that each acknowledged write is readable at every node. The demo and the
// process test trust these notes.
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <fstream>
#include <iostream>
#include <limits>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/process/own_process.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <string_view>
#include <thread>
#include <tools/quoratectl/common/unused_flags.hpp>
#include <utility>
#include <vector>
#include "delaying_relay.hpp"
#include "free_ports.hpp"
#include "redis_connection.hpp"

namespace {

using steady = std::chrono::steady_clock;
using kv_client::redis_connection;

constexpr char const* usage =
    R"(kv_client: writes to a cluster of kv servers, and checks that no acknowledged write was lost

Usage: kv_client write  --nodes A,B,... --log FILE [--prefix TEXT] [--rate N] [--window N]
                        [--seconds TIME]
       kv_client verify --nodes A,B,... --log FILE [--seconds TIME]
       kv_client ports N [--hold]
       kv_client delay PORT PEER_PORT MILLISECONDS

write   sets the keys PREFIX:1, PREFIX:2, ... until SIGTERM, or until --seconds have passed. It
        sends --rate writes a second, with at most --window in flight, and switches to the next
        node when one fails. FILE gets one line for each write: 'ack KEY VALUE TIME' or 'unknown
        KEY VALUE TIME', with the Unix time in milliseconds. A write that got -TRYAGAIN was not
        executed and is sent again. A write whose outcome is unknown is never sent again.
verify  reads every key of FILE at every node, and waits up to --seconds for an unavailable node.
        It fails if an acknowledged write is missing or different, or if a write of unknown
        outcome is present at one node but missing at a node that is read later.
ports   prints N free ports. With --hold, it then reserves them until its input ends. On Linux,
        servers can listen there meanwhile.
delay   listens at PORT of 127.0.0.1, and passes what other nodes send on to PEER_PORT after a
        delay, until SIGTERM. A node that advertises PORT then seems to be far away.

Options of write and verify:
  --user NAME     log in as NAME with the password in $REDISCLI_AUTH
  --cacert FILE   use TLS, and trust the authorities in FILE
TIME is like 500ms or 5m, or a number of seconds. --version prints the version.
)";

struct options {
    std::vector<std::string> words;  // the command and its argument
    std::vector<std::string> nodes;
    std::string log;
    std::string prefix = "key";
    std::uint64_t rate = 500;
    std::uint64_t window = 1;
    // write: for how long, 0 is until SIGTERM; verify: how long it waits for a node that is not
    // available.
    std::chrono::milliseconds time{};
    bool version = false;
    bool holds_ports = false;
};

volatile std::sig_atomic_t stop_requested = 0;

int fail(std::string const& text) {
    std::fprintf(stderr, "kv_client: %s\n", text.c_str());
    return 2;
}

quorate::service::flag_table flags_of(options& o) {
    using quorate::service::bounded_into, quorate::service::value_into;
    auto const read_nodes = [&o](std::string const& name, std::string const& list) {
        for (auto const node : quorate::service::split_list(list)) {
            if (node.empty()) continue;
            auto const& address = o.nodes.emplace_back(node);
            auto const colon = address.find_last_not_of("0123456789");
            if (colon == std::string::npos || address[colon] != ':')
                return name + ": '" + address + "' is not host:port";
        }
        return std::string{};
    };
    quorate::service::flag_table t;
    t.add({"--nodes", "LIST", "", read_nodes});
    t.add({"--log", "FILE", "", value_into(o.log)});
    t.add({"--prefix", "TEXT", "", value_into(o.prefix)});
    t.add({"--user", "NAME", "", value_into(redis_connection::how.user)});
    t.add({"--cacert", "FILE", "", value_into(redis_connection::how.authorities)});
    t.add({"--rate", "N", "", bounded_into(o.rate, 1)});
    t.add({"--window", "N", "", bounded_into(o.window, 1)});
    t.add({"--seconds", "TIME", "",
           quorate::service::duration_into<std::chrono::seconds>(o.time, 0, 1000ULL * UINT32_MAX)});
    t.add_version(o.version);
    t.add({"--hold", "", "", quorate::service::assign_to(o.holds_ports, true)});
    t.add_words(o.words);
    return t;
}

// --- write

class writer {
public:
    explicit writer(options const& o) : options_{o}, log_{o.log} {}

    int run() {
        if (!log_) return fail("cannot write " + options_.log + ": check --log");
        auto const begin = steady::now();
        auto const end =
            options_.time.count() != 0 ? begin + options_.time : steady::time_point::max();
        while (stop_requested == 0 && steady::now() < end) {
            pace(begin);
            if (!connection_.is_open() && !connect()) continue;
            round();
        }
        std::cout << "kv_client: acknowledged " << acknowledged_ << ", unknown " << unknown_
                  << ", rejected and sent again " << rejected_ << '\n';
        return acknowledged_ != 0 ? 0 : fail("no node acknowledged a write; do they all run?");
    }

private:
    /// Keeps the rate by the clock. After a pause the client catches up, as real callers do who
    /// have queued up.
    void pace(steady::time_point begin) const {
        auto const due = begin + std::chrono::microseconds{1000000 * next_ / options_.rate};
        std::this_thread::sleep_until(std::min(due, steady::now() + std::chrono::milliseconds{50}));
    }

    bool connect() {
        if (connection_.connect(options_.nodes[node_], std::chrono::seconds{3})) return true;
        next_node();
        return false;
    }
    void next_node() {
        connection_.close();
        node_ = (node_ + 1) % options_.nodes.size();
        // A pause, so that a dead cluster is not asked in a busy loop.
        std::this_thread::sleep_for(std::chrono::milliseconds{10});
    }

    /// Sends a window of writes and takes all their replies.
    void round() {
        std::vector<std::uint64_t> numbers = std::exchange(again_, {});
        while (numbers.size() < options_.window) numbers.push_back(next_++);
        std::string bytes;
        for (auto n : numbers) bytes += redis_connection::encode({"SET", key(n), value(n)});
        bool broken = !connection_.send_raw(bytes);
        bool refused = false;
        for (auto n : numbers) {
            // The write was sent, at least in part. Without a reply nobody knows its outcome.
            auto const reply = broken ? std::nullopt : connection_.receive();
            broken = broken || !reply;
            if (!reply || reply->is_error("UNKNOWN")) {
                note("unknown", n);
                ++unknown_;
            } else if (reply->type == '+' && reply->text == "OK") {
                note("ack", n);
                ++acknowledged_;
            } else {
                again_.push_back(n);
                ++rejected_;
                refused = true;
            }
        }
        log_.flush();
        if (broken || refused) next_node();
    }

    std::string key(std::uint64_t n) const { return options_.prefix + ":" + std::to_string(n); }
    static std::string value(std::uint64_t n) {
        return std::string{"v"}.append(std::to_string(n * 2654435761U % 1000000007U));
    }
    void note(char const* what, std::uint64_t n) {
        auto const since = std::chrono::system_clock::now().time_since_epoch();
        auto const ms = std::chrono::duration_cast<std::chrono::milliseconds>(since).count();
        log_ << what << ' ' << key(n) << ' ' << value(n) << ' ' << ms << '\n';
    }

    options const& options_;
    std::ofstream log_;
    redis_connection connection_;
    std::size_t node_ = 0;
    std::uint64_t next_ = 1;
    std::vector<std::uint64_t> again_;  // certainly not executed: to be sent again
    std::uint64_t acknowledged_ = 0;
    std::uint64_t unknown_ = 0;
    std::uint64_t rejected_ = 0;
};

// --- verify

struct noted_write {
    bool acknowledged;
    std::string key;
    std::string value;
};

/// Says what is wrong with the file; empty if nothing is. A file that is not there, or another one,
/// must not pass for one in which nothing was lost.
std::string read_log(std::string const& path, std::vector<noted_write>& writes) {
    std::ifstream in{path};
    if (!in) return "cannot read " + path + ": check --log";
    std::string what, key, value, ms;
    while (in >> what >> key >> value >> ms) {
        auto const end = quorate::service::as_typed(what);
        if (end != "ack" && end != "unknown") return path + " was not written by kv_client write";
        writes.push_back({end == "ack", key, value});
    }
    return "";
}

/// Reads `count` keys from `first` on; a node that cannot serve reads now is asked again until
/// `deadline`.
bool read_keys(redis_connection& c, std::string const& node, std::vector<noted_write> const& writes,
               std::size_t first, std::vector<kv_client::reply>& values,
               steady::time_point deadline) {
    auto const last = std::min(first + 500, writes.size());
    std::vector<std::string> words{"MGET"};
    for (auto i = first; i < last; ++i) words.push_back(writes[i].key);
    while (steady::now() < deadline) {
        if (!c.is_open()) c.connect(node);
        auto r = c.call(words);
        if (r && r->type == '*' && r->parts.size() == last - first) {
            for (auto& part : r->parts) values.push_back(std::move(part));
            return true;
        }
        if (!r) c.close();
        std::this_thread::sleep_for(std::chrono::milliseconds{20});
    }
    return false;
}

int verify(options const& o) {
    std::vector<noted_write> writes;
    if (auto const wrong = read_log(o.log, writes); !wrong.empty()) return fail(wrong);
    std::vector<bool> seen(writes.size());
    std::uint64_t lost = 0;
    for (auto const& node : o.nodes) {
        redis_connection c;
        std::vector<kv_client::reply> values;
        auto const deadline =
            steady::now() + (o.time.count() != 0 ? o.time : std::chrono::seconds{30});
        while (values.size() < writes.size())
            if (!read_keys(c, node, writes, values.size(), values, deadline))
                return fail(
                    node + " did not answer reads in time: check that it runs, or raise --seconds");
        std::uint64_t wrong = 0;
        for (std::size_t i = 0; i < writes.size(); ++i) {
            bool const there = !values[i].nil;
            bool const must_be_there = writes[i].acknowledged || seen[i];
            seen[i] = seen[i] || there;
            if (there ? values[i].text == writes[i].value : !must_be_there) continue;
            if (wrong++ == 0)
                std::cout << "  first wrong or missing key: " << writes[i].key << '\n';
        }
        std::cout << node << ": read " << writes.size() << " keys, " << wrong
                  << " wrong or missing\n";
        lost += wrong;
    }
    std::size_t acknowledged = 0;
    std::size_t applied = 0;
    for (std::size_t i = 0; i < writes.size(); ++i) {
        acknowledged += writes[i].acknowledged ? 1 : 0;
        applied += !writes[i].acknowledged && seen[i] ? 1 : 0;
    }
    std::cout << "acknowledged " << acknowledged << ", lost " << lost << "; unknown "
              << writes.size() - acknowledged << ", of which " << applied << " took effect\n";
    return lost == 0 ? 0 : 1;
}

// --- delay

int delay(std::vector<std::string> const& words) {
    std::vector<std::uint16_t> numbers;
    for (auto const& word : words) {
        auto const number = quorate::service::parse_digits(word).value_or(0);
        if (number != 0 && number <= UINT16_MAX)
            numbers.push_back(static_cast<std::uint16_t>(number));
    }
    if (words.size() != 4 || numbers.size() != 3 || numbers[0] == numbers[1])
        return fail("delay needs two different ports and milliseconds, each from 1 to 65535");
    kv_client::delaying_relay const relay{numbers[0], numbers[1],
                                          std::chrono::milliseconds{numbers[2]}};
    return fail("cannot listen at port " + words[1] + ": " + relay.run().message());
}

}  // namespace

int main(int argc, char** argv) {
    quorate::service::keep_standard_streams();
    options o;
    bool wants_help = false;
    auto const arguments = quorate::service::words_as_typed(argc, argv);
    auto error = flags_of(o).parse(arguments, wants_help);
    if (!error.empty()) return fail(error);
    if (o.version) {
        std::cout << quorate::service::version_line("kv_client");
        return 0;
    }
    auto const& words = o.words;
    if (wants_help || words.empty()) {
        std::fputs(usage, stdout);
        return wants_help ? 0 : 2;
    }
    quoratectl::unused_flags const unused{"kv_client", arguments};
    if (words[0] != "write") unused.warn("--prefix,--rate,--window", "except on write");
    if (words[0] != "ports") unused.warn("--hold", "except on ports");
    if (words[0] == "delay") {
        unused.warn("--nodes,--log,--seconds,--user,--cacert", "on delay");
        return delay(words);
    }
    if (words[0] == "ports") {
        unused.warn("--nodes,--log,--seconds,--user,--cacert", "on ports");
        auto const count = quorate::service::parse_digits(words.back()).value_or(0);
        if (words.size() != 2 || count == 0 || count > 100)
            return fail("ports needs a number from 1 to 100");
        kv_client::free_ports const ports{count};
        for (auto const port : ports) std::cout << port << '\n';
        std::cout.flush();
        if (o.holds_ports) std::cin.ignore(std::numeric_limits<std::streamsize>::max());
        return 0;
    }
    if (words.size() != 1 || (words[0] != "write" && words[0] != "verify"))
        return fail("give one command: write, verify, ports or delay; see --help");
    if (o.nodes.empty() || o.log.empty()) return fail("give --nodes and --log; see --help");
    error = redis_connection::how.tls().problem.text;
    if (!error.empty()) return fail(error);
    std::signal(SIGTERM, [](int) { stop_requested = 1; });
    std::signal(SIGINT, [](int) { stop_requested = 1; });
    return words[0] == "write" ? writer{o}.run() : verify(o);
}
