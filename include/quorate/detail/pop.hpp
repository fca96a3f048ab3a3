// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Restores what push.hpp has hidden.

#pragma pop_macro("I")
#pragma pop_macro("Status")
#pragma pop_macro("check")
#pragma pop_macro("emit")
#pragma pop_macro("max")
#pragma pop_macro("min")
#pragma pop_macro("require")
#pragma pop_macro("slots")
#pragma pop_macro("verify")

#if defined(_MSC_VER) && defined(__clang__)
#pragma clang diagnostic pop
#elif defined(_MSC_VER)
#pragma warning(pop)
#endif
