# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# shellcheck shell=bash
# Sourced by the scripts here, in the root of the repository.
#   release                          the commit whose programs and commands must keep working
#   released_tree COMMIT DIRECTORY   the files of any commit, out of the history
#   released_build TREE TARGET...    the programs of such a tree, by its own build files, in
#                                    TREE/build/demo/bin
#   need_...                         each ends the script with a message if something is missing

# shellcheck disable=SC2034  # the other scripts read it
release=fb26f50a

missing() {
    echo "$0: $*" >&2
    exit 1
}

need_history() { # COMMIT...: exit code 77 if the clone is too short to have them
    local commit
    [ ! -e .git ] || need_commands git
    for commit; do
        if [ -e .git ] && git cat-file -e "$commit^{commit}" 2>/dev/null; then continue; fi
        if [ ! -e .git ] || ! git rev-parse --quiet --verify HEAD^ >/dev/null; then
            echo "skipped: this copy has no history, so no commit $commit. Use a full clone."
            exit 77
        elif [ "$(git rev-parse --is-shallow-repository)" = true ]; then
            echo "skipped: this clone is shallow and has no commit $commit." \
                "Run git fetch --unshallow."
            exit 77
        fi
        missing "the history has no commit $commit"
    done
}

need_commands() { # COMMAND...
    local name
    for name; do
        command -v "$name" >/dev/null || missing "the command $name is missing"
    done
}

need_files() { # COMMIT PATH...
    local path
    for path in "${@:2}"; do
        git cat-file -e "$1:$path" 2>/dev/null || missing "$1 has no $path"
    done
}

need_texts() { # COMMIT PATH TEXT...: the commit '' is the work tree
    local text
    for text in "${@:3}"; do
        git grep -qF -e "$text" ${1:+"$1"} -- "$2" ||
            missing "$2 of ${1:-today} does not contain: $text"
    done
}

released_tree() {
    [ ! -e "$2/CMakeLists.txt" ] || return 0
    rm -rf "$2" "$2.part"
    mkdir -p "$2.part"
    git archive "$1" | tar -x -C "$2.part"
    mv "$2.part" "$2"
}

# The build type is Release because the demo sets it anyway, and would build everything again.
released_configure() { # TREE [OPTION...]
    cmake -S "$1" -B "$1/build/demo" -G Ninja --no-warn-unused-cli -DCMAKE_BUILD_TYPE=Release \
        "-DCMAKE_CXX_FLAGS_RELEASE=-O1 -Wno-deprecated-declarations" \
        "-DCMAKE_CXX_COMPILER_LAUNCHER=$PWD/test/released/compile" \
        -DQUORATE_BUILD_TESTS=OFF "${@:2}" >/dev/null
}

released_build() {
    [ -e "$1/build/demo/build.ninja" ] || released_configure "$1" || return
    cmake --build "$1/build/demo" --parallel "${QUORATE_JOBS:-$(nproc)}" --target "${@:2}"
}
