# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: the checks that read the code and need no build.

check_code() {
    check "tidy: the rules of style" python3 test/tools/tidy.py
    check "packages: none is removed for another one" test/tools/packages_test.sh
    check "results: test/run notices what fails" test/tools/results_test.sh
    check "format: clang-format changes nothing" test/tools/fix --check
    check "layers: the arrows of doc/design.md" python3 test/tools/layers.py
    check "macros: headers hide those of other libraries" python3 test/tools/macros.py
    check "names: headers and pages agree with the supported ones" python3 test/tools/names.py
    check "reference: doc/reference.md is current" python3 test/tools/reference_page.py
    check "citations: each leads to a rule or a bug of the documents" \
        python3 test/tools/citations.py
    check "readme: the C++ of the documents is code that is built" python3 test/tools/readme.py
    check "mutants: each bug has its place" python3 test/mutants/apply_test.py
    check "budget: its limits hold in both directions" python3 test/budget/limits_test.py
    check "mirrors: each header has its unit test or its line" python3 test/tools/mirrors.py
}

# The longest come first, so that no processor is left idle at the end.
queue_code_checks() {
    later "lint: the usual linters and mypy, on new files" compiling python3 test/tools/lint.py
    later "budget: what it costs to compile" test/budget/run
    later "install: the ways of doc/vendoring.md that take seconds" test/install/run
    later "must_not_compile: misuse is refused in our words" \
        compiling python3 test/tools/must_not_compile.py g++ clang++-16
}
