find_package(simdjson REQUIRED)
samsa_qt_library(models_messages SOURCES comparison.cpp json_lines.cpp message_export.cpp message_reader.cpp message_window.cpp transaction_marks.cpp topic_decoding.cpp window_core.cpp field_path.cpp
  record_cells.cpp row_order.cpp lag_evidence.cpp message_difference.cpp partition_sample.cpp message_format.cpp
  LINKS models_base models_client models_masking models_registry models_serdes models_wire Qt6::Core PRIVATE_LINKS simdjson::simdjson Threads::Threads)
samsa_warm(models_messages EXCEPT json_lines.cpp message_format.cpp)
