samsa_ui_library(ui_overview
  SOURCES broker_card.cpp broker_card.h broker_facts.cpp broker_facts.h card_rows.cpp card_rows.h chart_row.cpp chart_row.h chip.cpp chip.h
          leadership_history.cpp leadership_history.h leadership_strip.cpp leadership_strip.h log_dialog.cpp log_dialog.h overview_page.cpp overview_page.h
          sentences.cpp sentences.h events_card.cpp events_card.h
  LINKS ui_changes ui_charts ui_shell ui_widgets models_session models_groups models_maintenance models_metrics models_topics models_changes models_localcluster)
