samsa_ui_library(ui_backups
  SOURCES backups_page.cpp backups_page_actions.cpp copies_card.cpp place_dialogs.cpp place_reader.cpp point_strip.cpp
          points_card.cpp restore_panel.cpp saved_topic_table.cpp
  LINKS ui_changes ui_shell ui_widgets models_audit models_backup models_changes models_session models_store)
samsa_cold(ui_backups)
