samsa_ui_library(ui_compose
  SOURCES compose_actions.cpp compose_fields.cpp compose_page.cpp composer.cpp draft_card.cpp entry_list.cpp headers_form.cpp
          library_panel.cpp open_draft.cpp options_form.cpp original_message.cpp part_editor.cpp part_file.cpp preview_card.cpp
          sending.cpp target_bar.cpp
  LINKS ui_changes ui_masking ui_shell ui_widgets models_changes models_compose models_deadletters models_masking models_messages
        models_replay models_serdes models_session)
