// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/driver/detail/own_store/run_record.hpp>

BOOST_AUTO_TEST_SUITE(driver_run_record)

using namespace quorate;
using driver::position_verdict, driver::run_record, driver::store_state;

namespace {

run_record clean_stop() {
    run_record r;
    r.start = {4};
    r.state = store_state::positioned;
    r.refuted = run_record::all;
    r.stopped_at = {{2}, {30}};
    r.token = "token";
    r.wrappers = "sessions";
    return r;
}

}  // namespace

BOOST_AUTO_TEST_CASE(only_a_whole_record_decodes) {
    writer out;
    clean_stop().encode(out);
    for (std::size_t size = 0; size != out.size(); ++size) {
        reader in{out.view().first(size)};
        BOOST_TEST(!run_record::decode(in));
    }
    reader in{out.view()};
    auto const r = run_record::decode(in).value_or(run_record{});
    BOOST_TEST((r.stopped_at == clean_stop().stopped_at));
    BOOST_TEST(r.wrappers == "sessions");
}

BOOST_AUTO_TEST_CASE(an_unrecorded_opening_voids_the_stop_but_not_a_refutation) {
    BOOST_TEST(carried_over(clean_stop(), {5}, {31}, 0).token == "token");
    auto const r = carried_over(clean_stop(), {6}, {31}, 0);
    BOOST_TEST(r.token == "");
    BOOST_TEST((r.state == store_state::unrecorded));
    BOOST_TEST((r.refuted == run_record::all));
}

BOOST_AUTO_TEST_CASE(another_version_does_not_resume_and_may_save_correctly) {
    auto const r = carried_over(clean_stop(), {5}, {31}, 1);
    BOOST_TEST(r.token == "");
    BOOST_TEST(r.refuted.value == 31U);
}

BOOST_AUTO_TEST_CASE(a_second_database_is_built_only_if_no_durable_machine_has_run) {
    auto const r = carried_over(clean_stop(), {6}, {40}, 0);
    log_id const moved{{3}, {40}};
    BOOST_TEST((judge_position(r, {r.stopped_at, false, true, 1}) == position_verdict::rebuild));
    BOOST_TEST((judge_position(r, {moved, false, true, 1}) == position_verdict::trust));
    BOOST_TEST((judge_position(r, {moved, true, true, 1}) == position_verdict::rebuild));
    BOOST_TEST((judge_position(r, {moved, true, false, 1}) == position_verdict::trust));
}

BOOST_AUTO_TEST_CASE(a_transaction_may_be_open_only_in_the_same_process) {
    run_record r;
    r.process = 7;
    auto const verdict = [&](bool can_rebuild, std::uint64_t process) {
        return judge_position(r, {{{1}, {9}}, true, can_rebuild, process});
    };
    r.state = store_state::positioned;  // the stop was not recorded
    BOOST_TEST((verdict(true, 7) == position_verdict::rebuild));
    BOOST_TEST((verdict(true, 8) == position_verdict::trust));
    r.state = store_state::uncommitted;
    BOOST_TEST((verdict(false, 7) == position_verdict::refuse));
    BOOST_TEST((verdict(false, 8) == position_verdict::trust));
}

BOOST_AUTO_TEST_SUITE_END()
