# The process of one node.
add_executable(samsa-broker samsa_broker.cpp create_topics.cpp enforce_settings.cpp real_broker_disk.cpp upgrade_features.cpp)
target_link_libraries(samsa-broker PRIVATE project_warnings broker_lab broker_node broker_net fmt::fmt)
# With thousands of busy partitions, the C library's malloc is slow (../README.md). Sanitizers bring their own.
if(SAMSA_PLATFORM STREQUAL "linux" AND NOT SAMSA_SANITIZE)
  find_library(SAMSA_MIMALLOC mimalloc REQUIRED)
  target_link_libraries(samsa-broker PRIVATE "${SAMSA_MIMALLOC}")
endif()

add_executable(samsa-dump-log samsa_dump_log.cpp)
target_link_libraries(samsa-dump-log PRIVATE project_warnings broker_inspect broker_protocol fmt::fmt)
