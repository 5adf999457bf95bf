# Measurements, run by hand: figures, not verdicts.
# These programs are not in `all`. Each script builds those that it needs, and the target tests/bench/all builds every one.
add_executable(storage_sync storage_sync.cpp)
target_link_libraries(storage_sync PRIVATE project_options project_warnings broker_storage broker_net broker_protocol)

# What a synced write waits for while another file grows.
add_executable(sync-beside sync_beside.cpp)
target_link_libraries(sync-beside PRIVATE project_options project_warnings broker_base broker_net fmt::fmt Threads::Threads)

# One client for every engine; tests/bench/engines runs it against ours and Apache Kafka.
if(SAMSA_BUILD_DESKTOP)
  add_executable(kafka-bench kafka_bench.cpp)
  target_link_libraries(kafka-bench PRIVATE project_options project_warnings fmt::fmt Threads::Threads PkgConfig::RDKAFKA)
endif()

find_package(OpenSSL 3.0 REQUIRED)
# The same over our own codec: an engine's share of a latency.
add_executable(wire-latency wire_latency.cpp ../scenarios/runner/kafka_link.cpp)
target_link_libraries(wire-latency PRIVATE project_options project_warnings broker_node broker_net fmt::fmt OpenSSL::SSL Threads::Threads)

# How long until a search shows something; tests/bench/window uses it.
if(TARGET app_desktop)
  add_executable(first-hits first_hits.cpp)
  target_link_libraries(first-hits PRIVATE project_options project_warnings app_desktop Qt6::Widgets Qt6::Test)
endif()

# How long the window's event loop is busy with messages of many megabytes; tests/bench/window uses it.
if(TARGET app_desktop)
  add_executable(interface-turns interface_turns.cpp)
  target_link_libraries(interface-turns PRIVATE project_options project_warnings app_desktop Qt6::Widgets Qt6::Test PkgConfig::RDKAFKA)
endif()

# How long until a window shows something; tests/bench/window uses it.
if(SAMSA_BUILD_DESKTOP)
  find_package(X11)
  if(X11_FOUND)
    add_executable(first-paint first_paint.cpp)
    target_link_libraries(first-paint PRIVATE project_options project_warnings Qt6::Widgets X11::X11)
  endif()
endif()

# How long a broker's loop is busy with thousands of partitions.
if(TARGET test_kill_rounds)
  add_library(turn-watch MODULE turn_watch.cpp)
  target_link_libraries(turn-watch PRIVATE project_options project_warnings ${CMAKE_DL_LIBS})
  add_executable(loop-turns loop_turns.cpp ../scenarios/runner/kafka_link.cpp)
  target_link_libraries(loop-turns PRIVATE test_kill_rounds broker_protocol broker_security OpenSSL::SSL)
  target_compile_definitions(loop-turns PRIVATE "SAMSA_TURN_WATCH=\"$<TARGET_FILE:turn-watch>\"")
  add_dependencies(loop-turns turn-watch)
endif()

# What a message makes a cluster do, in virtual time.
if(TARGET test_simulated_cluster)
  add_executable(message-work message_work.cpp)
  target_link_libraries(message-work PRIVATE project_options project_warnings test_simulated_cluster)
endif()

add_executable(bare-replicas bare_replicas.cpp)
target_link_libraries(bare-replicas PRIVATE project_warnings broker_net fmt::fmt)

if(TARGET app_desktop)
  add_executable(connector-turns connector_turns.cpp)
  target_link_libraries(connector-turns PRIVATE project_options project_warnings app_desktop tests_fake_connect
    Qt6::Widgets Qt6::Test)
endif()
