if(NOT WIN32)
  find_package(Iconv REQUIRED)
endif()
samsa_qt_library(models_base
  SOURCES arrange.cpp arranged_rows.cpp arranged_rows.h certainty.cpp csv.cpp error.cpp failure_names.cpp file_writer.cpp format.cpp job.cpp job.h moment.cpp names.cpp row_changes.cpp snapshot_table_model.cpp snapshot_table_model.h future_then.cpp task.cpp
          time_zone.cpp engine_error_templates.cpp engine_errors.cpp language.cpp reason.cpp sentence_pattern.cpp typed_words.cpp
          file_text.cpp text_conversion.cpp window_content.cpp
  LINKS broker_base Qt6::Core
  PRIVATE_LINKS $<TARGET_NAME_IF_EXISTS:Iconv::Iconv>)
