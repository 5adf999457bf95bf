find_package(OpenSSL 3.0 REQUIRED)
samsa_qt_library(models_kubernetes
  OPERATIONS list_kubernetes.cpp connect_kubernetes.cpp
  SOURCES chart_clusters.cpp cluster_arguments.cpp discovery.cpp http_services.cpp make_connection.cpp settings.cpp
          strimzi_clusters.cpp
          operator_guard.cpp operator_guard_connectors.cpp operator_guard_topics.cpp operator_guard_users.cpp
          strimzi_resources.cpp strimzi_resources_users.cpp
  LINKS models_base models_client models_connections models_network models_operations Qt6::Core
        models_access models_applications models_changes models_connect models_maintenance models_topics models_yaml
  PRIVATE_LINKS OpenSSL::Crypto)
samsa_cold(models_kubernetes)
