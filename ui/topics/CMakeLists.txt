samsa_ui_library(ui_topics
  SOURCES cleanup_choices.cpp cleanup_choices.h cleanup_effect.cpp cleanup_effect.h key_example.cpp key_example.h
    activity_card.cpp activity_card.h activity_chart.cpp activity_chart.h activity_chart_painting.cpp
    activity_figures.cpp activity_figures.h activity_page.cpp activity_page.h
    partition_strips.cpp partition_strips.h readers_card.cpp readers_card.h selection_panel.cpp selection_panel.h
    step_plot.cpp step_plot.h
    create_topic_dialog.cpp create_topic_dialog.h
    partitions_page.cpp partitions_page.h problem_pills.cpp topic_actions.cpp topic_actions.h topic_forms.cpp topic_page.cpp topic_page.h
    topic_settings_page.cpp topic_settings_page.h topics_page.cpp topics_page.h topics_page_actions.cpp topics_page_table.cpp topics_page_use.cpp
  LINKS ui_changes ui_charts ui_shell ui_widgets models_topics models_session models_series models_changes models_compaction models_groups models_lab
    models_activity models_masking models_messages
  PRIVATE_LINKS models_backup)
