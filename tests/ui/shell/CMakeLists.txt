samsa_test(ui_shell_test LABEL widgets WIDGETS SOURCES poller_test.cpp location_test.cpp stored_places_test.cpp action_registry_test.cpp main_window_test.cpp tabs_test.cpp frame_test.cpp window_state_test.cpp
    error_text_test.cpp sidebar_test.cpp language_test.cpp stored_text_test.cpp LIBS models_alerts models_changes ui_shell models_base samsa_translations)
target_compile_definitions(ui_shell_test PRIVATE "SAMSA_SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\"")
# A process of its own: it chooses the bus before anybody uses one.
samsa_test(ui_notifier_test LABEL widgets WIDGETS SOURCES desktop_notifier_test.cpp LIBS ui_shell Qt6::DBus)
