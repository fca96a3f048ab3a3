// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <quorate/service/detail/flags/complete_options.hpp>
#include <quorate/service/detail/flags/related_limits.hpp>
#include <quorate/service/detail/flags/serve_flags.hpp>
#include <quorate/service/detail/flags/server_settings.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

namespace settings_test {

namespace service = quorate::service;
using texts = std::vector<std::string>;
using wal_test::is_windows;

struct sources {
    /// Returns the error, with "F" for the path. The variables get their prefix here.
    std::string read(std::string const& file, texts variables = {}, texts arguments = {}) {
        std::ofstream{path, std::ios::binary} << file;
        for (auto& v : variables) v.insert(0, "QUORATE_SERVER_");
        variables.insert(variables.end(), {"QUORATE_TOKEN=client", "QUORATE_AT=h:1"});
        o = {};
        o.id = {1};
        o.directory = "d";
        auto table = service::serve_flags(o, {"p"}, true, own);
        table.group(service::flag_headings::groups);
        for (auto const& f : of_host) table.add(f);
        s.emplace(std::move(table));
        arguments.push_back(s->config_flag() + "=" + path);
        auto const error = s->read(arguments, variables, defaults);
        return shortened(error.empty() ? s->with_sources(service::complete_options(o)) : error);
    }
    std::string shortened(std::string all) const {
        while (all.find(path) != all.npos) all.replace(all.find(path), path.size(), "F");
        while (all.find("  ") != all.npos) all.erase(all.find("  "), 1);
        return all;
    }
    std::string warnings() const {
        std::string all;
        for (auto const& w : s->warnings) all += shortened(w);
        return all;
    }
    void add_text(char const* name, service::flag_kind kind = service::flag_kind::setting) {
        own.push_back({name, "TEXT", "", service::text_into(text), "", kind});
    }

    wal_test::temporary_directory folder;
    std::string path = folder.path() + "/settings";
    std::vector<service::flag> own;
    std::vector<service::flag> of_host;
    texts defaults;
    std::string text;
    service::process_options o;
    std::optional<service::server_settings> s;
};

BOOST_FIXTURE_TEST_SUITE(service_process_server_settings, sources)

BOOST_AUTO_TEST_CASE(a_flag_overrides_a_variable_which_overrides_the_file) {
    add_text("--my-text");
    defaults = {"--my-text=program"};
    BOOST_TEST((read("").empty() && text == "program"));
    BOOST_TEST((read("my-text = file").empty() && text == "file"));
    BOOST_TEST((read("my-text = file", {"MY_TEXT=a,b"}).empty() && text == "a,b"));
    BOOST_TEST(read("my-text = file\nzone = z", {"MY_TEXT=v", "ID=2"}, {"--my-text", "flag"}) ==
               "");
    BOOST_TEST(text == "flag");
    BOOST_TEST(shortened(s->report()) ==
               "id = 2 # QUORATE_SERVER_ID\nzone = z # F, line 2\n"
               "my-text = flag # the command line\nconfig = F # the command line\n");
}

BOOST_AUTO_TEST_CASE(a_higher_source_replaces_a_whole_list) {
    add_text("--unmarked");
    BOOST_TEST(read("unmarked = a\nunmarked = b") == "");
    BOOST_TEST((read("host = a\nhost = b").empty() && o.hosts == texts{"a", "b"}));
    BOOST_TEST((read("host = a", {"HOST=c, d"}).empty() && o.hosts == texts{"c", "d"}));
    BOOST_TEST(
        (read("", {"HOST=c"}, {"--host=e", "--host=f"}).empty() && o.hosts == texts{"e", "f"}));
    BOOST_TEST((read("found = 1=h:1,2=h:2", {"FOUND=1=h:3"}).empty() && o.members.size() == 1));
}

BOOST_AUTO_TEST_CASE(a_higher_source_turns_a_switch_off) {
    BOOST_TEST((read("trust-network").empty() && o.trust_network));
    BOOST_TEST((read("trust-network = No").empty() && !o.trust_network));
    BOOST_TEST((read("trust-network = on", {"TRUST_NETWORK=0"}).empty() && !o.trust_network));
    BOOST_TEST(
        (read("", {"TRUST_NETWORK=true"}, {"--trust-network=false"}).empty() && !o.trust_network));
    defaults = {"--trust-network"};
    BOOST_TEST((read("trust-network = false").empty() && !o.trust_network));
}

BOOST_AUTO_TEST_CASE(the_higher_of_two_conflicting_flags_counts) {
    using enum service::start_mode;
    BOOST_TEST((read("join", {}, {"--bootstrap=1=h:1"}).empty() && o.mode == bootstrap));
    BOOST_TEST(warnings() ==
               "F, line 1: --join is overridden by --bootstrap from the command line");
    BOOST_TEST((read("found = 1=h:1", {"JOIN=1"}).empty() && o.mode == join));
    BOOST_TEST((read("found = 1=h:1", {"JOIN=0"}).empty() && o.mode == bootstrap));
    BOOST_TEST((read("found = 1=h:1", {}, {"--join", "--join=no"}).empty() && o.mode == bootstrap));
    BOOST_TEST(read("join", {}, {"--rehearse"}) == "");
    BOOST_TEST((read("found = 1=h:1", {}, {"--restore=b"}).empty() && o.mode == restore));
    BOOST_TEST((read("found = 1=h:1\nautopilot", {}, {"--restore=b"}).empty() && o.peer == "h:1"));
    BOOST_TEST(read("", {}, {"--join", "--restore=b"}) == service::start_flags_conflict);
    BOOST_TEST(read("join\nfound = 1=h:1").ends_with("(--join is from F, line 1)"));
}

BOOST_AUTO_TEST_CASE(one_time_actions_are_flags_only) {
    for (std::string const name :
         {"bootstrap", "restore", "salvage", "rehearse", "replace-data", "recover-lost-quorum",
          "yes-lose-data", "version", "check-config"})
        BOOST_TEST(read(name + " = 1") ==
                   "F, line 1: --" + name + " is for one run: give it on the command line");
    BOOST_TEST(read("", {"RESTORE=b"}).starts_with("QUORATE_SERVER_RESTORE: --restore is for one"));
}

BOOST_AUTO_TEST_CASE(the_variables_of_kubernetes_and_clients_set_nothing) {
    for (auto const* const name :
         {"--port", "--web-port", "--service-host", "--service-port-web", "--token", "--at"})
        add_text(name);
    BOOST_TEST(read("", {"PORT=tcp://192.0.2.1:80", "WEB_PORT=tcp://192.0.2.1:80",
                         "SERVICE_HOST=192.0.2.1", "SERVICE_PORT_WEB=80"}) == "");
    BOOST_TEST(text == "");
    BOOST_TEST(
        read("", {"PORT=tcp://192.0.2.1:80", "PORT_80_TCP_PROTO=tcp", "A_SERVICE_PORT=80"}) == "");
    BOOST_TEST(warnings() == "");
    BOOST_TEST((read("", {"WEB_PORT_=81"}).empty() && text == "81"));
    BOOST_TEST((read("", {"WEB_PORT=82"}).empty() && warnings().ends_with("SERVER_WEB_PORT_?")));
}

BOOST_AUTO_TEST_CASE(a_mistake_names_its_place) {
    BOOST_TEST(read("# a\r\n\r\ndead-afer = 5m") ==
               "F, line 3: unknown setting 'dead-afer'; did you mean dead-after?");
    BOOST_TEST(read("dir = a\ndir = b") == "F, line 2: --dir is already set in F, line 1");
    BOOST_TEST(read("peer = h:1\npeers = 2=h:2\nplain-peers") ==
               "--plain-peers needs --peer-tls (--plain-peers is from F, line 3)");
    for (auto const* const line :
         {"id = x", "dir", "dir =", "dir = # a", "dir a", "= a", "[node]", "dir = 'a",
          "dir = 'a' b", "dir = ~/a", "dir = ${A}", "--dir=a --join", "dir = a;",
          "dir = \u201Ca\u201D", "dir = \xE4", "join = maybe", "config = b"})
        BOOST_TEST(read(line).starts_with("F, line 1: "), line);
    BOOST_TEST(read("access = a", {"ACCESS="}).starts_with("QUORATE_SERVER_ACCESS is empty"));
}

BOOST_AUTO_TEST_CASE(a_file_means_the_same_however_it_was_saved) {
    using namespace std::string_literals;
    for (auto const& file : texts{"\uFEFFdir = a#b\r\n", "; x\r\tDIR\t:\ta#b\t# y\r",
                                  "--dir='a#b' # it's", "dir\u00A0=\u00A0a#b\u00A0",
                                  "# \xE4\ndir = \"a#b\"", "\xFF\xFE\x64\0i\0r\0=\0a\0#\0b\0"s})
        BOOST_TEST((read(file).empty() && o.directory == "a#b"), file);
    add_text("--text");
    BOOST_TEST((read(R"(text = "C:\new $x # y")").empty() && text == R"(C:\new $x # y)"));
    BOOST_TEST(read("text = $x").starts_with("F, line 1: ~ and $ are not expanded"));
}

BOOST_AUTO_TEST_CASE(a_file_may_be_one_yaml_document) {
    BOOST_TEST((read("# a\n--- # b\ndir: a\n...\n").empty() && o.directory == "a"));
    BOOST_TEST(read("dir: a\n---\nid: 2").starts_with("F, line 2: the file may have only one"));
}

// (rule: slips-found-no-cluster)
BOOST_AUTO_TEST_CASE(a_mistyped_directory_is_refused_in_every_source) {
    for (std::string const slip :
         {"\"/a\"", "'/a'", "~/a", "$HOME/a", "/a/$(POD_NAME)", "/a/${B}", "%h/a", "/a/{{ b }}",
          "/a # b", "/a ", " /a", "=/a", "/a;", "/a --join", "\u201C/a\u201D", "/\xE4"}) {
        auto const quote = slip.starts_with('"') ? '\'' : '"';
        auto const error = read("", {}, {"--dir", slip});
        bool const is_impossible = is_windows && slip == "/\xE4";
        BOOST_TEST(error.ends_with(is_impossible ? "a relative one" : "create it first"), slip);
        BOOST_TEST(read("", {"DIR=" + slip}) == "QUORATE_SERVER_DIR: " + error);
        BOOST_TEST(read("dir = " + (quote + slip) + quote) == "F, line 1: " + error);
    }
    for (std::string const plain : {"a b", "/o'brien/z\u00FCrich#1", "a~1", R"(C:\a)", "../a=b,c/"})
        BOOST_TEST((read("", {"DIR=" + plain}).empty() && warnings().empty()), plain);
}

BOOST_AUTO_TEST_CASE(an_existing_directory_may_have_any_name) {
    auto const odd = folder.path() + "/$a;";
    BOOST_TEST(read("dir = " + odd).ends_with("create it first"));
    std::filesystem::create_directory(odd);
    for (auto const& directory : {odd, odd + "/new"})
        BOOST_TEST((read("dir = " + directory).empty() && o.directory == directory));
    auto const before = std::filesystem::current_path();
    std::filesystem::current_path(folder.path());
    BOOST_TEST(read("", {"DIR=./$a;"}) == "");
    BOOST_TEST(warnings().find("which exists; if you meant another") != text.npos);
    BOOST_TEST(read("", {"DIR=./$a;/new"}).ends_with("create it first"));
    std::filesystem::current_path(before);
}

BOOST_AUTO_TEST_CASE(only_windows_refuses_a_file_name_that_is_not_utf8) {
    for (std::string const name : {"--access", "--trace", "--restore", "--salvage", "--peer-tls",
                                   "--save-results", "--compare-results"}) {
        auto const error = read("", {}, {name, "a,b,M\xFCller"});
        BOOST_TEST((error.find("is not UTF-8") != error.npos) == is_windows, name << ": " << error);
    }
    s.emplace(service::serve_flags(o, {"p"}, true, own));
    auto const error = s->read(texts{"--config", folder.path() + "/M\xFCller"}, {});
    BOOST_TEST(error.starts_with(is_windows ? "--config: " : "cannot read "), error);
}

BOOST_AUTO_TEST_CASE(a_flag_is_not_taken_as_a_separate_value) {
    add_text("--text");
    for (std::string const next : {"--check-config", "--join", "--id=2", "--text", "--help", "-h"})
        BOOST_TEST(read("", {}, {"--name", next}).starts_with("--name needs a value, but"), next);
    BOOST_TEST((read("", {}, {"--name=--join"}).empty() && o.cluster_name == "--join"));
    BOOST_TEST((read("", {}, {"--text", "--x"}).empty() && text == "--x"));
}

BOOST_AUTO_TEST_CASE(a_setting_that_would_be_dropped_is_refused) {
    BOOST_TEST(read("zone = z", {}, {"--config", "first"}).find("from the command line, 'first'") !=
               text.npos);
    BOOST_TEST(read("", {"CONFIG=first"}).find("from QUORATE_SERVER_CONFIG, 'first'") != text.npos);
    BOOST_TEST(read("", {"ACESS=a"}).find("did you mean QUORATE_SERVER_ACCESS?") != text.npos);
}

BOOST_AUTO_TEST_CASE(a_value_that_is_ignored_causes_a_warning) {
    BOOST_TEST((read("", {}, {"--access=a", "--access=b"}).empty() && o.access == "b"));
    BOOST_TEST(warnings() == "--access is repeated, so 'a' is ignored; give it once");
    BOOST_TEST(read("zone = a", {}, {"--zone=b", "--zone=b", "--host=a", "--host=b"}) == "");
    BOOST_TEST(warnings() == "");
    BOOST_TEST(read("", {"NAME=\"a\""}) == "");
    BOOST_TEST(warnings().starts_with("QUORATE_SERVER_NAME has quotes"));
}

BOOST_AUTO_TEST_CASE(the_report_shows_values_as_they_were_understood) {
    BOOST_TEST(read("dir = a\nstop-delay = 5000\nstop-timeout = 1.5s\ndisk-reserve = 500\n"
                    "max-watches = 1024") == "");
    BOOST_TEST((o.has_disk_reserve && o.disk_reserve == 500 && warnings().empty()));
    for (auto const& line :
         texts{"dir = " + (std::filesystem::current_path() / "a").string(), "stop-delay = 5s",
               "stop-timeout = 1.5s", "disk-reserve = 500M", "max-watches = 1024"})
        BOOST_TEST(s->report().find(line + " ") != text.npos, line);
}

BOOST_AUTO_TEST_CASE(a_time_that_looks_like_seconds_causes_a_warning) {
    std::chrono::milliseconds pause{};
    std::uint32_t seconds = 0;
    own = {{"--pause", "TIME", "", service::duration_into(pause, 0, 1000)},
           {"--seconds", "TIME", "", service::duration_into<std::chrono::seconds>(seconds, 0, 99)}};
    BOOST_TEST((read("request-timeout = 30").empty() && o.limits.request_time.count() == 30));
    BOOST_TEST(
        warnings() ==
        "F, line 1: --request-timeout 30 counts milliseconds: write 30s for seconds, or 30ms");
    for (auto const* const line : {"idle-timeout = 300", "stop-delay = 5", "pause = 5"})
        BOOST_TEST((read(line).empty() && s->warnings.size() == 1), line);
    for (auto const* const line :
         {"request-timeout = 30ms", "stop-delay = 0", "election-timeout = 150", "seconds = 5"})
        BOOST_TEST((read(line).empty() && s->warnings.empty()), line);
    BOOST_TEST(s->report().find("seconds = 5s ") != text.npos);
}

BOOST_AUTO_TEST_CASE(a_file_is_bounded) {
    BOOST_TEST(read(std::string((1U << 20U) + 1, '#')).starts_with("F has more than 1 MiB"));
    std::string file;
    for (int i = 0; i <= 1000; ++i) file += "host = a\n";
    BOOST_TEST(read(file) == "F, line 1001: a file may have at most 1000 settings");
}

BOOST_AUTO_TEST_CASE(no_secret_is_printed) {
    add_text("--pin", service::flag_kind::secret);
    add_text("--db-password");
    add_text("--url");
    for (auto const* const file :
         {"pin = sesame", "db_password = sesame", "url = db://me:sesame@h", "pin = 'sesame\t'",
          "pin sesame", "url = host=h password=sesame", "url = me:sesame@h",
          "db-password = 'sesame\t'", "pim = sesame", "sesame", "sesame=", "pin = 'sesame"}) {
        auto const error = read(file, {"PIM=sesame"});
        BOOST_TEST((error + s->report() + warnings()).find("sesame") == std::string::npos, file);
    }
}

BOOST_AUTO_TEST_CASE(a_program_keeps_its_flags_with_our_names) {
    BOOST_TEST((read("[", {}, {"--version"}).empty() && s->wants_version));
    for (auto const* const name : {"--config", "--version", "--check-config"}) {
        add_text(name);
        BOOST_TEST(read("zone = z", {}, {name + std::string{"="} + name}) == "");
        BOOST_TEST((text == name && o.zone == "z" && !s->wants_version && !s->wants_check));
    }
    BOOST_TEST((read("", {}, {"--quorate-check-config"}).empty() && s->wants_check));
}

BOOST_AUTO_TEST_CASE(a_size_raises_the_limits_that_it_needs_or_warns) {
    constexpr std::uint64_t mib = 1U << 20U;
    std::uint64_t entry = 0;
    auto const fit = [&](texts const& arguments) {
        entry = 16 * mib;
        BOOST_TEST(read("", {}, arguments) == "");
        service::fit_request_limits(*s, o.limits, entry, 64 * mib);
        service::warn_of_idle_flags(*s, o);
        return warnings();
    };
    BOOST_TEST((fit({}).empty() && entry == 16 * mib && o.limits.body_bytes_max == mib));
    BOOST_TEST((fit({"--max-command=40M"}).empty() && entry > 40 * mib));
    BOOST_TEST(shortened(s->report()).find("max-body = 40M # raised by --max-command") !=
               text.npos);
    BOOST_TEST(
        (fit({"--max-command=40M", "--max-body=1M"}).empty() && o.limits.body_bytes_max == mib));
    BOOST_TEST((fit({"--max-body=20M"}).empty() && entry > 20 * mib));
    BOOST_TEST(
        (fit({"--max-command=1G"}).ends_with("above 64M are rejected") && entry == 64 * mib));
    BOOST_TEST(fit({"--max-body=4M", "--max-client-memory=2M"}).starts_with("--max-body exceeds"));
    BOOST_TEST(fit({"--host=a", "--access=f"}).starts_with("--host has no effect"));
    BOOST_TEST(fit({"--election-wait=1m"}) == "--election-wait is cut short by --request-timeout");

    BOOST_TEST((fit({"--max-command=4M"}).empty() && o.limits.body_bytes_max == mib));
    BOOST_TEST((!fit({"--max-body=1G"}).empty() && o.limits.memory_bytes_max == 128 * mib));
    add_text("--max-entry");
    BOOST_TEST((fit({"--max-entry=own", "--max-command=20M"}).empty() && entry > 20 * mib));
    BOOST_TEST(service::settle_entry_size(entry, entry, 16 * mib, 64 * mib) == "");
    BOOST_TEST(service::settle_entry_size(entry, entry, 16 * mib, 18 * mib) != "");
    BOOST_TEST(entry == 18 * mib);

    of_host.push_back({"--max-entry", "SIZE", "", service::size_into(entry, 0, 64 * mib)});
    BOOST_TEST((fit({"--max-entry=20M"}).empty() && o.limits.command_bytes_max == 20 * mib));
    BOOST_TEST(
        (fit({"--max-entry=1M", "--max-command=2M"}).ends_with("--max-entry") && entry == mib));

    BOOST_TEST(service::replaced_limits({}, {.body_bytes_max = 5}) == "");
    BOOST_TEST(service::replaced_limits({.body_bytes_max = 6}, {.body_bytes_max = 5})
                   .ends_with(" --max-body"));
    quorate::server_limits const several{.request_time = std::chrono::seconds{1},
                                         .head_bytes_max = 2000};
    BOOST_TEST(service::replaced_limits(several, {.request_time = std::chrono::milliseconds::max()})
                   .ends_with(" of --max-headers --request-timeout"));
}

BOOST_FIXTURE_TEST_CASE(a_flag_shows_its_value_in_the_completed_options, sources) {
    BOOST_REQUIRE(read("peer = 127.0.0.1:7001\nelection-timeout = 2s\n").empty());
    auto const shown = [&](char const* name) { return s->flags().find(name)->completed(); };
    BOOST_TEST(shown("--peer") == "127.0.0.1:7001");
    BOOST_TEST(shown("--heartbeat") == "200ms");
    BOOST_TEST(shown("--disk-reserve") == "256M");
    BOOST_TEST(shown("--dead-after") == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace settings_test
