# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# CPack runs this before it packs: Debian wants the licence and the changes under names of its own.
string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)
foreach(component IN LISTS CPACK_COMPONENTS_ALL)
    string(TOUPPER "${component}" upper)
    set(package "${CPACK_DEBIAN_${upper}_PACKAGE_NAME}")
    set(documents "${CPACK_TEMPORARY_INSTALL_DIRECTORY}/${component}/usr/share/doc")
    file(RENAME "${documents}/quorate" "${documents}/${package}")
    set(documents "${documents}/${package}")
    file(READ "${documents}/LICENSE" license)
    file(WRITE "${documents}/copyright" "Copyright 2026 the quorate authors\n\n${license}")
    file(REMOVE "${documents}/LICENSE")

    file(WRITE "${documents}/changelog"
"quorate (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium

  * The history of the sources lists the changes.

 -- ${CPACK_PACKAGE_CONTACT}  ${now}
")
    execute_process(COMMAND gzip -9n "${documents}/changelog" COMMAND_ERROR_IS_FATAL ANY)
endforeach()
