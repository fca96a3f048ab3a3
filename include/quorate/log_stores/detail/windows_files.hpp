// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_WINDOWS_FILES_HPP
#define QUORATE_LOG_STORES_DETAIL_WINDOWS_FILES_HPP

#include <quorate/log_stores/detail/windows_error.hpp>
// It needs what windows.h declares, which the header before it includes.
#include <sddl.h>
#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/space.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::log_stores {

/// The files of Windows. A path is UTF-8, whatever the code page of the process is, and may have
/// more than 260 characters. The directories that it makes are for their owner, the administrators
/// and the system alone, since the log holds all data of the application.
///
/// As on POSIX systems, a file can be renamed, replaced and removed while others have it open. With
/// NTFS, from Windows 10 on, it is replaced in one step. Elsewhere it takes two, and `list` repairs
/// what a crash between them has left. A file that was removed keeps its space until all have
/// closed it, under a name that `list` does not give.
class windows_files {
public:
    class file {
    public:
        file() = default;
        file(::HANDLE handle, std::string path) : handle_{handle}, path_{std::move(path)} {}
        file(file&& other) noexcept
            : handle_{std::exchange(other.handle_, nullptr)},
              is_locked_{std::exchange(other.is_locked_, false)},
              path_{std::move(other.path_)} {}
        file& operator=(file&& other) noexcept {
            std::swap(handle_, other.handle_);
            std::swap(is_locked_, other.is_locked_);
            std::swap(path_, other.path_);
            return *this;
        }
        ~file() {
            // A lock that is not released can outlast its handle for a while.
            if (auto at = place(locked_byte); is_locked_) ::UnlockFileEx(handle_, 0, 1, 0, &at);
            if (handle_) ::CloseHandle(handle_);
        }
        ::HANDLE handle() const { return handle_; }
        std::string const& path() const { return path_; }
        void renamed(std::string to) { path_ = std::move(to); }

    private:
        friend windows_files;

        ::HANDLE handle_ = nullptr;  ///< null: it is not open
        bool is_locked_ = false;
        std::string path_;
    };
    using resolver = windows_files;

    /// Returns the absolute path without links and junctions. The last parts need not exist.
    /// Returns `path` itself if it is not valid.
    static std::string resolve(std::string const& path);
    /// Windows does not move a directory in which a file is open.
    static bool has_moved(file const&) { return false; }

    failure make_directory(std::string const& path);
    failure list(std::string const& path, std::vector<std::string>& names);
    failure sync_directory(std::string const& path);
    failure rename(std::string const& from, std::string const& to);
    failure remove(std::string const& path);
    /// Removes an empty directory.
    failure remove_directory(std::string const& path);
    /// The size of the volume that holds the directory; nothing if the system does not tell.
    static std::optional<disk_space> free_space(std::string const& directory);
    failure lock(std::string const& path, file& out);
    failure open(std::string const& path, file_mode mode, file& out);
    failure write(file& f, std::uint64_t offset, std::span<bytes_view const> parts);
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got);
    failure sync(file& f);
    failure size(file const& f, std::uint64_t& out);

private:
    static constexpr std::uint64_t locked_byte = std::uint64_t{1} << 62U;
    // How the names end of files that are gone, and of those that are until a crash undoes it.
    static constexpr std::wstring_view removed_suffix = L".quorate-removed";
    static constexpr std::wstring_view replaced_suffix = L".quorate-replaced";

    static failure not_opened(std::string const& path, char const* what, ::DWORD error);
    static std::wstring to_system(std::string const& path);
    static std::string to_utf8(std::wstring_view name);
    static std::string to_plain(std::wstring const& full);
    static ::HANDLE create(std::string const& path, ::DWORD access, ::DWORD how, ::DWORD flags);
    static ::DWORD create_private_directory(std::string const& path);
    static ::HANDLE create_to_rename(std::string const& path);
    static ::DWORD give_name(::HANDLE f, std::wstring const& name);
    static ::DWORD set_aside(::HANDLE f, std::string const& path, std::wstring_view suffix);
    static ::DWORD remove(::HANDLE f, std::string const& path);
    static ::DWORD replace(::HANDLE f, std::string const& to);
    static std::wstring replaced_name(std::wstring_view aside);
    static bool take_back(std::wstring const& aside, std::wstring const& name);
    static bool is_unknown(::DWORD error);
    static bool is_directory(::DWORD attributes);
    static std::uint64_t id_of(::HANDLE f);
    static bool has_lost_name(file const& f);
    static failure open_regular(std::string const& path, ::DWORD access, ::DWORD how,
                                char const* what, file& out);
    static std::string holder(::HANDLE f);
    static ::OVERLAPPED place(std::uint64_t offset);
    static ::DWORD write_at(::HANDLE f, std::uint64_t offset, bytes_view bytes);
    static ::DWORD read_at(::HANDLE f, std::uint64_t offset, std::span<std::byte> into,
                           ::DWORD& got);
};

/// As `windows_error`, for a call that only opens. It has done nothing, so after a shortage it may
/// be repeated (rule: shortage-is-no-damage).
inline failure windows_files::not_opened(std::string const& path, char const* what, ::DWORD error) {
    auto f = windows_error(path, what, error);
    if (error == ERROR_TOO_MANY_OPEN_FILES || error == ERROR_NOT_ENOUGH_MEMORY ||
        error == ERROR_OUTOFMEMORY || error == ERROR_NO_SYSTEM_RESOURCES)
        f.code = errc::store_shortage;
    return f;
}

/// The whole path in the form that may be long. Empty if it is not UTF-8; GetLastError says so.
inline std::wstring windows_files::to_system(std::string const& path) {
    auto const bytes = static_cast<int>(path.size());
    std::wstring text(path.size(), L'\0');
    auto const units = ::MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, path.data(), bytes,
                                             text.data(), bytes);
    text.resize(static_cast<std::size_t>(units));
    if (text.empty()) return text;
    std::wstring full(::GetFullPathNameW(text.c_str(), 0, nullptr, nullptr), L'\0');
    full.resize(
        ::GetFullPathNameW(text.c_str(), static_cast<::DWORD>(full.size()), full.data(), nullptr));
    if (full.starts_with(LR"(\\?\)") || full.starts_with(LR"(\\.\)")) return full;
    return full.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + full.substr(1) : LR"(\\?\)" + full;
}

inline std::string windows_files::to_utf8(std::wstring_view name) {
    std::string text(3 * name.size(), '\0');  // a unit of UTF-16 takes at most three bytes
    auto const bytes =
        ::WideCharToMultiByte(CP_UTF8, 0, name.data(), static_cast<int>(name.size()), text.data(),
                              static_cast<int>(text.size()), nullptr, nullptr);
    text.resize(static_cast<std::size_t>(bytes));
    return text;
}

/// Opens a file or a directory, so that others can rename and remove it. Null if that fails;
/// GetLastError says why. Virus scanners and indexers open new files for a moment and share them
/// with nobody, so it waits for these.
inline ::HANDLE windows_files::create(std::string const& path, ::DWORD access, ::DWORD how,
                                      ::DWORD flags) {
    static constexpr ::DWORD pause = 10;  // milliseconds, and so the next one
    static constexpr ::DWORD patience = 3000;
    auto const name = to_system(path);
    if (name.empty()) return nullptr;
    for (::DWORD waited = 0;; waited += pause) {
        auto* const f = ::CreateFileW(name.c_str(), access,
                                      FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                                      nullptr, how, flags | FILE_FLAG_BACKUP_SEMANTICS, nullptr);
        if (f != INVALID_HANDLE_VALUE) return f;
        if (::GetLastError() != ERROR_SHARING_VIOLATION || patience <= waited) return nullptr;
        ::Sleep(pause);
    }
}

/// Gives the error, or 0.
inline ::DWORD windows_files::create_private_directory(std::string const& path) {
    // Full access for the system, administrators and the owner, nothing from the parent directory,
    // and the same for all that will be in it.
    static constexpr auto* rights = L"D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;FA;;;OW)";
    auto const name = to_system(path);
    ::SECURITY_ATTRIBUTES security{sizeof(security), nullptr, FALSE};
    if (name.empty() || !::ConvertStringSecurityDescriptorToSecurityDescriptorW(
                            rights, SDDL_REVISION_1, &security.lpSecurityDescriptor, nullptr))
        return ::GetLastError();
    auto const error = ::CreateDirectoryW(name.c_str(), &security) ? 0 : ::GetLastError();
    ::LocalFree(security.lpSecurityDescriptor);
    return error;
}

inline std::string windows_files::resolve(std::string const& path) {
    auto existing = to_system(path);
    if (existing.empty()) return path;
    std::wstring missing;
    for (;;) {
        file const found{create(to_utf8(existing), FILE_READ_ATTRIBUTES, OPEN_EXISTING, 0), {}};
        if (found.handle()) {
            std::wstring name(::GetFinalPathNameByHandleW(found.handle(), nullptr, 0, 0), L'\0');
            auto const size = static_cast<::DWORD>(name.size());
            name.resize((std::min)(
                size, ::GetFinalPathNameByHandleW(found.handle(), name.data(), size, 0)));
            if (name.empty()) break;
            if (name.ends_with(L'\\') && !missing.empty()) name.pop_back();
            return to_plain(name + missing);
        }
        auto const slash = existing.rfind(L'\\');
        if (slash == std::wstring::npos || slash < 4) break;  // only the prefix is left
        if (slash + 1 < existing.size()) missing.insert(0, existing.substr(slash));
        existing.resize(slash);
    }
    return to_plain(to_system(path));
}

/// The reverse of `to_system`. Only in this form may '/' separate the parts that are added later.
inline std::string windows_files::to_plain(std::wstring const& full) {
    if (full.starts_with(LR"(\\?\UNC\)")) return '\\' + to_utf8(full.substr(7));
    bool const has_drive = full.starts_with(LR"(\\?\)") && full.size() > 5 && full[5] == L':';
    return to_utf8(has_drive ? full.substr(4) : full);
}

inline failure windows_files::make_directory(std::string const& path) {
    auto const name = to_system(path);
    if (name.empty()) return windows_error(path, "use it as a directory", ::GetLastError());
    auto const found = ::GetFileAttributesW(name.c_str());
    if (found != INVALID_FILE_ATTRIBUTES)
        return (found & FILE_ATTRIBUTE_DIRECTORY) != 0
                   ? failure{}
                   : windows_error(path, "use it as a directory", ERROR_DIRECTORY);
    auto const trimmed = path.substr(0, path.find_last_not_of("/\\") + 1);
    auto const slash = trimmed.find_last_of("/\\");
    // That of "C:/data" is "C:/", since "C:" is the present directory there.
    bool const is_root = slash == 0 || (slash != std::string::npos && trimmed[slash - 1] == ':');
    auto const parent = slash == std::string::npos ? std::string{"."}
                                                   : trimmed.substr(0, slash + (is_root ? 1 : 0));
    if (trimmed.empty() || parent == trimmed)
        return windows_error(path, "find the disk", ERROR_PATH_NOT_FOUND);
    if (auto f = make_directory(parent)) return f;
    auto const error = create_private_directory(trimmed);
    if (error != 0 && error != ERROR_ALREADY_EXISTS)
        return windows_error(path, "create the directory", error);
    return sync_directory(parent);
}

inline failure windows_files::list(std::string const& path, std::vector<std::string>& names) {
    names.clear();
    auto directory = to_system(path);
    if (directory.empty()) return windows_error(path, "read the directory", ::GetLastError());
    if (!directory.ends_with(L'\\')) directory += L'\\';  // two would be refused
    std::vector<std::wstring> replaced;
    ::WIN32_FIND_DATAW found{};
    auto* const search = ::FindFirstFileW((directory + L'*').c_str(), &found);
    auto error = ::GetLastError();
    if (search == INVALID_HANDLE_VALUE) {
        auto f = not_opened(path, "read the directory", error);
        if (error == ERROR_FILE_NOT_FOUND || error == ERROR_PATH_NOT_FOUND)
            f.code = errc::store_not_found;
        return f;
    }
    do {
        std::wstring_view const name = found.cFileName;
        // If nobody has it open any more, a crash has left it.
        if (name.ends_with(removed_suffix)) ::DeleteFileW((directory + found.cFileName).c_str());
        else if (name.ends_with(replaced_suffix)) replaced.emplace_back(name);
        else if (name != L"." && name != L"..") names.push_back(to_utf8(name));
    } while (::FindNextFileW(search, &found));
    error = ::GetLastError();
    ::FindClose(search);
    for (auto const& aside : replaced)
        if (auto const name = replaced_name(aside); take_back(directory + aside, directory + name))
            names.push_back(to_utf8(name));
    return error == ERROR_NO_MORE_FILES ? failure{}
                                        : windows_error(path, "read the directory", error);
}

/// `rename` has written its new name through to the disk. This empties the cache of the disk, too,
/// and writes what `open` and `remove` have changed.
inline failure windows_files::sync_directory(std::string const& path) {
    auto* handle = create(path, GENERIC_WRITE, OPEN_EXISTING, 0);
    // At the top of a drive, users may only add directories. That right is enough to flush.
    if (!handle && ::GetLastError() == ERROR_ACCESS_DENIED)
        handle = create(path, FILE_APPEND_DATA | SYNCHRONIZE, OPEN_EXISTING, 0);
    file const directory{handle, path};
    if (!directory.handle()) return not_opened(path, "open the directory", ::GetLastError());
    if (::FlushFileBuffers(directory.handle()) || is_unknown(::GetLastError())) return {};
    return windows_error(path, "sync the directory", ::GetLastError());
}

/// Does the file system, or the system, lack such an operation?
inline bool windows_files::is_unknown(::DWORD error) {
    return error == ERROR_INVALID_PARAMETER || error == ERROR_INVALID_FUNCTION ||
           error == ERROR_NOT_SUPPORTED || error == ERROR_CALL_NOT_IMPLEMENTED;
}

/// False for a link, and for `INVALID_FILE_ATTRIBUTES`.
inline bool windows_files::is_directory(::DWORD attributes) {
    ::DWORD const kind = FILE_ATTRIBUTE_DIRECTORY | FILE_ATTRIBUTE_REPARSE_POINT;
    return (attributes & kind) == FILE_ATTRIBUTE_DIRECTORY;
}

/// Opens a file so that its new name is on the disk when the call returns that gives it.
inline ::HANDLE windows_files::create_to_rename(std::string const& path) {
    return create(path, DELETE | SYNCHRONIZE | FILE_READ_ATTRIBUTES, OPEN_EXISTING,
                  FILE_FLAG_OPEN_REPARSE_POINT | FILE_FLAG_WRITE_THROUGH);
}

/// Renames an open file. A file that has this name is gone. Gives the error, or 0.
inline ::DWORD windows_files::give_name(::HANDLE f, std::wstring const& name) {
    // Older headers lack the names of this class and this flag.
    static constexpr auto rename_info_ex = static_cast<::FILE_INFO_BY_HANDLE_CLASS>(22);
    static constexpr ::DWORD posix_semantics = 2;
    static constexpr ::DWORD replace_if_exists = 1;
    auto const bytes = name.size() * sizeof(wchar_t);
    std::vector<std::byte> request(sizeof(::FILE_RENAME_INFO) + bytes);
    auto const put = [&](std::size_t at, void const* from, std::size_t size) {
        std::memcpy(request.data() + at, from, size);
    };
    auto const ask = [&](::FILE_INFO_BY_HANDLE_CLASS which, ::DWORD flags) -> ::DWORD {
        put(0, &flags, sizeof(flags));
        auto const size = static_cast<::DWORD>(request.size());
        return ::SetFileInformationByHandle(f, which, request.data(), size) ? 0 : ::GetLastError();
    };
    auto const length = static_cast<::DWORD>(bytes);
    put(offsetof(::FILE_RENAME_INFO, FileNameLength), &length, sizeof(length));
    put(offsetof(::FILE_RENAME_INFO, FileName), name.data(), bytes);
    auto const error = ask(rename_info_ex, replace_if_exists | posix_semantics);
    return is_unknown(error) ? ask(::FileRenameInfo, replace_if_exists) : error;
}

/// Gives an open file a name that says nothing. Gives the error, or 0.
inline ::DWORD windows_files::set_aside(::HANDLE f, std::string const& path,
                                        std::wstring_view suffix) {
    return give_name(f, to_system(path) + L'.' + std::to_wstring(id_of(f)) + std::wstring{suffix});
}
inline std::wstring windows_files::replaced_name(std::wstring_view aside) {
    aside.remove_suffix(replaced_suffix.size());
    return std::wstring{aside.substr(0, aside.rfind(L'.'))};
}

/// Removes an open file. Without another name it would keep this one as long as others have it
/// open. Gives the error, or 0.
inline ::DWORD windows_files::remove(::HANDLE f, std::string const& path) {
    if (auto const error = set_aside(f, path, removed_suffix)) return error;
    ::FILE_DISPOSITION_INFO gone{TRUE};
    bool const done = ::SetFileInformationByHandle(f, ::FileDispositionInfo, &gone, sizeof(gone));
    return done ? 0 : ::GetLastError();
}

/// Renames an open file to a name whose file others have open, in two steps. Gives the error, or 0.
/// As on POSIX systems, a directory is replaced only if it is empty.
inline ::DWORD windows_files::replace(::HANDLE f, std::string const& to) {
    auto const name = to_system(to);
    if (is_directory(::GetFileAttributesW(name.c_str())))
        return ::RemoveDirectoryW(name.c_str()) ? give_name(f, name) : ::GetLastError();
    file const old{create_to_rename(to), to};
    if (!old.handle()) return ::GetLastError();
    if (auto const error = set_aside(old.handle(), to, replaced_suffix)) return error;
    auto const error = give_name(f, name);
    if (error == 0) remove(old.handle(), to);
    else give_name(old.handle(), name);
    return error;
}

/// A crash may have come between these two steps. Then the file that was to be replaced gets its
/// name back, and the result is true.
inline bool windows_files::take_back(std::wstring const& aside, std::wstring const& name) {
    if (::MoveFileExW(aside.c_str(), name.c_str(), MOVEFILE_WRITE_THROUGH)) return true;
    if (::GetLastError() == ERROR_ALREADY_EXISTS) ::DeleteFileW(aside.c_str());
    return false;
}

inline failure windows_files::rename(std::string const& from, std::string const& to) {
    file const f{create_to_rename(from), from};
    auto const name = f.handle() ? to_system(to) : std::wstring{};
    auto error = name.empty() ? ::GetLastError() : give_name(f.handle(), name);
    if (error == ERROR_ACCESS_DENIED) error = replace(f.handle(), to);
    return error == 0 ? failure{} : windows_error(to, "rename a file to this name", error);
}

inline failure windows_files::remove(std::string const& path) {
    file const f{create_to_rename(path), path};
    ::BY_HANDLE_FILE_INFORMATION found{};
    if (!f.handle() || !::GetFileInformationByHandle(f.handle(), &found))
        return windows_error(path, "remove", ::GetLastError());
    // A directory with files in it would lose its name, and then stay.
    if (is_directory(found.dwFileAttributes))
        return {errc::store_io, path + ": is a directory, but must be a regular file"};
    auto const error = remove(f.handle(), path);
    return error == 0 ? failure{} : windows_error(path, "remove", error);
}

inline failure windows_files::remove_directory(std::string const& path) {
    auto const name = to_system(path);
    if (!name.empty() && ::RemoveDirectoryW(name.c_str())) return {};
    return windows_error(path, "remove the directory", ::GetLastError());
}

inline std::optional<disk_space> windows_files::free_space(std::string const& directory) {
    auto name = to_system(directory);
    if (name.empty()) return std::nullopt;
    if (name.back() != L'\\') name += L'\\';  // a network path needs it
    ::ULARGE_INTEGER available{};
    ::ULARGE_INTEGER capacity{};
    if (!::GetDiskFreeSpaceExW(name.c_str(), &available, &capacity, nullptr)) return std::nullopt;
    return disk_space{available.QuadPart, capacity.QuadPart};
}

/// Opens a regular file, and refuses whatever else has its name. A link could lead to a file that
/// is not the store's, which would be overwritten.
inline failure windows_files::open_regular(std::string const& path, ::DWORD access, ::DWORD how,
                                           char const* what, file& out) {
    file f{create(path, access, how, FILE_FLAG_OPEN_REPARSE_POINT), path};
    if (!f.handle()) return not_opened(path, what, ::GetLastError());
    ::FILE_ATTRIBUTE_TAG_INFO found{};
    if (!::GetFileInformationByHandleEx(f.handle(), ::FileAttributeTagInfo, &found, sizeof(found)))
        return windows_error(path, "get the file type", ::GetLastError());
    bool const is_reparsed = (found.FileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0;
    if (is_reparsed && IsReparseTagNameSurrogate(found.ReparseTag))
        return {errc::store_io, path + ": is a symbolic link, but must be a regular file"};
    if ((found.FileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0)
        return {errc::store_io, path + ": is a directory, but must be a regular file"};
    // The bytes of such a file are elsewhere, as after a deduplication, and the system finds them.
    if (is_reparsed) f = file{create(path, access, OPEN_EXISTING, 0), path};
    if (!f.handle()) return not_opened(path, what, ::GetLastError());
    out = std::move(f);
    return {};
}

/// The number of the file on its disk, or 0.
inline std::uint64_t windows_files::id_of(::HANDLE f) {
    ::BY_HANDLE_FILE_INFORMATION found{};
    if (!::GetFileInformationByHandle(f, &found)) return 0;
    return std::uint64_t{found.nFileIndexHigh} << 32U | found.nFileIndexLow;
}

/// Was the file removed or renamed since it was opened?
inline bool windows_files::has_lost_name(file const& f) {
    file const now{create(f.path(), FILE_READ_ATTRIBUTES, OPEN_EXISTING, 0), {}};
    return now.handle() ? id_of(now.handle()) != id_of(f.handle())
                        : ::GetLastError() == ERROR_FILE_NOT_FOUND;
}

/// The process named in a lock file, if it names one.
inline std::string windows_files::holder(::HANDLE f) {
    std::array<char, 16> text{};
    ::DWORD got = 0;
    std::uint32_t pid = 0;
    if (read_at(f, 0, std::as_writable_bytes(std::span{text}), got) != 0 ||
        std::from_chars(text.data(), text.data() + got, pid).ec != std::errc{})
        return {};
    return codecs::concat({"process ", pid});
}

inline failure windows_files::lock(std::string const& path, file& out) {
    file f;
    auto const access = GENERIC_READ | GENERIC_WRITE;
    if (auto bad = open_regular(path, access, OPEN_ALWAYS, "open the lock file", f)) return bad;
    // Nobody else can read bytes that are locked. So the lock is on one far behind the pid. It
    // belongs to this open file: a second store in the same process is refused, too.
    auto far_behind = place(locked_byte);
    auto const flags = LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY;
    if (!::LockFileEx(f.handle(), flags, 0, 1, 0, &far_behind)) {
        if (auto const error = ::GetLastError(); error != ERROR_LOCK_VIOLATION)
            return windows_error(path, "lock", error);
        auto const who = holder(f.handle());
        return {errc::store_locked,
                codecs::concat({path, ": lock held by ", who.empty() ? "another process" : who,
                                "; stop that process, or use another path"})};
    }
    f.is_locked_ = true;
    // Who held the file may have removed it since this call opened it. Another process would then
    // make a new one, and lock that.
    if (has_lost_name(f)) return lock(path, out);
    // The pid is only for people. The lock holds without it, so a full disk does no harm here.
    auto const pid = codecs::concat({::GetCurrentProcessId(), "\n"});
    ::FILE_END_OF_FILE_INFO end{};
    if (::SetFileInformationByHandle(f.handle(), ::FileEndOfFileInfo, &end, sizeof(end)))
        static_cast<void>(write_at(f.handle(), 0, std::as_bytes(std::span{pid})));
    out = std::move(f);
    return {};
}

inline failure windows_files::open(std::string const& path, file_mode mode, file& out) {
    auto const access = mode == file_mode::read ? GENERIC_READ : GENERIC_READ | GENERIC_WRITE;
    if (mode == file_mode::create) return open_regular(path, access, CREATE_NEW, "create", out);
    return open_regular(path, access, OPEN_EXISTING, "open", out);
}

inline ::OVERLAPPED windows_files::place(std::uint64_t offset) {
    ::OVERLAPPED at{};
    at.Offset = static_cast<::DWORD>(offset);
    at.OffsetHigh = static_cast<::DWORD>(offset >> 32U);
    return at;
}

/// Gives the error, or 0.
inline ::DWORD windows_files::write_at(::HANDLE f, std::uint64_t offset, bytes_view bytes) {
    static constexpr std::size_t call_max = 1U << 30U;
    while (!bytes.empty()) {
        auto at = place(offset);
        ::DWORD written = 0;
        auto const size = static_cast<::DWORD>(std::min(bytes.size(), call_max));
        if (!::WriteFile(f, bytes.data(), size, &written, &at)) return ::GetLastError();
        if (written == 0) return ERROR_WRITE_FAULT;
        bytes = bytes.subspan(written);
        offset += written;
    }
    return 0;
}

/// Windows gathers only whole pages. So small parts are put together here: a call of the system
/// costs more than to copy them.
inline failure windows_files::write(file& f, std::uint64_t offset,
                                    std::span<bytes_view const> parts) {
    std::array<std::byte, 16U << 10U> gathered;
    std::size_t used = 0;
    ::DWORD error = 0;
    auto const put = [&](bytes_view bytes) {
        error = write_at(f.handle(), offset, bytes);
        offset += bytes.size();
        return error == 0;
    };
    auto const put_gathered = [&] { return put({gathered.data(), std::exchange(used, 0)}); };
    for (auto const& part : parts) {
        if (gathered.size() - used < part.size() && !put_gathered()) break;
        if (gathered.size() < part.size()) {
            if (!put(part)) break;
        } else if (!part.empty()) {
            std::memcpy(gathered.data() + used, part.data(), part.size());
            used += part.size();
        }
    }
    if (error == 0) put_gathered();
    return error == 0 ? failure{} : windows_error(f.path(), "write", error);
}

/// Gives the error, or 0, also at the end of the file.
inline ::DWORD windows_files::read_at(::HANDLE f, std::uint64_t offset, std::span<std::byte> into,
                                      ::DWORD& got) {
    static constexpr std::size_t call_max = 1U << 30U;
    auto at = place(offset);
    auto const size = static_cast<::DWORD>(std::min(into.size(), call_max));
    if (::ReadFile(f, into.data(), size, &got, &at)) return 0;
    got = 0;
    return ::GetLastError() == ERROR_HANDLE_EOF ? 0 : ::GetLastError();
}

inline failure windows_files::read(file const& f, std::uint64_t offset, std::span<std::byte> into,
                                   std::size_t& got) {
    got = 0;
    while (got < into.size()) {
        ::DWORD n = 0;
        if (auto const error = read_at(f.handle(), offset + got, into.subspan(got), n))
            return windows_error(f.path(), "read", error);
        if (n == 0) break;
        got += n;
    }
    return {};
}

inline failure windows_files::sync(file& f) {
    // Never repeated, not even by the caller: what was lost once may be called clean then (Z11).
    if (!::FlushFileBuffers(f.handle())) return windows_error(f.path(), "sync", ::GetLastError());
    return {};
}

inline failure windows_files::size(file const& f, std::uint64_t& out) {
    ::LARGE_INTEGER found{};
    if (!::GetFileSizeEx(f.handle(), &found))
        return windows_error(f.path(), "get the file size", ::GetLastError());
    out = static_cast<std::uint64_t>(found.QuadPart);
    return {};
}

}  // namespace quorate::inline v1::log_stores

#endif
