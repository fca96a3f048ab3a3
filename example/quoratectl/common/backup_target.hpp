// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_BACKUP_TARGET_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_BACKUP_TARGET_HPP

#include <fcntl.h>
#include <unistd.h>
#include <csignal>
#include <filesystem>
#include <string>
#include <system_error>

/// Where a backup goes: to a file, or to the standard output.
namespace quoratectl {

/// Takes the standard output away from the rest of the program: what is printed from now on goes to
/// the standard error, and only the backup to the pipe.
class output_pipe {
public:
    output_pipe() : descriptor_{::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3)} {
        ::dup2(STDERR_FILENO, STDOUT_FILENO);
        std::signal(SIGPIPE, SIG_IGN);  // a reader that ends is an error with a sentence
    }
    output_pipe(output_pipe const&) = delete;
    output_pipe& operator=(output_pipe const&) = delete;
    ~output_pipe() { ::close(descriptor_); }
    int descriptor() const { return descriptor_; }

private:
    int descriptor_;
};

inline bool is_standard_output(std::string const& path) {
    return path == "-" || path == "/dev/stdout" || path == "/dev/fd/1";
}

/// Why no backup can go to this file; empty if one can. To a file that is there already, the last
/// step would fail, after hours.
inline std::string refuse_file(std::string const& path) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    auto const there = fs::status(path, ignored);
    if (path.empty()) return "name the file of the backup";
    if (is_standard_output(path))
        return ::isatty(STDOUT_FILENO) == 0
                   ? ""
                   : "the backup would go to your terminal: name a file, or pipe it to a program";
    auto const above = fs::path{path}.parent_path();
    if (fs::is_directory(there) || path.ends_with('/'))
        return path + " is a directory: name a file in it";
    if (fs::is_regular_file(there)) return path + ": exists already; name a new file";
    if (fs::exists(there))
        return path + " is not a regular file: name a new one, or - for the standard output";
    if (!above.empty() && !fs::is_directory(above, ignored))
        return above.string() + " is not a directory: create it first";
    return "";
}

}  // namespace quoratectl

#endif
