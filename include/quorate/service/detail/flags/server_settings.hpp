// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_SERVER_SETTINGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_SERVER_SETTINGS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/flags/config_line.hpp>
#include <quorate/service/detail/flags/environment.hpp>
#include <quorate/service/detail/flags/flag_headings.hpp>
#include <quorate/service/detail/process/data_directory.hpp>
#include <quorate/service/detail/text/units.hpp>
#include <quorate/service/process/flags.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// In ascending order of precedence.
enum class setting_source : std::uint8_t { none, program, file, environment, command_line };

/// Whether the value must not be printed. Programs older than `flag_kind` mark no flag, so a value
/// also counts if it looks like a secret or a login.
[[gnu::cold]] inline bool is_secret_setting(flag_row const& f, std::string_view value) {
    if (f.kind == flag_kind::secret) return true;
    if (f.value.empty() || f.group != flag_headings::own) return false;
    auto const text = setting_key(codecs::concat({f.name, "=", value}));
    for (auto const* const word : {"PASS", "PWD", "SECRET", "TOKEN", "CREDENTIAL", "KEY="})
        if (text.find(word) != text.npos) return true;
    return value.find('@', value.find(':')) != value.npos;
}

/// The range of a flag that reads a duration or a size; otherwise null.
inline amount_range const* unit_range_of([[maybe_unused]] flag const& f) {
#if defined(__cpp_rtti) || defined(__GLIBCXX__)  // other libraries have no `target` without RTTI
    if (auto const* const reader = f.read.target<amount_reader>())
        if (reader->range.of != dimension::count) return &reader->range;
#endif
    return nullptr;
}

/// A directory as an absolute path, a bare number with its unit, and any other value as it is.
[[gnu::cold]] inline std::string understood_value(flag_row const& f, std::string const& value) {
    if (f.is_directory) return absolute_path(value);
    auto const* const range = unit_range_of(f);
    if (!range || !parse_digits(value)) return value;
    auto const amount = parse_multiple(value, range->bare_unit);
    return amount ? amount_text(*amount, range->of) : value;
}

/// Whether a number that counts milliseconds is more plausible as seconds: it is below 100, or
/// nearer to the default that way.
[[gnu::cold]] inline bool looks_like_seconds(flag_row const& f, std::string const& value) {
    constexpr std::uint64_t millisecond = 1'000'000;
    constexpr std::uint64_t root_of_1000 = 32;
    auto const* const range = unit_range_of(f);
    auto const number = parse_digits(value).value_or(0);
    if (!range || range->of != dimension::nanoseconds || range->bare_unit != millisecond)
        return false;
    auto const usual = parse_amount(f.usual, range->of, millisecond).value_or(0) / millisecond;
    return number != 0 && (number < 100 || number < usual / root_of_1000);
}

/// A warning about a value that its reader has accepted; usually empty. Blocks.
[[gnu::cold]] inline std::string doubt_about(flag_row const& f, std::string const& value) {
    if (looks_like_seconds(f, value))
        return codecs::concat({f.name, " ", value, " counts milliseconds: write ", value,
                               "s for seconds, or ", value, "ms"});
    auto const slip = f.is_directory ? find_directory_slip(value) : "";
    if (slip.empty()) return "";
    return codecs::concat({f.name, " is ", in_quotes(absolute_path(value)),
                           ", which exists; if you meant another directory, ", slip});
}

/// Collects a server's settings from all sources, and passes those that are not overridden to the
/// readers of their flags (doc/configuration.md). The functions that read return one line that says
/// what is wrong, or an empty string. Not thread-safe.
class server_settings {
public:
    using texts = std::span<std::string const>;

    /// Adds `--config`, `--check-config` and `--version`.
    [[gnu::cold]] explicit server_settings(flag_table all) : flags_{std::move(all)} {
        flags_.group(flag_headings::basics);
        config_flag_ = free_name("--config");
        flags_.add(config_flag_.c_str(), "FILE",
                   "reads settings from FILE, which has lines such as dir = data, and comments "
                   "after #; at most 1 MiB. Paths in it are relative to the working directory",
                   text_into(path_));
        flags_.group(flag_headings::information);
        flags_.add(free_name("--check-config").c_str(), "",
                   "checks the settings and the files that they name, prints each value with its "
                   "source, and exits with 0, or with 2 after a mistake",
                   assign_to(wants_check, true), flag_kind::action);
        version_flag_ = free_name("--version");
        flags_.add(version_flag_.c_str(), "", "prints the version", assign_to(wants_version, true),
                   flag_kind::action);
    }
    server_settings(server_settings const&) = delete;
    server_settings& operator=(server_settings const&) = delete;

    /// Call it once. `defaults` are arguments of the program itself. Blocks to read the file. After
    /// a mistake it still applies what it has collected, so that `--log-format` counts.
    [[gnu::cold]] std::string read(texts arguments, texts variables, texts defaults = {}) {
        auto error = read_arguments(defaults, setting_source::program);
        if (error.empty()) error = read_arguments(arguments, setting_source::command_line);
        wants_version = is_on(version_flag_);
        if (wants_help || wants_version) return "";
        for (auto const& variable : variables)
            if (error.empty()) error = read_variable(variable);
        if (error.empty()) error = refuse_second_file();
        if (auto const* const named = strongest(config_flag_); named && error.empty()) {
            path_ = named->value;
            std::string text;
            error =
                path_.empty() ? config_flag_ + " needs a value" : check_path(config_flag_, path_);
            if (error.empty()) error = read_text(path_, text);
            if (error.empty()) error = read_lines(text);
        }
        warn_of_hidden_values();
        using enum setting_source;
        for (auto const source : {command_line, environment, file}) override_from(source);
        for (auto const source : {program, file, environment, command_line})
            for (auto const& v : values_)
                if (auto wrong = v.source == source ? apply(v) : ""; error.empty())
                    error = std::move(wrong);
        return error;
    }

    flag_table const& flags() const { return flags_; }
    std::string const& config_flag() const { return config_flag_; }
    /// Whether there is such a flag, and it is not the program's own.
    [[gnu::cold]] bool is_standard(std::string_view name) const {
        auto const* const f = flags_.find(name);
        return f && f->group != flag_headings::own;
    }
    /// Of a standard flag.
    [[gnu::cold]] setting_source source_of(std::string_view name) const {
        auto const* const v = strongest(name);
        return v && is_standard(name) ? v->source : setting_source::none;
    }
    /// Whether the operator has given the flag, in any source.
    bool is_given(std::string_view name) const { return setting_source::program < source_of(name); }

    /// Appends where the flags that a message mentions were set, except on the command line.
    [[gnu::cold]] std::string with_sources(std::string_view message) const {
        std::string out{message};
        for (auto const& f : flags_.rows())
            if (auto const* const v = strongest(f.name);
                v && v->source != setting_source::command_line && mentions(message, f.name))
                out += codecs::concat({" (", f.name, " is from ", v->place, ")"});
        return out;
    }
    /// If the flag is given, adds a warning that consists of its name and `text`.
    [[gnu::cold]] void warn_if_given(std::string_view name, std::string_view text) {
        if (is_given(name)) warnings.push_back(with_sources(codecs::concat({name, " ", text})));
    }
    /// Sets what the report shows for a standard flag, in place of any given value.
    [[gnu::cold]] void note(std::string_view name, std::string_view value,
                            std::string_view origin) {
        if (!is_standard(name)) return;
        for (auto& v : values_) v.is_overridden = v.is_overridden || v.row->name == name;
        values_.push_back(
            {flags_.find(name), std::string{value}, setting_source::none, std::string{origin}});
    }
    /// The same if the flag has no value yet.
    [[gnu::cold]] void note_default(std::string_view name, std::string_view value) {
        if (!value.empty() && !strongest(name)) note(name, value, "default");
    }
    /// What `--check-config` prints.
    [[gnu::cold]] std::string report() const {
        std::string out;
        for (auto const& f : flags_.rows())
            for (auto const& v : values_)
                if (v.row == &f && !v.is_overridden && f.group != flag_headings::information &&
                    (f.kind == flag_kind::list || &v == strongest(f.name) ||
                     (may_repeat(f) && v.source != setting_source::program)))
                    out += report_line(
                        f.name,
                        is_secret_setting(f, v.value) ? "(hidden)" : understood_value(f, v.value),
                        v.place);
        return out;
    }

    bool wants_help = false;
    bool wants_version = false;
    bool wants_check = false;
    std::vector<std::string> warnings;

private:
    /// Bounds the time of the searches below, which compare all pairs.
    static constexpr std::size_t file_values_max = 1000;

    struct given_value {
        flag_row const* row;
        std::string value;  ///< "true" or "false" for a switch
        setting_source source;
        std::string place;
        bool is_off = false;
        bool is_overridden = false;
    };

    /// A program that is older than `flag_kind` may have an unmarked list.
    static bool may_repeat(flag_row const& f) {
        return f.kind == flag_kind::list || f.group == flag_headings::own;
    }
    /// A program's own flag keeps its name.
    [[gnu::cold]] std::string free_name(std::string_view name) const {
        return codecs::concat({flags_.has(name) ? "--quorate" : "-", name.substr(1)});
    }
    [[gnu::cold]] given_value const* strongest(std::string_view name) const {
        given_value const* found = nullptr;
        for (auto const& v : values_)
            if (v.row->name == name && !v.is_overridden && (!found || found->source <= v.source))
                found = &v;
        return found;
    }
    bool is_on(std::string_view name) const {
        auto const* const v = strongest(name);
        return v && !v->is_off;
    }
    static bool is_in_quotes(std::string_view value) {
        return (value.starts_with('"') || value.starts_with('\'')) &&
               value.ends_with(value.front());
    }
    [[gnu::cold]] static bool mentions(std::string_view text, std::string_view name) {
        for (auto at = text.find(name); at != text.npos; at = text.find(name, at + 1))
            if (text.substr(at + name.size(), 1).find_first_not_of(" :,;") == text.npos)
                return true;
        return false;
    }
    [[gnu::cold]] static std::string report_line(std::string_view name, std::string_view value,
                                                 std::string_view place) {
        while (name.starts_with('-')) name.remove_prefix(1);
        auto line = codecs::concat({name, " = ", value.empty() ? "\"\"" : value});
        line.resize(std::max<std::size_t>(line.size(), 46), ' ');
        return codecs::concat({line, "  # ", place, "\n"});
    }
    [[gnu::cold]] static std::string mistake(given_value const& v, std::string_view text) {
        return v.source == setting_source::command_line ? std::string{text}
                                                        : codecs::concat({v.place, ": ", text});
    }

    [[gnu::cold]] std::string read_arguments(texts all, setting_source source) {
        for (std::size_t i = 0; i < all.size(); ++i) {
            std::string_view const word = all[i];
            wants_help = word == "--help" || word == "-h";
            if (wants_help) break;
            auto const name = word.substr(0, word.find('='));
            auto const* const f = flags_.find(name);
            if (!f) return flags_.unknown_option(name);
            std::string_view value = name == word ? "true" : word.substr(name.size() + 1);
            if (name == word && !f->value.empty()) {
                if (++i == all.size()) return f->name + " needs a value";
                value = all[i];
                // An unset variable in a start script has left the flag without its value.
                if (auto const next = value.substr(0, value.find('='));
                    flags_.has(next) || value == "--help" || value == "-h")
                    return codecs::concat({name, " needs a value, but the flag ", next,
                                           " follows; if that is the value, write ", name, "=",
                                           next});
            }
            auto error =
                collect(*f, value, source,
                        source == setting_source::program ? "the program" : "the command line");
            if (!error.empty()) return error;
        }
        return "";
    }

    [[gnu::cold]] std::string read_variable(std::string_view entry) {
        auto const name = entry.substr(0, entry.find('='));
        if (!name.starts_with(variable_prefix) || name == entry) return "";
        auto const value = as_typed(entry.substr(name.size() + 1));
        for (auto const& f : flags_.rows()) {
            if (variable_of(f.name) != name) continue;
            // An unset variable in a start script must not turn off what the file has set.
            if (value.empty())
                return codecs::concat({name, " is empty: give a value, or unset it"});
            if (!f.is_directory && is_in_quotes(value))
                warnings.push_back(codecs::concat(
                    {name, " has quotes, which count as part of its value; remove them"}));
            if (f.kind != flag_kind::list)
                return collect(f, value, setting_source::environment, name);
            std::string error;
            for (auto const part : split_list(value))
                if (error.empty()) error = collect(f, part, setting_source::environment, name);
            return error;
        }
        auto const key = name.substr(variable_prefix.size());
        auto const meant = flags_.nearest(key);
        bool const lacks_only_suffix = setting_key(meant) == key && value.find("://") == value.npos;
        if (is_service_variable(name) && !lacks_only_suffix) return "";
        // The setting that was meant may be a protection, such as the access file.
        if (!meant.empty() && !is_service_variable(name))
            return codecs::concat({"unknown variable ", in_quotes(name), "; did you mean ",
                                   variable_of(meant), "? Correct it, or unset it"});
        warnings.push_back(
            codecs::concat({"the unknown variable ", in_quotes(name), " is ignored"}));
        if (!meant.empty())
            warnings.back() += codecs::concat({"; did you mean ", variable_of(meant), "?"});
        return "";
    }

    [[gnu::cold]] std::string read_lines(std::string_view text) {
        auto const values_before = values_.size();
        for (std::size_t number = 1; !text.empty(); ++number) {
            config_line line;
            auto const whole = text.substr(0, text.find('\n'));
            text.remove_prefix(std::min(whole.size() + 1, text.size()));
            auto wrong = parse_config_line(whole, line);
            if (wrong.empty() && line.name.empty()) continue;
            auto const count = values_.size() - values_before;
            if (wrong.empty() && is_document_marker(line)) {
                if (count == 0 || line.name == "...") continue;
                wrong = "the file may have only one document: remove this line";
            }
            if (count == file_values_max) wrong = "a file may have at most 1000 settings";
            auto const place = codecs::concat({path_, ", line ", number});
            if (!wrong.empty()) return codecs::concat({place, ": ", wrong});
            if (auto error = read_line(line, place); !error.empty()) return error;
        }
        return "";
    }
    [[gnu::cold]] std::string read_line(config_line const& line, std::string_view place) {
        auto const key = setting_key(line.name);
        for (auto const& f : flags_.rows()) {
            if (setting_key(f.name) != key) continue;
            if (f.name == config_flag_)
                return codecs::concat({place, ": a file cannot include another file"});
            if (!line.has_value && !f.value.empty())
                return codecs::concat({place, ": ", line.name, " needs a value"});
            // A directory's reader judges its path, with or without quotes.
            auto const wrong = line.is_quoted || f.is_directory ? "" : refuse_unquoted(line.value);
            if (!wrong.empty()) return codecs::concat({place, ": ", wrong});
            return collect(f, line.has_value ? line.value : "true", setting_source::file, place);
        }
        auto meant = flags_.nearest(line.name);
        while (meant.starts_with('-')) meant.remove_prefix(1);
        // In a wrong file, the word may be a password or a part of a key.
        bool const is_name = line.has_value && line.name.size() <= 32;
        return codecs::concat({place, ": unknown setting", is_name ? " " : "",
                               is_name ? in_quotes(line.name) : "",
                               meant.empty() ? "; --help lists them" : "; did you mean ", meant,
                               meant.empty() ? "" : "?"});
    }

    [[gnu::cold]] std::string collect(flag_row const& f, std::string_view value,
                                      setting_source source, std::string_view place) {
        given_value v{&f, std::string{value}, source, std::string{place}};
        bool const is_in_file = source == setting_source::file;
        if (f.kind == flag_kind::action && (is_in_file || source == setting_source::environment))
            return mistake(v, f.name + " is for one run: give it on the command line");
        if (f.value.empty()) {
            bool is_true = false;
            for (auto const* const word : {"true", "yes", "on", "1"})
                is_true = is_true || same_word(value, word);
            for (auto const* const word : {"false", "no", "off", "0"})
                v.is_off = v.is_off || same_word(value, word);
            if (!is_true && !v.is_off)
                return mistake(v, f.name + " is a switch: give true or false");
            v.value = is_true ? "true" : "false";
        }
        for (auto& old : values_) {
            if (old.source != source) continue;
            if (is_in_file && old.row == &f && !may_repeat(f))
                return mistake(v, codecs::concat({f.name, " is already set in ", old.place}));
            if (old.row == &f && v.is_off) old.is_off = true;
            if (!f.conflict.empty() && f.conflict == old.row->conflict && !v.is_off && !old.is_off)
                return mistake(v, f.conflict);
        }
        values_.push_back(std::move(v));
        return "";
    }

    /// The file that is not read may name a protection, such as the access file.
    [[gnu::cold]] std::string refuse_second_file() const {
        auto const* const used = strongest(config_flag_);
        for (auto const& v : values_)
            if (used && v.row == used->row && v.source != setting_source::program &&
                v.value != used->value)
                return codecs::concat({config_flag_, " names both ", in_quotes(used->value),
                                       " and, from ", v.place, ", ", in_quotes(v.value),
                                       "; put all settings into one file"});
        return "";
    }
    /// Released command lines repeat flags, so the last value counts, and this is no error.
    [[gnu::cold]] void warn_of_hidden_values() {
        for (auto const& v : values_) {
            auto const& f = *v.row;
            auto const& used = *strongest(f.name);
            if (v.source == setting_source::program || v.value == used.value) continue;
            if (f.name != config_flag_ && v.source == used.source && f.kind == flag_kind::setting &&
                !may_repeat(f) && !f.value.empty())
                warnings.push_back(codecs::concat({f.name, " is repeated, so ", in_quotes(v.value),
                                                   " is ignored; give it once"}));
        }
    }
    [[gnu::cold]] bool excludes(flag_row const& a, flag_row const& b) const {
        if (!a.conflict.empty() && a.conflict == b.conflict) return true;
        return !a.choice.empty() && a.choice == b.choice && !is_on(a.combines_with) &&
               !is_on(b.combines_with);
    }
    [[gnu::cold]] void override_from(setting_source source) {
        for (auto const& high : values_) {
            if (high.source != source || high.is_overridden) continue;
            for (auto& low : values_) {
                if (source <= low.source || low.is_overridden) continue;
                // A program's defaults are always read, so the operator adds to its lists.
                if (low.source == setting_source::program) continue;
                low.is_overridden = low.row == high.row;
                if (low.is_overridden || high.is_off || low.is_off ||
                    !excludes(*low.row, *high.row))
                    continue;
                low.is_overridden = true;
                warnings.push_back(
                    codecs::concat({low.place, ": ", low.row->name, " is overridden by ",
                                    high.row->name, " from ", high.place}));
            }
        }
    }
    [[gnu::cold]] std::string apply(given_value const& v) {
        auto const& f = *v.row;
        if (v.is_overridden || v.is_off || !is_on(f.name)) return "";
        auto const error = f.read(f.name, f.value.empty() ? "" : v.value);
        if (error.empty()) {
            bool const is_shown = v.source != setting_source::program && &v == strongest(f.name) &&
                                  !is_secret_setting(f, v.value);
            if (auto const doubt = is_shown ? doubt_about(f, v.value) : ""; !doubt.empty())
                warnings.push_back(mistake(v, doubt));
            return "";
        }
        // A reader may quote any part of the value, so only a marked secret is certain to be safe.
        bool const may_show = f.kind == flag_kind::secret || error.find(v.value) != error.npos ||
                              error.find_first_of("'\"") != error.npos;
        bool const must_hide = may_show && is_secret_setting(f, v.value);
        return mistake(v, must_hide ? f.name + ": the value is invalid" : error);
    }

    flag_table flags_;
    std::string config_flag_;
    std::string version_flag_;
    std::string path_;
    std::vector<given_value> values_;
};

}  // namespace quorate::inline v1::service

#endif
