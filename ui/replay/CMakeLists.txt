samsa_ui_library(ui_replay
  SOURCES copy_form.cpp copy_page.cpp copy_page.h copy_source.cpp copy_source.h copy_templates.cpp edits_panel.cpp
          edits_panel.h file_preview.cpp file_preview.h form_parts.cpp form_parts.h import_page.cpp import_page.h
          masking_section.cpp masking_section.h plan_card.cpp plan_card.h replay_page.cpp replay_page.h replay_task.cpp
          schemas_section.cpp schemas_section.h messages_section.cpp messages_section.h replay_text.cpp
  LINKS ui_changes ui_masking ui_query ui_shell ui_widgets models_changes models_compose models_masking models_messages
        models_replay models_serdes models_session)
