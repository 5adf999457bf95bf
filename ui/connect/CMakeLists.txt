samsa_ui_library(ui_connect
  SOURCES config_form.cpp config_form.h connector_actions.cpp connector_actions.h connector_draft.cpp connector_editor.cpp
          connector_editor.h connector_feed.cpp connector_feed.h connector_panel.cpp connector_panel.h
          connectors_page.cpp connectors_page.h
          details_panel.cpp details_panel.h offsets_view.cpp offsets_view.h setting_field.cpp setting_field.h
          sidebar_count.cpp sidebar_count.h status_view.cpp status_view.h worker_dialogs.cpp worker_dialogs.h
  LINKS ui_changes ui_charts ui_shell ui_widgets models_changes models_connect models_session models_workbench
  PRIVATE_LINKS models_topics)
samsa_cold(ui_connect)
