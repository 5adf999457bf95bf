find_package(ZLIB REQUIRED)
pkg_check_modules(ZSTD REQUIRED IMPORTED_TARGET libzstd)
find_package(simdjson REQUIRED)
samsa_qt_library(models_replay
  OPERATIONS produce_message.cpp replay_messages.cpp
  SOURCES edits.cpp order.cpp facts.cpp file_source.cpp import_console.cpp import_format.cpp import_table.cpp import_text.cpp import_tools.cpp import_units.cpp json_message.cpp message_fetch.cpp edit_preview.cpp replay_control.cpp replay_history.cpp replay_position.cpp replay_run.cpp replay_store.cpp selection.cpp topic_source.cpp
          consumer_check.cpp judge.cpp replay_command.cpp replay_plan.cpp replay_ranges.cpp resume.cpp sampling.cpp schema_check.cpp time_selection.cpp
  LINKS models_base models_changes models_client models_messages models_operations models_serdes models_store Qt6::Core PRIVATE_LINKS models_audit models_topics models_deadletters models_registry models_search models_wire simdjson::simdjson PkgConfig::ZSTD ZLIB::ZLIB)
