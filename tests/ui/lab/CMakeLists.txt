samsa_test(ui_lab_test LABEL widgets WIDGETS SOURCES fake_lab.cpp lab_pages_test.cpp engine_sentences_test.cpp
    metadata_story_test.cpp
    APART engine_sentences_test.cpp LIBS ui_lab ui_page_specs models_workbench broker_faults broker_inspect samsa_translations)
target_compile_definitions(ui_lab_test PRIVATE "SAMSA_ENGINE_DIR=\"${PROJECT_SOURCE_DIR}/embedded-broker\"")
