samsa_qt_library(models_operations
  SOURCES answer.cpp backends.cpp change.cpp context.cpp harm.cpp operation.cpp shell_text.cpp
  LINKS models_base models_client Qt6::Core)
