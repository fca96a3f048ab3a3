// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Hands commands, results, queries, answers and states to each interface. It is only compiled, by
// the script beside it. The names in `shop` begin with a capital, unlike those of the traps.
#include <boost/asio/detached.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/client.hpp>
#include <quorate/cow_map.hpp>
#include <quorate/deadlines.hpp>
#include <quorate/json.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/serve.hpp>
#include <quorate/serve_groups.hpp>
#include <quorate/testing/codec_suite.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <quorate/with_time.hpp>
#include <string>
#include <variant>
#include <vector>

namespace shop {

enum class Color : std::uint8_t { red, green };
struct Key {
    std::uint32_t id;
    friend auto operator<=>(Key const&, Key const&) = default;
};
struct Hooked {
    void encode(quorate::writer& out) const;
    static std::optional<Hooked> decode(quorate::reader& in);
    friend bool operator==(Hooked const&, Hooked const&) = default;
};
struct Record {
    Color color;
    std::vector<Key> keys;
    std::optional<Hooked> note;
    friend bool operator==(Record const&, Record const&) = default;
};
struct Put {
    Key key;
    Record record;
    quorate::since<2, Key> parent{};
    quorate::since<2, quorate::user> by{};
};
struct Erase {
    Key key;
};
struct Get {
    Key key;
};

/// Has an `apply` for each command, and is saved field by field.
struct Table {
    using command = std::variant<Put, quorate::release<2>, Erase, quorate::with_time>;
    using query = std::variant<Get>;

    Record apply(Put const& put);
    Key apply(Erase const& erase, quorate::context const& at);
    Record answer(Get const& get) const;
    static bool admissible(command const& c);
    static quorate::right needs(command const& c);
    static bool frees_space(Erase const& erase);
    std::optional<quorate::cluster_time> next_deadline() const;
    void on_deadline(quorate::context const& at);

    quorate::cow_map<Key, Record> rows;
    quorate::deadlines<Key> expiries;
};

/// Has one `apply`, and its own `save` and `load`.
struct Journal {
    using command = Record;
    using result = Record;
    using query = Get;

    Record apply(Record const& record);
    Record answer(Get const& get) const;
    void save(quorate::writer& out) const;
    void load(quorate::reader& in);

    std::vector<Record> records;
};

}  // namespace shop

template <class Machine, class Command>
void use(Command const& command) {
    using boost::asio::detached;
    quorate::serve<Machine>(0, nullptr);
    quorate::serve_groups<Machine>(0, nullptr);
    quorate::rehearse<Machine>(quorate::node_options<>{}, 1);
    quorate::testing::state_machine_suite([] { return Machine{}; }, {command});

    boost::asio::io_context context;
    quorate::node<Machine> node{context.get_executor(), {}};
    node.async_propose(command, detached);
    node.async_read([](Machine const& m) { return m.answer({}); }, detached);
    node.async_changes({}, detached);

    quorate::client<Machine> client{context.get_executor(), {}};
    client.async_propose(command, detached);
    client.async_read(shop::Get{}, detached);
    client.async_watch(shop::Get{}, {}, detached);
}

int main() {
    use<shop::Table>(shop::Put{});
    use<shop::Journal>(shop::Record{});
    quorate::testing::codec_suite<shop::Record>({});
    quorate::to_json(shop::Record{});
}
