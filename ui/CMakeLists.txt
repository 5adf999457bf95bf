# Everything with pixels. One library per folder; all share one precompiled header of Qt Widgets.
samsa_pch(ui_pch HEADER pch.h LINKS Qt6::Widgets DEFINITIONS ${SAMSA_QT_STRICT})

# samsa_ui_library(ui_topics SOURCES ... LINKS ...): samsa_qt_library with the shared precompiled header.
function(samsa_ui_library NAME)
  samsa_qt_library(${NAME} ${ARGN} PCH ui_pch)
  target_link_libraries(${NAME} PUBLIC Qt6::Widgets)
  # tr() of every sentence is found by the update target.
  set_property(GLOBAL APPEND PROPERTY SAMSA_TRANSLATED_TARGETS ${NAME})
endfunction()

add_subdirectory(theme)
add_subdirectory(widgets)
add_subdirectory(charts)
add_subdirectory(shell)
add_subdirectory(changes)
add_subdirectory(query)
add_subdirectory(masking)
add_subdirectory(overview)
add_subdirectory(maintenance)
add_subdirectory(topics)
add_subdirectory(groups)
add_subdirectory(access)
add_subdirectory(schemas)
add_subdirectory(messages)
add_subdirectory(connections)
add_subdirectory(localcluster)
add_subdirectory(compose)
add_subdirectory(replay)
add_subdirectory(deadletters)
add_subdirectory(alerts)
add_subdirectory(settings)
add_subdirectory(audit)
add_subdirectory(ksql)
add_subdirectory(sql)
add_subdirectory(flow)
add_subdirectory(applications)
add_subdirectory(connect)
add_subdirectory(mirrors)
add_subdirectory(metrics)
add_subdirectory(provider)
add_subdirectory(state)
add_subdirectory(lab)

# The PageSpecs are a library of their own, so that a feature and its tests do not link all of models/workbench.
set(features access alerts applications audit compose connect deadletters flow groups ksql lab maintenance messages
  metrics mirrors overview provider replay schemas settings sql state topics)
list(TRANSFORM features APPEND /page_specs.cpp OUTPUT_VARIABLE specs)
list(TRANSFORM features PREPEND ui_ OUTPUT_VARIABLE libraries)
samsa_ui_library(ui_page_specs SOURCES ${specs} LINKS models_workbench ${libraries})

samsa_cold(ui_page_specs ui_access ui_audit ui_changes ui_compose ui_masking ui_query ui_connections ui_deadletters ui_groups ui_localcluster ui_overview ui_replay ui_schemas
  ui_settings ui_shell ui_topics)
samsa_warm(ui_charts ui_theme ui_widgets)
