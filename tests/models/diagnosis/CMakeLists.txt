samsa_test(models_diagnosis_test LABEL unit SOURCES causes_test.cpp inquiry_test.cpp judge_test.cpp long_causes_test.cpp
  recorded_test.cpp reporting_test.cpp
  LIBS models_diagnosis models_past models_session models_watch)
target_compile_definitions(models_diagnosis_test PRIVATE "SAMSA_HISTORIES=\"${CMAKE_CURRENT_SOURCE_DIR}/histories\"")
