samsa_ui_library(ui_connections
  SOURCES connection_dialog.cpp connection_dialog.h connection_fields.cpp connection_fields.h pem_field.cpp pem_field.h test_panel.cpp test_panel.h
          unlock_dialog.cpp unlock_dialog.h vault_dialog.cpp vault_dialog.h service_fields.cpp service_fields.h
    cluster_source.h connection_field_values.cpp connection_route_fields.cpp field_rows.cpp field_rows.h
    find_clusters_dialog.cpp find_clusters_dialog.h form_parts.cpp kubernetes_source.cpp kubernetes_source.h
    new_key_dialog.cpp new_key_dialog.h paste_box.cpp paste_box.h pending_call.cpp provider_row.cpp provider_row.h provider_source.cpp
    provider_source.h sign_in_form.cpp sign_in_form.h
  LINKS ui_widgets models_connections models_secrets models_discovery models_kubernetes models_providers)
