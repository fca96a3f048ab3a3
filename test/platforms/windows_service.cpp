// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The parts of a server process that have a form for Windows. Elsewhere kv uses them.
#include <boost/test/unit_test.hpp>
#include <programs/kv/server/client_port.hpp>
#include <programs/kv/server/event_rate.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/offline/piped_backup.hpp>
#include <quorate/service/detail/offline/progress_line.hpp>
#include <quorate/service/detail/offline/recover.hpp>
#include <quorate/service/detail/offline/restore.hpp>
#include <quorate/service/detail/process/client_limit.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/detail/process/node_setup.hpp>
#include <quorate/service/detail/process/node_trace.hpp>
#include <quorate/service/detail/process/operator_ports.hpp>
#include <quorate/service/detail/process/own_process.hpp>
#include <quorate/service/detail/process/peer_place.hpp>
#include <quorate/service/detail/process/process_main.hpp>
#include <quorate/service/detail/process/reloader.hpp>
#include <quorate/service/detail/process/server_observer.hpp>
#include <quorate/service/detail/process/server_process.hpp>
#include <quorate/service/detail/process/service_manager.hpp>
#include <quorate/service/detail/process/unix_time.hpp>
#include <quorate/service/detail/process/worker_pool.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <support/counter.hpp>
#include <support/temporary_directory.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(windows_service)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(a_process_reads_its_flags_and_ends_with_their_exit_code) {
    wal_test::temporary_directory const directory;
    auto const exit_code = [&](std::vector<std::string> words) {
        words.insert(words.begin(), {"server", "--id", "1", "--dir", directory.path() + "/node"});
        std::vector<char*> argv;
        for (auto& word : words) argv.push_back(word.data());
        process_options options;
        program_names const names{"server"};
        server_settings settings{serve_flags(options, names, false, {})};
        auto const run = [](server_log& log) {
            log.info("it runs");
            return 7;
        };
        return process_main<quorate::default_policies>(
            static_cast<int>(argv.size()), argv.data(), options,
            {.names = names,
             .help = "",
             .versions = quorate::backups::state_versions::of<quorate_test::counter>(),
             .run = run,
             .settings = &settings,
             .complete = [&] { return complete_options(options); }});
    };
    BOOST_TEST(exit_code({"--join"}) == 7);
    BOOST_TEST(exit_code({"--no-such-flag"}) == 2);
    BOOST_TEST(exit_code({"--restore", directory.path() + "/missing"}) == 1);
    BOOST_TEST(exit_code({"--recover-lost-quorum"}) == 1);
}

BOOST_AUTO_TEST_SUITE_END()
