samsa_qt_library(models_providers
  OPERATIONS provider_admin_limits.cpp
  SOURCES account.cpp api_login.cpp rest_client.cpp rest_errors.cpp
          aiven_admin.cpp heroku_admin.cpp ovh_admin.cpp provider_admin.cpp provider_admin_access.cpp
          provider_admin_acls.cpp provider_admin_rest.cpp provider_admin_settings.cpp provider_admin_topics.cpp
  LINKS models_base models_client models_operations models_wire Qt6::Core
  PRIVATE_LINKS broker_security models_http models_network models_tokens)
samsa_cold(models_providers)
