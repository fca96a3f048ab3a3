# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Which Debian packages our scripts need; sourced, not run. `packages_install GROUP...` installs the
# packages of the groups that are missing. If none is, it touches neither apt nor the network. It
# never removes a package: a Boost for which another one would have to go is unpacked below build/.

packages_beside="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/build/packages"

# `python` and the groups below it are optional: without them, their tests are skipped.
packages_of() { # packages_of GROUP...
    case "$1" in
    build) echo g++ cmake ninja-build libboost1.81-dev libssl-dev openssl ;;
    clang) echo clang-16 lld-16 ;; # without them, test/run uses g++ and takes longer
    demo) echo curl ;;
    all) echo clang-16 lld-16 clang-format-16 libclang-rt-16-dev llvm-16 libboost1.81-tools-dev \
        python3 iproute2 curl ;; # for test/run --all
    lint) echo clang-tidy-22 shellcheck python3-pip libsqlite3-dev ;;
    book) echo python3-sphinx python3-myst-parser furo ;; # for doc/build
    python) echo python3 python3-pip python3-redis ;;
    redis) echo redis-tools ;;
    clients) echo libhiredis-dev nodejs node-redis ;;
    go) echo golang-go golang-github-gomodule-redigo-dev ;;
    notes) echo librocksdb-dev libuv1-dev libprotobuf-dev protobuf-compiler ;;
    protoc) echo protobuf-compiler ;;
    sqlite) echo libsqlite3-dev ;;
    stores) echo librocksdb-dev ;;
    grpc) echo libgrpc++-dev libprotobuf-dev protobuf-compiler-grpc ;;
    devices) echo runsc xfsprogs btrfs-progs ;; # for power cuts
    peers) echo libraft-dev libuv1-dev ;;       # the benchmark compares with cowsql/raft
    service) echo systemd ;;                    # it verifies the unit files
    browser) echo chromium ;;                   # it shows the status page
    # Wine and qemu run the programs for Windows and arm64. The others build libxcrypt for macOS.
    others) echo wine64 qemu-user libc6-arm64-cross autoconf automake libtool libltdl-dev \
        pkg-config ;;
    ways) echo debootstrap systemd-container libc++-16-dev libc++abi-16-dev ;; # doc/vendoring.md
    *) echo "packages.sh: no group '$1'" >&2 && return 1 ;;
    esac
    [ $# = 1 ] || packages_of "${@:2}"
}

# package_present NAME: whether it is installed, from Debian or from elsewhere
package_present() {
    dpkg-query -W -f='${db:Status-Status}' "$1" 2>/dev/null | grep -qx installed && return
    case "$1" in
    g++ | cmake | chromium | curl | openssl | python3 | shellcheck | clang-*-[0-9]*)
        command -v "$1" >/dev/null ;;
    ninja-build) command -v ninja >/dev/null ;;
    libsqlite3-dev) [ -e /usr/include/sqlite3.h ] ;;
    libssl-dev) [ -e /usr/include/openssl/ssl.h ] ;;
    redis-tools) command -v redis-cli >/dev/null && command -v redis-benchmark >/dev/null ;;
    iproute2) command -v ip >/dev/null && command -v tc >/dev/null ;;
    systemd) command -v systemd-analyze >/dev/null ;;
    nodejs) command -v node >/dev/null ;;
    golang-go) command -v go >/dev/null ;;
    clang-16) command -v clang++-16 >/dev/null ;;
    lld-16) command -v ld.lld-16 >/dev/null ;;
    python3-pip) python3 -m pip --version >/dev/null 2>&1 ;;
    llvm-16) command -v llvm-symbolizer-16 >/dev/null ;;
    libboost1.81-tools-dev) command -v b2 >/dev/null ;;
    libboost1.81-dev) boost_new_enough "${BOOST_ROOT:-/usr}" || boost_use_unpacked ;;
    *) return 1 ;;
    esac
}

boost_new_enough() { # boost_new_enough ROOT: whether ROOT/include has it
    local version
    version=$(sed -n 's/^#define BOOST_VERSION \([0-9]*\)$/\1/p' \
        "$1/include/boost/version.hpp" 2>/dev/null)
    [ "${version:-0}" -ge 108100 ]
}

# CMakeLists.txt looks in BOOST_ROOT first. Some scripts call the compiler themselves.
boost_use_unpacked() {
    boost_new_enough "$packages_beside/usr" || return 1
    export BOOST_ROOT="$packages_beside/usr"
    export CPLUS_INCLUDE_PATH="$BOOST_ROOT/include${CPLUS_INCLUDE_PATH:+:$CPLUS_INCLUDE_PATH}"
}

package_unpack() { # package_unpack 'NAME...' DIRECTORY: their files, without installing them
    rm -rf "$2.new" && mkdir -p "$2.new" &&
        (cd "$2.new" && xargs apt-get -qq download <<<"$1" &&
            for file in ./*.deb; do dpkg -x "$file" . && rm "$file" || exit 1; done) &&
        rm -rf "$2" && mv "$2.new" "$2"
}

# Two programs are needed of Prometheus. If it were installed, it would run from now on.
prometheus_unpack() {
    local to=${packages_beside%/*}/prometheus
    if command -v promtool >/dev/null || [ -x "$to/usr/bin/promtool" ]; then return 0; fi
    package_unpack prometheus "$to" || { apt-get -qq update && package_unpack prometheus "$to"; }
}

# The same for nginx and HAProxy, with the libraries that a system may lack.
proxies_unpack() {
    local to=${packages_beside%/*}/proxies
    local names=(nginx haproxy liblua5.3-0 libopentracing-c-wrapper0 libopentracing1)
    [ ! -x "$to/usr/sbin/haproxy" ] || return 0
    package_unpack "${names[*]}" "$to" ||
        { apt-get -qq update && package_unpack "${names[*]}" "$to"; }
}

# Debian's redis-py is old, and the current release has other defaults. The tests run with both.
redis_py_install() {
    local to=${packages_beside%/*}/redis-py
    [ -d "$to/redis" ] ||
        PIP_ROOT_USER_ACTION=ignore python3 -m pip install --quiet --target "$to" redis
}

# Debian's package is only for Debian's Python.
pyyaml_install() {
    local to=${packages_beside%/*}/pyyaml
    [ -d "$to/yaml" ] ||
        PIP_ROOT_USER_ACTION=ignore python3 -m pip install --quiet --target "$to" pyyaml
}

# The release is fixed, because another one may need more steps for the same proof.
z3_release=5.5.0.0
z3_folder=${packages_beside%/*}/z3-$z3_release
z3_install() {
    [ -d "$z3_folder/z3" ] || PIP_ROOT_USER_ACTION=ignore python3 -m pip install --quiet \
        --only-binary :all: --target "$z3_folder" "z3-solver==$z3_release"
}

etcd_install() ( # etcd_install PREFIX: the benchmarks compare with PREFIX/bin/etcd; needs Go
    local release=3.7.4 module=go.etcd.io/etcd/server/v3
    if [[ $("$1/bin/etcd" --version 2>/dev/null) = *" $release"* ]]; then return; fi
    # `go install` refuses a module that has replace directives.
    mkdir -p "$1/bin" && cd "$1" && echo "module etcd" >go.mod &&
        go get "$module@v$release" && go build -buildvcs=false -o bin/etcd "$module"
)

# The release is fixed, because it decides which versions of Kubernetes are known.
kubernetes_validate_folder=${packages_beside%/*}/kubernetes-validate-1.37.0
kubernetes_validate_install() {
    [ -d "$kubernetes_validate_folder/kubernetes_validate" ] ||
        PIP_ROOT_USER_ACTION=ignore python3 -m pip install --quiet --no-compile \
            --target "$kubernetes_validate_folder" "kubernetes-validate==1.37.0"
}

# Sets the array `compose` to the command. Debian 12's Compose is too old for our file.
# shellcheck disable=SC2034  # for the caller
compose_install() {
    local to=${packages_beside%/*}/compose
    compose=(docker compose)
    "${compose[@]}" version >/dev/null 2>&1 && return
    compose=("$to/bin/docker-compose")
    [ -x "${compose[0]}" ] ||
        micromamba create --yes --quiet --prefix "$to" --override-channels -c conda-forge \
            docker-compose
}

# packages_exist GROUP...: whether apt knows their packages; 77 if it knows none at all.
packages_exist() {
    apt-cache show debootstrap >/dev/null 2>&1 || { echo "apt has no lists" && return 77; }
    packages_of "$@" | xargs -n 1 apt-cache show >/dev/null
}

packages_install() {
    local name names removed missing=() install=() sudo=()
    names=$(packages_of "$@") || return 1
    for name in $names; do package_present "$name" || missing+=("$name"); done
    [ ${#missing[@]} -gt 0 ] || return 0
    [ "$(id -u)" = 0 ] || sudo=(sudo)
    for name in apt-get "${sudo[@]}"; do
        command -v "$name" >/dev/null && continue
        echo "packages are missing, and there is no $name here. Install them, on Debian as root" \
            "with: apt-get install --no-remove ${missing[*]}" >&2
        return 1
    done
    local apt=("${sudo[@]}" env DEBIAN_FRONTEND=noninteractive apt-get
        -o DPkg::Lock::Timeout=300 -o Acquire::Retries=3 -qq)
    "${apt[@]}" update || return 1
    for name in "${missing[@]}"; do
        removed=$(apt-get install -s --no-install-recommends "$name" |
            awk '$1 == "Remv" { print $2 }' | xargs)
        if [ -z "$removed" ]; then
            install+=("$name")
        elif [ "$name" = libboost1.81-dev ]; then # only its headers are needed
            echo "unpacking $name to $packages_beside: to install it would remove $removed"
            package_unpack "$name" "$packages_beside" && boost_use_unpacked || return 1
        else
            echo "missing: $name; to install it would remove $removed, so that is left to you" >&2
            return 1
        fi
    done
    [ ${#install[@]} -gt 0 ] || return 0
    echo "installing ${install[*]}"
    "${apt[@]}" install -y --no-remove --no-install-recommends "${install[@]}" </dev/null \
        >/dev/null || { echo "apt-get could not install ${install[*]}" >&2 && return 1; }
}
