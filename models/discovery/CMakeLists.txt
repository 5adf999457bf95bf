samsa_qt_library(models_discovery
  OPERATIONS provider_clusters.cpp renew_sign_in.cpp connect_with_new_keys.cpp
  SOURCES aiven_finder.cpp confluent_finder.cpp finder.cpp heroku_finder.cpp msk_finder.cpp ovh_finder.cpp sign_in.cpp
          sign_in_arguments.cpp
  LINKS models_base models_client models_connections models_operations models_providers Qt6::Core
  PRIVATE_LINKS models_secrets models_store models_tokens)
samsa_cold(models_discovery)
