add_library(test_layout STATIC faults.cpp in_german.cpp page_rules.cpp)
target_link_libraries(test_layout PUBLIC ui_shell ui_widgets models_base samsa_translations PRIVATE project_warnings)
samsa_cold(test_layout)

# One process a scale: Qt reads it once, at its start.
samsa_test(ui_walk_test LABEL widgets SLOW WIDGETS TIMEOUT 900 SOURCES walk_test.cpp connection_states.cpp dialogs.cpp maintenance_states.cpp stage.cpp ../lab/fake_lab.cpp
    clicks.cpp finder_states.cpp LIBS app_desktop test_layout)
foreach(language de zh_CN)
  add_test(NAME ui_walk_test_${language} COMMAND ui_walk_test everywhere theLab)
  set_tests_properties(ui_walk_test_${language} PROPERTIES LABELS long-walks TIMEOUT 900
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;SAMSA_TEST_LANGUAGE=${language}")
endforeach()
add_test(NAME ui_walk_test_large_text COMMAND ui_walk_test everywhere theLab)
set_tests_properties(ui_walk_test_large_text PROPERTIES LABELS widgets TIMEOUT 900 COST 900
  ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;SAMSA_TEST_LANGUAGE=de;SAMSA_TEST_TEXT_SCALE=1.5")
foreach(scale 1.25 2)
  add_test(NAME ui_walk_test_${scale} COMMAND ui_walk_test)
  set_tests_properties(ui_walk_test_${scale} PROPERTIES LABELS long-walks TIMEOUT 900
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LC_ALL=C.UTF-8;QT_SCALE_FACTOR=${scale}")
endforeach()
