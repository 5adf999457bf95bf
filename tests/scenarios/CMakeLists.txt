# samsa-scenarios: a client of our own codec that runs *.scenario files against any cluster.
find_package(nlohmann_json 3.11 REQUIRED)
find_package(OpenSSL 3.0 REQUIRED)
add_executable(samsa-scenarios runner/main.cpp runner/kafka_link.cpp runner/lying_batch.cpp runner/scenario.cpp runner/scenario_admin.cpp runner/scenario_compaction.cpp runner/scenario_consumers.cpp runner/scenario_features.cpp runner/scenario_groups.cpp runner/scenario_security.cpp runner/scenario_topics.cpp runner/scenario_transactions.cpp
    runner/scenario_queues.cpp runner/scenario_shares.cpp runner/scenario_streams.cpp)
target_sources(samsa-scenarios PRIVATE runner/scenario_quotas.cpp runner/scenario_refusals.cpp runner/scenario_replicas.cpp)
target_compile_options(samsa-scenarios PRIVATE ${SAMSA_TEST_FLAGS})
set_target_properties(samsa-scenarios PROPERTIES UNITY_BUILD ${SAMSA_UNITY} UNITY_BUILD_BATCH_SIZE 0)
target_link_libraries(samsa-scenarios PRIVATE project_warnings broker_protocol broker_security nlohmann_json::nlohmann_json OpenSSL::SSL)
