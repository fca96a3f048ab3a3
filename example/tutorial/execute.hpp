// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_TUTORIAL_EXECUTE_HPP
#define QUORATE_EXAMPLE_TUTORIAL_EXECUTE_HPP

#include <boost/asio/use_future.hpp>
#include <quorate.hpp>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

/// Executes a line such as "replace 2", and returns the reply. Throws if that fails.
std::string execute(auto& node, std::string const& line) {
    using boost::asio::use_future;
    std::istringstream words{line};
    std::string verb;
    words >> verb;
    if (quorate::wanted_member m; verb == "add" && words >> m.id.value >> m.address)
        return node.async_add(m, use_future).get().text;
    std::vector<quorate::node_id> ids;
    for (quorate::node_id id; words >> id.value;) ids.push_back(id);

    if (verb == "count") return std::to_string(node.async_propose(1, use_future).get());
    if (verb == "leader") {
        auto const status = node.async_wait(quorate::until::serving, use_future).get();
        return std::to_string(status.leader.value);
    }
    if (verb == "replace") return node.async_replace(ids.at(0), use_future).get().text;
    if (verb == "remove") return node.async_remove(ids.at(0), use_future).get().text;
    if (verb == "adopt") return node.async_adopt_rule(ids, use_future).get().text;
    if (verb == "fall-back")
        return node.async_fall_back(quorate::majority{ids}, use_future).get().text;
    throw std::invalid_argument{"unknown command: " + line};
}

#endif
