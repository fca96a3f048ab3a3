// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The services that test/servers/openapi/check.py sends requests to.
//
//   openapi_server rich|plain FLAG...

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/serve.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/json_samples.hpp>
#include <tuple>
#include <variant>
#include <vector>

namespace openapi_server {

/// Returns its commands, so that what was generated for input is also checked as output.
struct rich {
    struct point {
        double x = 0;
        std::optional<float> y;
    };
    struct put {
        std::string key;
        std::variant<std::monostate, std::int64_t, point, std::vector<std::byte>> value;
        std::optional<std::optional<std::uint64_t>> version;
    };
    struct tag {
        std::map<std::string, std::set<std::int16_t>> by_name;
        std::map<std::uint64_t, std::vector<point>> by_number;
        test::json::side side = test::json::side::left;
        test::json::size size{};
        std::tuple<bool, std::chrono::milliseconds, std::array<std::uint8_t, 4>> rest;
        quorate::cluster_id cluster;
    };
    struct größe {
        std::uint8_t even = 0;
    };
    using command = std::variant<put, tag, größe, test::json::clear>;
    using result = command;

    struct last {};
    struct sample {
        std::uint64_t seed = 0;
    };
    struct check {
        static constexpr std::string_view json_name = "put";  // as a command
        bool throws = false;
    };
    using query = std::variant<last, sample, check>;

    static bool admissible(command const& c) {
        return !std::holds_alternative<größe>(c) || std::get<größe>(c).even % 2 == 0;
    }
    result apply(command const& c) { return *(newest = c); }
    std::optional<command> answer(last) const { return newest; }
    test::json::everything answer(sample s) const { return test::json::sample(s.seed); }
    bool answer(check c) const { return c.throws ? throw std::runtime_error{"as asked"} : true; }
    void save(quorate::writer& out) const { quorate::encode(out, newest); }
    void load(quorate::reader& in) { quorate::decode(in, newest); }

    std::optional<command> newest;
};

/// Neither its command nor its query is a variant or a struct, and its result is void.
struct plain {
    using command = std::uint64_t;
    using result = void;
    using query = std::optional<double>;

    // Not a tuple: schemathesis 4.32 fails on `prefixItems` in a response, outside a component.
    struct sum {
        std::uint64_t total = 0;
        query asked;
    };

    void apply(command amount) { total += amount; }
    sum answer(query const& q) const { return {total, q}; }
    void save(quorate::writer& out) const { quorate::encode(out, total); }
    void load(quorate::reader& in) { quorate::decode(in, total); }

    std::uint64_t total = 0;
};

}  // namespace openapi_server

int main(int argc, char** argv) {
    if (argc < 2) return 2;
    return argv[1] == std::string_view{"rich"}
               ? quorate::serve<openapi_server::rich>(argc - 1, argv + 1)
               : quorate::serve<openapi_server::plain>(argc - 1, argv + 1);
}
