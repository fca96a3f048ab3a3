// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Boost.JSON for the programs that use the service layer from its headers alone.
#include <boost/json/src.hpp>
