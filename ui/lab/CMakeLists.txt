samsa_ui_library(ui_lab
  SOURCES checkup_page.cpp cluster_map.cpp cluster_map_layout.cpp experiments_cards.cpp experiments_page.cpp fault_dialog.cpp
          lab_form.cpp lab_page.cpp list_pages.cpp metadata_log_page.cpp rows.cpp scripts_page.cpp timeline_card.cpp
          traffic_page.cpp wire_pane.cpp wording.cpp
  LINKS ui_changes ui_query ui_shell ui_widgets models_lab models_localcluster models_masking models_session)
samsa_cold(ui_lab)
