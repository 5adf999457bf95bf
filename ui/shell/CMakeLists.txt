samsa_ui_library(ui_shell
  SOURCES action_registry.cpp cluster_notice.cpp desktop_notifier.cpp error_text.cpp gallery_page.cpp header_bar.cpp location.cpp main_window.cpp other_page_commands.cpp overlays.cpp page.h palette.cpp sidebar.cpp sidebar_health.cpp
          single_instance.cpp unreachable.cpp window_state.cpp
  LINKS ui_widgets models_base models_session Qt6::DBus Qt6::Network)
