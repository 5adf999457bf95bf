samsa_qt_library(models_deadletters SOURCES dead_letter.cpp dead_letter_analysis.cpp dead_letter_topics.cpp letter_reader.cpp
  LINKS models_base models_client models_masking models_serdes models_session models_wire Qt6::Core PRIVATE_LINKS models_messages)
