# A whole quorum in one process from one seed: see support/simulation/sim_quorum.h for the rules.
samsa_test(simulation_test LABEL simulation TIMEOUT 300 SOURCES quorum_simulation_test.cpp LIBS broker_raft test_simulation)

# Whole nodes.
add_library(test_simulated_cluster STATIC ../support/simulation/sim_cluster.cpp ../support/simulation/sim_network.cpp
  ../support/simulation/sim_nodes.cpp)
target_link_libraries(test_simulated_cluster PUBLIC broker_node test_disks PRIVATE project_warnings)
samsa_test(operator_simulation_test LABEL simulation SLOW TIMEOUT 600
  SOURCES traffic_simulation_test.cpp flipped_bit_simulation_test.cpp older_disk_simulation_test.cpp
    restart_simulation_test.cpp
  LIBS test_simulated_cluster
  APART traffic_simulation_test.cpp)

# Everything at once: README.md.
find_package(CLI11 REQUIRED)
add_executable(swarm
  swarm/client.cpp swarm/producers.cpp swarm/reader.cpp swarm/group_member.cpp swarm/groups.cpp
  swarm/queue.cpp swarm/admin.cpp swarm/lab.cpp swarm/damage.cpp swarm/steps.cpp swarm/run.cpp
  swarm/plan.cpp swarm/draw.cpp swarm/checker.cpp swarm/shrink.cpp swarm/main.cpp)
target_link_libraries(swarm PRIVATE project_warnings test_simulated_cluster test_simulated_snapshots broker_control broker_lab CLI11::CLI11)
target_compile_options(swarm PRIVATE -Og)
target_precompile_headers(swarm REUSE_FROM broker_pch)
add_test(NAME swarm_seeds COMMAND swarm --seeds 1..600)
add_test(NAME swarm_windows_disks COMMAND swarm --seeds 601..700 --disk windows)
add_test(NAME swarm_repeats COMMAND swarm --seeds 1..40 --twice)
add_test(NAME swarm_cases COMMAND sh -c "exec \"$0\" --variants 10 *.plan" $<TARGET_FILE:swarm>
  WORKING_DIRECTORY "${CMAKE_CURRENT_SOURCE_DIR}/cases")
add_test(NAME planted_faults_apply COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/plant" --check)
set_tests_properties(swarm_seeds swarm_windows_disks swarm_repeats swarm_cases planted_faults_apply PROPERTIES LABELS simulation TIMEOUT 600)
set_tests_properties(swarm_seeds PROPERTIES COST 600)
