// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_RUN_FILE_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_RUN_FILE_HPP

#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/own_store/run_record.hpp>
#include <quorate/driver/detail/start/directories.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// The file of a `run_record`, without the type of its file policy. `read` and `write` block.
class run_file {
public:
    /// The file of a node with these options. Nothing if it keeps no records, or if no store has a
    /// file policy: both may encrypt by themselves, and this file can hold the results of sessions.
    template <class Options>
    static std::optional<run_file> of([[maybe_unused]] Options const& o) {
        using files = decltype(driver::record_files(o));
        constexpr bool has_policy = requires { o.store.files; } || requires { o.snapshots.files; };
        if constexpr (has_policy && log_stores::resolving_files<files>)
            if (auto const directory = driver::record_directory(o); !directory.empty())
                return run_file{record_file<files>{driver::record_files(o),
                                                   files::resolve(directory), "last_run"}};
        return std::nullopt;
    }

    std::string const& path() const { return path_; }
    /// In the simulator, each start stands for a new process.
    bool is_simulated() const { return is_simulated_; }
    /// Leaves `out` empty if the file is missing, or from another store. Fails if it is damaged,
    /// because it may have said that the store is the only complete copy.
    [[gnu::cold]] failure read(incarnation store, std::optional<run_record>& out) {
        parts found;
        auto bad = guarded("the file policy", [&] { return read_(file_.get(), store, found); });
        if (bad || found.size() != 1 || found.front().fingerprint != format) return bad;
        reader in{std::as_bytes(std::span{found.front().text})};
        out = run_record::decode(in);
        return {};
    }
    /// Atomic and durable. The record belongs to the store of the last `read`.
    [[gnu::cold]] failure write(run_record const& record) {
        writer out;
        record.encode(out);
        parts all{{format, {reinterpret_cast<char const*>(out.view().data()), out.size()}}};
        return guarded("the file policy", [&] { return write_(file_.get(), std::move(all)); });
    }

private:
    using parts = std::vector<recorded_types::alternative>;
    static constexpr std::uint64_t format = 1;

    template <class Files>
    explicit run_file(record_file<Files> file)
        : path_{file.path()},
          is_simulated_{simulating_files<Files>},
          file_{new record_file<Files>{std::move(file)}, &destroy<Files>},
          read_{&read_parts<Files>},
          write_{&write_parts<Files>} {}

    template <class Files>
    static void destroy(void* file) {
        delete static_cast<record_file<Files>*>(file);
    }
    template <class Files>
    static failure read_parts(void* file, incarnation store, parts& out) {
        auto& from = *static_cast<record_file<Files>*>(file);
        auto bad = from.read(store, out);
        if (bad || !from.is_damaged()) return bad;
        return {errc::store_corrupt,
                from.path() +
                    " is damaged, so this node does not know what became of the state machine's "
                    "store; delete that file, and also the store if other nodes have the data"};
    }
    template <class Files>
    static failure write_parts(void* file, parts&& all) {
        auto& to = *static_cast<record_file<Files>*>(file);
        return to.is_used() ? to.write(std::move(all)) : failure{};
    }

    std::string path_;
    bool is_simulated_;
    std::unique_ptr<void, void (*)(void*)> file_;
    failure (*read_)(void*, incarnation, parts&);
    failure (*write_)(void*, parts&&);
};

}  // namespace quorate::inline v1::driver

#endif
