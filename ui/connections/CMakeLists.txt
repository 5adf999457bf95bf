samsa_ui_library(ui_connections
  SOURCES connection_dialog.cpp connection_dialog.h connection_fields.cpp connection_fields.h pem_field.cpp pem_field.h test_panel.cpp test_panel.h
          unlock_dialog.cpp unlock_dialog.h vault_dialog.cpp vault_dialog.h service_fields.cpp service_fields.h
  LINKS ui_widgets models_connections models_secrets)
