samsa_qt_library(models_report
  SOURCES chart_svg.cpp markup.cpp report.cpp
  LINKS models_base models_series Qt6::Core)
samsa_cold(models_report)
