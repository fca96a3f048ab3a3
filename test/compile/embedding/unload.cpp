// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A module stays loaded while a detached thread of ours runs its code, and only then.
extern "C" void wait_for_name_server();

#ifdef IS_MODULE
#include <boost/asio/io_context.hpp>
#include <quorate/node/detail/context_thread.hpp>
#include <quorate/transports/detail/name_lookup.hpp>
#include <string>

extern "C" void module_idle() { quorate::service::context_thread const joined; }

extern "C" void module_look_up() {
    boost::asio::io_context context;
    struct ignore {
        void operator()(quorate::transports::endpoints const&, std::string const&) const {}
    };
    quorate::transports::name_lookup<boost::asio::io_context::executor_type, ignore> names;
    names.start(context.get_executor(), {{"peer.test", 1}}, {});
    wait_for_name_server();
}

extern "C" void module_leave_work() {
    quorate::service::context_thread const detached;
    static_cast<void>(new auto(detached.share_context()));
}
#else
#include <dlfcn.h>
#include <netdb.h>
#include <unistd.h>
#include <atomic>
#include <string_view>

std::atomic<bool> is_asked = false;

/// A name server that never answers.
extern "C" int getaddrinfo(char const*, char const*, addrinfo const*, addrinfo**) {
    is_asked = true;
    is_asked.notify_all();
    for (;;) pause();
}
extern "C" void wait_for_name_server() { is_asked.wait(false); }

int main(int argc, char** argv) {
    void* const module = argc == 3 ? dlopen(argv[1], RTLD_NOW) : nullptr;
    if (module == nullptr) return 2;
    reinterpret_cast<void (*)()>(dlsym(module, argv[2]))();
    dlclose(module);
    bool const is_loaded = dlopen(argv[1], RTLD_NOW | RTLD_NOLOAD) != nullptr;
    return is_loaded == (std::string_view{argv[2]} != "module_idle") ? 0 : 1;
}
#endif
