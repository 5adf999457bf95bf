samsa_library(broker_lab
  SOURCES lab.cpp link.cpp sweeps.cpp
  LINKS broker_base broker_handlers broker_net
  PRIVATE_LINKS broker_control broker_faults broker_inspect)
