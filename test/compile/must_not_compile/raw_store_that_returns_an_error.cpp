// error: raw_node: io needs void store
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/raw_node.hpp>

struct io {
    void send(quorate::node_id, quorate::bytes_view);
    bool store(std::uint64_t, quorate::bytes_view);
    void load(std::uint64_t, std::uint64_t);
    void apply(quorate::log_index, quorate::bytes_view);
    void completed(std::uint64_t, quorate::failure const&);
};

quorate::failure flush(quorate::raw_node<>& raft, io& own) { return raft.flush(own); }
