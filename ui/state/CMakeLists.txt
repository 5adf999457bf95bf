samsa_ui_library(ui_state
  SOURCES compare_view.cpp compare_view.h export_view.cpp export_view.h local_copy.cpp scope_fields.cpp scope_fields.h
          state_page.cpp wording.cpp
  LINKS ui_changes ui_shell ui_widgets models_changes models_state models_topics)
samsa_cold(ui_state)
