#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""quorate fits into the builds of existing projects. No engine is compiled, so this takes
seconds. vcpkg comes from conda-forge; without micromamba, its check is skipped."""
import json
import os
import re
import shutil
import tempfile
from pathlib import Path

from commands import run

ROOT = Path(__file__).resolve().parents[2]
PORTS = ROOT / "packaging/vcpkg"
SUBPROJECT = f'add_subdirectory("{ROOT}" quorate)\n'
INSTALLED = "find_package(quorate REQUIRED)\n"


def configure(prefix: Path, lists: str, generator: str = "Ninja") -> Path:
    """Returns the build directory of a new project."""
    folder = Path(tempfile.mkdtemp(dir=prefix.parent))
    shutil.copy(ROOT / "test/install/found.cpp", folder / "main.cpp")
    (folder / "CMakeLists.txt").write_text(
        "cmake_minimum_required(VERSION 3.25)\nproject(app CXX)\n" + lists)
    run(["cmake", "-S", folder, "-B", folder / "build", "-G", generator,
         f"-DCMAKE_PREFIX_PATH={prefix}"])
    return folder / "build"


def check_export(prefix: Path, add_quorate: str) -> None:
    """A static library that uses the engine is installed, and its user's build links an engine."""
    build = configure(prefix, add_quorate + """
        add_library(storage STATIC main.cpp)
        set_target_properties(storage PROPERTIES OPTIMIZE_DEPENDENCIES ON)
        target_link_libraries(storage PRIVATE quorate::compiled)
        file(WRITE api/CMakeLists.txt "add_library(api INTERFACE)")
        add_subdirectory(api)
        target_link_libraries(api INTERFACE quorate::serve_groups)
        install(TARGETS storage api EXPORT app)
        install(EXPORT app DESTINATION share/app)""")
    run(["ninja", "-C", build, "storage"])
    run(["cmake", "--install", build, "--prefix", prefix])
    user = configure(prefix, INSTALLED + f"""
        include("{prefix}/share/app/app.cmake")
        add_executable(main main.cpp)
        target_link_libraries(main PRIVATE storage api)""")
    link = run(["ninja", "-C", user, "-t", "commands", "-s", "main"])
    assert re.search(r"libstorage\.a.*libquorate_compiled\.a", link), link
    assert re.search(r"libquorate_serve_groups\.a.*libquorate_service\.a", link), link


def check_archives(prefix: Path, add_quorate: str, generator: str) -> None:
    """The parts are real libraries, whose files a project can name beside its own export."""
    build = configure(prefix, add_quorate + """
        get_target_property(engine quorate::compiled ALIASED_TARGET)
        set_target_properties(${engine} PROPERTIES SOURCES "${CMAKE_SOURCE_DIR}/main.cpp"
            OUTPUT_NAME renamed)
        add_library(storage INTERFACE)
        target_link_libraries(storage INTERFACE quorate::compiled)
        install(TARGETS storage EXPORT app)
        install(EXPORT app DESTINATION share/app)
        install(FILES $<TARGET_FILE:quorate::compiled> DESTINATION lib COMPONENT engine)
        add_custom_target(files ALL COMMAND cmake -E md5sum
            $<TARGET_FILE:quorate::compiled> $<TARGET_OBJECTS:quorate::compiled>)""", generator)
    run(["cmake", "--build", build, "--config", "Release"])
    run(["cmake", "--install", build, "--config", "Release", "--component", "engine",
         "--prefix", build / "out"])
    assert (build / "out/lib/librenamed.a").exists()


def check_bundled_parts(prefix: Path) -> None:
    """A parent that exports quorate's targets itself needs no package of quorate."""
    build = configure(prefix, SUBPROJECT + """
        add_library(storage INTERFACE)
        target_link_libraries(storage INTERFACE quorate::compiled)
        export(TARGETS storage quorate quorate_compiled quorate_service quorate_serve
            NAMESPACE app:: FILE app.cmake)""")
    assert "quorate::" not in (build / "app.cmake").read_text()


def check_ports_of_hosts(prefix: Path) -> None:
    """Only the parts that can serve a host compile its routes."""
    build = configure(prefix, SUBPROJECT)
    for part, hosts in ("serve", 0), ("serve_tls", 0), ("service", 1), ("serve_groups", 1):
        commands = run(["ninja", "-C", build, "-t", "commands", f"quorate_{part}"])
        assert commands.count("node_ports_src.cpp\n") == 1, commands
        assert commands.count("host_ports_src.cpp\n") == hosts, commands


def check_modular_boost(prefix: Path, add_quorate: str) -> None:
    """Each Boost library that a header includes comes from the parent, and none is linked."""
    names = {name for header in (ROOT / "include").rglob("*.hpp")
             for name in re.findall(r"#include <boost/(\w+)", header.read_text())} - {"version"}
    assert "asio" in names
    build = configure(prefix, f"""
        add_library(Boost::headers INTERFACE IMPORTED)
        foreach(name {" ".join(names)})
            file(MAKE_DIRECTORY libs/${{name}}/include)
            add_library(boost_${{name}} STATIC main.cpp)
            add_library(Boost::${{name}} ALIAS boost_${{name}})
            target_include_directories(boost_${{name}} INTERFACE libs/${{name}}/include)
        endforeach()
        {add_quorate}
        add_executable(main main.cpp)
        target_link_libraries(main PRIVATE quorate::compiled)""")
    *compiles, link = run(["ninja", "-C", build, "-t", "commands", "main"]).splitlines()
    [engine] = (line for line in compiles if line.endswith("quorate-src.cpp"))
    assert all(f"/libs/{name}/include" in engine for name in names), engine
    assert "libboost_" not in link, link


def check_vcpkg(folder: Path) -> None:
    """The port passes vcpkg's own checks. Empty ports stand in for Boost, which the system has."""
    tools = ROOT / "build/vcpkg"
    if not (tools / "bin/vcpkg").exists():
        if not shutil.which("micromamba"):
            print("skipped: vcpkg, because there is no micromamba to install it")
            return
        run(["micromamba", "create", "--yes", "--quiet", "--prefix", tools, "--override-channels",
             "-c", "conda-forge", "vcpkg", "pkg-config"])
    for name in set(re.findall(r"boost-[\w-]+", (PORTS / "quorate/vcpkg.json").read_text())):
        port = folder / "ports" / name
        port.mkdir(parents=True)
        (port / "vcpkg.json").write_text(json.dumps({"name": name, "version": "1.81.0"}))
        (port / "portfile.cmake").write_text("set(VCPKG_POLICY_EMPTY_PACKAGE enabled)\n")
    run(["env", "VCPKG_FORCE_SYSTEM_BINARIES=1", f"PATH={os.environ['PATH']}:{tools}/bin",
         f"HOME={folder}", tools / "bin/vcpkg", "install", "quorate[service]",
         "--enforce-port-checks", "--disable-metrics", "--no-downloads", "--binarysource=clear",
         f"--vcpkg-root={tools}/share/vcpkg", f"--overlay-ports={PORTS}",
         f"--overlay-ports={folder}/ports",
         *(f"--x-{name}-root={folder / name}" for name in ("install", "buildtrees", "packages"))])
    [prefix] = (folder / "install").glob("*-linux")
    run(["ninja", "-C", configure(prefix, INSTALLED + """
        add_executable(main main.cpp)
        target_link_libraries(main PRIVATE quorate::quorate)""")])
    headers = run([tools / "bin/pkg-config", "--variable=includedir",
                   prefix / "lib/pkgconfig/quorate.pc"])
    assert Path(headers.strip(), "quorate.hpp").exists(), headers


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="quorate-projects-") as scratch:
        prefix = Path(scratch, "prefix")
        # The first export installs quorate too.
        for add_quorate in "set(QUORATE_INSTALL ON)\n" + SUBPROJECT, INSTALLED:
            check_export(prefix, add_quorate)
            for generator in "Ninja", "Ninja Multi-Config":
                check_archives(prefix, add_quorate, generator)
        check_bundled_parts(prefix)
        check_ports_of_hosts(prefix)
        for add_quorate in SUBPROJECT, INSTALLED:
            check_modular_boost(prefix, add_quorate)
        check_vcpkg(Path(scratch))
    print("projects: ok")


if __name__ == "__main__":
    main()
