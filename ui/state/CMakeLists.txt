samsa_ui_library(ui_state
  SOURCES compare_view.cpp compare_view.h export_view.cpp export_view.h local_copy.cpp scope_fields.cpp scope_fields.h
          state_page.cpp wording.cpp compare_page.cpp compare_page.h comparison_table.cpp comparison_table.h promote_form.cpp
  LINKS ui_changes ui_shell ui_widgets models_access models_changes models_mirrors models_state models_topics)
samsa_cold(ui_state)
