// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HPP
#define QUORATE_HPP

// Visual C++ keeps __cplusplus at 199711 unless it gets /Zc:__cplusplus.
#if __cplusplus < 202002L && (!defined(_MSVC_LANG) || _MSVC_LANG < 202002L)
#error "quorate needs C++20: compile with -std=c++20, or /std:c++20"
#endif
#include <boost/version.hpp>
#if BOOST_VERSION < 108100
#error "quorate needs Boost 1.81 or newer; on Debian 12: apt-get install libboost1.81-dev"
#endif

/// Everything a user of a node needs; inside the library nothing includes this. Where the engine is
/// compiled in another file (doc/vendoring.md), that is a node of the default policies. Then
/// quorum systems and observers are included one by one.
#include <quorate/codec.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/version.hpp>
#ifndef QUORATE_SEPARATE_COMPILATION
#include <quorate/clocks/boottime.hpp>
#include <quorate/observers/log.hpp>
#include <quorate/observers/none.hpp>
#include <quorate/quorums/any_of.hpp>
#include <quorate/quorums/dual.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/hierarchical.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/quorums/weighted.hpp>
#endif

#endif
