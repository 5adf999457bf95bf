samsa_ui_library(ui_schemas
  SOURCES schema_dialog.cpp schema_dialog.h schemas_actions.cpp schemas_page.cpp schemas_page.h version_view.cpp version_view.h
  LINKS ui_changes ui_shell ui_widgets models_changes models_registry models_session)
