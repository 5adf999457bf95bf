# broker_settings: see README.md beside this file.
samsa_library(broker_settings
  SOURCES
    setting.cpp values.cpp rules.cpp origins.cpp reference_page.cpp topic_list.cpp
    topic_rows.cpp group_rows.cpp node_rows.cpp log_rows.cpp coordinator_rows.cpp security_rows.cpp
  LINKS broker_base fmt::fmt)
