samsa_qt_library(models_trace
  SOURCES hit_fields.cpp story.cpp story_text.cpp
  LINKS models_deadletters models_replay models_search models_session Qt6::Core
  PRIVATE_LINKS models_changes models_masking models_messages models_store)
samsa_cold(models_trace)
