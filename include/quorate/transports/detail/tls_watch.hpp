// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_WATCH_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_WATCH_HPP

#include <algorithm>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <quorate/transports/tls_options.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::transports {

/// What an endpoint says of its certificate at this time. One that is renewed by a program has a
/// new one long before its last quarter, or its last month if that is less: so then somebody must
/// hear that nothing renews it (Z112). Likewise of one that is not valid yet: if that is not soon,
/// a clock is wrong, or the date in the certificate.
inline certificate_status judge_expiry(tls_identity const& own, std::chrono::sys_seconds now) {
    using namespace std::chrono;
    certificate_status s;
    bool const is_early = now < own.begins;
    s.expires = own.expires.time_since_epoch().count();
    s.is_expired = is_early || own.expires <= now;
    auto const notice = std::min<seconds>((own.expires - own.begins) / 4, days{30});
    if (is_early)
        s.warning = codecs::concat({"this node's certificate ", own.text, " is not valid before ",
                                    to_moment(own.begins),
                                    ", so new TLS connections fail until then; check the clock"});
    else if (s.is_expired)
        s.warning =
            codecs::concat({"this node's certificate ", own.text,
                            " has expired, so new TLS connections fail; renew and reload it"});
    else if (!own.next.empty())
        s.warning = "a new certificate will be used once it becomes valid: " + own.next;
    else if (own.expires - notice <= now)
        s.warning = codecs::concat(
            {"this node's certificate ", own.text,
             " expires soon; renew and reload it, or new TLS connections will fail"});
    return s;
}

/// Looks once a second whether the credentials of an endpoint are new ones, or expire
/// (rule: certificates-name-nodes). `Owner` is the state of the endpoint.
template <class Owner>
class tls_watch {
public:
    explicit tls_watch(Owner& owner) : owner_{owner}, timer_{owner.executor()} {}

    void begin() {
        auto const& o = owner_.options();
        if (o.mode != tls_mode::plain) look_after({});
        version_ = o.credentials.version();
    }
    void close() {
        is_closed_ = true;  // the handler of a timer that has ended cannot be cancelled
        timer_.cancel();
    }

private:
    void look_after(std::chrono::steady_clock::duration pause) {
        timer_.expires_after(pause);
        timer_.async_wait([this, owner = boost::intrusive_ptr<Owner>{&owner_}](
                              boost::system::error_code const& ec) {
            if (!ec && !is_closed_) look();
        });
    }
    void look() {
        look_after(std::chrono::seconds{1});
        auto const own = owner_.options().credentials.now();
        auto status = judge_expiry(own, tls_detail::now());
        if (status != told_) owner_.tell(status);
        told_ = std::move(status);
        if (std::exchange(version_, own.version) != own.version) owner_.recheck();
    }

    Owner& owner_;
    typename Owner::timer_type timer_;
    std::uint64_t version_ = 0;  ///< of the credentials by which all connections were judged
    certificate_status told_;
    bool is_closed_ = false;
};

}  // namespace quorate::inline v1::transports

#endif
