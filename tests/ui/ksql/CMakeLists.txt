add_library(test_ksql STATIC ../../support/fake_ksql.cpp)
target_link_libraries(test_ksql PUBLIC project_options Qt6::Core PRIVATE project_warnings Threads::Threads)
samsa_cold(test_ksql)

samsa_test(ui_ksql_test LABEL widgets WIDGETS SOURCES ksql_operations_test.cpp ksql_page_test.cpp
  LIBS test_layout ui_ksql models_changes models_registry test_ksql)
