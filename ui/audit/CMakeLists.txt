samsa_ui_library(ui_audit
  SOURCES audit_page.cpp audit_page.h entry_view.cpp entry_view.h wording.cpp
  LINKS ui_shell ui_widgets ui_changes models_audit models_changes models_topics)
