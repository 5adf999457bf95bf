samsa_ui_library(ui_ksql
  SOURCES catalog_card.cpp ksql_page.cpp results_card.cpp
  LINKS ui_changes ui_shell ui_widgets models_ksql models_masking models_session)
samsa_cold(ui_ksql)
