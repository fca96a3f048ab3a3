# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# `cpack`, run in the build directory, writes a Debian package of each component that is installed:
# libquorate-dev, and with QUORATE_BUILD_TOOLS also quorate-tools.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME libquorate-dev)
set(CPACK_PACKAGE_CONTACT "The quorate authors <authors@quorate.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "")  # the first line of each description is its summary
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL library)
if(QUORATE_BUILD_TOOLS)
    list(APPEND CPACK_COMPONENTS_ALL tools)
endif()
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)

set(CPACK_DEBIAN_LIBRARY_PACKAGE_NAME libquorate-dev)
set(CPACK_DEBIAN_LIBRARY_DESCRIPTION "header-only C++20 Raft library
quorate keeps the state of a program on several machines, so that it
survives the loss of some. It is made of parts that are exchanged at compile
time: quorum systems, log stores, transports, clocks.
.
This package has the headers, and files for CMake and pkg-config.")
set(CPACK_DEBIAN_LIBRARY_PACKAGE_ARCHITECTURE all)
set(CPACK_DEBIAN_LIBRARY_PACKAGE_SECTION libdevel)
# Debian 12 has this Boost beside its default one. Later releases have a newer default.
set(CPACK_DEBIAN_LIBRARY_PACKAGE_DEPENDS "libboost1.81-dev | libboost-dev (>= 1.81)")
# For transports/tls.hpp and log_stores/rocksdb.hpp, and to operate a cluster.
set(CPACK_DEBIAN_LIBRARY_PACKAGE_SUGGESTS "libssl-dev, librocksdb-dev, quorate-tools")

set(CPACK_DEBIAN_TOOLS_PACKAGE_NAME quorate-tools)
set(CPACK_DEBIAN_TOOLS_DESCRIPTION "tools for programs that use the Raft library quorate
quoratectl operates a running cluster, quorate_inspect shows what a data
directory or a backup holds, quorum_lab compares quorum systems, and
quorate_witness is a tie-breaker that stores no data.")
set(CPACK_DEBIAN_TOOLS_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_TOOLS_PACKAGE_SHLIBDEPS ON)
set(CPACK_STRIP_FILES ON)

set(CPACK_PRE_BUILD_SCRIPTS "${CMAKE_CURRENT_LIST_DIR}/documents.cmake")
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
include(CPack)
