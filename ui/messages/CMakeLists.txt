samsa_ui_library(ui_messages
  SOURCES compare_dialog.cpp compare_dialog.h field_tools.cpp field_tools.h decoder_choice.cpp decoder_choice.h field_tree.cpp field_tree.h find_bar.cpp find_bar.h latest.h message_view.cpp message_view.h message_view_accessible.cpp message_view_selection.cpp messages_page.cpp messages_page.h messages_page_search.cpp messages_page_selection.cpp record_panes.cpp record_panes.h
          search_field.cpp search_field.h search_histogram.cpp search_histogram.h search_panel.cpp search_panel.h value_pane.cpp value_pane.h
          messages_page_decoding.cpp saved_searches.cpp topic_picker.cpp
  LINKS ui_changes ui_shell ui_widgets models_audit models_deadletters models_messages models_replay models_search models_serdes models_session)
samsa_cold(ui_messages EXCEPT message_view.cpp)
