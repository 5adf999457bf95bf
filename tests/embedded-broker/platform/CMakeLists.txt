# The same tests hold every back end to the headers of embedded-broker/platform.
add_executable(platform-child child.cpp)
target_link_libraries(platform-child PRIVATE platform project_warnings)
if(WIN32)
  set(windows_only windows_only_test.cpp)
endif()
samsa_test(platform_test LABEL unit TIMEOUT 120 SOURCES ${windows_only} files_test.cpp process_test.cpp real_number_test.cpp socket_test.cpp LIBS platform)
target_compile_definitions(platform_test PRIVATE "SAMSA_CHILD=\"$<TARGET_FILE:platform-child>\"")
add_dependencies(platform_test platform-child)
