samsa_qt_library(models_audit
  OPERATIONS record_read.cpp
  SOURCES audit_export.cpp audit_log.cpp audit_table_model.cpp audit_table_model.h entry_text.cpp row_claims.cpp
  LINKS models_base models_operations models_store Qt6::Core)
