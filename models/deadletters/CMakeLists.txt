samsa_qt_library(models_deadletters
  OPERATIONS list_dead_letters.cpp own_headers.cpp skip_message.cpp
  SOURCES dead_letter.cpp dead_letter_analysis.cpp dead_letter_topics.cpp letter_choice.cpp letter_plan.cpp letter_reader.cpp
          letter_review.cpp originals.cpp range_reader.cpp skipped_copy.cpp
          original_id.cpp outcomes.cpp passed_ranges.cpp resend_entry.cpp resend_progress.cpp resend_record.cpp resend_storage.cpp
          value_likeness.cpp waiting_counts.cpp waiting_counts.h waiting_letters.cpp
  LINKS models_base models_client models_masking models_operations models_sending models_serdes models_session
        models_store models_wire Qt6::Core
  PRIVATE_LINKS models_changes models_groups models_messages models_providers models_registry models_topics)
samsa_cold(models_deadletters EXCEPT dead_letter_analysis.cpp)
