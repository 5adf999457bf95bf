# Only this folder knows QCustomPlot. Debian's package has neither a CMake nor a pkg-config file.
find_package(Qt6 6.4 REQUIRED COMPONENTS PrintSupport)
# Where no package fits the Qt in use, app/install/homebrew, app/cross or the check `newest` has fetched its source.
find_path(QCUSTOMPLOT_SOURCE_DIR qcustomplot.cpp NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH
  PATHS "${CMAKE_BINARY_DIR}/root/src/qcustomplot" "${PROJECT_SOURCE_DIR}/build/prefix/src/qcustomplot")
if(QCUSTOMPLOT_SOURCE_DIR)
  set(QCUSTOMPLOT_INCLUDE_DIR "${QCUSTOMPLOT_SOURCE_DIR}")
  set(QCUSTOMPLOT_LIBRARY qcustomplot_source)
  add_library(qcustomplot_source STATIC "${QCUSTOMPLOT_INCLUDE_DIR}/qcustomplot.cpp" "${QCUSTOMPLOT_INCLUDE_DIR}/qcustomplot.h")
  set_target_properties(qcustomplot_source PROPERTIES AUTOMOC ON CXX_STANDARD 17)
  target_compile_options(qcustomplot_source PRIVATE -w -O1)
  target_link_libraries(qcustomplot_source PRIVATE Qt6::Widgets Qt6::PrintSupport)
else()
  find_path(QCUSTOMPLOT_INCLUDE_DIR qcustomplot.h REQUIRED)
  find_library(QCUSTOMPLOT_LIBRARY NAMES QCustomPlotQt6 qcustomplot-qt6 REQUIRED)
endif()
add_library(qcustomplot INTERFACE)
target_include_directories(qcustomplot SYSTEM INTERFACE "${QCUSTOMPLOT_INCLUDE_DIR}")
target_link_libraries(qcustomplot INTERFACE "${QCUSTOMPLOT_LIBRARY}" Qt6::Widgets Qt6::PrintSupport)

samsa_ui_library(ui_charts
  SOURCES chart_commands.cpp chart_export.cpp chart_legend.cpp chart_legend.h chart_plot.cpp chart_plot.h chart_points.cpp chart_points.h chart_table.cpp chart_table.h
          chart_scene.cpp chart_scene.h mark_labels.cpp mark_labels.h period_choice.cpp period_choice.h time_axis.cpp time_axis.h time_chart.cpp time_chart.h
          chart_cursor.cpp chart_cut.cpp coverage.cpp past_status.cpp forecast_chart.cpp
  LINKS ui_shell ui_theme ui_widgets models_activity models_base models_report models_series
  PRIVATE_LINKS qcustomplot)
