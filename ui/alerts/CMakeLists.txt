samsa_ui_library(ui_alerts
  SOURCES alert_tables.cpp alerts_page.cpp mute_dialog.cpp rule_editor.cpp webhook_dialog.cpp
  LINKS ui_changes ui_shell ui_widgets models_alerts models_alerts_secrets)
samsa_cold(ui_alerts)
