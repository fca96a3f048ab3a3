// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_REQUEST_JSON_HPP
#define QUORATE_SERVICE_ADMIN_REQUEST_JSON_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/admin/cluster_request.hpp>
#include <quorate/service/json/parser.hpp>
#include <quorate/service/json/tokens.hpp>
#include <quorate/service/text/addresses.hpp>
#include <quorate/service/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads the bodies of the operator's requests. Unknown, repeated and missing fields are refused,
/// so that a mistyped "plan" cannot make a change. Pure.
namespace quorate::inline v1::service {

/// Reads the fields of one JSON object, and keeps the first error.
class field_reader {
    using enum json_token::kind;

public:
    /// An empty body counts as an empty object.
    explicit field_reader(std::string_view body) {
        error_ = parse_json(trimmed(body).empty() ? "{}" : body, tokens_);
        if (!error_ && next().is != begin_object)
            error_ = {errc::request_invalid, "the body must be a JSON object"};
    }

    /// Calls `read(name)` for each field, which must consume its value. `known` lists the names
    /// that may appear; the first `required` of them must.
    template <class Read>
    failure read_all(std::vector<std::string_view> const& known, std::size_t required, Read read) {
        std::vector<std::string> seen;
        while (has_key()) {
            field_ = next().text;
            if (std::ranges::count(known, field_) == 0) fail(unknown_field(known));
            else if (std::ranges::count(seen, field_) != 0) fail("is given twice");
            else read(seen.emplace_back(field_));
        }
        for (std::size_t i = 0; i < required; ++i) {
            field_ = known[i];
            if (std::ranges::count(seen, field_) == 0) fail("is missing");
        }
        return error_;
    }

    // g++ 12 crashes if a member template names the enumerators through `using enum`.

    /// Reads an object inside the present field, as `read_all` does.
    template <class Read>
    void object(std::vector<std::string_view> const& known, std::size_t required, Read read) {
        auto const outer = field_;
        expect(json_token::kind::begin_object, "must have objects");
        read_all(known, required, read);
        field_ = outer;
        expect(json_token::kind::end_object, "must have objects");
    }
    /// Calls `read()` for each item of an array that is not empty; it must consume the item.
    template <class Read>
    void list(char const* form, Read read) {
        expect(json_token::kind::begin_array, form);
        if (!error_ && tokens_[at_].is == json_token::kind::end_array) fail(form);
        while (!error_ && tokens_[at_].is != json_token::kind::end_array) read();
        expect(json_token::kind::end_array, form);
    }
    std::string text() { return expect(string, "must be a string"); }
    bool flag() { return expect(boolean, "must be true or false") == "true"; }
    /// The digits may be in a string, because JavaScript would round a large number.
    std::int64_t integer(std::int64_t least, std::int64_t most) {
        auto const& token = next();
        auto const value = parse_integer(token.text);
        if (value && least <= *value && *value <= most) return *value;
        fail("must be an integer from " + std::to_string(least) +
             (most == INT64_MAX ? "" : " to " + std::to_string(most)));
        return least;
    }
    node_id id() { return {static_cast<std::uint64_t>(integer(1, INT64_MAX))}; }
    /// {"name": [1, 2], ...}
    std::vector<named_zone> zones() {
        constexpr auto form = R"(must look like {"east": [1, 2], "west": [3]})";
        std::vector<named_zone> all;
        expect(begin_object, form);
        while (has_key()) {
            named_zone z{next().text, {}};
            if (z.name.empty() || std::ranges::count(all, z.name, &named_zone::name) != 0)
                fail("each zone needs a name of its own");
            list(form, [&] {
                z.nodes.push_back(id());
                if (std::ranges::count(z.nodes, z.nodes.back()) > 1)
                    fail("zone " + in_quotes(z.name) + " has a node twice");
            });
            all.push_back(std::move(z));
        }
        expect(end_object, form);
        return all;
    }
    /// Refuses the present field, unless `what` is empty.
    void fail(std::string const& what) {
        if (!error_ && !what.empty())
            error_ = {errc::request_invalid, "field " + in_quotes(field_) + ": " + what};
    }

private:
    static std::string unknown_field(std::vector<std::string_view> const& known) {
        std::string names;
        for (auto const name : known) names.append(names.empty() ? "" : ", ").append(name);
        return "is unknown; this route takes " + (names.empty() ? "no fields" : names);
    }
    // The tokens are balanced, and nothing is consumed after an error, so `at_` stays in range.
    bool has_key() const { return !error_ && tokens_[at_].is == key; }
    json_token const& next() { return error_ ? none_ : tokens_[at_++]; }
    std::string expect(json_token::kind is, char const* otherwise) {
        auto const& token = next();
        if (token.is != is) fail(otherwise);
        return token.text;
    }

    std::vector<json_token> tokens_;
    json_token none_{null, {}};
    std::size_t at_ = 0;
    std::string field_;
    failure error_;
};

/// The fields of a verb, with the number of those at the start that are required.
inline std::pair<std::vector<std::string_view>, std::size_t> fields_of(cluster_verb verb) {
    switch (verb) {
        case cluster_verb::add: return {{"id", "address", "learner", "priority"}, 2};
        case cluster_verb::replace: return {{"id", "address", "store"}, 2};
        case cluster_verb::address: return {{"id", "address"}, 2};
        case cluster_verb::move: return {{"id", "to", "address"}, 3};
        case cluster_verb::priority: return {{"id", "priority"}, 2};
        case cluster_verb::remove:
        case cluster_verb::promote:
        case cluster_verb::demote: return {{"id"}, 1};
        case cluster_verb::system: return {{"system"}, 1};
        case cluster_verb::transfer: return {{"id"}, 0};
        case cluster_verb::members:
        case cluster_verb::upgrade: break;
    }
    return {};
}

inline void read_field(field_reader& in, std::string const& name, cluster_request& r) {
    if (name == "id") r.id = in.id();
    if (name == "to") r.to = in.id();
    if (name == "learner") r.learner = in.flag();
    if (name == "plan") r.plan = in.flag();
    if (name == "force") r.force = in.flag();
    if (name == "zones") r.zones = in.zones();
    if (name == "priority") r.priority = static_cast<std::uint8_t>(in.integer(0, 255));
    if (name == "address") in.fail(refuse_member_address(r.address = in.text()));
    if (name == "system") in.fail(refuse_system_syntax(r.system = with_plain_blanks(in.text())));
    if (name == "store") {
        r.store = parse_store(in.text()).value_or(incarnation{});
        if (!r.store) in.fail("must be 32 hexadecimal digits, as /v1/status shows a store");
    }
    if (name == "based_on") {
        r.based_on = parse_configuration_id(in.text()).value_or(log_id{});
        if (r.based_on == log_id{}) in.fail("must be the `configuration` of /v1/members");
    }
}

/// Errors: request_invalid, with a text that names the field.
inline failure read_cluster_request(cluster_verb verb, std::string_view body, cluster_request& r) {
    r = {verb};
    auto [known, required] = fields_of(verb);
    if (changes_membership(verb)) known.insert(known.end(), {"plan", "zones", "force", "based_on"});
    field_reader in{body};
    auto bad = in.read_all(known, required, [&](auto const& name) { read_field(in, name, r); });
    if (!bad && !r.plan && !r.zones.empty())
        bad = {errc::request_invalid, R"(field 'zones': is only for a plan; add "plan": true)"};
    return bad;
}

/// The body of POST /v1/backups. Errors: request_invalid.
inline failure read_backup_request(std::string_view body, std::string& resume_key) {
    field_reader in{body};
    return in.read_all({"resume"}, 0, [&](auto const&) { resume_key = in.text(); });
}

/// The body of a route that has no fields. Errors: request_invalid.
inline failure read_empty_request(std::string_view body) {
    return field_reader{body}.read_all({}, 0, [](auto const&) {});
}

}  // namespace quorate::inline v1::service

#endif
