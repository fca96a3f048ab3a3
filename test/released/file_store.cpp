// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A service that keeps each value in a file, for stored.py. Its snapshots are packed folders with a
// digest, and share the files whose names end in ".table". It resumes after a stop.
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <quorate/serve.hpp>
#include <quorate/snapshot_files.hpp>
#include <set>
#include <string>
#include <variant>

namespace fs = std::filesystem;

/// It never syncs, so it survives the crash of a process, but not a power failure.
struct file_store {
    struct put {
        std::string key;  ///< a relative path
        std::string value;
    };
    struct get {
        std::string key;
    };
    using command = std::variant<put>;
    using query = std::variant<get>;
    static constexpr bool loads_in_place = true;
    static constexpr bool resumes_after_stop = true;

    void apply(put const& p) const { write(values() / p.key, p.value); }
    std::string answer(get const& q) const { return read(values() / q.key); }

    static bool is_immutable_file(fs::path const& name) { return name.extension() == ".table"; }
    fs::path staging_directory() const { return home / "staging"; }
    bool has_data() const { return !keys().empty(); }
    void save_files(fs::path const& folder) const {
        fs::create_directories(values());
        fs::copy(values(), folder,
                 fs::copy_options::recursive | fs::copy_options::create_hard_links);
    }
    void load_files(fs::path const& folder) const {
        fs::remove_all(values());
        fs::rename(folder, values());
    }
    std::uint64_t state_digest() const {
        std::uint64_t digest = 0;
        for (auto const& key : keys())
            for (char const c : key + '=' + answer({key}))
                digest = digest * 31 + static_cast<unsigned char>(c);
        return digest;
    }

    void sync_with_token(std::string const& token) const { write(home / "token", token); }
    std::string stored_token() const { return read(home / "token"); }

    fs::path home;

private:
    fs::path values() const { return home / "values"; }
    std::set<std::string> keys() const {
        std::set<std::string> found;
        if (!fs::exists(values())) return found;
        for (auto const& entry : fs::recursive_directory_iterator{values()})
            if (entry.is_regular_file())
                found.insert(entry.path().lexically_relative(values()).generic_string());
        return found;
    }
    static std::string read(fs::path const& path) {
        std::ifstream in{path, std::ios::binary};
        return {std::istreambuf_iterator<char>{in}, {}};
    }
    /// Makes a new file, because a snapshot may share the old one.
    static void write(fs::path const& path, std::string const& bytes) {
        fs::create_directories(path.parent_path());
        fs::remove(path);
        std::ofstream out{path, std::ios::binary};
        out.exceptions(std::ios::failbit | std::ios::badbit);
        out << bytes << std::flush;
    }
};

int main(int argc, char** argv) {
    return quorate::serve<file_store>(argc, argv, [](auto const& flags) {
        return file_store{fs::path{flags.directory} / "store"};
    });
}
