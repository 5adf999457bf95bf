samsa_ui_library(ui_applications
  SOURCES applications_page.cpp applications_page.h
  LINKS ui_changes ui_shell ui_widgets models_applications models_changes models_session models_wire)
samsa_cold(ui_applications)
