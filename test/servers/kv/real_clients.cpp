// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <fstream>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

/// Clients that others wrote connect with their defaults. Where one is not installed, its test says
/// so and does nothing.
BOOST_AUTO_TEST_SUITE(process_real_clients)

namespace {

using namespace process;

struct client_test {
    client_test() { nodes.start_all(); }

    /// What the program prints; nothing if it fails.
    std::string run(std::vector<std::string> words,
                    std::chrono::seconds bound = std::chrono::seconds{20}) {
        words.insert(words.begin(), "/usr/bin/env");
        auto const file = nodes.path("client" + std::to_string(++runs));
        child program{std::move(words), file};
        if (program.wait(bound) == 0) return program.output();
        BOOST_TEST_MESSAGE(program.output());
        return "";
    }
    bool installed(std::string const& client, std::vector<std::string> words) {
        if (!run(std::move(words)).empty()) return true;
        BOOST_TEST_MESSAGE("skipped: the test with " << client << ", which is not installed");
        return false;
    }
    std::string write(std::string const& name, char const* text) const {
        std::ofstream{nodes.path(name)} << text;
        return nodes.path(name);
    }
    std::string port() const {
        auto const address = nodes.client_address(1);
        return address.substr(address.rfind(':') + 1);
    }

    cluster nodes{1};
    int runs = 0;
};

constexpr char const* python_session = R"(
import redis, sys
r = redis.Redis(port=int(sys.argv[1]))
assert r.set('k', 'v') and r.get('k') == b'v' and r.get('none') is None
assert r.mget('k', 'none') == [b'v', None] and r.incr('n') == 1
assert r.set('k', 'w', nx=True) is None
r.client_setname('me')
assert r.client_getname() in ('me', b'me') and r.config_get('save') == {'save': ''}
assert r.info()['role'] == 'leader' and r.info('raft')['id'] == 1
assert r.pipeline(transaction=False).incr('n').get('n').execute() == [2, b'2']
assert r.pipeline(transaction=True).set('k', 'w').get('k').execute() == [True, b'w']

def double(pipe):
    value = int(pipe.get('n'))
    pipe.multi()
    pipe.set('n', 2 * value)
assert r.transaction(double, 'n') == [True] and r.get('n') == b'4'
with r.pipeline() as pipe:
    pipe.watch('n')
    r.incr('n')
    pipe.multi()
    pipe.set('n', 0)
    try:
        pipe.execute()
        raise SystemExit('a watched key has changed')
    except redis.WatchError:
        pass
subscriber = r.pubsub()
subscriber.subscribe('news')
try:
    subscriber.get_message(timeout=10)
    raise SystemExit('there are no messages, and nobody was told')
except redis.ResponseError:
    pass
assert r.set('t', 'v', ex=100) and r.ttl('t') == 100 and r.getdel('t') == b'v'
assert r.get('n') == b'5' and set(r.scan_iter('*')) == {b'k', b'n'}

class WatchingLock(redis.lock.Lock):
    def do_release(self, token):
        def delete(pipe):
            if pipe.get(self.name) != token:
                raise redis.exceptions.LockNotOwnedError('the lock is no longer owned')
            pipe.multi()
            pipe.delete(self.name)
        self.redis.transaction(delete, self.name)

with r.lock('l', timeout=10, lock_class=WatchingLock) as lock:
    assert lock.owned() and not r.lock('l', timeout=10).acquire(blocking=False)
assert r.get('l') is None
lock.acquire()
r.set('l', 'of another owner')
try:
    lock.release()
    raise SystemExit('the lock of another owner was released')
except redis.exceptions.LockNotOwnedError:
    pass
print('good')
)";

constexpr char const* node_session = R"(
const client = require('redis').createClient({url: 'redis://127.0.0.1:' + process.argv[1]});
(async () => {
    await client.connect();
    await client.set('k', 'v');
    const found = [await client.get('k'), await client.get('none'), await client.incr('n')];
    await client.watch('n');
    found.push(...await client.multi().incr('n').set('k', 'w', {EX: 100}).get('k').exec());
    for await (const keys of client.scanIterator({MATCH: 'k*'})) found.push(...[keys].flat());
    console.log(JSON.stringify(found));
    process.exit(0);
})().catch(error => { console.log(error); process.exit(1); });
)";

constexpr char const* hiredis_session = R"(
#include <hiredis/hiredis.h>
#include <cstdio>
#include <cstdlib>
#include <cstring>

int main(int, char** argv) {
    redisContext* const c = redisConnect("127.0.0.1", std::atoi(argv[1]));
    if (!c || c->err) return 1;
    auto const next = [&](int type) {
        void* r = nullptr;
        if (redisGetReply(c, &r) != REDIS_OK) std::exit(1);
        auto* const reply = static_cast<redisReply*>(r);
        if (reply->type != type) std::exit(2);
        return reply;
    };
    redisAppendCommand(c, "SET k %b", "v\0w", std::size_t{3});  // a pipeline
    redisAppendCommand(c, "MGET k none");
    redisAppendCommand(c, "INCR n");
    redisAppendCommand(c, "INCR k");
    next(REDIS_REPLY_STATUS);
    auto const* const found = next(REDIS_REPLY_ARRAY);
    if (found->elements != 2 || found->element[1]->type != REDIS_REPLY_NIL) return 3;
    auto const* const value = found->element[0];
    if (value->len != 3 || std::memcmp(value->str, "v\0w", 3) != 0) return 4;
    if (next(REDIS_REPLY_INTEGER)->integer != 1) return 5;
    next(REDIS_REPLY_ERROR);
    std::puts("good");
}
)";

constexpr char const* redigo_session = R"(
package main

import (
    "fmt"
    "os"

    "github.com/gomodule/redigo/redis"
)

func main() {
    c, err := redis.Dial("tcp", "127.0.0.1:"+os.Args[1])
    if err != nil {
        panic(err)
    }
    c.Send("SET", "k", "v")
    c.Send("INCR", "n")
    c.Flush()
    fmt.Println(c.Receive())
    fmt.Println(c.Receive())
    fmt.Println(redis.Strings(c.Do("MGET", "k", "none")))
    _, err = redis.String(c.Do("GET", "none"))
    fmt.Println(err == redis.ErrNil)
}
)";

}  // namespace

BOOST_FIXTURE_TEST_CASE(redis_py, client_test) {
    // The current release, which test/run installs, and Debian's, which is for Debian's Python.
    for (auto const& [path, python] :
         {std::pair{"PYTHONPATH=" QUORATE_TEST_DIR "/../build/redis-py", "python3"},
          std::pair{"PYTHONPATH=", "/usr/bin/python3"}}) {
        if (!installed(std::string{"redis-py for "} + python,
                       {path, python, "-c", "import redis; print(redis.__version__)"}))
            continue;
        run({path, python, "-c", "import redis; redis.Redis(port=" + port() + ").flushall()"});
        BOOST_TEST(run({path, python, "-c", python_session, port()}) == "good\n");
    }
}

BOOST_FIXTURE_TEST_CASE(node_redis, client_test) {
    // Debian's libraries are there, and another Node than Debian's does not look there.
    std::string const place = "NODE_PATH=/usr/share/nodejs";
    if (!installed("node-redis", {place, "node", "-e", "console.log(typeof require('redis'))"}))
        return;
    BOOST_TEST(run({place, "node", "-e", node_session, port()}) ==
               "[\"v\",null,1,2,\"OK\",\"w\",\"k\"]\n");
}

BOOST_FIXTURE_TEST_CASE(hiredis, client_test) {
    if (!installed("hiredis (libhiredis-dev)",
                   {"c++", "-E", write("header.cpp", "#include <hiredis/hiredis.h>\n")}))
        return;
    auto const source = write("hiredis.cpp", hiredis_session);
    auto const program = nodes.path("hiredis");
    run({"c++", source, "-lhiredis", "-o", program});
    BOOST_TEST(run({program, port()}) == "good\n");
}

// Go compiles its library first, which takes a minute or two. So only test/run --long has this.
BOOST_FIXTURE_TEST_CASE(redigo, client_test, *boost::unit_test::disabled()) {
    std::vector<std::string> go{"GO111MODULE=off", "GOPATH=/usr/share/gocode", "go"};
    auto with = [&](std::vector<std::string> const& more) {
        auto words = go;
        words.insert(words.end(), more.begin(), more.end());
        return words;
    };
    if (!installed("redigo for Go", with({"list", "github.com/gomodule/redigo/redis"}))) return;
    auto const source = write("redigo.go", redigo_session);
    BOOST_TEST(run(with({"run", source, port()}), std::chrono::minutes{10}) ==
               "OK <nil>\n1 <nil>\n[v ] <nil>\ntrue\n");
}

BOOST_FIXTURE_TEST_CASE(redis_cli_in_both_versions_of_the_protocol, client_test) {
    if (!installed("redis-cli", {"redis-cli", "--version"})) return;
    for (std::string const version : {"-2", "-3"}) {
        BOOST_TEST(run({"redis-cli", "-p", port(), version, "SET", "k", "v"}) == "OK\n");
        BOOST_TEST(run({"redis-cli", "-p", port(), version, "GET", "k"}) == "v\n");
        BOOST_TEST(run({"redis-cli", "-p", port(), version, "GET", "none"}) == "\n");
    }
}

BOOST_AUTO_TEST_SUITE_END()
