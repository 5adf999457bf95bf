add_library(test_prometheus STATIC fake_prometheus.cpp)
target_link_libraries(test_prometheus PUBLIC project_options Qt6::Core PRIVATE project_warnings Threads::Threads)
samsa_cold(test_prometheus)

samsa_test(models_prometheus_test LABEL widgets WIDGETS SOURCES exposition_test.cpp read_measure_test.cpp charts_test.cpp
  LIBS test_layout app_watch ui_metrics models_changes models_http models_registry test_prometheus)
