samsa_qt_library(app_mcp SOURCES bounded_answer.cpp server.cpp tool_schema.cpp toolbox.cpp LINKS models_workbench
  PRIVATE_LINKS app_common)
samsa_cold(app_mcp)
