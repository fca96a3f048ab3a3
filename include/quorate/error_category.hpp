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
        case errc::not_leader: return "this node is not the leader; send the request to the leader";
        case errc::queue_full: return "too many requests are pending; slow down and try again";
        case errc::transfer_in_progress: return "leadership is being transferred; try again";
        case errc::command_too_large: return "the command is too large; send a smaller one";
        case errc::command_not_decodable:
            return "the state machine cannot decode the command; check its type and values";
        case errc::command_refused:
            return "the state machine rejected the command as invalid; check its values";
        case errc::not_running: return "the node is not running; start it, or use another node";
        case errc::cancelled: return "the operation was cancelled";
        case errc::leadership_lost: return "the leader changed during the operation; try again";
        case errc::transfer_failed:
            return "the intended leader lags or did not take over in time; check it and retry";
        case errc::unknown_node: return "the named node is not a voting member; check its ID";
        case errc::node_not_found: return "the node does not answer; is it running and reachable?";
        case errc::leader_not_ready: return "the leader is not ready yet; try again in a moment";
        case errc::membership_changed:
            return "the membership has changed since it was read; read it again and retry";
        case errc::change_in_progress:
            return "another membership change is in progress; wait for it to finish";
        case errc::catch_up_failed:
            return "a new voter did not catch up, so the voters are unchanged; check it and retry";
        case errc::already_running: return "the node was already started, and can start only once";
        case errc::outcome_unknown:
            return "the outcome is not known: it may or may not take effect; check before retrying";
        case errc::store_locked: return "another process is using the data directory; stop it";
        case errc::store_not_found:
            return "the data directory is empty; check its path, or bootstrap or join a cluster";
        case errc::store_corrupt: return "the data on disk is damaged; see doc/repair.md";
        case errc::store_foreign:
            return "the data directory belongs to another node or cluster; check its path";
        case errc::store_version:
            return "the stored data has an unknown format; run the program version that wrote it";
        case errc::store_io: return "a file operation failed; check the disk and the permissions";
        case errc::store_full: return "no space left for the node's data; free disk space";
        case errc::store_shortage:
            return "no file descriptor or memory left for a file operation; try again";
        case errc::address_in_use: return "the listening address is in use; choose another port";
        case errc::address_invalid: return "the address is not a valid, resolvable host:port";
        case errc::frame_corrupt:
            return "received an invalid frame; is another program using this port?";
        case errc::frame_too_large:
            return "received an oversized frame; is another program using this port?";
        case errc::wrong_cluster:
            return "the peer, or the position given for a read, belongs to another cluster; check "
                   "the address, or read without a position";
        case errc::wrong_identity: return "the peer is not the expected node; check its address";
        case errc::wrong_policies:
            return "the peer or the stored data has different command or result types, or a "
                   "different term policy; run a compatible program";
        case errc::wrong_version:
            return "the peer shares no protocol version with this node; see "
                   "doc/upgrading.md#upgrade-paths";
        case errc::wrong_quorum:
            return "the peer cannot decode this cluster's quorum system, or its rule has been "
                   "edited; upgrade the peer, or run the unedited program";
        case errc::wrong_group: return "the group has no replica at this host; check its ID";
        case errc::option_invalid: return "an option has an invalid value";
        case errc::configuration_invalid: return "the members or the quorum system are invalid";
        case errc::machine_failed:
            return "the state machine threw an exception; see the node's log";
        case errc::no_configuration:
            return "this node does not know the cluster's members yet; try again in a moment";
        case errc::certificate_invalid:
            return "a TLS certificate or its key cannot be used; check their files";
        case errc::level_too_low:
            return "this command, or a field that it sets, is not enabled yet; upgrade all "
                   "servers, then raise the level (quoratectl upgrade)";
        case errc::log_cut:
            return "the log lacks that position; read the current state, and continue from there";
        case errc::no_lease:
            return "no leader lease: none is configured, or commits take longer than the lease";
        case errc::request_invalid: return "the request is malformed";
        case errc::request_too_large: return "the request exceeds a size limit; send less";
        case errc::not_authenticated: return "the request has no valid token or certificate";
        case errc::access_denied: return "the caller does not have permission to make this request";
        case errc::timed_out: return "the request timed out; check the servers and the network";
        case errc::host_full:
            return "a host of this group is full: delete data, add disk space or a host, or "
                   "raise the host's limits";
        case errc::quorum_in_reach: return "a commit quorum answers; change the membership instead";
        case errc::no_election_quorum: return "too few voters answer to elect a leader; start more";
        case errc::log_behind:
            return "this node cannot be elected; ask a server with the newest log";
        case errc::voters_pending: return "the cluster still awaits its voters; see its status";
        case errc::session_busy:
            return "another write of this session is in flight; wait, or use another session";
        case errc::position_unknown:
            return "the read's position is not in the leader's log; read without a position";
        case errc::log_conflict:
            return "this node's log conflicts with the leader's, so a node has lost data; keep "
                   "this node's directory and replace the node";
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
/// conversion to std::error_code drops it. A process keeps 1,024 different lines, and as many
/// reasons for command_refused; further errors have only `ec.message()`. Thread-safe.
///
/// Compare a std::error_code with `std::error_code{make_error_code(errc::no_leader)}`.
inline std::string message_of(error_code const& ec) {
    // See driver/detail/waiters/told_error.hpp.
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
