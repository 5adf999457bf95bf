samsa_qt_library(models_connections
  OPERATIONS list_connections.cpp test_connection.cpp add_connection.cpp set_connection_access.cpp remove_connection.cpp
    local_services.cpp edit_connection.cpp
  SOURCES cluster_lock.cpp connection_form.cpp connection_operations.cpp connection_settings.cpp connection_store.cpp
          connection_test_runner.cpp connection_text.cpp services.cpp step_description.cpp stored_connections.cpp
    service_check.cpp service_urls.cpp form_route.cpp
  LINKS models_base models_client models_operations models_store models_wire Qt6::Core
  PRIVATE_LINKS models_alerts models_localcluster models_secrets models_connect models_http
    models_prometheus models_network)
