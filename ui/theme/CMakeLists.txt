samsa_ui_library(ui_theme
  SOURCES theme.cpp style.cpp style_controls.cpp style_sizes.cpp style_views.cpp icons.cpp fonts.cpp appearance.cpp text_line.cpp bidi_warning.cpp
    keyboard_use.cpp
  LINKS Qt6::Widgets
  PRIVATE_LINKS models_base samsa_resources)
if(NOT WIN32)
  target_sources(ui_theme PRIVATE portal_settings.cpp)
  target_link_libraries(ui_theme PRIVATE Qt6::DBus Qt6::Svg)
endif()
