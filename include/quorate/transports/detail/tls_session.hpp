// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_SESSION_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_SESSION_HPP

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <algorithm>
#include <boost/throw_exception.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/detail/tls_server_name.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// One side of a TLS connection, without a socket: what came from the other side goes in, and what
/// must be sent to it comes out. Between nodes, both sides must have a certificate. The dialler
/// knows which node it wants, and ends the handshake with any other one; the listener hears later
/// who it is (rule: certificates-name-nodes).
///
/// (The stream of Boost.Asio sends and receives one record of 16 KiB at a time. Here as many
/// records travel at once as there are.)
class tls_session {
public:
    /// The listener's side, or with `expected` the dialler's.
    tls_session(tls_identity const& own, tls_names names, peer_claim const& expected = {})
        : own_{own.text}, names_{names}, expected_{expected}, ssl_{SSL_new(own.context.get())} {
        auto* const wire = BIO_new(wire_method());
        if (!ssl_ || !wire) boost::throw_exception(std::bad_alloc{});
        BIO_set_data(wire, this);
        BIO_set_init(wire, 1);
        SSL_set_bio(ssl_.get(), wire, wire);  // owns it
        SSL_set_app_data(ssl_.get(), this);
        auto const of_nodes = SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;
        SSL_set_verify(ssl_.get(), names ? of_nodes : SSL_get_verify_mode(ssl_.get()), &verify);
        if (expected.node) SSL_set_connect_state(ssl_.get());
        else SSL_set_accept_state(ssl_.get());
    }
    /// The side of a server whose clients are no nodes. See tls_files::mutual.
    explicit tls_session(tls_identity const& own) : tls_session{own, nullptr} {}
    /// The side of a client that is no node. The server's certificate must name `host`, which is a
    /// name or an IP address.
    tls_session(tls_identity const& own, std::string host) : tls_session{own} {
        side_ = "client";
        SSL_set_connect_state(ssl_.get());
        SSL_set_verify(ssl_.get(), SSL_VERIFY_PEER, &verify);
        SSL_set_hostflags(ssl_.get(), X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
        is_over_ = !expect_server_name(*ssl_, std::move(host));
        if (is_over_)
            why_ = {errc::certificate_invalid,
                    "this host name is not valid for TLS; use a DNS name or an IP address"};
    }
    tls_session(tls_session const&) = delete;
    tls_session& operator=(tls_session const&) = delete;

    /// These bytes came. They must stay where they are until `read` gives nothing.
    void receive(bytes_view bytes) {
        in_ = bytes;
        has_heard_ = has_heard_ || !bytes.empty();
    }
    /// Whether `read` may give something before more comes.
    bool has_more() const { return !in_.empty() || SSL_pending(ssl_.get()) > 0; }
    /// Whether anything came from the other side.
    bool has_heard() const { return has_heard_; }

    /// Goes on with the handshake. True once it is over, and the other side has a good certificate,
    /// as far as this side can tell: the listener's opinion of our own one comes later.
    bool shake_hands() {
        if (is_over_) return false;
        ERR_clear_error();
        return check(SSL_do_handshake(ssl_.get())) > 0;
    }

    /// Decrypts what came, as much as there is room for, and gives the number of bytes. 0: more
    /// must come, or the connection is over.
    std::size_t read(std::span<std::byte> room) {
        std::size_t all = 0;
        while (all < room.size() && has_more() && !is_over_) {
            std::size_t size = 0;
            ERR_clear_error();
            if (check(SSL_read_ex(ssl_.get(), room.data() + all, room.size() - all, &size)) <= 0)
                break;
            all += size;
        }
        return all;
    }

    /// Whether the handshake is over.
    bool is_open() const { return SSL_is_init_finished(ssl_.get()) == 1; }

    /// Encrypts these bytes for the other side, in records of their own.
    void seal(bytes_view bytes) {
        std::size_t written = 0;
        sealed_ += (bytes.size() + record_max - 1) / record_max;
        if (records_per_key < sealed_) renew_key();
        ERR_clear_error();
        check(SSL_write_ex(ssl_.get(), bytes.data(), bytes.size(), &written));
    }
    /// Likewise, but small parts share a record, since each costs 22 bytes and a call. The last one
    /// waits for `finish_record`. Precondition: the handshake is over.
    void write(bytes_view bytes) {
        while (!bytes.empty()) {
            bool const is_whole = gathered_.empty() && record_max <= bytes.size();
            auto const part = bytes.first(std::min(bytes.size(), record_max - gathered_.size()));
            if (is_whole) seal(part);
            else gathered_.insert(gathered_.end(), part.begin(), part.end());
            if (gathered_.size() == record_max) finish_record();
            bytes = bytes.subspan(part.size());
        }
    }
    void finish_record() {
        if (!gathered_.empty()) seal(gathered_);
        gathered_.clear();
    }

    /// What is written from now on has a new key. `seal` does it in time.
    void renew_key() {
        SSL_key_update(ssl_.get(), SSL_KEY_UPDATE_NOT_REQUESTED);  // TLS 1.2 has none
        ERR_clear_error();
        sealed_ = 0;
    }
    /// Tells the other side that nothing more comes from this one, also if that side has said so
    /// already (RFC 8446, 6.1). What it still says can be read.
    void end() {
        if (!may_write()) return;
        SSL_shutdown(ssl_.get());
        ERR_clear_error();
    }

    /// What must be sent. The caller takes it away, and may bring the memory back.
    std::vector<std::byte>& output() { return out_; }

    /// Nothing more can be read: the connection was closed, refused by either side, or is broken.
    bool is_over() const { return is_over_; }
    /// The other side still takes what is written. It may have closed only its own direction.
    bool may_write() const {
        return !is_broken_ && (SSL_get_shutdown(ssl_.get()) & SSL_SENT_SHUTDOWN) == 0;
    }
    /// Why, if that is worth telling. It does not name the other side.
    failure const& why() const { return why_; }

    /// May the other side be that node of that cluster? Precondition: the handshake is over.
    failure vouch(peer_claim const& claim) const {
        auto const* const theirs = SSL_get0_peer_certificate(ssl_.get());
        return theirs && names_(*theirs, claim) ? failure{} : misnames(theirs, claim);
    }
    /// See `client_names_of`. Empty unless the other side has shown a certificate that passed.
    std::vector<std::string> peer_names() const {
        auto const* const theirs = SSL_get0_peer_certificate(ssl_.get());
        if (!theirs || SSL_get_verify_result(ssl_.get()) != X509_V_OK) return {};
        return client_names_of(*theirs);
    }
    /// Would its certificate still pass with these credentials? Whoever must show one, and has not
    /// yet, does not pass. When it expires does not count: it was good when the connection began,
    /// and all certificates of a cluster may expire together (Z114).
    failure recheck(tls_identity const& now) const {
        if (SSL_get_verify_mode(ssl_.get()) == SSL_VERIFY_NONE) return {};
        auto* const theirs = SSL_get0_peer_certificate(ssl_.get());
        std::unique_ptr<X509_STORE_CTX, openssl_free<&X509_STORE_CTX_free>> const walk{
            X509_STORE_CTX_new()};
        if (!walk || X509_STORE_CTX_init(walk.get(), SSL_CTX_get_cert_store(now.context.get()),
                                         theirs, SSL_get_peer_cert_chain(ssl_.get())) != 1)
            return refuses(theirs, X509_V_ERR_OUT_OF_MEM);
        X509_STORE_CTX_set_flags(walk.get(), X509_V_FLAG_NO_CHECK_TIME);
        X509_verify_cert(walk.get());
        auto const error = X509_STORE_CTX_get_error(walk.get());
        return error == X509_V_OK ? failure{} : refuses(theirs, error);
    }

private:
    /// The most that one record holds.
    static constexpr std::size_t record_max = SSL3_RT_MAX_PLAIN_LENGTH;
    /// A key is good for so many (RFC 8446, 5.5). OpenSSL leaves it to its caller to renew it.
    static constexpr std::uint64_t records_per_key = 1U << 24U;

    static failure refuses(X509 const* theirs, int error) {
        return {errc::certificate_invalid,
                codecs::concat(
                    {"its certificate ", theirs ? describe(*theirs) : "",
                     " was rejected: ", X509_verify_cert_error_string(error),
                     "; replace it, or correct the address or the trusted authorities here"})};
    }

    static failure misnames(X509 const* theirs, peer_claim const& claim) {
        return {errc::certificate_invalid,
                codecs::concat({"its certificate ",
                                theirs ? describe(*theirs) : "is missing, so it", " does not name ",
                                to_text(claim), "; check its subject alternative names"})};
    }

    /// Looks at what a call to OpenSSL gave, and notes why the connection ended if it did.
    int check(int result) {
        if (result > 0) return result;
        auto const error = SSL_get_error(ssl_.get(), result);
        if (error == SSL_ERROR_WANT_READ) return result;
        is_over_ = true;
        is_broken_ = error != SSL_ERROR_ZERO_RETURN;
        // Errors from this number on are alerts of the other side.
        auto const alert = ERR_GET_REASON(ERR_peek_error()) - SSL_AD_REASON_OFFSET;
        auto const text = openssl_error();
        if (error != SSL_ERROR_SSL || why_) return result;
        why_ = {
            errc::certificate_invalid,
            alert >= 0
                ? codecs::concat({"the peer rejected this ", side_, ", whose certificate is ", own_,
                                  ": ", SSL_alert_desc_string_long(alert), "; see the peer's log"})
                : codecs::concat({"TLS failed: ", text, "; check the TLS settings of both sides"})};
        return result;
    }

    /// OpenSSL calls this for each certificate on the way from an authority to that of the other
    /// side, and for each error in it.
    static int verify(int is_good, X509_STORE_CTX* walk) {
        auto* const ssl = static_cast<SSL*>(
            X509_STORE_CTX_get_ex_data(walk, SSL_get_ex_data_X509_STORE_CTX_idx()));
        auto& self = *static_cast<tls_session*>(SSL_get_app_data(ssl));
        auto const* const theirs = X509_STORE_CTX_get0_cert(walk);
        is_good = verify_server_name(is_good, walk);
        if (is_good == 0) {
            self.why_ = refuses(theirs, X509_STORE_CTX_get_error(walk));
        } else if (self.expected_.node && X509_STORE_CTX_get_error_depth(walk) == 0 &&
                   !self.names_(*theirs, self.expected_)) {
            self.why_ = misnames(theirs, self.expected_);
            X509_STORE_CTX_set_error(walk, X509_V_ERR_HOSTNAME_MISMATCH);  // the other side hears
            return 0;
        }
        return is_good;
    }

    // ---- what OpenSSL reads from and writes to

    static BIO_METHOD const* wire_method() {
        // Never freed: a node that is a static object may end after any other one.
        static BIO_METHOD const* const only = [] {
            auto* const m = BIO_meth_new(BIO_TYPE_SOURCE_SINK, "quorate");
            if (!m) boost::throw_exception(std::bad_alloc{});
            BIO_meth_set_read_ex(m, [](BIO* b, char* into, std::size_t room, std::size_t* size) {
                auto& in = static_cast<tls_session*>(BIO_get_data(b))->in_;
                BIO_clear_retry_flags(b);
                if (in.empty()) return BIO_set_retry_read(b), 0;
                *size = std::min(room, in.size());
                std::memcpy(into, in.data(), *size);
                in = in.subspan(*size);
                return 1;
            });
            BIO_meth_set_write_ex(
                m, [](BIO* b, char const* from, std::size_t size, std::size_t* written) {
                    auto const* const bytes = reinterpret_cast<std::byte const*>(from);
                    auto& out = static_cast<tls_session*>(BIO_get_data(b))->out_;
                    out.insert(out.end(), bytes, bytes + size);
                    *written = size;
                    return 1;
                });
            BIO_meth_set_ctrl(
                m, [](BIO*, int what, long, void*) { return what == BIO_CTRL_FLUSH ? 1L : 0L; });
            return m;
        }();
        return only;
    }

    std::string own_;  ///< names this side's certificate
    char const* side_ = "node";
    tls_names names_;
    peer_claim expected_;
    bytes_view in_;
    std::vector<std::byte> out_;
    std::vector<std::byte> gathered_;  ///< of a record that is not full
    std::unique_ptr<SSL, openssl_free<&SSL_free>> ssl_;
    failure why_;
    std::uint64_t sealed_ = 0;  ///< records of this key
    bool is_over_ = false;
    bool is_broken_ = false;
    bool has_heard_ = false;
};

}  // namespace quorate::inline v1::transports

#endif
