samsa_ui_library(ui_shell
  SOURCES action_registry.cpp band.cpp cluster_notice.cpp desktop_notifier.cpp error_text.cpp gallery_page.cpp header_bar.cpp
          location.cpp main_window.cpp main_window_commands.cpp main_window_geometry.cpp main_window_tabs.cpp
          other_page_commands.cpp overlays.cpp page.h page_registry.cpp palette.cpp pieces.cpp preferences.cpp problem_badge.cpp switcher_menu.cpp switcher_menu.h sidebar.cpp
          sidebar_health.cpp single_instance.cpp status_bar.cpp tab.cpp tab_list.cpp tab_strip.cpp task_list.cpp
          page_keys.cpp unreachable.cpp window_input.cpp window_state.cpp window_language.cpp
          about_dialog.cpp main_window_header.cpp sidebar_rows.cpp topic_links.cpp topic_memory.cpp manual_link.cpp
          topic_commands.cpp stored_places.cpp sentence_label.cpp
  LINKS ui_widgets models_base models_session $<TARGET_NAME_IF_EXISTS:Qt6::DBus> Qt6::Network)
