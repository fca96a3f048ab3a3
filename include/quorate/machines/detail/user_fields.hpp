// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_USER_FIELDS_HPP
#define QUORATE_MACHINES_DETAIL_USER_FIELDS_HPP

#include <concepts>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/errc.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/user.hpp>
#include <string_view>
#include <variant>

/// Finds and sets the `user` fields of a command.
namespace quorate::inline v1::machines {

/// The release from which a field of this type names a user; 0 if it names none.
template <class Field>
inline constexpr unsigned user_release = std::same_as<Field, user> ? 1 : 0;
template <unsigned Release>
inline constexpr unsigned user_release<since<Release, user>> = Release;

template <class Command>
concept names_user = codable<Command> && codecs::contents_of<Command>.users != 0;

/// Calls `f(user&, unsigned release)` for each such field of a command, or of its alternative.
template <class Command, class F>
void for_each_user([[maybe_unused]] Command& command, [[maybe_unused]] F const& f) {
    if constexpr (names_user<Command> && is_variant<Command>) {
        std::visit([&](auto& held) { machines::for_each_user(held, f); }, command);
    } else if constexpr (names_user<Command>) {
        auto const visit = [&]<class Field>([[maybe_unused]] Field& field) {
            if constexpr (user_release<Field> == 1) f(field, 1U);
            else if constexpr (user_release<Field> != 0) f(*field, user_release<Field>);
        };
        codecs::with_parts(command, [&](auto&... field) { (visit(field), ...); });
    }
}

/// Decodes a client's command. Fails with command_refused if a hook has read a `user` with a name,
/// which `set_user` cannot find (rule: servers-name-the-user).
template <class Command>
errc decode_from_client(bytes_view bytes, Command& command) {
    reader in{bytes};
    if (!codecs::read_all(in, command)) return errc::command_not_decodable;
    unsigned found = 0;
    machines::for_each_user(command, [&](user const& field, unsigned) {
        if (!field.name.empty()) ++found;
    });
    return found < codecs::field_access::names_read(in) ? errc::command_refused : errc::ok;
}

/// Overwrites every `user` field (rule: servers-name-the-user). A field that is newer than
/// `release` gets the empty name, since the cluster would refuse the command otherwise.
template <class Command>
void set_user(Command& command, std::string_view name, unsigned release) {
    machines::for_each_user(command, [&](user& field, unsigned from) {
        field.name = from <= release ? name : std::string_view{};
    });
}

}  // namespace quorate::inline v1::machines

#endif
