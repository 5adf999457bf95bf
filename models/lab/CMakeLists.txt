samsa_qt_library(models_lab
  OPERATIONS lab_action.cpp lab_queries.cpp
  SOURCES engine_sentences.cpp engine_templates_checkup.cpp engine_templates_events.cpp engine_templates_faults.cpp
          engine_templates_inspectors.cpp engine_templates_notices.cpp engine_templates_refusals.cpp
          engine_templates_syntax.cpp lab_access.cpp lab_plans.cpp lab_state.cpp lab_state.h lab_values.cpp
          metadata_fields.cpp metadata_story.cpp
  LINKS models_base models_operations Qt6::Core
  PRIVATE_LINKS broker_cluster broker_faults models_access models_localcluster models_masking)
