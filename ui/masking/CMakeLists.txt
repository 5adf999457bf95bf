samsa_ui_library(ui_masking SOURCES mask_dialog.cpp show_originals.cpp
  LINKS ui_changes ui_shell ui_widgets models_changes models_masking)
