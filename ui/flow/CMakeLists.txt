samsa_ui_library(ui_flow
  SOURCES flow_actions.cpp flow_page.cpp flow_page.h map_painter.cpp map_scene.cpp map_view.cpp map_view.h node_panel.cpp
          node_panel.h scope_chip.cpp wording.cpp
  LINKS ui_shell ui_widgets models_flow models_session)
samsa_cold(ui_flow)
