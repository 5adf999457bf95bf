samsa_ui_library(ui_mirrors
  SOURCES fail_over_form.cpp generate_dialog.cpp mirrors_page.cpp
  LINKS ui_changes ui_shell ui_widgets models_changes models_mirrors models_workbench)
samsa_cold(ui_mirrors)
