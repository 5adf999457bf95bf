samsa_ui_library(ui_access
  SOURCES access_actions.cpp access_page.cpp access_page.h client_settings_dialog.cpp part_states.cpp users_page.cpp users_page.h
          pattern_field.cpp pattern_field.h prefix_field.cpp prefix_field.h question_panel.cpp question_panel.h
          rule_dialog.cpp rule_dialog.h user_dialog.cpp user_dialog.h verdict_strip.cpp verdict_strip.h
          grant_dialog.cpp grant_dialog.h provider_dialogs.cpp
  LINKS ui_changes ui_shell ui_widgets models_access models_session models_changes)
