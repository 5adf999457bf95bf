samsa_qt_library(models_compaction
  OPERATIONS describe_compaction.cpp
  SOURCES survey_estimator.cpp cleanup_preview.cpp cleaner_model.cpp cleanup_words.cpp compaction_analysis.cpp forecast.cpp key_history.cpp
    key_versions.cpp local_logs.cpp partition_survey.cpp segments.cpp topic_survey.cpp
  LINKS models_base models_client models_topics models_wire Qt6::Core
  PRIVATE_LINKS models_localcluster)
