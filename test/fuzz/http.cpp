// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: unread-body-ends-the-connection)
// What anybody may send to an HTTP port: the same requests are admitted however the bytes are cut,
// none of them could come from a web page, and every refusal is JSON.
//
// Input: a byte that seeds the cuts, and whose lowest bit chooses an access file; then the stream.
// Paths below /v1/groups go to the port of a host.

#include <cstddef>
#include <cstdint>
#include <fuzz/input.hpp>
#include <fuzz/require.hpp>
#include <quorate/service/detail/admin/backup_download.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/groups/routes/group_requests.hpp>
#include <quorate/service/detail/http/conversation.hpp>
#include <quorate/service/detail/json/parser.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <string>
#include <string_view>
#include <support/port_routes.hpp>
#include <vector>

namespace fuzz_http {

using namespace quorate::service;
using fuzz::require;
using quorate_test::admin_routes_of;
using quorate_test::find_machine_route;

constexpr machine_operation operations[] = {{"add"}, {"left"}};
constexpr machine_operations machine{"stock", operations, operations, true};

std::optional<http_response> has_memory(std::size_t) { return std::nullopt; }

void check_json(http_response const& r) {
    json_token_list tokens;
    require(!parse_json(r.body, tokens), "a refusal is not JSON");
    require(r.body.find('\x1B') == std::string::npos, "a refusal has a control character");
}

bool is_for_host(http_head const& head) { return head.path.starts_with("/v1/groups"); }

void read_host_request(http_request const& r) {
    group_paging paging;
    creation_request creation;
    removal_request removal;
    for (auto const& bad :
         {read_group_paging(r.head.query, paging), read_creation_request(r.body, creation),
          read_removal_request(r.body, true, removal)})
        if (bad) check_json(rejection(400, bad));
    require(0 < paging.limit && paging.limit <= group_paging::limit_max, "a page has no bound");
}

void execute(http_request const& r, bool has_access_file) {
    auto const* const row = admin_routes_of(is_for_host(r.head)).match(r.head).row;
    require(r.body.size() == r.head.content_length && r.body.size() <= http_limits{}.body_bytes_max,
            "a body has another size than its head says, or exceeds the limit");
    require(r.head.count("Transfer-Encoding") == 0 ||
                (same_word(r.head.field("Transfer-Encoding"), "chunked") &&
                 r.head.count("Content-Length") == 0),
            "a body with an ambiguous length was admitted");
    require(!has_access_file || (row && row->needs == right::none) || r.caller == "ada",
            "a stranger was admitted");
    if (auto const range = parse_range(r.head.field("Range"), 1000))
        require(range->begin <= range->end && range->end <= 1000, "a range exceeds the file");
    if (auto const own = find_machine_route(r.head.path, machine)) {
        require(r.head.count("Origin") == 0 || own->is == machine_route::kind::openapi,
                "a web page can use the state machine");
        request_parameters p;
        if (auto const bad = read_parameters(r.head, *own, p)) check_json(rejection(400, bad));
    }
    if (is_for_host(r.head)) read_host_request(r);
    if (!row || !row->is_post()) return;
    require(r.head.method == "POST" && r.head.count("Origin") == 0, "a web page can make a change");
    cluster_request request;
    if (auto const bad = read_cluster_request(*row, r.body, request))
        check_json(rejection(400, bad));
}

/// The admitted requests. `next_size(left)` cuts the stream.
template <class NextSize>
std::vector<std::string> serve(std::string_view stream, access_list const* access,
                               NextSize next_size) {
    auto const judge = [&](http_head const& head) {
        auto const own = find_machine_route(head.path, machine);
        auto verdict = own ? quorate_test::judge_for_machine(head, machine, {access})
                           : admin_routes_of(is_for_host(head)).judge(head, {}, {access});
        if (verdict.answer) check_json(*verdict.answer);
        return verdict;
    };
    http_conversation c{{}};
    std::vector<std::string> admitted;
    while (c.now() != http_conversation::phase::ended) {
        if (auto const r = c.advance(judge, has_memory)) {
            execute(*r, access != nullptr);
            admitted.push_back(r->head.method + " " + r->head.path + " " + r->body);
            c.respond(text_response(200, ""));
        }
        std::string output;
        c.take(output, SIZE_MAX);
        if (!output.empty()) continue;
        if (stream.empty()) break;
        auto const size = next_size(stream.size());
        c.receive(stream.substr(0, size));
        stream.remove_prefix(size);
    }
    return admitted;
}

}  // namespace fuzz_http

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    using namespace fuzz_http;
    if (size == 0) return 0;
    access_list list;
    list.add({"ada", "admin", "token", std::string(32, 'a')});
    auto const* const access = (data[0] & 1U) != 0 ? &list : nullptr;
    std::string_view const stream{reinterpret_cast<char const*>(data) + 1, size - 1};
    fuzz::cuts cuts{data[0]};
    auto const whole = serve(stream, access, [](std::size_t left) { return left; });
    auto const cut = serve(stream, access, [&](std::size_t left) { return cuts.next(left); });
    require(whole == cut, "the requests depend on how the stream is cut");
    if (!whole.empty()) fuzz::went_deep();
    return 0;
}
