samsa_test(layout_test LABEL unit SOURCES layout_test.cpp LIBS)
target_compile_definitions(layout_test PRIVATE "SAMSA_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"")

add_test(NAME tiers_test COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/tiers_test.py")
add_test(NAME long_checks_test COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/long_checks_test.py")
add_test(NAME release_test COMMAND "${Python3_EXECUTABLE}" -B "${CMAKE_CURRENT_SOURCE_DIR}/release_test.py")
set_tests_properties(tiers_test long_checks_test release_test PROPERTIES LABELS unit)
