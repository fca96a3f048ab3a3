# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#
# Sourced by test/run: runs the steps of check_long.sh, and records their results, so that an
# interrupted run can be continued.
# shellcheck shell=bash disable=SC2154  # results.sh sets the counts

long_source=test/tools/check_long.sh
long_record=build/long/results.txt # a line for each finished step: STEP RESULT SOURCES SECONDS

long_table() { # a line for each part and for each step: PART|STEP|MINUTES|TEXT
    sed -nE 's/^# === (\w+): (.*)/\1|||\2/p; s/^run_(\w+)\(\) \{ # ([0-9]+): /|\1|\2|/p' \
        "$long_source" | awk -F'|' -v OFS='|' '$1 { part = $1 } { $1 = part; print }'
}

long_steps() { # long_steps [NAME]: the steps of this part, or this step; without a name, all
    long_table | name=${1-} awk -F'|' -v all=$(($# == 0)) \
        '$2 && (all || $1 == ENVIRON["name"] || $2 == ENVIRON["name"]) { print $2 }' | grep .
}

# The commit. If files differ from it, or there is no commit, "+" and their checksum follow.
source_state() {
    local commit='' changes
    if [ -e .git ] && commit=$(git rev-parse HEAD 2>/dev/null); then
        changes=$(git diff --binary --no-ext-diff HEAD &&
            git ls-files -z --others --exclude-standard | xargs -0r cksum)
    else
        changes=$(find . \( -path './build*' -o -name __pycache__ \) -prune -o -type f \
            -exec cksum {} + | sort)
    fi
    echo "${commit:0:8}${changes:++$(sha1sum <<<"$changes" | cut -c1-6)}"
}

has_passed() { # has_passed STEP SOURCES: in its last run with these sources
    grep -s "^$1 \w* $2 " "$long_record" | tail -n 1 | grep -q ' passed '
}

# A part has passed at the sources that its steps have in common.
list_long_parts() {
    long_table | awk -F'|' -v record="$long_record" '
        function row(name, minutes, sources, text) {
            return sprintf("%-18s %7s  %-15s  %s\n", name, minutes, sources, text)
        }
        function print_part() {
            if (part) printf "\n%s%s", row(part, rough total, common, title), rows
        }
        BEGIN {
            while ((getline line < record) > 0) {
                if (split(line, word, " ") != 4) continue
                last[word[1]] = word[2] == "passed" ? "" : "[" word[2] " at " word[3] "] "
                if (word[2] == "passed") { at[word[1]] = word[3]; seconds[word[1]] = word[4] }
            }
            printf "%s", row("PART and steps", "MINUTES", "LAST PASSED AT", "WHICH CHANGES NEED IT")
        }
        !$2 { print_part(); part = $1; title = $4; total = 0; rough = common = rows = ""; next }
        {
            known = $2 in at
            minutes = known ? int(seconds[$2] / 60) + 1 : $3
            sources = known ? at[$2] : "never"
            total += minutes
            if (!known) rough = "~"
            common = common == "" || common == sources ? sources : "see its steps"
            if ($2 == part) title = last[$2] title ": " $4
            else rows = rows row("  " $2, (known ? "" : "~") minutes, sources, last[$2] $4)
        }
        END { print_part() }'
    printf '\n%s\n%s\n' "The sources are now at $(source_state); + marks uncommitted changes." \
        "Minutes are those of the last pass, with its builds; ~ is a rough estimate for two cores."
}

# Variables such as QUORATE_SEEDS can make a step check less.
changed_settings() { compgen -e | grep -E '^(QUORATE_|BOOST_TEST_RUN)' | grep -vx QUORATE_JOBS; }

long_step() { # long_step STEP SOURCES
    local began=$SECONDS log=build/long/$1.log result=passed status=0
    say "long step $1"
    (
        exit_on_interrupt
        reset_results
        "run_$1"
        summary
    ) 2>&1 | tee "$log"
    if ! tail -n 1 "$log" | grep -q '^[0-9]* passed, 0 failed'; then
        result=failed status=1
    elif grep -q '^skipped: ' "$log" || tail -n 1 "$log" | grep -q '^0 '; then
        result=skipped status=77
    fi
    count "$status" "step $1 ($log)"
    if [ "$(source_state)" != "$2" ]; then
        remarks+=("step $1 is not recorded: the sources changed while it ran")
    elif [ -n "$(changed_settings)" ]; then
        remarks+=("step $1 is not recorded: it ran with $(changed_settings | xargs)")
    else
        echo "$1 $result $2 $((SECONDS - began))" >>"$long_record"
    fi
}

# long_parts [NAME...]: a step that passed with the same sources runs again only if it is named.
long_parts() {
    local name step steps sources
    steps=$(if [ $# = 0 ]; then long_steps; else for name; do long_steps "$name"; done; fi |
        awk '!seen[$0]++')
    mkdir -p build/long
    for step in $steps; do
        sources=$(source_state)
        if [[ " $* " != *" $step "* ]] && has_passed "$step" "$sources"; then
            say "long step $step has already passed at $sources"
            count 0 "$step"
        else
            long_step "$step" "$sources"
        fi
    done
}
