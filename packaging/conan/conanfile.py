# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
import pathlib
import re

from conan import ConanFile
from conan.tools.build import valid_min_cppstd
from conan.tools.files import copy

ENGINES = "packaging/cmake/quorate-compiled.cmake"


class Quorate(ConanFile):
    name = "quorate"
    description = "A header-only C++20 Raft library"
    license = "BSL-1.0"
    package_type = "header-library"
    no_copy_source = True
    settings = "os", "compiler"
    # `system` is the Boost that the compiler finds by itself; `conan` is the recipe of Conan Center.
    options = {"boost": ["system", "conan"]}
    default_options = {"boost": "system"}

    def _sources(self):
        return pathlib.Path(self.recipe_folder).parents[1]

    def set_version(self):
        text = (self._sources() / "include/quorate/version.hpp").read_text()
        # --version gives these headers the reference that an older conanfile.txt requires.
        self.version = self.version or re.search('VERSION_STRING "(.*)"', text)[1]

    def export_sources(self):
        for pattern in "include/*.hpp", "LICENSE", ENGINES:
            copy(self, pattern, self._sources(), self.export_sources_folder)

    def requirements(self):
        if self.options.boost == "conan":
            self.requires("boost/[>=1.81]", options={"header_only": True}, transitive_headers=True)

    def validate(self):
        # Only a warning: a detected profile says C++17, and a project may raise that in CMake.
        if self.settings.get_safe("compiler.cppstd") and not valid_min_cppstd(self, 20):
            self.output.warning("quorate needs C++20: give -s compiler.cppstd=20, or set "
                                "cxx_std_20 on the targets that include it")

    def package(self):
        for pattern in "*.hpp", ENGINES:
            copy(self, pattern, self.source_folder, self.package_folder)
        copy(self, "LICENSE", self.source_folder, f"{self.package_folder}/licenses")

    def package_info(self):
        self.cpp_info.bindirs = []
        self.cpp_info.libdirs = []
        self.cpp_info.set_property("cmake_build_modules", [ENGINES])
        if self.settings.os == "Windows":
            self.cpp_info.system_libs = ["ws2_32", "mswsock", "bcrypt"]
        elif self.settings.os in ("Linux", "FreeBSD"):
            self.cpp_info.system_libs = ["pthread"]
        if self.settings.compiler == "msvc":
            self.cpp_info.cxxflags = ["/bigobj"]
        if self.options.boost == "conan":
            self.cpp_info.requires = ["boost::headers"]

    def package_id(self):
        self.info.clear()
