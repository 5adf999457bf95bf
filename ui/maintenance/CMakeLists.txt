samsa_ui_library(ui_maintenance
  SOURCES brokers_page.cpp forms.cpp quotas_page.cpp transactions_page.cpp
  LINKS ui_changes ui_shell ui_widgets models_changes models_maintenance)
samsa_cold(ui_maintenance)
