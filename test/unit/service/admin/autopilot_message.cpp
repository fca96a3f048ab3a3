// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/service/detail/admin/answer_json.hpp>
#include <quorate/service/detail/admin/autopilot_message.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <support/sample_members.hpp>

BOOST_AUTO_TEST_SUITE(service_admin_autopilot_message)

namespace service = quorate::service;

BOOST_AUTO_TEST_CASE(the_status_is_written_as_json) {
    service::cluster_view view{.asked = {1}};
    BOOST_TEST(service::autopilot_message(view).state == "off");
    view.autopilot = sample_members::autopilot();
    BOOST_TEST(
        service::message_response(service::autopilot_message(view)).body ==
        R"({"leader":1,"paused":false,"state":"waiting","text":"soon","needs_operator":true,)"
        R"("next":"replace","next_in_ms":2000,"servers":[{"id":2,"address":"h:2","zone":"b",)"
        R"("role":"voter","witness":true,"health":"new_disk","since_ms":3000,)"
        R"("note":"no, zone=c"}],)"
        R"("failures_survived":1,"zones_survived":["b","c"],"zones_needed":["a"],)"
        R"("last_change":"it was done","changes_made":3,"changes_failed":4,)"
        R"("disk_losses_survived":1,"zones_with_only_copy":[],"could_survive_more":false})"
        "\n");
}

BOOST_AUTO_TEST_CASE(an_outdated_status_does_not_contradict_the_cluster) {
    auto report = sample_members::report();
    auto status = sample_members::status();
    auto& reported = status.autopilot.get_or_make(sample_members::autopilot());
    auto const shown = [&] { return service::autopilot_message(service::view_of(report, status)); };
    BOOST_TEST(shown().text == "soon");
    report.configuration.current.autopilot_paused = true;
    BOOST_TEST((shown().state == "paused" && !shown().next));
    report.configuration.current.autopilot_paused = false;
    for (auto const state : {quorate::autopilot_state::paused, quorate::autopilot_state::standby}) {
        reported.state = state;
        BOOST_TEST((shown().state == "waiting" && shown().text != "soon"));
    }
}

BOOST_AUTO_TEST_SUITE_END()
