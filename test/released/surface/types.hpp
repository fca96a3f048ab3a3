// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Written by record.py: the supported types that the codec accepts, other than templates.
#ifndef QUORATE_TEST_RELEASED_SURFACE_TYPES_HPP
#define QUORATE_TEST_RELEASED_SURFACE_TYPES_HPP

#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/leaders.hpp>
#include <quorate/analysis/search.hpp>
#include <quorate/analysis/strategy.hpp>
#include <quorate/analysis/write_copies.hpp>
#include <quorate/backups/host_backup.hpp>
#include <quorate/backups/restore_options.hpp>
#include <quorate/backups/salvage.hpp>
#include <quorate/backups/take_all_options.hpp>
#include <quorate/cataloging/status.hpp>
#include <quorate/certificate_status.hpp>
#include <quorate/cluster_time.hpp>
#include <quorate/context.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/membership/survival.hpp>
#include <quorate/message.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/node/former_members.hpp>
#include <quorate/node/office.hpp>
#include <quorate/node/position.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/start.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/options.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/finding.hpp>
#include <quorate/quorums/flexible.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/renaming.hpp>
#include <quorate/quorums/sets.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/quorums/tree_text.hpp>
#include <quorate/quorums/weighted.hpp>
#include <quorate/raw/options.hpp>
#include <quorate/right.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/json/options.hpp>
#include <quorate/service/machine/limits.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/space.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/time.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <quorate/transports/tls_options.hpp>
#include <quorate/types.hpp>
#include <quorate/user.hpp>
#include <quorate/with_time.hpp>
#include "print_encoding.hpp"

inline void print_listed_types() {
    PRINT_TYPE(core_options);
    PRINT_TYPE(first_member);
    PRINT_TYPE(start_kind);
    PRINT_VALUE(start_kind::bootstrapped);
    PRINT_VALUE(start_kind::joined);
    PRINT_VALUE(start_kind::opened);
    PRINT_TYPE(start_report);
    PRINT_TYPE(snapshot_status);
    PRINT_TYPE(sent_snapshot);
    PRINT_TYPE(snapshot_report);
    PRINT_TYPE(certificate_status);
    PRINT_TYPE(disk_space);
    PRINT_TYPE(disk_level);
    PRINT_VALUE(disk_level::ample);
    PRINT_VALUE(disk_level::tight);
    PRINT_VALUE(disk_level::low);
    PRINT_VALUE(disk_level::full);
    PRINT_VALUE(disk_level::exhausted);
    PRINT_TYPE(disk_status);
    PRINT_TYPE(log_quota);
    PRINT_TYPE(office);
    PRINT_TYPE(at_least);
    PRINT_TYPE(within);
    PRINT_TYPE(raw_options);
    PRINT_TYPE(raw_status);
    PRINT_TYPE(catalog_status);
    PRINT_TYPE(catalog_phase);
    PRINT_VALUE(catalog_phase::none);
    PRINT_VALUE(catalog_phase::joining);
    PRINT_VALUE(catalog_phase::leaderless);
    PRINT_VALUE(catalog_phase::surveying);
    PRINT_VALUE(catalog_phase::paused);
    PRINT_VALUE(catalog_phase::halted);
    PRINT_VALUE(catalog_phase::working);
    PRINT_VALUE(catalog_phase::waiting);
    PRINT_VALUE(catalog_phase::settled);
    PRINT_TYPE(catalog_counts);
    PRINT_TYPE(catalog_note);
    PRINT_TYPE(catalog_host);
    PRINT_TYPE(catalog_space);
    PRINT_TYPE(catalog_zone);
    PRINT_TYPE(host_state);
    PRINT_VALUE(host_state::active);
    PRINT_VALUE(host_state::draining);
    PRINT_VALUE(host_state::gone);
    PRINT_TYPE(host_health);
    PRINT_VALUE(host_health::working);
    PRINT_VALUE(host_health::starting);
    PRINT_VALUE(host_health::silent);
    PRINT_VALUE(host_health::dead);
    PRINT_TYPE(group_options);
    PRINT_TYPE(replica_info);
    PRINT_TYPE(host_status);
    PRINT_TYPE(link_status);
    PRINT_TYPE(group_trouble);
    PRINT_TYPE(trouble);
    PRINT_VALUE(trouble::stopped);
    PRINT_VALUE(trouble::orphan);
    PRINT_VALUE(trouble::stalled);
    PRINT_VALUE(trouble::leaderless);
    PRINT_VALUE(trouble::degraded);
    PRINT_VALUE(trouble::lagging);
    PRINT_TYPE(backups::host_backup_report);
    PRINT_TYPE(backups::listed_group);
    PRINT_TYPE(errc);
    PRINT_VALUE(errc::ok);
    PRINT_VALUE(errc::no_leader);
    PRINT_VALUE(errc::not_leader);
    PRINT_VALUE(errc::queue_full);
    PRINT_VALUE(errc::transfer_in_progress);
    PRINT_VALUE(errc::command_too_large);
    PRINT_VALUE(errc::command_not_decodable);
    PRINT_VALUE(errc::command_refused);
    PRINT_VALUE(errc::not_running);
    PRINT_VALUE(errc::cancelled);
    PRINT_VALUE(errc::leadership_lost);
    PRINT_VALUE(errc::transfer_failed);
    PRINT_VALUE(errc::unknown_node);
    PRINT_VALUE(errc::node_not_found);
    PRINT_VALUE(errc::leader_not_ready);
    PRINT_VALUE(errc::membership_changed);
    PRINT_VALUE(errc::change_in_progress);
    PRINT_VALUE(errc::catch_up_failed);
    PRINT_VALUE(errc::already_running);
    PRINT_VALUE(errc::outcome_unknown);
    PRINT_VALUE(errc::store_locked);
    PRINT_VALUE(errc::store_not_found);
    PRINT_VALUE(errc::store_corrupt);
    PRINT_VALUE(errc::store_foreign);
    PRINT_VALUE(errc::store_version);
    PRINT_VALUE(errc::store_io);
    PRINT_VALUE(errc::store_full);
    PRINT_VALUE(errc::address_in_use);
    PRINT_VALUE(errc::address_invalid);
    PRINT_VALUE(errc::frame_corrupt);
    PRINT_VALUE(errc::frame_too_large);
    PRINT_VALUE(errc::wrong_cluster);
    PRINT_VALUE(errc::wrong_identity);
    PRINT_VALUE(errc::wrong_policies);
    PRINT_VALUE(errc::wrong_version);
    PRINT_VALUE(errc::wrong_quorum);
    PRINT_VALUE(errc::wrong_group);
    PRINT_VALUE(errc::option_invalid);
    PRINT_VALUE(errc::configuration_invalid);
    PRINT_VALUE(errc::machine_failed);
    PRINT_VALUE(errc::log_conflict);
    PRINT_VALUE(errc::store_shortage);
    PRINT_VALUE(errc::no_configuration);
    PRINT_VALUE(errc::certificate_invalid);
    PRINT_VALUE(errc::level_too_low);
    PRINT_VALUE(errc::position_unknown);
    PRINT_VALUE(errc::session_busy);
    PRINT_VALUE(errc::log_cut);
    PRINT_VALUE(errc::no_lease);
    PRINT_VALUE(errc::request_invalid);
    PRINT_VALUE(errc::request_too_large);
    PRINT_VALUE(errc::not_authenticated);
    PRINT_VALUE(errc::access_denied);
    PRINT_VALUE(errc::timed_out);
    PRINT_VALUE(errc::host_full);
    PRINT_VALUE(errc::quorum_in_reach);
    PRINT_VALUE(errc::no_election_quorum);
    PRINT_VALUE(errc::log_behind);
    PRINT_TYPE(outcome);
    PRINT_VALUE(outcome::applied);
    PRINT_VALUE(outcome::rejected);
    PRINT_VALUE(outcome::unknown);
    PRINT_TYPE(failure);
    PRINT_TYPE(repeatable);
    PRINT_VALUE(repeatable::counts_twice);
    PRINT_VALUE(repeatable::counts_once);
    PRINT_TYPE(open_session);
    PRINT_TYPE(open_owned_session);
    PRINT_TYPE(close_session);
    PRINT_TYPE(limit_sessions);
    PRINT_TYPE(session_id);
    PRINT_TYPE(session_owner);
    PRINT_TYPE(session_outcome);
    PRINT_VALUE(session_outcome::executed);
    PRINT_VALUE(session_outcome::opened);
    PRINT_VALUE(session_outcome::busy);
    PRINT_VALUE(session_outcome::ended);
    PRINT_VALUE(session_outcome::passed);
    PRINT_VALUE(session_outcome::too_early);
    PRINT_VALUE(session_outcome::other_command);
    PRINT_VALUE(session_outcome::given_up);
    PRINT_TYPE(machine_position);
    PRINT_TYPE(context);
    PRINT_TYPE(cluster_time);
    PRINT_TYPE(with_time);
    PRINT_TYPE(user);
    PRINT_TYPE(former_first_member);
    PRINT_TYPE(former_wanted_member);
    PRINT_TYPE(rehearsal);
    PRINT_TYPE(node_id);
    PRINT_TYPE(group_id);
    PRINT_TYPE(incarnation);
    PRINT_TYPE(member_id);
    PRINT_TYPE(member_number);
    PRINT_TYPE(cluster_id);
    PRINT_TYPE(term);
    PRINT_TYPE(log_index);
    PRINT_TYPE(log_id);
    PRINT_TYPE(log_position);
    PRINT_TYPE(entry_place);
    PRINT_TYPE(role);
    PRINT_VALUE(role::follower);
    PRINT_VALUE(role::pre_candidate);
    PRINT_VALUE(role::candidate);
    PRINT_VALUE(role::leader);
    PRINT_TYPE(run_state);
    PRINT_VALUE(run_state::idle);
    PRINT_VALUE(run_state::starting);
    PRINT_VALUE(run_state::waiting);
    PRINT_VALUE(run_state::running);
    PRINT_VALUE(run_state::stopping);
    PRINT_VALUE(run_state::stopped);
    PRINT_TYPE(reachability);
    PRINT_VALUE(reachability::unknown);
    PRINT_VALUE(reachability::yes);
    PRINT_VALUE(reachability::no);
    PRINT_TYPE(stalled_work);
    PRINT_TYPE(ballot);
    PRINT_TYPE(start_number);
    PRINT_TYPE(term_run);
    PRINT_TYPE(snapshot_id);
    PRINT_TYPE(snapshot_digest);
    PRINT_TYPE(duration);
    PRINT_TYPE(instant);
    PRINT_TYPE(wanted_member);
    PRINT_TYPE(change_report);
    PRINT_TYPE(member_report);
    PRINT_TYPE(membership::member);
    PRINT_TYPE(membership::era);
    PRINT_TYPE(membership::zone);
    PRINT_TYPE(autopilot_options);
    PRINT_TYPE(autopilot_status);
    PRINT_TYPE(autopilot_state);
    PRINT_VALUE(autopilot_state::standby);
    PRINT_VALUE(autopilot_state::idle);
    PRINT_VALUE(autopilot_state::waiting);
    PRINT_VALUE(autopilot_state::changing);
    PRINT_VALUE(autopilot_state::paused);
    PRINT_VALUE(autopilot_state::blocked);
    PRINT_TYPE(autopilot_action);
    PRINT_VALUE(autopilot_action::readmit);
    PRINT_VALUE(autopilot_action::replace);
    PRINT_VALUE(autopilot_action::store_zones);
    PRINT_VALUE(autopilot_action::admit);
    PRINT_VALUE(autopilot_action::spread);
    PRINT_VALUE(autopilot_action::remove);
    PRINT_TYPE(autopilot_server);
    PRINT_TYPE(server_role);
    PRINT_VALUE(server_role::voter);
    PRINT_VALUE(server_role::spare);
    PRINT_VALUE(server_role::learner);
    PRINT_VALUE(server_role::applicant);
    PRINT_TYPE(server_health);
    PRINT_VALUE(server_health::working);
    PRINT_VALUE(server_health::catching_up);
    PRINT_VALUE(server_health::silent);
    PRINT_VALUE(server_health::cannot_store);
    PRINT_VALUE(server_health::new_disk);
    PRINT_TYPE(renaming);
    PRINT_TYPE(backups::restore_options);
    PRINT_TYPE(backups::restore_host_options);
    PRINT_TYPE(backups::salvaged);
    PRINT_TYPE(backups::skipped_command);
    PRINT_TYPE(service::flag_kind);
    PRINT_TYPE(server_limits);
    PRINT_TYPE(right);
    PRINT_TYPE(service::admin_hints);
    PRINT_TYPE(service::http_limits);
    PRINT_TYPE(json_integers);
    PRINT_VALUE(json_integers::numbers);
    PRINT_VALUE(json_integers::text);
    PRINT_TYPE(json_limits);
    PRINT_TYPE(json_schema_for);
    PRINT_VALUE(json_schema_for::input);
    PRINT_VALUE(json_schema_for::output);
    PRINT_VALUE(json_schema_for::output_text_integers);
    PRINT_TYPE(majority);
    PRINT_TYPE(flexible);
    PRINT_TYPE(weighted);
    PRINT_TYPE(quorums::weight_of);
    PRINT_TYPE(tie_break);
    PRINT_TYPE(sets);
    PRINT_TYPE(threshold_tree);
    PRINT_TYPE(tree_fault);
    PRINT_VALUE(tree_fault::none);
    PRINT_VALUE(tree_fault::expected_rule);
    PRINT_VALUE(tree_fault::expected_of);
    PRINT_VALUE(tree_fault::expected_list);
    PRINT_VALUE(tree_fault::expected_part);
    PRINT_VALUE(tree_fault::expected_name);
    PRINT_VALUE(tree_fault::expected_separator);
    PRINT_VALUE(tree_fault::expected_weight);
    PRINT_VALUE(tree_fault::expected_elect);
    PRINT_VALUE(tree_fault::expected_end);
    PRINT_VALUE(tree_fault::unknown_name);
    PRINT_VALUE(tree_fault::member_twice);
    PRINT_VALUE(tree_fault::zero_weight);
    PRINT_VALUE(tree_fault::number_too_large);
    PRINT_VALUE(tree_fault::threshold_out_of_reach);
    PRINT_VALUE(tree_fault::weights_too_large);
    PRINT_VALUE(tree_fault::too_deep);
    PRINT_VALUE(tree_fault::too_many_gates);
    PRINT_VALUE(tree_fault::too_many_members);
    PRINT_VALUE(tree_fault::idle_member);
    PRINT_VALUE(tree_fault::unlawful);
    PRINT_VALUE(tree_fault::undecidable);
    PRINT_TYPE(question);
    PRINT_VALUE(question::commits);
    PRINT_VALUE(question::elects);
    PRINT_TYPE(id_list);
    PRINT_TYPE(law);
    PRINT_VALUE(law::pure);
    PRINT_VALUE(law::blind_to_strangers);
    PRINT_VALUE(law::upward_closed);
    PRINT_VALUE(law::all_commit);
    PRINT_VALUE(law::all_elect);
    PRINT_VALUE(law::commit_meets_election);
    PRINT_VALUE(law::elections_meet);
    PRINT_VALUE(law::new_elections_meet_old_commits);
    PRINT_VALUE(law::old_elections_meet_new_commits);
    PRINT_VALUE(law::elections_meet_across);
    PRINT_TYPE(verdict);
    PRINT_VALUE(verdict::no);
    PRINT_VALUE(verdict::yes);
    PRINT_VALUE(verdict::too_large);
    PRINT_TYPE(analysis::deployment);
    PRINT_TYPE(analysis::node_profile);
    PRINT_TYPE(analysis::read_mix);
    PRINT_TYPE(analysis::tolerance);
    PRINT_TYPE(analysis::availability_range);
    PRINT_TYPE(analysis::error);
    PRINT_TYPE(analysis::fault);
    PRINT_VALUE(analysis::fault::bad_input);
    PRINT_VALUE(analysis::fault::too_large);
    PRINT_VALUE(analysis::fault::unreachable);
    PRINT_TYPE(analysis::write_copies);
    PRINT_TYPE(analysis::leader_figures);
    PRINT_TYPE(analysis::strategy_goal);
    PRINT_TYPE(analysis::measure);
    PRINT_TYPE(analysis::strategy_figures);
    PRINT_TYPE(analysis::node_figures);
    PRINT_TYPE(analysis::demands);
    PRINT_TYPE(analysis::search_options);
    PRINT_TYPE(analysis::search_progress);
    PRINT_TYPE(events::opening);
    PRINT_TYPE(events::office_changed);
    PRINT_TYPE(events::leader_loss);
    PRINT_VALUE(events::leader_loss::none);
    PRINT_VALUE(events::leader_loss::silent);
    PRINT_VALUE(events::leader_loss::newer_term);
    PRINT_VALUE(events::leader_loss::no_quorum);
    PRINT_VALUE(events::leader_loss::removed);
    PRINT_TYPE(events::change_ended);
    PRINT_TYPE(events::peer_lost);
    PRINT_TYPE(events::direct_write_ended);
    PRINT_TYPE(events::exposure_changed);
    PRINT_TYPE(events::work_stalled);
    PRINT_TYPE(events::snapshot_installed);
    PRINT_TYPE(events::applied);
    PRINT_TYPE(events::severity);
    PRINT_VALUE(events::severity::info);
    PRINT_VALUE(events::severity::warning);
    PRINT_VALUE(events::severity::error);
    PRINT_TYPE(events::overloaded);
    PRINT_TYPE(transports::tcp_options);
    PRINT_TYPE(transports::tls_mode);
    PRINT_VALUE(transports::tls_mode::plain);
    PRINT_VALUE(transports::tls_mode::both);
    PRINT_VALUE(transports::tls_mode::only);
    PRINT_TYPE(transports::peer_claim);
    PRINT_TYPE(transports::tls_files);
    PRINT_TYPE(peer_identity);
    PRINT_TYPE(announced_addresses);
    PRINT_TYPE(message);
    PRINT_TYPE(log_stores::sync_path);
    PRINT_VALUE(log_stores::sync_path::cache);
    PRINT_VALUE(log_stores::sync_path::direct);
    PRINT_VALUE(log_stores::sync_path::refused);
    PRINT_TYPE(open_mode);
    PRINT_VALUE(open_mode::must_exist);
    PRINT_VALUE(open_mode::create_if_missing);
    PRINT_TYPE(store_identity);
    PRINT_TYPE(entry_header);
    PRINT_TYPE(entry_kind);
    PRINT_VALUE(entry_kind::blank);
    PRINT_VALUE(entry_kind::command);
    PRINT_VALUE(entry_kind::configuration);
    PRINT_TYPE(log_stores::file_mode);
    PRINT_VALUE(log_stores::file_mode::read);
    PRINT_VALUE(log_stores::file_mode::update);
    PRINT_VALUE(log_stores::file_mode::create);
    PRINT_TYPE(snapshot_head);
    PRINT_TYPE(found_snapshots);
}

#endif
