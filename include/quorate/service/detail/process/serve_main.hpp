// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVE_MAIN_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVE_MAIN_HPP

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/service/detail/flags/check_config.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/machine/open_server.hpp>
#include <quorate/service/detail/offline/rehearse.hpp>
#include <quorate/service/detail/offline/salvage.hpp>
#include <quorate/service/detail/process/node_setup.hpp>
#include <quorate/service/detail/process/process_main.hpp>
#include <quorate/service/detail/process/served_program.hpp>
#include <quorate/service/detail/process/served_rule.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <quorate/service/detail/process/serving_process.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The node of `serve`, for a `serving_process`.
template <class Policies>
class served_node {
    static_assert(
        std::same_as<typename Policies::observer, server_observer> &&
            std::same_as<typename Policies::executor, boost::asio::io_context::executor_type>,
        "serve: derive the policies from quorate::serve_policies, and keep its executor "
        "and its observer. To use other policies, run the node yourself with quorate::server");

public:
    using policies = Policies;
    using quorum = quorum_of<Policies>;

    served_node(server_process& process, served_program<Policies> const& program,
                std::uint64_t entry_bytes_max)
        : process_{process}, program_{program}, entry_bytes_max_{entry_bytes_max} {
        // Otherwise `quoratectl rule` would replace an operator's system by the default majority.
        if (first_ || !service::majority_of<quorum>({node_id{1}}))
            rule_.first_quorum = [choice = first_](std::vector<first_member> const& voters) {
                return service::chosen_quorum(voters, choice);
            };
    }

    served_program<Policies> const& program() const { return program_; }
    /// Descriptors that clients leave for the state machine's own files.
    static std::size_t descriptors() { return 64; }
    node_options<Policies> make_options(worker_pool::executor_type const& disk) {
        auto n = process_.make_node_options<Policies>(disk);
        n.leader_wait = std::chrono::milliseconds{process_.options().election_wait};
        n.rule = service::shared_rule_of<quorum, typename Policies::terms>(program_.rule);
        usual_entry_bytes_ = std::exchange(n.entry_bytes_max, entry_bytes_max_);
        return n;
    }
    /// Returns one line that says what is wrong, or an empty string.
    std::string make(typename Policies::executor const& executor, node_options<Policies> of_node,
                     server_options& of_port) {
        auto const& o = process_.options();
        if (program_.configure) program_.configure(of_node, of_port);
        rule_.rule = of_node.rule;
        if (rule_.rule)
            of_port.more_metrics = [differs = differs_, more = std::move(of_port.more_metrics)] {
                return rule_metrics(*differs) + (more ? more() : "");
            };
        auto const warning = settle_entry_size(of_node.entry_bytes_max, entry_bytes_max_,
                                               usual_entry_bytes_, of_node.proposal_bytes_max);
        if (!warning.empty()) process_.log().warn(warning);
        auto error = refuse_open_peer_port(o, of_node.transport.listen, serves_tls<Policies>);
        if (error.empty()) error = choose_first_system(o);
        if (error.empty()) node_ = program_.make_node(executor, std::move(of_node), o);
        return error;
    }

    // These need the node that `make` has made.

    failure open_port(server_options options, opened_port& out) const {
        return service::open_server_with(rule_, node_.engine, program_.machine, std::move(options),
                                         out);
    }
    node_controls controls(opened_port const&) const {
        auto all = controls_of(node_.engine, first_);
        if (!rule_.rule) return all;
        all.tick = [watcher = std::make_shared<rule_watcher>(
                        service::make_handle(node_.engine, {}, rule_), process_.log(), differs_)] {
            watcher->poll();
        };
        return all;
    }
    std::string metrics() const {
        return to_prometheus(process_.records.numbers, node_.engine->status());
    }
    std::string why_unfit(bool for_clients) const {
        return why_probe_fails(node_.engine->status(), for_clients);
    }

private:
    std::string choose_first_system(process_options const& o) {
        if (!rule_.rule || o.mode != start_mode::bootstrap) return "";
        if (first_) {
            // A majority that the program has chosen must not look like a provisional one of 0.4.
            first_ = [choice = first_](std::vector<first_member> const& members) {
                auto const q = choice(members);
                if (!quorums::is_majority(q)) return q;
                return service::majority_of<quorum>({q.members().begin(), q.members().end()}, q)
                    .value_or(q);
            };
            return "";
        }
        return service::refuse_first_voters(rule_.rule, o);
    }

    server_process& process_;
    served_program<Policies> const& program_;
    quorum_choice<quorum> first_ = program_.first_quorum;
    program_rule<quorum> rule_;
    /// Whether the cluster decides by another system than the rule.
    std::shared_ptr<std::atomic<bool>> differs_ = std::make_shared<std::atomic<bool>>(false);
    std::uint64_t entry_bytes_max_;
    std::uint64_t usual_entry_bytes_ = 0;
    any_node<Policies> node_;
};

template <class Policies>
int serve_main(int argc, char** argv, served_program<Policies> const& program) {
    program_names const names{
        .program = program.name.empty() ? program_name(argc > 0 ? argv[0] : "") : program.name,
        .clients = "clients and operators"};
    process_options options;
    server_settings settings{serve_flags(options, names, serves_tls<Policies>, program.flags)};
    auto entry_bytes_max = node_options<Policies>{}.entry_bytes_max;
    auto const complete = [&] {
        fit_request_limits(settings, options.limits, entry_bytes_max, entry_payload_max);
        return complete_options(options);
    };
    auto const check = [&] {
        return check_service<node_options<Policies>, serves_tls<Policies>>(options, settings,
                                                                           bool{program.configure});
    };
    auto const run = [&](server_log& log) {
        if (!options.salvage.empty())
            return salvage_command<Policies>(options, names, program.make_machine);
        if (options.rehearse)
            return rehearse_command<Policies>(options, names, program.make_machine);
        // A look-up may take long. Until the process object exists, a signal ends the process.
        auto const place = place_of(options);
        return serving_process<served_node<Policies>>{names, options, place,          log,
                                                      3,     program, entry_bytes_max}
            .run();
    };
    return process_main<Policies>(
        argc, argv, options,
        {.names = names,
         .help = serve_help(settings, names, program.summary, serves_tls<Policies>),
         .versions = program.versions,
         .run = run,
         .make_machine = program.make_machine,
         .settings = &settings,
         .complete = complete,
         .check = check,
         .version = service_version_line(names.program, program.version),
         .has_rule = bool{program.rule}},
        program.first_quorum);
}

}  // namespace quorate::inline v1::service

#endif
