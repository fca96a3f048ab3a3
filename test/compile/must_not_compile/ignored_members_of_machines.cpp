// warnings
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/machines/sessions.hpp>
#include <span>
#include <variant>

struct base {
    using command = int;
    using result = int;
    result apply(command);
    void save(quorate::writer&) const;
    void load(quorate::reader&);
};

struct place : base {
    using base::apply;
    result apply(command, quorate::entry_place&);
};
// refused: apply with an entry_place is ignored
static_assert(quorate::check_state_machine<place>());

struct batch : base {
    using base::apply;
    void apply(std::span<command const>, std::span<result>);
};
// warning: apply for batches is ignored
static_assert(quorate::check_state_machine<batch>());

struct level : base {
    void use_level();
    void use_level(int, int);
};
// refused: use_level is ignored
static_assert(quorate::check_state_machine<level>());

struct version_at : base {
    std::uint32_t snapshot_version_at(std::uint32_t) const;
};
// refused: snapshot_version_at is ignored
static_assert(quorate::check_state_machine<version_at>());

struct version : base {
private:
    static constexpr std::uint32_t snapshot_version = 1;
};
// refused: snapshot_version is ignored
static_assert(quorate::check_state_machine<version>());

struct trial : base {
private:
    static constexpr std::uint64_t trial_load_bytes = 1;
};
// refused: trial_load_bytes is ignored
static_assert(quorate::check_state_machine<trial>());

struct damaged : base {
    bool storage_damage() const;
};
// refused: storage_damage is ignored
static_assert(quorate::check_state_machine<damaged>());

struct first_level : base {
private:
    static constexpr std::uint32_t level_at_first = 1;
};
// refused: level_at_first is ignored
static_assert(quorate::check_state_machine<first_level>());

struct renewed final : base {
    renewed fresh();
};
// refused: fresh is ignored
static_assert(quorate::check_state_machine<renewed>());

struct frozen : base {
    base freeze();
    void freeze(int account);
};
// warning: freeze is ignored
static_assert(quorate::check_state_machine<frozen>());

struct committing : base {
    void commit(quorate::machine_position const&);
    void commit(quorate::machine_position const&, std::uint64_t);
};
// refused: commit and position are ignored
static_assert(quorate::check_state_machine<committing>());

struct positioned : base {
    quorate::machine_position position() const;
    int position(int account) const;
};
// refused: commit and position are ignored
static_assert(quorate::check_state_machine<positioned>());

struct counting : base {
    void commit(quorate::machine_position const&, std::uint64_t = 0);
    quorate::machine_position position() const;
    counting fresh() const;
    std::uint64_t payload_bytes();
};
// warning: payload_bytes may be ignored
static_assert(quorate::check_state_machine<counting>());

struct never_told : base {
    void commit(quorate::machine_position const&);
    quorate::machine_position position() const;
    never_told fresh() const;
    std::uint64_t payload_bytes() const;
};
// warning: payload_bytes needs void commit
static_assert(quorate::check_state_machine<never_told>());

struct forgets_static : base {
    bool loads_in_place = true;
};
// refused: loads_in_place is ignored
static_assert(quorate::check_state_machine<forgets_static>());

struct changing_digest : base {
    std::uint64_t state_digest();
};
// refused: state_digest is ignored
static_assert(quorate::check_state_machine<changing_digest>());

enum class color : std::uint8_t {};
int is_known(color);
// refused: is_known is ignored
auto const accepted = quorate::codecs::is_accepted(color{});

// These are correct.
struct with_such_commands : base {
    struct freeze {};
    enum operation { commit, fresh };
};
static_assert(quorate::check_state_machine<with_such_commands>());
struct with_such_fields : base {
    bool fresh = true;
    std::uint64_t payload_bytes = 0;

private:
    void commit();
    void freeze(int account);
    int position = 0;
};
static_assert(quorate::check_state_machine<with_such_fields>());
struct with_public_fields : base {
    int position, commit, freeze, admissible, use_level, snapshot_version_at, state_digest;
};
static_assert(quorate::check_state_machine<with_public_fields>());
auto const fields_admit = quorate::machines::is_admissible<with_public_fields>(1);
struct exporter {
    using command = int;
    int apply(int by) { return value += by; }
    void save_files(char const* folder) const;
    int value = 0;
};
static_assert(quorate::check_state_machine<exporter>());
struct with_helper : base {
    using base::apply;
    auto apply(command, auto& text) { return text.size(); }
    result apply(command, quorate::entry_place const&);
};
static_assert(quorate::check_state_machine<with_helper>());
struct with_context : base {
    result apply(command, quorate::context const&);
};
static_assert(quorate::check_state_machine<with_context>());
struct derived_wrapper : quorate::sessions<base> {};
static_assert(quorate::check_state_machine<derived_wrapper>());

struct single : base {
    using command = std::variant<int>;
    result apply(command);
    static bool admissible(int);
};
static_assert(quorate::check_state_machine<single>());
auto const admitted = quorate::machines::is_admissible<single>(1);
