samsa_ui_library(ui_metrics
  SOURCES measure_card.cpp metrics_page.cpp
  LINKS ui_changes ui_charts ui_shell ui_widgets models_prometheus models_session)
samsa_cold(ui_metrics)
