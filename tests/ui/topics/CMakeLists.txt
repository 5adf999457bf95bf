samsa_test(ui_topics_test LABEL widgets WIDGETS SOURCES compaction_page_test.cpp read_by_test.cpp topics_page_test.cpp LIBS ui_topics models_workbench)
