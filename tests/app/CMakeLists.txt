samsa_test(app_demo_test LABEL unit SOURCES settings_file_test.cpp shop_test.cpp LIBS app_demo)
if(LINUX)
  add_test(NAME app_setup_test COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/setup_test.py")
  set_tests_properties(app_setup_test PROPERTIES LABELS unit)
endif()
if(TARGET app_container)
  samsa_test(app_container_test LABEL unit
    SOURCES container_formation_test.cpp container_images_test.cpp container_settings_test.cpp LIBS app_container)
endif()

if(TARGET app_desktop)
  samsa_test(app_desktop_test LABEL widgets SOURCES turn_probe_test.cpp LIBS app_desktop OWN_MAIN WIDGETS)
  samsa_test(app_places_test LABEL widgets SOURCES manual_test.cpp navigation_test.cpp time_places_test.cpp LIBS app_desktop WIDGETS)
  samsa_test(app_local_desk_test LABEL cluster TIMEOUT 180 SOURCES local_desk_test.cpp live_window_test.cpp LIBS app_desktop test_cluster_home WIDGETS)
  target_compile_definitions(app_local_desk_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  target_compile_definitions(app_local_desk_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_local_desk_test samsa samsa-broker)
  if(TARGET samsa-registry)
    add_dependencies(app_local_desk_test samsa-registry)
    samsa_test(app_sample_test LABEL cluster TIMEOUT 400 SOURCES sample_test.cpp ../support/process_cluster.cpp
      LIBS app_demo app_desktop test_cluster_home PkgConfig::RDKAFKA WIDGETS)
    target_compile_definitions(app_sample_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
      "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
    add_dependencies(app_sample_test samsa samsa-broker samsa-registry)
    samsa_test(app_five_jobs_test LABEL cluster TIMEOUT 400 SOURCES first_message_test.cpp five_jobs_test.cpp schemas_window_test.cpp
      LIBS app_desktop samsa_translations test_cluster_home WIDGETS)
    target_compile_definitions(app_five_jobs_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
      "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
    add_dependencies(app_five_jobs_test samsa samsa-broker samsa-registry)
    samsa_test(app_new_cluster_test LABEL cluster TIMEOUT 400 SOURCES new_cluster_test.cpp
      LIBS app_desktop samsa_translations test_cluster_home WIDGETS)
    target_compile_definitions(app_new_cluster_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
      "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
    add_dependencies(app_new_cluster_test samsa samsa-broker samsa-registry)
    set_tests_properties(app_five_jobs_test app_new_cluster_test app_local_desk_test app_sample_test PROPERTIES RESOURCE_LOCK default_ports)
  endif()
  samsa_test(app_operator_tasks_test LABEL cluster TIMEOUT 400 SOURCES operator_changes_test.cpp operator_questions_test.cpp ../ui/maintenance/raw_clients.cpp
    LIBS app_desktop broker_protocol models_wire samsa_translations test_cluster_home WIDGETS)
  target_compile_definitions(app_operator_tasks_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_operator_tasks_test samsa samsa-broker)
  set_tests_properties(app_operator_tasks_test PROPERTIES DISABLED TRUE) # tests/compatibility/run --only tasks
  # That check builds the program. Only the files that moc makes are in `all`, because .ci/lint reads them.
  set_target_properties(app_operator_tasks_test PROPERTIES EXCLUDE_FROM_ALL TRUE)
  get_target_property(operator_tasks_moc app_operator_tasks_test SOURCES)
  list(FILTER operator_tasks_moc INCLUDE REGEX "\\.moc$")
  add_custom_target(app_operator_tasks_moc ALL DEPENDS ${operator_tasks_moc})
  add_dependencies(app_operator_tasks_test app_operator_tasks_moc)
  samsa_test(app_workspace_test LABEL cluster TIMEOUT 400 SOURCES all_clusters_test.cpp every_page_test.cpp sql_page_test.cpp tab_walk_test.cpp workspace_test.cpp
    review_page_test.cpp trace_list_test.cpp
    LIBS app_desktop test_layout test_cluster_home test_socks WIDGETS)
  target_compile_definitions(app_workspace_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_workspace_test samsa samsa-broker)
  samsa_test(app_saved_test LABEL cluster TIMEOUT 240 SOURCES saved_list_test.cpp
    LIBS app_desktop samsa_translations test_cluster_home WIDGETS)
  target_compile_definitions(app_saved_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_saved_test samsa samsa-broker)
  samsa_test(app_stored_content_test LABEL cluster TIMEOUT 240 SOURCES stored_content_test.cpp
    LIBS app_desktop samsa_translations test_cluster_home WIDGETS)
  target_compile_definitions(app_stored_content_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\""
    "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_stored_content_test samsa samsa-broker)
endif()

samsa_test(app_cli_test LABEL cluster TIMEOUT 180 SOURCES cluster_commands_test.cpp lab_commands_test.cpp
  LIBS app_cli broker_control test_cluster_home)
target_compile_definitions(app_cli_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
add_dependencies(app_cli_test samsa samsa-broker)
if(TARGET samsa-commands)
  samsa_test(app_engine_test LABEL cluster TIMEOUT 300 SOURCES engine_alone_test.cpp LIBS test_cluster_home)
  get_directory_property(programs DIRECTORY "${PROJECT_SOURCE_DIR}/app" DEFINITION SAMSA_ENGINE_PROGRAMS)
  list(JOIN programs , programs)
  target_compile_definitions(app_engine_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"" "SAMSA_ENGINE_PROGRAMS=\"${programs}\"")
  add_dependencies(app_engine_test engine)
  samsa_test(app_local_cluster_test LABEL cluster TIMEOUT 300 SOURCES cluster_reset_test.cpp local_ports_test.cpp LIBS test_cluster_home)
  target_compile_definitions(app_local_cluster_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_local_cluster_test samsa samsa-broker)
endif()
samsa_test(app_expectations_test LABEL cluster TIMEOUT 300 SOURCES lab_expectations_test.cpp lab_verdict_test.cpp LIBS app_cli test_cluster_home)
target_compile_definitions(app_expectations_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
add_dependencies(app_expectations_test samsa samsa-broker)

if(TARGET samsa-broker)
  samsa_test(app_real_cluster_test LABEL cluster TIMEOUT 240 SOURCES real_cluster_test.cpp LIBS test_cluster_home broker_protocol Qt6::Network)
  target_compile_definitions(app_real_cluster_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_real_cluster_test samsa samsa-broker)

  samsa_test(app_replay_test LABEL cluster TIMEOUT 240 SOURCES replay_test.cpp ../support/process_cluster.cpp LIBS models_client PkgConfig::RDKAFKA Qt6::Core)
  target_compile_definitions(app_replay_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"" "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(app_replay_test samsa samsa-broker)

  samsa_test(app_forwarding_test LABEL cluster TIMEOUT 240 SOURCES forwarding_test.cpp ../support/process_cluster.cpp LIBS broker_protocol models_wire PkgConfig::RDKAFKA Qt6::Core)
  target_compile_definitions(app_forwarding_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"" "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(app_forwarding_test samsa samsa-broker)

  if(TARGET app_demo_workbench)
    samsa_test(app_demo_guard_test LABEL cluster TIMEOUT 240 SOURCES demo_guard_test.cpp ../support/process_cluster.cpp LIBS models_connections test_cluster_home test_socks Qt6::Core)
    target_compile_definitions(app_demo_guard_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"" "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
    add_dependencies(app_demo_guard_test samsa samsa-broker)
  endif()

  samsa_test(app_compaction_test LABEL cluster TIMEOUT 240 SOURCES compaction_test.cpp ../support/process_cluster.cpp LIBS models_compaction PkgConfig::RDKAFKA Qt6::Core)
  target_compile_definitions(app_compaction_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(app_compaction_test samsa-broker)

  samsa_test(app_settings_test LABEL cluster TIMEOUT 240 SOURCES settings_test.cpp ../support/process_cluster.cpp LIBS models_workbench Qt6::Core)
  target_compile_definitions(app_settings_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(app_settings_test samsa-broker)
endif()

if(TARGET samsa-commands AND TARGET samsa-broker)
  samsa_test(app_bad_input_test LABEL cluster TIMEOUT 240 SOURCES bad_input_test.cpp LIBS test_cluster_home Qt6::Network)
  target_compile_definitions(app_bad_input_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_bad_input_test samsa samsa-broker)
  # The test measures a broker's memory, and the address sanitizer would hold back 256 MB of what was freed.
  set_property(TEST app_bad_input_test PROPERTY ENVIRONMENT_MODIFICATION "ASAN_OPTIONS=string_append::quarantine_size_mb=1")
  samsa_test(app_search_test LABEL cluster TIMEOUT 240 SOURCES search_command_test.cpp LIBS test_cluster_home app_search broker_protocol)
  target_compile_definitions(app_search_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_search_test samsa samsa-broker)
  samsa_test(app_consume_test LABEL cluster TIMEOUT 240 SOURCES consume_command_test.cpp dead_letters_command_test.cpp LIBS test_cluster_home PkgConfig::RDKAFKA)
  target_compile_definitions(app_consume_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_consume_test samsa samsa-broker)
  samsa_test(app_compare_test LABEL cluster TIMEOUT 240 SOURCES compare_command_test.cpp operations/judge.cpp LIBS test_cluster_home PkgConfig::RDKAFKA)
  target_compile_definitions(app_compare_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_compare_test samsa samsa-broker samsa-registry)
  samsa_test(app_import_test LABEL cluster TIMEOUT 240 SOURCES import_command_test.cpp piped_import_test.cpp letter_replay_test.cpp produce_command_test.cpp LIBS test_cluster_home)
  target_compile_definitions(app_import_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_import_test samsa samsa-broker)
  samsa_test(app_resend_test LABEL cluster TIMEOUT 240 SOURCES resend_record_test.cpp LIBS test_cluster_home)
  target_compile_definitions(app_resend_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_resend_test samsa samsa-broker)
  samsa_test(app_watch_test LABEL cluster TIMEOUT 240 SOURCES watch_command_test.cpp LIBS test_cluster_home)
  target_compile_definitions(app_watch_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_watch_test samsa samsa-broker)
  samsa_test(app_hand_over_test LABEL cluster TIMEOUT 400 SOURCES hand_over_test.cpp ../support/real_desktop.cpp
    LIBS models_workbench test_cluster_home Qt6::Network)
  target_compile_definitions(app_hand_over_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_hand_over_test samsa samsa-broker samsa-window)
  samsa_test(app_commands_test LABEL cluster TIMEOUT 400 SOURCES commands_test.cpp completion_test.cpp command_text_test.cpp
    chart_text_test.cpp
    habits_test.cpp manual_command_test.cpp
    LIBS app_commands test_cluster_home PkgConfig::RDKAFKA)
  target_compile_definitions(app_commands_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\""
    "SAMSA_TEST_PYTHON=\"${Python3_EXECUTABLE}\"" "SAMSA_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"")
  add_dependencies(app_commands_test samsa samsa-broker)
  add_test(NAME app_grammar_test COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/grammar_test.py" "$<TARGET_FILE:samsa>")
  set_tests_properties(app_grammar_test PROPERTIES LABELS "cluster;slow" TIMEOUT 240)
  add_test(NAME app_runs_model_test
    COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/runs/model_test.py" "$<TARGET_FILE:samsa>")
  add_test(NAME app_runs_commands_test
    COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/runs/commands_test.py" "$<TARGET_FILE:samsa>")
  set_tests_properties(app_runs_model_test app_runs_commands_test PROPERTIES LABELS "cluster;slow" TIMEOUT 300)
  if(UNIX) # It freezes brokers with a signal.
    add_test(NAME app_stops_test
      COMMAND "${Python3_EXECUTABLE}" -B "${PROJECT_SOURCE_DIR}/tests/compatibility/workbench/stops/check.py")
    set_tests_properties(app_stops_test PROPERTIES LABELS "cluster;slow" TIMEOUT 600
      ENVIRONMENT "SAMSA=$<TARGET_FILE:samsa>")
  endif()
  if(SAMSA_SANITIZE) # These tests start many commands, and a sanitized program is slow to start.
    set_tests_properties(app_grammar_test app_runs_model_test app_runs_commands_test PROPERTIES TIMEOUT 2400)
  endif()
endif()

# The real program on a screen of its own with a window manager, by keyboard alone.
if(TARGET samsa-window AND TARGET samsa-broker)
  # Alone, for the others' sake: three brokers, a window and 5,000 messages a second leave little of two cores. A busy machine does not fail it.
  samsa_test(app_story_test LABEL cluster TIMEOUT 300 ARGS byKeyboardAlone SOURCES story_test.cpp ../support/many_topics.cpp ../support/real_desktop.cpp LIBS PkgConfig::RDKAFKA Qt6::Network)
  target_compile_definitions(app_story_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_story_test samsa samsa-window samsa-broker samsa-demo)
  add_test(NAME app_story_many_test COMMAND app_story_test tenThousandTopics)
  set_tests_properties(app_story_many_test PROPERTIES LABELS long-stories TIMEOUT 420 ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;QTEST_FUNCTION_TIMEOUT=400000")
  add_test(NAME app_story_lab_test COMMAND app_story_test theLabsFirstMinute)
  set_tests_properties(app_story_lab_test PROPERTIES LABELS long-stories TIMEOUT 240 ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8")
  samsa_test(app_story_remote_test LABEL long-stories TIMEOUT 300 SOURCES remote_story_test.cpp ../support/real_desktop.cpp LIBS Qt6::Network)
  target_compile_definitions(app_story_remote_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_story_remote_test samsa samsa-window samsa-broker samsa-demo)
  set_tests_properties(app_story_test app_story_lab_test app_story_many_test app_story_remote_test PROPERTIES RUN_SERIAL TRUE)
endif()

if(TARGET app_registry)
  set(registry_tests registry/api_test.cpp registry/languages_test.cpp)
  if(TARGET models_registry)
    list(APPEND registry_tests registry/verdicts_test.cpp)
  endif()
  samsa_test(app_registry_test LABEL unit SOURCES ${registry_tests} APART registry/verdicts_test.cpp
    LIBS app_registry $<TARGET_NAME_IF_EXISTS:models_registry>)
  samsa_test(app_schemas_topic_test LABEL cluster TIMEOUT 120 SOURCES registry/schemas_topic_test.cpp ../support/process_cluster.cpp LIBS app_registry)
  target_compile_definitions(app_schemas_topic_test PRIVATE "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"")
  add_dependencies(app_schemas_topic_test samsa-broker)
  samsa_test(app_registry_cluster_test LABEL cluster TIMEOUT 240 SOURCES registry/registry_cluster_test.cpp LIBS test_cluster_home models_workbench)
  target_compile_definitions(app_registry_cluster_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\"")
  add_dependencies(app_registry_cluster_test samsa samsa-broker samsa-registry)
endif()

if(SAMSA_BUILD_DESKTOP)
  add_subdirectory(operations)
endif()
