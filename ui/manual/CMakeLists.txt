samsa_ui_library(ui_manual
  SOURCES contents_list.cpp manual_page.cpp page_document.cpp page_specs.cpp page_view.cpp places.cpp
  LINKS ui_shell ui_widgets models_manual)
samsa_cold(ui_manual)
