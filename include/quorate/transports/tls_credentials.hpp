// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_TLS_CREDENTIALS_HPP
#define QUORATE_TRANSPORTS_TLS_CREDENTIALS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <openssl/ssl.h>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <initializer_list>
#include <mutex>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/tls_certificate.hpp>
#include <quorate/transports/detail/tls_context.hpp>
#include <quorate/transports/detail/tls_pem.hpp>
#include <quorate/transports/detail/tls_renewal.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <system_error>
#include <utility>

namespace quorate::inline v1::transports {

/// What was read from these files.
struct tls_identity {
    tls_context context;              ///< shared: it may be used as long as anybody has it
    std::string text;                 ///< names the certificate, for reports
    std::chrono::sys_seconds begins;  ///< when the certificate becomes valid
    /// When it ceases to be, or one that leads from it to its authority.
    std::chrono::sys_seconds expires;
    std::uint64_t version = 0;  ///< how often another certificate or other authorities counted
    /// Names a newer certificate, which takes the place of this one when it becomes valid, and says
    /// when that is. Empty if none waits.
    std::string next{};
};

namespace tls_detail {

/// The time now, as certificates have it.
inline std::chrono::sys_seconds now() {
    return std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
}

/// Makes an identity of a context that has its certificate and its authorities, or says why others
/// will refuse it.
inline failure complete(tls_files const& f, tls_identity& own) {
    if (auto bad = set_rules(f, *own.context)) return bad;
    auto const& certificate = *SSL_CTX_get0_certificate(own.context.get());
    validity valid{certificate};
    auto const why = try_handshake(*own.context, f.mutual, valid);
    own.text = describe(certificate);
    if (!f.mutual && valid.expires < validity{certificate}.expires)
        own.text += " with a chain that is valid until " + to_date(valid.expires);
    own.begins = valid.begins;
    own.expires = valid.expires;
    if (why.empty()) return {};
    auto const who = f.mutual ? "; use a valid certificate that is signed by an authority in "
                              : "; clients would reject this certificate, so replace it";
    return bad_tls_file("certificate", f.certificate,
                        codecs::concat({own.text, ": ", why, who, f.mutual ? f.authorities : ""}));
}

inline bool is_of_node(tls_identity const& own, node_id id) {
    return names_node(*SSL_CTX_get0_certificate(own.context.get()), {id, {}});
}

/// The same files by absolute paths. Symbolic links stay unresolved, since a renewal may switch
/// them.
inline tls_files with_absolute_paths(tls_files f) {
    for (auto* file : {&f.certificate, &f.key, &f.authorities}) {
        if (file->empty()) continue;
        std::error_code ec;
        auto const path = std::filesystem::absolute(codecs::to_path(*file), ec);
        if (!ec) *file = codecs::from_path(path);
    }
    return f;
}

inline failure begin_context(tls_identity& own) {
    ERR_clear_error();
    own.context.reset(SSL_CTX_new(TLS_method()));
    return own.context ? failure{} : openssl_failure();
}

inline failure read_identity(tls_files const& f, tls_identity& into) {
    if (auto bad = begin_context(into)) return bad;
    if (auto bad = read_files(f, *into.context)) return bad;
    return complete(f, into);
}

/// Makes an identity of the certificate of `old` and the authorities of `fresh`. Fails if these do
/// not let it pass.
inline failure keep_certificate(tls_files const& f, tls_identity const& old,
                                tls_identity const& fresh, tls_identity& into) {
    if (auto bad = begin_context(into)) return bad;
    STACK_OF(X509)* behind = nullptr;
    SSL_CTX_get0_chain_certs(old.context.get(), &behind);
    SSL_CTX_set1_cert_store(into.context.get(), SSL_CTX_get_cert_store(fresh.context.get()));
    if (SSL_CTX_use_cert_and_key(into.context.get(), SSL_CTX_get0_certificate(old.context.get()),
                                 SSL_CTX_get0_privatekey(old.context.get()), behind, 1) != 1)
        return openssl_failure();
    return complete(f, into);
}

}  // namespace tls_detail

/// The certificate, key and authorities of one side of TLS connections. They can be replaced while
/// connections are open (Z110):
///
///     quorate::transports::tls_credentials credentials{{"node.crt", "node.key", "trusted.crt"}};
///     if (auto bad = credentials.load()) ...  // bad.text names the file, and what to do
///     ...
///     credentials.load();                     // the files are new ones: from now on they count
///
/// A copy shares all with the original, so a program keeps one and gives another to its node. May
/// be used from any thread.
///
/// For a stream of Asio, take `boost::asio::ssl::context{credentials.now().context.release()}` for
/// each new connection. It must have no verify or password callback of Asio's: the context is
/// shared, and they end with the first owner. Set them on the stream.
class tls_credentials {
public:
    tls_credentials() = default;
    explicit tls_credentials(tls_files files) : shared_{new state{std::move(files)}} {}

    /// False for a default-constructed one, which has no files.
    explicit operator bool() const { return static_cast<bool>(shared_); }

    /// Reads the files, and blocks for that. If they cannot be used, what was loaded before stays,
    /// and the failure (certificate_invalid) names the file and says what is wrong with it.
    ///
    /// The first load that succeeds fixes relative paths to the working directory of that moment.
    /// Every load follows symbolic links again.
    ///
    /// A certificate that is not valid yet, as the clock of its authority may be ahead, waits while
    /// there is a valid one, and takes its place in time. The authorities count at once.
    ///
    /// If there is no valid one, an expired or an early certificate is taken as it is. After a
    /// night in which all have expired, servers must start that are started again: then they say
    /// what they need, and go on when they get it. judge_expiry() says so, and so does whoever
    /// checks the certificate.
    failure load() { return load_for({}); }

    /// Like `load`, but also fails if the certificate in use names this node, as `names_node`
    /// decides, and the new one does not. Its peers would refuse each new connection.
    failure load_for(node_id self) {
        return load_unless([self](tls_identity const& in_use, tls_identity const& fresh) {
            if (!self || !tls_detail::is_of_node(in_use, self) ||
                tls_detail::is_of_node(fresh, self))
                return std::string{};
            return codecs::concat(
                {" does not name this node; use one with URI:quorate://any/", self.value});
        });
    }

    /// Like `load`, but also fails if the new certificate would lock out the clients of the one in
    /// use: it drops one of the `hosts` that they dial, or all of its names, or its intermediate
    /// certificate.
    failure load_for_clients(std::span<std::string const> hosts) {
        return load_unless([hosts](tls_identity const& in_use, tls_identity const& fresh) {
            return tls_detail::why_clients_refuse(*in_use.context, *fresh.context, hosts);
        });
    }

    /// The files that `load` reads. Waits for a load in progress.
    tls_files files() const {
        if (!shared_) return {};
        std::lock_guard const lock{shared_->loading};
        return shared_->files;
    }

    /// What counts now; without a context if nothing was loaded.
    tls_identity now() const {
        if (!shared_) return {};
        std::lock_guard const lock{shared_->guard};
        shared_->take_next(tls_detail::now());
        auto const& l = shared_->loaded;
        if (l.context) SSL_CTX_up_ref(l.context.get());
        return {tls_context{l.context.get()}, l.text, l.begins, l.expires, l.version, l.next};
    }
    /// Likewise, its version alone: 0 if nothing was loaded.
    std::uint64_t version() const {
        if (!shared_) return 0;
        std::lock_guard const lock{shared_->guard};
        shared_->take_next(tls_detail::now());
        return shared_->loaded.version;
    }

private:
    /// `why_refused(in_use, fresh)` ends a sentence about `fresh`; it is empty if that will do.
    template <class WhyRefused>
    failure load_unless(WhyRefused why_refused) {
        if (!shared_)
            return {
                errc::certificate_invalid,
                "TLS: no files were given; construct tls_credentials with a certificate and a key"};
        auto& s = *shared_;
        // Otherwise a load that read the old files could end after one that read the new ones.
        std::lock_guard const one_at_a_time{s.loading};
        tls_identity fresh;
        if (auto bad = tls_detail::read_identity(s.files, fresh)) return bad;
        s.files = tls_detail::with_absolute_paths(s.files);
        std::lock_guard const lock{s.guard};
        auto const now = tls_detail::now();
        s.take_next(now);
        if (fresh.expires <= now && now < s.loaded.expires)
            return bad_tls_file("certificate", s.files.certificate,
                                fresh.text + ": certificate has expired; renew it");
        if (auto const why = s.loaded.context ? why_refused(s.loaded, fresh) : ""; !why.empty())
            return bad_tls_file("certificate", s.files.certificate, fresh.text + why);
        tls_identity kept;
        bool const must_wait = now < fresh.begins && s.loaded.begins <= now &&
                               now < s.loaded.expires &&
                               !tls_detail::keep_certificate(s.files, s.loaded, fresh, kept);
        if (must_wait) {
            kept.next = codecs::concat({fresh.text, ", valid from ", to_moment(fresh.begins)});
            s.next = std::exchange(fresh, std::move(kept));
        } else {
            s.next = {};
        }
        s.use(std::move(fresh));
        return {};
    }

    struct state : boost::intrusive_ref_counter<state> {
        explicit state(tls_files f) : files{std::move(f)} {}

        tls_files files;
        std::mutex loading;  ///< protects `files`, and is held while they are read
        std::mutex guard;    ///< protects what follows
        tls_identity loaded;
        tls_identity next;  ///< waits until it is valid; without a context if none does

        void use(tls_identity fresh) {
            fresh.version = loaded.version + 1;
            loaded = std::move(fresh);
        }
        void take_next(std::chrono::sys_seconds now) {
            if (next.context && next.begins <= now) use(std::exchange(next, {}));
        }
    };

    boost::intrusive_ptr<state> shared_;
};

}  // namespace quorate::inline v1::transports

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
