// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Shows and changes the members of a running cluster of kv servers: `kv_ctl --help`.
#include <algorithm>
#include <boost/json/src.hpp>
#include <chrono>
#include <cstddef>
#include <cstdio>
#include <quorate/service/admin/cluster_words.hpp>
#include <quorate/service/process/own_process.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <quorate/version.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>
#include "advice.hpp"
#include "backup.hpp"
#include "members_json.hpp"
#include "members_table.hpp"
#include "new_user.hpp"
#include "servers.hpp"
#include "top.hpp"

namespace {

enum exit_code { done = 0, refused = 1, wrong_words = 2, not_known = 3 };

struct options {
    std::vector<std::string> at;
    std::chrono::seconds wait{60};
    std::uint64_t rate = 0;  ///< MiB a second of a backup; 0: as fast as it can
    std::vector<std::string> words;
    bool help = false;
    bool version = false;
    bool json = false;
    bool once = false;  ///< TOP ends after one table
};

/// How the program ends, and what it prints.
struct ending {
    exit_code code = done;
    std::string text;     ///< the answer, for people
    std::string error;    ///< one line: why it is not done
    std::string members;  ///< the reply to MEMBERS, if that was asked
};

std::string usage() {
    std::string out =
        "kv_ctl: shows and changes the members of a running cluster of kv servers\n"
        "\n"
        "  kv_ctl --at host:port[,host:port]... [--wait SECONDS] [--rate MIB] [--json] COMMAND\n"
        "\n"
        "  --at     servers, by the addresses that clients use; the leader is found among them. "
        "For replace, name\n"
        "           the new server, too: it says which store it is\n"
        "  --wait   how long the end of a change is waited for; default 60, at least 10: a server "
        "needs half of that\n"
        "           to find that a new one does not answer. A leader is looked for as long, but 10 "
        "s at most;\n"
        "           MEMBERS and PLAN ask anybody after 3. An address where nobody answers costs up "
        "to 2 s each time\n"
        "  --rate   how many MiB a second BACKUP fetches at most\n"
        "  --user   logs in as this user; default: default. The password is taken from the "
        "environment: REDISCLI_AUTH\n"
        "  --cacert a file with the authorities of the servers' certificates: speaks TLS. --cert "
        "and "
        "--key: files with a\n"
        "           certificate of your own, if the servers ask for one\n"
        "  --json   prints one JSON object: of MEMBERS what is known, else \"text\"; and "
        "\"error\", "
        "if it is not done\n"
        "  --version, --help\n"
        "\n";
    auto const line = [&](std::string what, std::string_view does) {
        what.resize(std::max<std::size_t>(what.size(), 42), ' ');
        out.append("  ").append(what).append(" ").append(does).append("\n");
    };
    for (auto const& c : quorate::service::cluster_words) {
        std::string words{c.word};
        if (!c.arguments.empty()) words.append(" ").append(c.arguments);
        line(words, c.what);
    }
    line("TOP [--once]", "a table each second: who lags, what clients and disks do; q ends it");
    line("PLAN [ZONE name id,id,...]... COMMAND",
         "which steps that takes, and what each survives; does nothing");
    line(std::string{kv_ctl::advise_words}, "");
    line("", "which system and leader fit the measured round trips; does nothing");
    line("BACKUP file",
         "all that was acknowledged, in a file; again: goes on where it was cut off");
    line("BACKUP -", "the same through a pipe: kv_ctl ... backup - | gzip > file");
    line("USER name right",
         "a line for kv --users; asks for the password. A right is read, write or admin");
    line("VERIFY file",
         "whether a backup is whole, and what it is of; needs no server; - is the standard input");
    return out +
           "\n"
           "Words in capitals may be small. Each change is safe by itself, and the cluster goes on "
           "meanwhile.\n"
           "FORCE as the last word of a change: also if the members that answer would not decide "
           "any more, or if\n"
           "REPLACE takes the seat of a store that still answers.\n"
           "Exit code: 0 done; 1 refused, the line says why; 2 wrong words; 3 nobody knows: look "
           "at members.\n";
}

/// Where the value of an option about users and TLS belongs; null for any other option.
std::string* access_option(std::string_view name) {
    auto& how = kv_client::redis_connection::how;
    if (name == "--user") return &how.user;
    if (name == "--cacert") return &how.authorities;
    if (name == "--cert") return &how.certificate;
    return name == "--key" ? &how.key : nullptr;
}

/// Takes the value of an option; gives what is wrong with it.
std::string set(options& o, std::string const& name, std::string const& value) {
    if (auto* const text = access_option(name)) {
        *text = value;
        return "";
    }
    if (name == "--rate") {
        auto const rate = quorate::service::parse_integer(value);
        if (!rate || *rate < 1 || *rate > 1'000'000)
            return "--rate: " + quorate::service::in_quotes(value) + " is no rate";
        o.rate = static_cast<std::uint64_t>(*rate);
        return "";
    }
    if (name == "--wait") {
        auto const seconds = quorate::service::parse_integer(value);
        if (!seconds || *seconds < 1 || *seconds > 86400)
            return "--wait: " + quorate::service::in_quotes(value) + " is no number of seconds";
        o.wait = std::chrono::seconds{*seconds};
        return "";
    }
    for (auto const address : quorate::service::split_list(value)) {
        if (auto error = quorate::service::refuse_address("--at", address); !error.empty())
            return error;
        o.at.emplace_back(address);
    }
    return "";
}

/// Options may stand anywhere; what is left is the command.
std::string parse(std::vector<std::string> const& words, options& o) {
    auto const has = [&](char const* flag) { return std::ranges::count(words, flag) != 0; };
    o.help = has("--help") || has("-h");
    o.version = has("--version");
    o.json = has("--json");
    o.once = has("--once");
    if (o.help || o.version) return "";
    for (std::size_t i = 0; i < words.size(); ++i) {
        auto const& word = words[i];
        if (word == "--json" || word == "--once") continue;
        // A document makes one dash of two. Then the option would count as a command.
        if (word.starts_with("\u2013") || word.starts_with("\u2014"))
            return "unknown option " + quorate::service::in_quotes(word) + "; --help lists them";
        if (!word.starts_with("--")) {
            o.words.push_back(word);
            continue;
        }
        auto const equals = word.find('=');
        auto const name = word.substr(0, equals);
        if (name != "--at" && name != "--wait" && name != "--rate" && !access_option(name))
            return "unknown option " + quorate::service::in_quotes(name) + "; --help lists them";
        bool const apart = equals == std::string::npos;
        if (apart && ++i == words.size()) return name + " needs a value";
        auto const wrong = set(o, name, apart ? words[i] : word.substr(equals + 1));
        if (!wrong.empty()) return wrong;
    }
    if (o.words.empty()) return "a command is missing; --help lists them";
    bool const needs_server = !quorate::service::same_word(o.words[0], "VERIFY") &&
                              !quorate::service::same_word(o.words[0], "USER");
    if (o.at.empty() && needs_server) return "--at is needed: where servers are, host:port";
    return kv_client::refuse_files(kv_client::redis_connection::how);
}

int print(ending const& e, bool json) {
    if (json) {
        auto out = e.members.empty() ? boost::json::object{} : kv_ctl::members_json(e.members);
        if (e.members.empty() && e.code == done) out["text"] = e.text;
        if (!e.error.empty()) out["error"] = e.error;
        std::printf("%s\n", boost::json::serialize(out).c_str());
        return e.code;
    }
    std::printf("%s%s", e.text.c_str(), e.text.empty() || e.text.ends_with('\n') ? "" : "\n");
    std::fflush(stdout);
    if (!e.error.empty()) std::fprintf(stderr, "kv_ctl: %s\n", e.error.c_str());
    return e.code;
}

ending fail(exit_code code, std::string text) { return {code, "", std::move(text), ""}; }

/// Shows the members as the leader sees them. Without a leader any server is asked: an operator
/// then wants to see which members are missing.
ending show_members(kv_ctl::servers const& s, std::vector<std::string> const& words) {
    auto const answer = s.read([&](auto const&) { return words; });
    if (answer.what != kv_ctl::answer::kind::done) return fail(refused, answer.text);
    ending e{done, kv_ctl::members_table(answer.said.text), "", answer.said.text};
    if (answer.text.empty()) return e;
    e.code = refused;
    e.error = "no leader was asked, so who answers and who lags is not known: " + answer.text;
    return e;
}

/// Adds the store at the new address to the words of REPLACE. The server there tells its own store,
/// if it is one of --at, and if it waits or is a member here.
std::vector<std::string> with_store(std::vector<std::string> words,
                                    quorate::service::cluster_request const& r,
                                    std::vector<kv_ctl::seen_server> const& seen) {
    auto const leader = std::ranges::find_if(seen, &kv_ctl::seen_server::leads);
    for (auto const& server : seen) {
        bool const is_there = server.field("address") == r.address &&
                              server.field("id") == std::to_string(r.id.value);
        bool const is_ours = leader != seen.end() &&
                             server.field("cluster") == leader->field("cluster") &&
                             server.field("state") == "running";
        if (!is_there || (server.field("state") != "waiting" && !is_ours)) continue;
        words.insert(words.end() - (r.force ? 1 : 0), {"STORE", server.field("store")});
        break;
    }
    return words;
}

/// Asks the leader for the members, and every server for its round trips.
ending advise(options const& o) {
    namespace analysis = quorate::analysis;
    auto const request = kv_ctl::read_advice_request(o.words);
    if (auto const* bad = std::get_if<analysis::error>(&request))
        return fail(wrong_words, bad->text);
    std::vector<kv_ctl::seen_server> seen;
    auto const answer = kv_ctl::servers{o.at, o.wait}.at_leader([&](auto const& servers) {
        seen = servers;
        return std::vector<std::string>{"CLUSTER.MEMBERS"};
    });
    if (answer.what != kv_ctl::answer::kind::done) return fail(refused, answer.text);
    if (kv_client::info_field(answer.said.text, "change") != "none")
        return fail(refused, "a change of the members is under way: ask again when it has ended");
    std::vector<kv_ctl::seen_member> members;
    kv_ctl::for_each_member(answer.said.text, [&](std::string_view line) {
        auto const number = [&](char const* name) {
            return quorate::service::parse_integer(kv_ctl::part(line, name)).value_or(0);
        };
        members.push_back({{static_cast<std::uint64_t>(number("id"))}, number("priority"), ""});
        for (auto const& server : seen)
            if (server.field("store") == kv_ctl::part(line, "store"))
                members.back().round_trips = server.field("round_trips_us");
    });
    auto text = kv_ctl::advice_text(kv_client::info_field(answer.said.text, "system"), members,
                                    std::get<kv_ctl::advice_request>(request));
    if (auto const* bad = std::get_if<analysis::error>(&text)) return fail(refused, bad->text);
    return {done, std::get<std::string>(std::move(text)), "", ""};
}

/// BACKUP and VERIFY.
ending run_file_command(options const& o) {
    if (o.words.size() != 2) return fail(wrong_words, "name the file of the backup, and no more");
    auto [text, bad] = quorate::service::same_word(o.words[0], "VERIFY")
                           ? kv_ctl::verify_backup(o.words[1])
                           : kv_ctl::take_backup({o.at, o.wait}, o.words[1], o.rate << 20U);
    if (bad) return fail(refused, std::move(bad.text));
    return {done, std::move(text), "", ""};
}

ending run(options const& o) {
    if (quorate::service::same_word(o.words[0], "USER")) {
        auto [text, bad] = kv_ctl::new_user(o.words);
        return {bad.empty() ? done : wrong_words, std::move(text), std::move(bad), ""};
    }
    if (quorate::service::same_word(o.words[0], "BACKUP") ||
        quorate::service::same_word(o.words[0], "VERIFY"))
        return run_file_command(o);
    if (quorate::service::same_word(o.words[0], "TOP")) {
        if (o.words.size() != 1) return fail(wrong_words, "top takes no more words");
        auto [text, bad] = kv_ctl::top({o.at, o.wait}, o.once || o.json);
        return {bad.empty() ? done : refused, std::move(text), std::move(bad), ""};
    }
    if (quorate::service::same_word(o.words[0], "ADVISE")) return advise(o);
    auto parsed = quorate::service::parse_cluster(o.words);
    if (auto const* error = std::get_if<std::string>(&parsed)) {
        bool const is_unknown = !quorate::service::is_cluster_word(o.words[0]);
        return fail(wrong_words, *error + (is_unknown ? "; --help lists them" : ""));
    }
    auto const& request = std::get<quorate::service::cluster_request>(parsed);
    kv_ctl::servers const servers{o.at, o.wait};
    auto words = o.words;
    words[0].insert(0, "CLUSTER.");
    if (request.verb == quorate::service::cluster_verb::members)
        return show_members(servers, words);

    bool const lacks_store =
        request.verb == quorate::service::cluster_verb::replace && !request.store;
    auto const whole = [&](std::vector<kv_ctl::seen_server> const& seen) {
        return lacks_store ? with_store(words, request, seen) : words;
    };
    auto const answer = request.plan ? servers.read(whole) : servers.at_leader(whole);
    switch (answer.what) {
        case kv_ctl::answer::kind::done: break;
        case kv_ctl::answer::kind::unknown: return fail(not_known, answer.text);
        case kv_ctl::answer::kind::refused:
        case kv_ctl::answer::kind::no_leader: return fail(refused, answer.text);
    }
    return {done, answer.said.text, "", ""};
}

}  // namespace

int main(int argc, char** argv) {
    quorate::service::keep_standard_streams();
    options o;
    auto const error = parse(quorate::service::words_as_typed(argc, argv), o);
    if (o.help) return print({done, usage(), "", ""}, false);
    if (o.version) return print({done, "kv_ctl " QUORATE_VERSION_STRING, "", ""}, false);
    return print(error.empty() ? run(o) : fail(wrong_words, error), o.json);
}
