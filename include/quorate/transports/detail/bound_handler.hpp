// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_BOUND_HANDLER_HPP
#define QUORATE_TRANSPORTS_DETAIL_BOUND_HANDLER_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <utility>

namespace quorate::inline v1::transports {

/// A handler whose type tells what it is given, and not what it does. Asio compiles some forty
/// functions for each type of handler, so all connections share these.
template <class... Given>
class bound_handler {
public:
    /// `f(Self&, Given...)` is called once. It must have no state. `self` lives until then, or
    /// until the handler is destroyed uncalled.
    template <class Self, class F>
    bound_handler(boost::intrusive_ptr<Self> self, F)
        : self_{self.detach()}, end_{[](void* of, Given const*... given) {
              boost::intrusive_ptr<Self> const owned{static_cast<Self*>(of), false};
              if ((given && ...)) F{}(*owned, *given...);
          }} {}
    bound_handler(bound_handler&& other) noexcept
        : self_{std::exchange(other.self_, nullptr)}, end_{other.end_} {}
    bound_handler& operator=(bound_handler&&) = delete;
    ~bound_handler() {
        if (self_) end_(self_, static_cast<Given const*>(nullptr)...);
    }

    void operator()(Given const&... given) { end_(std::exchange(self_, nullptr), &given...); }

private:
    void* self_;
    void (*end_)(void* self, Given const*...);
};

}  // namespace quorate::inline v1::transports

#endif
