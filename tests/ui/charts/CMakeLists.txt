samsa_test(ui_charts_test LABEL widgets WIDGETS
  SOURCES chart_points_test.cpp past_test.cpp period_choice_test.cpp time_chart_test.cpp
  LIBS ui_charts)
