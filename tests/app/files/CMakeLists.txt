# The library is preloaded into the shell, too, so it must not get the sanitizers of project_options.
add_library(full-folder MODULE full_folder.cpp)
target_link_libraries(full-folder PRIVATE project_warnings)

samsa_test(app_files_test LABEL cluster TIMEOUT 300 SOURCES files_test.cpp LIBS test_cluster_home Qt6::Network)
target_compile_definitions(app_files_test PRIVATE "SAMSA_TEST_PROGRAM=\"$<TARGET_FILE:samsa>\""
  "SAMSA_BROKER_PATH=\"$<TARGET_FILE:samsa-broker>\"" "SAMSA_FULL_FOLDER_LIBRARY=\"$<TARGET_FILE:full-folder>\""
  "SAMSA_COMMANDS_PAGE=\"${PROJECT_SOURCE_DIR}/docs/commands.md\"")
add_dependencies(app_files_test samsa samsa-broker full-folder)
if(TARGET samsa-window)
  target_compile_definitions(app_files_test PRIVATE SAMSA_HAS_WINDOW)
  add_dependencies(app_files_test samsa-window)
endif()
