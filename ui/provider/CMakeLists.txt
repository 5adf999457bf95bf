samsa_ui_library(ui_provider
  SOURCES limits_page.cpp
  LINKS ui_changes ui_shell ui_widgets models_changes models_groups models_providers)
samsa_cold(ui_provider)
