# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

# The build with the bugs of table.txt: nothing but the programs that test/mutants/run asks. They
# see a copy of the headers, in which each bug stands behind a switch.

set(copy "${CMAKE_CURRENT_BINARY_DIR}/include")
set(tests "${PROJECT_SOURCE_DIR}/test")
find_package(Python3 REQUIRED COMPONENTS Interpreter)
set(include "${PROJECT_SOURCE_DIR}/include")
file(GLOB_RECURSE originals CONFIGURE_DEPENDS RELATIVE "${include}" "${include}/*.hpp")
set(copied ${originals})
list(TRANSFORM originals PREPEND "${include}/")
list(TRANSFORM copied PREPEND "${copy}/")
list(APPEND copied "${copy}/mutants/names.hpp")
add_custom_command(OUTPUT ${copied}
    COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/apply.py" "${copy}"
    DEPENDS ${originals} apply.py table.txt
    COMMENT "Putting the bugs of table.txt into a copy of the headers")
add_custom_target(headers_with_bugs DEPENDS ${copied})

# with_bugs(name source...): a program that sees the copy. The bugs bring warnings that mean
# nothing.
function(with_bugs name)
    quorate_program(${name} ${ARGN})
    add_dependencies(${name} headers_with_bugs)
    target_include_directories(${name} BEFORE PRIVATE "${copy}" "${tests}")
    target_compile_options(${name} PRIVATE -w -g0 -UNDEBUG)
    target_compile_definitions(${name} PRIVATE "QUORATE_TEST_DIR=\"${tests}\"")
endfunction()

with_bugs(scripts "${tests}/protocol/scripts/runner.cpp")

# The specification must refuse a bug before an assertion of the core ends the run.
with_bugs(spec_cores "${tests}/spec/cores.cpp")
target_compile_options(spec_cores PRIVATE -DNDEBUG)

# with_bugs_by_group(name group...): a program of the tests in ${group}. They instantiate the same
# templates, so they are one file to the compiler: that halves the time.
function(with_bugs_by_group name)
    foreach(group IN LISTS ARGN)
        list(TRANSFORM ${group} PREPEND "${tests}/")
        set_source_files_properties(${${group}} PROPERTIES UNITY_GROUP ${group})
        list(APPEND sources ${${group}})
    endforeach()
    with_bugs(${name} ${sources})
    target_link_libraries(${name} PRIVATE quorate_test_main)
    set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
endfunction()

# The tests that kill mutants. List a file only if matrix.txt needs a case of it, and prefer a file
# that instantiates no further engine.
set(simulated sim/direct_writes.cpp sim/fleet.cpp sim/scenarios.cpp sim/states.cpp
    sim/steady_load.cpp sim/store.cpp sim/uncommitted_admission.cpp sim/catalog.cpp
    sim/existing_stores.cpp sim/autopilot.cpp)
set(nodes library/node/changed_types.cpp library/node/comparing.cpp library/node/instantiation.cpp
    library/node/leader_wait.cpp library/node/levels.cpp library/node/machine_settings.cpp
    library/node/membership.cpp library/node/importing.cpp library/node/quarantine.cpp
    library/node/offices.cpp library/node/reading.cpp library/node/releases.cpp
    library/node/time.cpp library/node/time_firing.cpp library/node/time_limits.cpp
    library/node/time_states.cpp library/node/time_upgrade.cpp library/node/watching.cpp)
set(sockets library/net/dead_ways.cpp library/net/http_port.cpp library/net/names.cpp
    library/net/tcp.cpp unit/service/admin/answer_json.cpp unit/service/admin/routes.cpp
    unit/service/http/conversation.cpp unit/service/http/eviction.cpp unit/service/port/access.cpp
    unit/service/port/exposure.cpp unit/service/text/escape.cpp unit/service/machine/routes.cpp
    unit/service/machine/table_of.cpp unit/service/machine/watch_desk.cpp
    unit/service/machine/watch_schedule.cpp unit/service/flags/serve_flags.cpp
    unit/service/stream/conversation.cpp unit/json.cpp)
set(parts library/crash/snapshots.cpp unit/clocks.cpp unit/core/commit.cpp unit/core/raft.cpp
    unit/core/fallback.cpp unit/core/rest.cpp unit/core/snapshot_progress.cpp
    unit/core/witness.cpp unit/driver/machine/apply_lag.cpp
    unit/driver/start/bootstrapping.cpp unit/driver/peers/dial_list.cpp
    unit/driver/disk/store_lane.cpp
    unit/driver/snapshots/snapshot_receiver.cpp unit/driver/snapshots/snapshot_schedule.cpp
    unit/driver/snapshots/snapshot_sender.cpp unit/driver/snapshots/snapshot_shelf.cpp
    unit/driver/waiters/open_questions.cpp unit/driver/waiters/waiters.cpp
    unit/driver/waiters/watchers.cpp unit/log_stores/compaction.cpp
    unit/hosting/journal.cpp unit/hosting/replay.cpp unit/hosting/shared_log.cpp
    unit/log_stores/direct_batch.cpp unit/log_stores/linux_uring.cpp unit/log_stores/log_repair.cpp
    unit/log_stores/recovery.cpp unit/log_stores/spare_segment.cpp
    unit/log_stores/store_directory.cpp unit/machines/sessions.cpp unit/membership/laws.cpp
    unit/membership/configuration.cpp unit/membership/wanted.cpp
    unit/membership/plan.cpp unit/node/retry.cpp unit/node/session.cpp
    unit/machines/session_records.cpp unit/node/session_window.cpp
    unit/service/admin/membership_edit.cpp
    unit/service/groups/routes/group_removal.cpp unit/service/admin/status_page.cpp
    unit/service/client/address_book.cpp unit/example_quoratectl/outcome.cpp
    unit/service/client/nearby_router.cpp
    unit/service/client/groups.cpp unit/service/client/protocol.cpp unit/service/client/trust.cpp
    unit/transports/accepted_list.cpp unit/transports/frame.cpp unit/transports/handshake.cpp
    unit/transports/route.cpp
    unit/hosting/links.cpp unit/hosting/wake_budget.cpp unit/machines/time/contact_clock.cpp
    unit/machines/time/machine_clock.cpp unit/machines/time/stamp_schedule.cpp
    unit/machines/time/time_estimate.cpp
    unit/machines/time/timekeeper.cpp unit/hosting/group_sessions.cpp unit/hosting/replica_fate.cpp
    unit/codecs/field_filter.cpp unit/driver/machine/applier.cpp unit/machines/adapted.cpp
    unit/machines/staged_folder.cpp unit/testing/machine_forms.cpp)
set(autopilot unit/driver/automatic_start.cpp unit/piloting/decision.cpp unit/piloting/monitor.cpp
    unit/piloting/pilot.cpp unit/piloting/seat_search.cpp unit/quorums/renaming.cpp
    unit/driver/autopilot/cluster_search.cpp)
set(catalog unit/cataloging/backup.cpp unit/cataloging/creation.cpp unit/cataloging/decision.cpp
    unit/cataloging/records.cpp unit/cataloging/scheduler.cpp unit/cataloging/seat_planner.cpp
    unit/cataloging/survey.cpp unit/cataloging/foreign_hosts.cpp)
set(raw library/raw/identity.cpp library/raw/imports.cpp library/raw/requests.cpp
    library/raw/storage.cpp)
with_bugs_by_group(noticing autopilot catalog nodes parts raw simulated sockets)
target_sources(noticing PRIVATE "${tests}/support/boost_json.cpp" "${tests}/support/preloaded.cpp")
target_include_directories(noticing PRIVATE "${PROJECT_SOURCE_DIR}/example")
target_link_libraries(noticing PRIVATE ${CMAKE_DL_LIBS})

# What finds bugs by itself, and tests that it does.
set(random_nodes sim/random.cpp mutants/simulator.cpp)
set(random_cores protocol/cores/random.cpp mutants/small_scopes.cpp mutants/search.cpp
    mutants/crash_kit.cpp)
with_bugs_by_group(searching random_nodes random_cores)
target_compile_options(searching PRIVATE -O1)
