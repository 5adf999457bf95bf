samsa_qt_library(models_groups
  OPERATIONS group_queries.cpp protocol_tables.cpp group_reset.cpp delete_group.cpp remove_member.cpp
    create_group.cpp export_offsets.cpp
  SOURCES one_look.cpp past_look.cpp group_table_model.cpp offset_plans.cpp offsets_file.cpp
    reset_offsets.cpp recent_commits.cpp
  LINKS models_base models_diagnosis models_operations models_session models_store Qt6::Core
  PRIVATE_LINKS models_activity models_audit models_changes models_past models_wire)
