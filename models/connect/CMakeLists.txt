# Separate, because masking messages and editing connections need no client.
samsa_qt_library(models_connect_values
  SOURCES config_text.cpp connect_settings.cpp connect_types.cpp secret_masking.cpp
  LINKS models_base models_client Qt6::Core
  PRIVATE_LINKS broker_base models_http)
samsa_qt_library(models_connect
  OPERATIONS connector_queries.cpp create_connector.cpp edit_connector.cpp connector_state.cpp connector_offsets.cpp
             skip_message.cpp worker_queries.cpp set_log_level.cpp
  SOURCES connect_client.cpp connect_clusters.cpp connector_plans.cpp diagnosis.cpp failure_trace.cpp responses.cpp
          sink_reader.cpp worker_connection.cpp
  LINKS models_connect_values models_base models_client models_operations Qt6::Core
  PRIVATE_LINKS models_changes models_http models_session models_wire Threads::Threads)
samsa_cold(models_connect_values models_connect)
