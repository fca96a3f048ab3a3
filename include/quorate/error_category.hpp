// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ERROR_CATEGORY_HPP
#define QUORATE_ERROR_CATEGORY_HPP

#include <boost/config.hpp>
#include <boost/system/errc.hpp>
#include <boost/system/error_code.hpp>
#include <boost/system/error_condition.hpp>
#include <quorate/errc.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1 {

/// The error that every operation of a node completes with.
using boost::system::error_code;

/// One sentence for a person. Total: an unknown value has one, too. Never null; valid for ever.
inline char const* to_string(errc e) {
    switch (e) {
        case errc::ok: return "success";
        case errc::no_leader: return "no leader is known; try again after an election";
        case errc::not_leader: return "this node does not lead";
        case errc::queue_full: return "a queue is full; slow down and try again";
        case errc::transfer_in_progress: return "leadership is being handed over; try again";
        case errc::command_too_large: return "the encoded command exceeds entry_bytes_max";
        case errc::command_not_decodable: return "the bytes are no command of this state machine";
        case errc::command_refused: return "the state machine does not admit this command";
        case errc::not_running: return "the node is not running";
        case errc::cancelled: return "cancelled";
        case errc::leadership_lost: return "the leader changed before this was done";
        case errc::transfer_failed:
            return "the target did not take over in time, or is too far behind";
        case errc::unknown_node: return "that node is not a voter of the configuration";
        case errc::node_not_found: return "nobody answers as that node at its address";
        case errc::leader_not_ready:
            return "the leader is new and changes no membership yet; try again in a moment";
        case errc::membership_changed:
            return "the membership is not the one that the change was made from";
        case errc::change_in_progress:
            return "another change of the membership is not finished; wait for its end";
        case errc::catch_up_failed:
            return "a new voter did not catch up; the voters are those of before";
        case errc::already_running: return "the node was started before";
        case errc::outcome_unknown:
            return "the outcome is not known: it may or may not take effect";
        case errc::store_locked: return "another process holds the data directory";
        case errc::store_not_found: return "there is no store to open";
        case errc::store_corrupt: return "synced data is damaged";
        case errc::store_foreign: return "the store belongs to another node or cluster";
        case errc::store_version:
            return "the store has a format version that this program does not know";
        case errc::store_io: return "a file operation failed";
        case errc::store_full: return "no space left for the store";
        case errc::store_shortage:
            return "no file descriptor or memory left for a file operation; try again";
        case errc::address_in_use: return "the listening address is taken";
        case errc::address_invalid: return "the address is not valid";
        case errc::frame_corrupt: return "the bytes received are no frame of this protocol";
        case errc::frame_too_large: return "a received length exceeds the bound";
        case errc::wrong_cluster: return "the peer belongs to another cluster";
        case errc::wrong_identity: return "the peer is not the node that was expected";
        case errc::wrong_policies:
            return "the peer or the data directory has another term policy or codec";
        case errc::wrong_version: return "the peer shares no protocol version with this node";
        case errc::wrong_quorum: return "the peer cannot decode this cluster's quorum system";
        case errc::wrong_group: return "the frame is for another group";
        case errc::option_invalid: return "an option is out of its bounds";
        case errc::configuration_invalid: return "the configuration is not valid";
        case errc::machine_failed: return "the state machine threw an exception";
        case errc::no_configuration:
            return "this node has heard of no configuration yet; try again in a moment";
        case errc::certificate_invalid: return "a certificate or its key cannot be used";
        case errc::level_too_low:
            return "the cluster may not use this kind of command yet; raise its level";
        case errc::log_cut:
            return "the log does not go back to there; begin with the state, and its position";
        case errc::no_lease:
            return "no lease says so: the quorum system holds none, or the others are too slow";
        case errc::request_invalid: return "the request is malformed";
        case errc::request_too_large: return "the request exceeds a size limit";
        case errc::not_authenticated: return "the request has no valid credentials";
        case errc::access_denied: return "the caller may not make this request";
        case errc::timed_out: return "the deadline has passed";
        case errc::host_full:
            return "a host of this group is full: move or destroy groups, free disk space, or "
                   "raise live_bytes_max";
        case errc::session_busy:
            return "another write of this session is under way; take one more session, or wait";
        case errc::position_unknown: return "no leader has the entry that this read waits for";
        case errc::log_conflict:
            return "a committed entry was contradicted; this node's data is not to be trusted";
    }
    return "unknown quorate error";
}

/// How a write ended, for code that must tell "try again" from "look first".
enum class outcome : std::uint8_t {
    applied,   ///< committed and applied; the result is valid
    rejected,  ///< certainly not appended, neither now nor later
    unknown,   ///< appended or sent: it takes effect once, or never
};

/// The category of errc. Thread-safe; valid as long as the program runs. std::error_code compares
/// categories by their address, so every error has this one, and shared libraries share it even
/// with -fvisibility=hidden.
BOOST_SYMBOL_VISIBLE inline boost::system::error_category const& error_category() {
    // The only class with a vtable in quorate: Boost.System asks for one, and only messages and
    // comparisons of conditions go through it.
    class category final : public boost::system::error_category {
    public:
        // By its id it is one category, even if two shared objects hold a copy of it.
        category() : boost::system::error_category{0x5FA1'7C0E'9B42'D36E} {}
        char const* name() const noexcept override { return "quorate"; }
        std::string message(int value) const override {
            return to_string(static_cast<errc>(value));
        }
        /// What Boost.System has a name for: `ec == boost::system::errc::operation_canceled` holds
        /// for `cancelled` as it does for what Asio gives.
        boost::system::error_condition default_error_condition(int value) const noexcept override {
            namespace generic = boost::system::errc;
            switch (static_cast<errc>(value)) {
                case errc::cancelled: return make_error_condition(generic::operation_canceled);
                case errc::timed_out: return make_error_condition(generic::timed_out);
                case errc::address_in_use: return make_error_condition(generic::address_in_use);
                case errc::store_full: return make_error_condition(generic::no_space_on_device);
                default: return {value, *this};
            }
        }
    };
    static category const only;
    return only;
}

inline error_code make_error_code(errc e) { return {static_cast<int>(e), error_category()}; }

/// The line that names what went wrong this time and what to do, if the error has one; otherwise
/// `ec.message()`. `ec.what()` and the exceptions of tokens that throw include that line, too. A
/// conversion to std::error_code drops it. Thread-safe.
inline std::string message_of(error_code const& ec) {
    // See driver/waiters/told_error.hpp.
    std::string_view const quoted = ec.location().file_name();
    if (ec.category() != error_category() || quoted.size() < 2 || quoted.front() != '"')
        return ec.message();
    return std::string{quoted.substr(1, quoted.size() - 2)};
}

/// Says how a write ended, by its error_code. A write that ended with anything but success and
/// `outcome_unknown` was certainly not appended (rule: three-outcomes).
inline outcome outcome_of(error_code const& ec) {
    if (!ec) return outcome::applied;
    return ec == errc::outcome_unknown ? outcome::unknown : outcome::rejected;
}

}  // namespace quorate::inline v1

#endif
