samsa_qt_library(models_ksql
  OPERATIONS catalog.cpp read_statements.cpp run_statements.cpp
  SOURCES entity_tables.cpp ksql_client.cpp live_query.cpp row_stream.cpp statement.cpp
  LINKS models_base models_client models_http models_masking models_operations Qt6::Core
  PRIVATE_LINKS models_connect models_connect_values models_serdes)
samsa_cold(models_ksql)
