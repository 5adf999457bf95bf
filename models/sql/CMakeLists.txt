find_package(simdjson REQUIRED)
samsa_qt_library(models_sql
  SOURCES cluster_tables.cpp connection.cpp formula.cpp functions.cpp grouped_rows.cpp json_fields.cpp message_rows.cpp query.cpp
    reads.cpp row_stream.cpp spool.cpp sql_tokens.cpp table_query.cpp topic_source.cpp topic_tables.cpp value.cpp
  OPERATIONS query_topics.cpp
  LINKS models_base models_masking models_operations models_serdes models_wire Qt6::Core
  PRIVATE_LINKS models_access models_changes models_groups models_maintenance models_registry models_search models_topics
    PkgConfig::SQLITE simdjson::simdjson
  PCH none) # simdjson's definitions do not fit the precompiled header.
target_compile_definitions(models_sql PRIVATE $<$<CONFIG:Release>:NDEBUG>)
