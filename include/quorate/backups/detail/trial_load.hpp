// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_DETAIL_TRIAL_LOAD_HPP
#define QUORATE_BACKUPS_DETAIL_TRIAL_LOAD_HPP

#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/failure.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::backups {

/// The arguments of a `trial_load`.
struct trial_state {
    group_id group;  ///< none for a single node
    /// Where a durable machine may make a directory, which is removed afterwards.
    std::string const& scratch_directory;
    reader& in;
    std::uint32_t version;
};

/// Loads a state into a temporary machine, so that a restore refuses a backup with which the
/// program would not start. It refers to a function object, which must outlive it.
class trial_load {
public:
    /// No trial is made.
    trial_load() = default;
    /// `load(trial_state const&)` returns a failure: errc::cancelled if it made no trial.
    template <class Load>
    static trial_load by(Load const& load) {
        trial_load t;
        t.load_ = &load;
        t.call_ = [](void const* f, trial_state const& s) {
            return (*static_cast<Load const*>(f))(s);
        };
        return t;
    }

    explicit operator bool() const { return call_ != nullptr; }
    failure operator()(trial_state const& s) const { return call_(load_, s); }

private:
    void const* load_ = nullptr;
    failure (*call_)(void const*, trial_state const&) = nullptr;
};

/// Loads the state into the machine that `make()` returns. Never throws.
template <class Make>
failure load_into_new(Make&& make, trial_state const& s) {
    static_assert(!in_place_machine<decltype(make())>,
                  "restore: a trial would overwrite the store of a machine that loads in place; "
                  "omit the factory");
    failure bad;
    auto const thrown =
        driver::call_machine([] { return "was being constructed to check a backup"; },
                             [&] {
                                 machines::plain_form<decltype(make())> machine(make());
                                 bad = driver::load_machine(machine, s.in, s.version);
                             });
    return thrown ? thrown : bad;
}

}  // namespace quorate::inline v1::backups

#endif
