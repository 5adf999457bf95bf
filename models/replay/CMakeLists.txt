find_package(OpenSSL 3.0 REQUIRED)
samsa_qt_library(models_replay
  OPERATIONS forget_run.cpp unfinished_runs.cpp send_messages.cpp
  SOURCES export_findings.cpp letter_selection.cpp letter_source.cpp piped_input.cpp
          computed_value.cpp duplicates.cpp copy_checks.cpp copy_options.cpp copy_text.cpp edit_preview.cpp
          edits.cpp facts.cpp
          file_check.cpp file_source.cpp input_digests.cpp earlier_imports.cpp target_marks.cpp target_watch.cpp
          judge.cpp message_fetch.cpp message_selection.cpp order.cpp
          replay_admission.cpp replay_command.cpp replay_control.cpp replay_history.cpp replay_parts.cpp
          replay_plan.cpp replay_position.cpp replay_ranges.cpp replay_run.cpp replay_store.cpp resume.cpp rewriter.cpp
          message_step.cpp range_cursor.cpp run_input.cpp run_progress.cpp run_target.cpp
          number_ranges.cpp one_time_ledger.cpp stored_ledger.cpp
          schema_copy.cpp selection.cpp target_topic.cpp
          topic_source.cpp same_topic.cpp plan_readers.cpp shown_messages.cpp
          resend_plan.cpp resend_run.cpp resend_turn.cpp
          option_bindings.cpp option_table.cpp send_option.cpp
          arrival_log.cpp edited_original.cpp
  LINKS models_base models_changes models_client models_deadletters models_formats models_masking models_messages
        models_operations models_sending models_serdes models_store Qt6::Core
  PRIVATE_LINKS models_audit models_topics models_registry models_search models_session models_sql models_wire
                OpenSSL::Crypto)
samsa_warm(models_replay EXCEPT computed_value.cpp edits.cpp file_check.cpp file_source.cpp topic_source.cpp)
