samsa_ui_library(ui_review
  SOURCES accept_dialog.cpp finding_list.cpp finding_panel.cpp finding_row.cpp review_page.cpp
  LINKS ui_changes ui_charts ui_shell ui_widgets models_changes models_report models_review models_session)
samsa_cold(ui_review)
