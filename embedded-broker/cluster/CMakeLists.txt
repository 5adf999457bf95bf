find_package(nlohmann_json 3.11 REQUIRED)
samsa_library(broker_cluster
  SOURCES changed_settings.cpp client.cpp cluster_file.cpp disks.cpp engine.cpp files.cpp home.cpp keeping.cpp listeners.cpp
          path_values.cpp preflight.cpp program_output.cpp registry_process.cpp secrets.cpp settings_check.cpp supervisor.cpp supervisor_nodes.cpp supervisor_process.cpp
          supervisor_registry.cpp upgrade.cpp wire.cpp
  LINKS broker_base broker_security broker_settings
  PRIVATE_LINKS broker_control broker_faults broker_inspect fmt::fmt nlohmann_json::nlohmann_json)
target_sources(broker_cluster PRIVATE lab_client.cpp lab_clock.cpp lab_hub.cpp)

# Parent of the brokers of one named cluster; started by whoever starts the cluster.
add_executable(samsa-supervisor supervisor_main.cpp)
target_link_libraries(samsa-supervisor PRIVATE project_warnings broker_cluster)
