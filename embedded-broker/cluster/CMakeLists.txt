find_package(nlohmann_json 3.11 REQUIRED)
samsa_library(broker_cluster
  SOURCES changed_settings.cpp client.cpp cluster_file.cpp disks.cpp engine.cpp files.cpp home.cpp kept_run.cpp keeping.cpp
          listeners.cpp path_values.cpp preflight.cpp program_output.cpp registry_process.cpp secrets.cpp settings_check.cpp
          upgrade.cpp wire.cpp fork.cpp lab_client.cpp lab_log_files.cpp rewind_commit.cpp snapshot_calls.cpp
          snapshot_copy.cpp snapshot_store.cpp checkup_verdict.cpp rewind_clients.cpp port_move.cpp reset_snapshot.cpp
  LINKS broker_base broker_security broker_settings
  PRIVATE_LINKS broker_control broker_inspect fmt::fmt nlohmann_json::nlohmann_json)

# What only the supervisor needs, so that its clients do not load it.
samsa_library(broker_supervisor
  SOURCES supervisor.cpp supervisor_nodes.cpp supervisor_process.cpp supervisor_registry.cpp supervisor_snapshots.cpp
          lab_clock.cpp lab_endpoints.cpp lab_hub.cpp lab_chaos.cpp lab_faults.cpp lab_faults_brokers.cpp
          lab_faults_calls.cpp lab_faults_unreplicated.cpp lab_inspectors.cpp lab_script.cpp lab_services.cpp
  LINKS broker_cluster
  PRIVATE_LINKS broker_control broker_faults broker_inspect fmt::fmt)

# Parent of the brokers of one named cluster; started by whoever starts the cluster.
add_executable(samsa-supervisor supervisor_main.cpp)
target_link_libraries(samsa-supervisor PRIVATE project_warnings broker_supervisor)
