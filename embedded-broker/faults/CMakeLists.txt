samsa_library(broker_faults
  SOURCES catalog.cpp chaos.cpp describe.cpp error_table.cpp rule.cpp schedule.cpp script.cpp words.cpp
  LINKS broker_base broker_protocol
  PRIVATE_LINKS fmt::fmt)
