samsa_ui_library(ui_schemas
  SOURCES cell_table.cpp cell_table.h changes_view.cpp changes_view.h difference_card.cpp fields_card.cpp heading_card.cpp
          schema_dialog.cpp schema_dialog.h schemas_actions.cpp schemas_page.cpp schemas_page.h subject_cards.h
          subject_picker.cpp subject_picker.h subject_report.cpp subject_use.cpp subject_use.h subject_view.cpp subject_view.h
          usage_cards.cpp version_view.cpp version_view.h
  LINKS ui_changes ui_shell ui_widgets models_changes models_registry models_session
  PRIVATE_LINKS models_compose)
