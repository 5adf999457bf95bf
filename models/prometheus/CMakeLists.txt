set(shipped "${PROJECT_SOURCE_DIR}/resources/prometheus")
set(shipped_files "${shipped}/samsa-rules.yml" "${shipped}/samsa-dashboard.json" "${shipped}/jmx-exporter.yml")
add_custom_command(OUTPUT qrc_prometheus.cpp
  COMMAND Qt6::rcc --name samsa_prometheus --no-zstd --output qrc_prometheus.cpp "${shipped}/files.qrc"
  DEPENDS "${shipped}/files.qrc" ${shipped_files} VERBATIM)
add_library(models_prometheus_files STATIC qrc_prometheus.cpp)
target_link_libraries(models_prometheus_files PUBLIC Qt6::Core)
install(FILES ${shipped_files} DESTINATION share/samsa/prometheus)

samsa_qt_library(models_prometheus
  OPERATIONS show_measure.cpp list_sources.cpp export_file.cpp
  SOURCES measures.cpp prometheus_client.cpp read_measure.cpp selector.cpp session_history.cpp targets.cpp
  LINKS models_base models_client models_http models_series models_operations Qt6::Core
  PRIVATE_LINKS models_prometheus_files models_session)
samsa_cold(models_prometheus)
