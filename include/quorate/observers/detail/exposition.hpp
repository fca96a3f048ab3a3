// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OBSERVERS_DETAIL_EXPOSITION_HPP
#define QUORATE_OBSERVERS_DETAIL_EXPOSITION_HPP

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <quorate/detail/concat.hpp>
#include <quorate/observers/detail/text.hpp>
#include <quorate/observers/detail/time_histogram.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::observers {

/// Writes metrics in the text format of Prometheus, version 0.0.4: each metric begins with its
/// help and its type, and its samples follow.
class exposition {
public:
    struct label {
        std::string_view name;
        std::string_view value;  ///< any text
    };
    using labels = std::initializer_list<label>;

    /// `name` must live until the next one begins. `help` is one line without a backslash.
    void begin(std::string_view type, std::string_view name, std::string_view help) {
        name_ = name;
        text_ += codecs::concat({"# HELP ", name, " ", help, "\n# TYPE ", name, " ", type, "\n"});
    }
    void sample(std::uint64_t value, labels of = {}) {
        put_name("", of);
        text_ += codecs::concat({" ", value, "\n"});
    }
    /// A metric with one sample.
    void gauge(std::string_view name, std::string_view help, std::uint64_t value) {
        begin("gauge", name, help);
        sample(value);
    }
    void counter(std::string_view name, std::string_view help, std::uint64_t value) {
        begin("counter", name, help);
        sample(value);
    }
    /// In seconds.
    void sample(stopwatch const& w) {
        text_.append(name_).append(" ");
        append_seconds(text_, w.total());
        text_ += '\n';
    }
    /// Of a metric of the type histogram.
    void sample(time_histogram const& h, labels of = {}) {
        // The last bucket and the count must be equal. So both are the sum of what is read here
        // once, while the node may go on counting.
        std::uint64_t count = 0;
        for (std::size_t i = 0; i <= h.bounds.size(); ++i) {
            std::string upto;
            if (i < h.bounds.size()) append_seconds(upto, h.bounds[i]);
            else upto = "+Inf";
            put_name("_bucket", of, upto);
            text_ += codecs::concat({" ", count += h.count(i), "\n"});
        }
        put_name("_sum", of);
        text_ += ' ';
        append_seconds(text_, h.sum());
        text_ += '\n';
        put_name("_count", of);
        text_ += codecs::concat({" ", count, "\n"});
    }

    std::string take() { return std::exchange(text_, {}); }

private:
    /// `le`, the upper end of a bucket, is a label, too; empty if there is none.
    void put_name(std::string_view suffix, labels of, std::string_view le = {}) {
        text_.append(name_).append(suffix);
        char before = '{';
        auto const put = [&](label const& l) {
            text_ += std::exchange(before, ',');
            text_.append(l.name).append("=\"");
            put_escaped(l.value);
            text_ += '"';
        };
        for (label const& l : of) put(l);
        if (!le.empty()) put({"le", le});
        if (before == ',') text_ += '}';
    }
    /// Prometheus refuses the whole text for one value that is not UTF-8.
    void put_escaped(std::string_view value) {
        while (!value.empty()) {
            auto const size = utf8_size(value);
            if (size == 0) text_ += not_utf8;
            else if (value[0] == '\n') text_ += "\\n";
            else if (value[0] == '"' || value[0] == '\\') (text_ += '\\') += value[0];
            else text_.append(value, 0, size);
            value.remove_prefix(size == 0 ? 1 : size);
        }
    }

    std::string text_;
    std::string_view name_;
};

}  // namespace quorate::inline v1::observers

#endif
