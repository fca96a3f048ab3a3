// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <optional>
#include <quorate/service/detail/http/conversation.hpp>
#include <string>
#include <string_view>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_http_conversation)

using namespace quorate::service;

namespace {

using phase = http_conversation::phase;

std::optional<http_response> has_memory(std::size_t) { return std::nullopt; }

/// A server that refuses the path /forbidden, and answers all other requests with their bodies.
struct server {
    explicit server(http_style style = http_style::persistent) : conversation{{}, style} {}

    /// Sends the bytes in pieces of this size, and returns the output.
    std::string send(std::string_view bytes, std::size_t piece = SIZE_MAX) {
        std::string all;
        while (!bytes.empty() && conversation.now() != phase::ended) {
            conversation.receive(bytes.substr(0, piece));
            bytes.remove_prefix(std::min(piece, bytes.size()));
            for (auto before = SIZE_MAX; before != all.size();) {
                before = all.size();
                step();
                conversation.take(all, SIZE_MAX);
            }
        }
        return all;
    }
    void step() {
        auto const judge = [this](http_head const& head) {
            judged.push_back(head.path);
            if (head.path == "/page") return http_verdict{.fields = "Vary: Origin\r\n"};
            if (head.path != "/forbidden") return http_verdict{};
            return http_verdict{text_response(403, "no")};
        };
        auto const reserve = [this](std::size_t bytes) -> std::optional<http_response> {
            if (memory < bytes) return text_response(503, "full");
            memory -= bytes;
            return std::nullopt;
        };
        auto const request = conversation.advance(judge, reserve);
        if (!request) return;
        executed += request->head.method + " " + request->head.path + " " + request->body + ";";
        conversation.respond(text_response(200, request->body));
    }

    http_conversation conversation;
    std::vector<std::string> judged;
    std::string executed;
    std::size_t memory = SIZE_MAX;
};

std::string post(std::string const& path, std::string const& body, std::string const& more = "") {
    return "POST " + path + " HTTP/1.1\r\nHost: h\r\n" + more +
           "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}
std::string get(std::string const& path, std::string const& more = "") {
    return "GET " + path + " HTTP/1.1\r\nHost: h\r\n" + more + "\r\n";
}
std::string chunked(std::string const& path, std::string const& more = "") {
    return "POST " + path + " HTTP/1.1\r\nTransfer-Encoding: Chunked\r\n" + more + "\r\n";
}

/// The status with which these bytes are refused. Nothing may be executed, now or later.
std::string refusal_of(std::string const& bytes) {
    server s;
    auto const out = s.send(bytes + get("/next"));
    BOOST_TEST(s.executed == "", bytes);
    BOOST_TEST((s.conversation.now() == phase::ended), bytes);
    BOOST_TEST(out.find("\r\nConnection: close\r\n") != std::string::npos, out);
    return out.substr(0, 12).substr(std::min<std::size_t>(9, out.size()));
}

}  // namespace

BOOST_AUTO_TEST_CASE(requests_are_the_same_however_they_are_cut) {
    auto const all =
        "\r\n" + post("/a", "12") + "\r\n\r\n" + get("http://h/b/?q=1") + post("/c", get("/d"));
    for (std::size_t const piece : {1U, 2U, 3U, 7U, 50U, 1000U}) {
        server s;
        s.send(all, piece);
        BOOST_TEST(s.executed == "POST /a 12;GET /b ;POST /c " + get("/d") + ";", piece);
        BOOST_TEST((s.conversation.now() == phase::idle));
    }
}

// (rule: each-request-is-checked)
BOOST_AUTO_TEST_CASE(an_admitted_request_gives_the_next_one_no_right) {
    server s;
    auto const out = s.send(get("/ready") + get("/forbidden") + get("/last"));
    BOOST_TEST(s.executed == "GET /ready ;GET /last ;");
    BOOST_TEST(out.find("HTTP/1.1 403 ") != std::string::npos, out);
}

BOOST_AUTO_TEST_CASE(a_request_is_checked_before_its_body_is_asked_for) {
    auto const head = [](std::string const& path) {
        return "POST " + path + " HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n";
    };
    BOOST_TEST(server{}.send(head("/forbidden")).starts_with("HTTP/1.1 403 "));
    server s;
    BOOST_TEST(s.send(head("/a")) == "HTTP/1.1 100 Continue\r\n\r\n");
    BOOST_TEST(s.send("{}").starts_with("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n"));
}

// (rule: unread-body-ends-the-connection)
BOOST_AUTO_TEST_CASE(the_body_of_a_refused_request_is_never_read_as_a_request) {
    BOOST_TEST(refusal_of(post("/forbidden", post("/smuggled", "{}"))) == "403");
    BOOST_TEST(refusal_of(chunked("/forbidden")) == "403");
}

BOOST_AUTO_TEST_CASE(nothing_is_read_after_an_upgrade_that_did_not_happen) {
    BOOST_TEST(refusal_of(get("/forbidden", "Upgrade: quorate/1\r\n")) == "403");
    for (auto const* offer : {"websocket\r\n", "h2c\r\nUpgrade: websocket\r\n"}) {
        server s;
        s.send(get("/a", std::string{"Connection: upgrade\r\nUpgrade: "} + offer) + get("/next"));
        BOOST_TEST(s.executed == "GET /a ;", offer);
    }
}

BOOST_AUTO_TEST_CASE(the_offers_of_ordinary_libraries_are_ignored) {
    server s;
    s.send(post("/a", "1", "Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n") +
           get("/b", "Connection: Upgrade\r\nUpgrade: TLS/1.2\r\n") + get("/c"));
    BOOST_TEST(s.executed == "POST /a 1;GET /b ;GET /c ;");
}

// (rule: length-is-required)
BOOST_AUTO_TEST_CASE(any_transfer_encoding_is_refused_except_chunked_alone) {
    std::string const start = "POST /a HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: ";
    BOOST_TEST(refusal_of(start + "gzip\r\nContent-Length: 2\r\n\r\n{}") == "400");
    for (auto const* other :
         {"identity", "", "chunked, gzip", "chunked;a", "chunked\r\nTransfer-Encoding: chunked"})
        BOOST_TEST(refusal_of(start + other + "\r\n\r\n0\r\n\r\n") == "400", other);
    for (auto const* other : {"gzip, chunked", "chunked, chunked"})
        BOOST_TEST(refusal_of(start + other + "\r\n\r\n0\r\n\r\n") == "411", other);
    BOOST_TEST(refusal_of("POST /a HTTP/1.0\r\ntransfer-encoding: chunked\r\n\r\n0\r\n\r\n") ==
               "411");
    BOOST_TEST(refusal_of(chunked("/a", "Content-Length: 5\r\n") + "0\r\n\r\n").starts_with("4"));
    BOOST_TEST(refusal_of("POST /a HTTP/1.1\r\nContent-Length: 0\r\nTransfer-Encoding: chunked"
                          "\r\n\r\n0\r\n\r\n")
                   .starts_with("4"));
}

BOOST_AUTO_TEST_CASE(a_chunked_body_is_the_same_however_it_is_cut) {
    auto const all = chunked("/a") + "2\r\n12\r\n00A ;x=\"y\"\r\n\r\n0\r\n\r\nabc\r\n" +
                     "0\r\nDigest: 1\r\n\r\n" + chunked("/b") + "0\r\n\r\n" + get("/c");
    for (std::size_t const piece : {1U, 2U, 3U, 7U, 1000U}) {
        server s;
        s.send(all, piece);
        BOOST_TEST(s.executed == "POST /a 12\r\n0\r\n\r\nabc;POST /b ;GET /c ;", piece);
    }
    BOOST_TEST(server{}.send(chunked("/a", "Expect: 100-continue\r\n")) ==
               "HTTP/1.1 100 Continue\r\n\r\n");
}

// (rule: length-is-required)
BOOST_AUTO_TEST_CASE(chunks_that_could_be_read_in_two_ways_are_refused) {
    for (auto const* body :
         {"\r\n", "11\na\r\n", "1\r\na\n", "1\r\nab\r\n", "1;x\ra\r\na\r\n", "0x1\r\na\r\n",
          "+1\r\na\r\n", " 1\r\na\r\n", "1 1\r\na\r\n", "10000000000000001\r\na\r\n", "0\r\n\n",
          "0\r\n a: b\r\n", "0\r\nGET http://h/ HTTP/1.1\r\n"})
        BOOST_TEST(refusal_of(chunked("/a") + body + "0\r\n\r\n") == "400", body);
}

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(a_chunk_is_checked_before_it_is_stored) {
    auto const half = chunked("/a") + "2000\r\n" + std::string(0x2000, 'x') + "\r\n";
    BOOST_TEST(server{}.send(half + "2000\r\n") == "");
    BOOST_TEST(refusal_of(half + "2001\r\n") == "413");
    BOOST_TEST(refusal_of(half + "ffffffffffffffff\r\n") == "413");
    for (auto const& start : {half + "2\r\n", post("/a", std::string(0x2002, 'x'))}) {
        server s;
        s.memory = 0x2001;
        BOOST_TEST(s.send(start).starts_with("HTTP/1.1 503 "));
    }
    std::string const filler(5000, 'x');
    BOOST_TEST(server{}.send(half + "1;" + filler + filler).starts_with("HTTP/1.1 400 "));
    BOOST_TEST(refusal_of(half + "0;" + filler + "\r\na:" + filler + "\r\n\r\n") == "400");
}

BOOST_AUTO_TEST_CASE(the_fields_of_a_verdict_are_in_each_response_to_its_request_only) {
    auto const count = [](std::string const& bytes) {
        auto const out = server{}.send(bytes);
        auto const first = out.find("Vary");
        return first == std::string::npos ? 0 : first == out.rfind("Vary") ? 1 : 2;
    };
    BOOST_TEST(count(get("/page") + get("/a")) == 1);
    BOOST_TEST(count(get("/page") + "?\r\n\r\n") == 1);
    BOOST_TEST(count(chunked("/page") + "fffff\r\n") == 1);
}

BOOST_AUTO_TEST_CASE(a_response_has_a_date_and_only_a_body_has_a_length) {
    std::chrono::system_clock::time_point const time{std::chrono::seconds{784'111'777}};
    BOOST_TEST(
        head_text({204}, true, time)
            .starts_with("HTTP/1.1 204 No Content\r\nDate: Sun, 06 Nov 1994 08:49:37 GMT\r\n"));
    BOOST_TEST(server{}.send(get("/a")).find("\r\nDate: ") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_head_that_could_be_read_in_two_ways_is_refused) {
    for (auto const* fields :
         {"Content-Length: 2\r\n", "Content-Length: 3\r\n", "Host: other\r\n", "X: a\r\n b\r\n",
          "Authorization: a\r\nAuthorization: b\r\n", "Content-Length : 2\r\n", "X: a\nY: b\r\n"})
        BOOST_TEST(refusal_of(post("/a", "{}", fields)) == "400", fields);
    BOOST_TEST(refusal_of("POST /a HTTP/1.1\r\nContent-Length: -1\r\n\r\n") == "400");
    BOOST_TEST(refusal_of("GET /a HTTP/2.0\r\n\r\n") == "400");
}

BOOST_AUTO_TEST_CASE(a_field_that_the_parser_cannot_store_is_refused_whatever_the_limit) {
    auto const status_of = [](std::string const& bytes) {
        auto const parsed = parse_head(bytes, 1U << 20U);
        return parsed.refusal ? parsed.refusal->status : parsed.size == 0 ? 0U : 200U;
    };
    auto const value = "X:" + std::string(field_bytes_max - 2, 'x') + "\r\n";
    auto const name = std::string(field_bytes_max - 1, 'X') + ":\r\n";
    BOOST_TEST(status_of(get("/a", value + name)) == 200U);
    BOOST_TEST(status_of(get("/a", value + "X" + name)) == 431U);
    BOOST_TEST(status_of(get("/a", "Cookie: " + std::string(70'000, 'x') + "\r\n")) == 431U);
    BOOST_TEST(status_of(post("/" + std::string(70'000, 'a'), std::string(70'000, 'x'))) == 200U);
    BOOST_TEST(status_of("GET /a HTTP/1.1\r\n" + value.substr(0, value.size() - 1)) == 0U);
}

// (rule: ports-are-bounded)
BOOST_AUTO_TEST_CASE(a_large_head_or_body_is_refused_before_it_is_stored) {
    http_limits const limits;
    BOOST_TEST(refusal_of(get("/a", "X: " + std::string(limits.head_bytes_max, 'x') + "\r\n")) ==
               "431");
    server endless;
    auto const out = endless.send("GET /" + std::string(limits.head_bytes_max, 'x'), 100);
    BOOST_TEST(out.starts_with("HTTP/1.1 431 "), out);

    BOOST_TEST(refusal_of("POST /a HTTP/1.1\r\nContent-Length: 18446744073709551615\r\n\r\n") ==
               "413");
    BOOST_TEST(refusal_of(post("/a", std::string(limits.body_bytes_max + 1, 'x'))) == "413");
    server s;
    s.send(post("/a", std::string(limits.body_bytes_max, 'x')));
    BOOST_TEST(s.executed.size() > limits.body_bytes_max);
}

BOOST_AUTO_TEST_CASE(another_protocol_is_refused_at_its_first_bytes) {
    BOOST_TEST(server{}.send("\x16\x03\x01").find("this port has no TLS") != std::string::npos);
    BOOST_TEST(server{}.send("*1\r\n").starts_with("HTTP/1.1 400 "));
    server terse{http_style::terse};
    BOOST_TEST(terse.send("*1\r\n") == "");
    BOOST_TEST((terse.conversation.now() == phase::ended));
    BOOST_TEST(
        server{http_style::terse}.send(get("/a", "Host: i\r\n")).starts_with("HTTP/1.1 400 "));
}

BOOST_AUTO_TEST_CASE(only_a_client_that_has_begun_a_request_is_told_that_it_is_late) {
    auto const after_timeout = [](std::string const& sent) {
        server s;
        s.send(sent);
        s.conversation.time_out();
        std::string out;
        s.conversation.take(out, SIZE_MAX);
        BOOST_TEST((s.conversation.now() == phase::ended));
        return out.substr(0, 12);
    };
    BOOST_TEST(after_timeout("") == "");
    BOOST_TEST(after_timeout(get("/a")) == "");
    BOOST_TEST(after_timeout("GET /a") == "HTTP/1.1 408");
    BOOST_TEST(after_timeout("POST /a HTTP/1.1\r\nContent-Length: 2\r\n\r\n") == "HTTP/1.1 408");
}

BOOST_AUTO_TEST_CASE(head_gets_no_body_and_old_clients_get_one_answer) {
    auto const out = server{}.send("HEAD /forbidden HTTP/1.1\r\n\r\n");
    BOOST_TEST(out.starts_with("HTTP/1.1 403 Forbidden\r\nContent-Length: 2\r\n"), out);
    BOOST_TEST(out.ends_with("\r\n\r\n"), out);
    for (std::string const& first :
         {std::string{"GET /a HTTP/1.0\r\n\r\n"}, get("/a", "Connection: close\r\n")}) {
        server s;
        s.send(first + get("/b"));
        BOOST_TEST(s.executed == "GET /a ;");
    }
}

BOOST_AUTO_TEST_CASE(an_upgrade_hands_over_the_bytes_that_follow_its_request) {
    http_conversation c{{}};
    c.receive("GET /s HTTP/1.1\r\nUpgrade: p/1\r\n\r\nframes");
    BOOST_REQUIRE(c.advance([](http_head const&) { return http_verdict{}; }, has_memory));
    BOOST_TEST(c.upgrade("p/1") == "frames");
    std::string out;
    c.take(out, SIZE_MAX);
    BOOST_TEST(out ==
               "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: p/1\r\n\r\n");
}

// (rule: streams-lose-their-rights)
BOOST_AUTO_TEST_CASE(a_request_stays_admitted_only_for_its_caller_with_its_right) {
    http_conversation c{{}};
    c.receive("GET /s HTTP/1.1\r\n\r\n");
    c.advance([](http_head const&) { return http_verdict{{}, "ada", right::write}; }, has_memory);
    BOOST_TEST(c.is_confirmed_by({{}, "ada", right::admin}));
    BOOST_TEST(!c.is_confirmed_by({{}, "ada", right::read}));
    BOOST_TEST(!c.is_confirmed_by({{}, "bob", right::write}));
    BOOST_TEST(!c.is_confirmed_by({text_response(401, ""), "ada", right::write}));
}

BOOST_AUTO_TEST_CASE(a_conversation_that_is_finished_answers_its_request_and_no_further_one) {
    http_conversation c{{}};
    auto const judge = [](http_head const&) { return http_verdict{}; };
    c.receive("GET /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\n");
    BOOST_REQUIRE(c.advance(judge, has_memory));
    c.finish();
    c.respond(text_response(200, "a"));
    BOOST_TEST(!c.advance(judge, has_memory));
    std::string out;
    c.take(out, SIZE_MAX);
    BOOST_TEST(out.find("Connection: close") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_body_of_several_blocks_arrives_whole_in_any_pieces) {
    std::string body;
    while (body.size() < 0x3000) body += std::to_string(1000 + body.size() / 4);
    auto const both = post("/a", body) + chunked("/b") + "3000\r\n" + body + "\r\n0\r\n\r\n";
    auto const expected = "POST /a " + body + ";POST /b " + body + ";";
    for (std::size_t const piece : {7U, 4096U, 5000U, 30'000U}) {
        server s;
        s.send(both, piece);
        BOOST_TEST((s.executed == expected), piece);
    }
}

BOOST_AUTO_TEST_CASE(each_request_carries_the_match_of_its_verdict) {
    http_conversation c{{}};
    auto const judge = [](http_head const& head) {
        return http_verdict{.match = {.name = std::string_view{head.path}.substr(3)}};
    };
    c.receive(get("/a/first") + get("/a/other"));
    auto const first = c.advance(judge).value();
    auto const match = first.match.with_path(first.head.path);
    c.respond(text_response(200, ""));
    BOOST_TEST(c.advance(judge).value().match.name == "other");
    BOOST_TEST(match.name == "first");
}

BOOST_AUTO_TEST_SUITE_END()
