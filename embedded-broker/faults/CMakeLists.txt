samsa_library(broker_faults SOURCES rule.cpp LINKS broker_base broker_protocol)
