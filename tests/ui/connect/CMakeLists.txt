samsa_test(ui_connect_test LABEL widgets WIDGETS TIMEOUT 240
  SOURCES connectors_page_test.cpp connector_editor_test.cpp LIBS test_layout app_desktop tests_fake_connect)

# tests/compatibility/ecosystem/connect also runs it against a real worker.
samsa_test(ui_connect_story_test LABEL cluster WIDGETS TIMEOUT 240
  SOURCES connect_story_test.cpp LIBS app_desktop test_cluster_home tests_fake_connect)
target_compile_definitions(ui_connect_story_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
  "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
add_dependencies(ui_connect_story_test samsa samsa-broker)
