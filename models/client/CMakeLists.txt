find_package(OpenSSL 3.0 REQUIRED)
samsa_qt_library(models_client
  SOURCES approved_plan.cpp client_config.cpp config_scope.cpp endpoint_settings.cpp native.cpp foreign_answer.cpp handle_core.cpp answers.cpp cluster_handle.cpp record_reader.cpp partition_names.cpp partitioner.cpp producer.cpp key_store.cpp properties_file.cpp registry_settings.cpp bulk_producer.cpp failure_headers.cpp features.cpp route_settings.cpp routed_sockets.cpp stable_offsets.cpp tls_limits.cpp token_settings.cpp
          env_settings.cpp quarkus_settings.cpp server_prefixes.cpp settings_text.cpp spring_clients.cpp spring_files.cpp spring_settings.cpp
  LINKS models_base models_http models_network models_tokens Qt6::Core PRIVATE_LINKS broker_base models_yaml OpenSSL::SSL OpenSSL::Crypto PkgConfig::RDKAFKA Threads::Threads)
samsa_cold(models_client EXCEPT bulk_producer.cpp failure_headers.cpp partitioner.cpp record_reader.cpp)
