find_package(OpenSSL 3.0 REQUIRED)
samsa_qt_library(models_replay
  OPERATIONS forget_run.cpp unfinished_runs.cpp send_messages.cpp
  SOURCES arrival_log.cpp computed_value.cpp copy_checks.cpp copy_options.cpp copy_text.cpp duplicates.cpp
          earlier_imports.cpp edit_preview.cpp edited_original.cpp edits.cpp export_findings.cpp facts.cpp
          file_check.cpp file_source.cpp input_digests.cpp judge.cpp message_fetch.cpp message_selection.cpp
          number_ranges.cpp option_bindings.cpp option_table.cpp order.cpp piped_input.cpp plan_readers.cpp
          replay_admission.cpp replay_command.cpp replay_control.cpp replay_history.cpp replay_parts.cpp
          replay_plan.cpp replay_ranges.cpp replay_run.cpp replay_store.cpp resume.cpp rewriter.cpp same_topic.cpp
          schema_copy.cpp selection.cpp send_option.cpp shown_messages.cpp target_marks.cpp target_topic.cpp
          topic_source.cpp
          letters/letter_selection.cpp letters/letter_source.cpp letters/resend_plan.cpp letters/resend_run.cpp
          letters/resend_turn.cpp
          run/message_step.cpp run/one_time_ledger.cpp run/range_cursor.cpp run/replay_position.cpp run/run_input.cpp
          run/run_progress.cpp run/run_target.cpp run/stored_ledger.cpp run/target_watch.cpp
  LINKS models_base models_changes models_client models_deadletters models_formats models_masking models_messages
        models_operations models_sending models_serdes models_store Qt6::Core
  PRIVATE_LINKS models_audit models_topics models_registry models_search models_session models_sql models_wire
                OpenSSL::Crypto)
samsa_warm(models_replay EXCEPT computed_value.cpp edits.cpp file_check.cpp file_source.cpp topic_source.cpp)
