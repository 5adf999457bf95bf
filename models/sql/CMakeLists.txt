find_package(simdjson REQUIRED)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
samsa_qt_library(models_sql
  SOURCES cluster_tables.cpp connection.cpp formula.cpp functions.cpp grouped_rows.cpp json_fields.cpp message_rows.cpp query.cpp
    reads.cpp row_stream.cpp spool.cpp sql_tokens.cpp table_query.cpp topic_source.cpp topic_tables.cpp value.cpp
    comparison.cpp exact_number.cpp typed_functions.cpp typer.cpp typer_calls.cpp typer_expression.cpp typer_operators.cpp
    typer_select.cpp
    dialect.cpp dialect_expressions.cpp dialect_functions.cpp dialect_hints.cpp dialect_select.cpp dialect_statistics.cpp
    dialect_times.cpp dialect_unnest.cpp
  OPERATIONS query_topics.cpp
  LINKS models_base models_masking models_operations models_serdes models_wire Qt6::Core
  PRIVATE_LINKS models_access models_changes models_groups models_maintenance models_registry models_search models_topics
    PkgConfig::RE2 PkgConfig::SQLITE simdjson::simdjson
  PCH none) # simdjson's definitions do not fit the precompiled header.
target_compile_definitions(models_sql PRIVATE $<$<CONFIG:Release>:NDEBUG>)
