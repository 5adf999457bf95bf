find_package(nlohmann_json 3.11 REQUIRED)
samsa_library(broker_control SOURCES channel.cpp LINKS broker_base nlohmann_json::nlohmann_json)
