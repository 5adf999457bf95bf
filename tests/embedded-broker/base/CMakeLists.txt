add_library(test_disks STATIC ../../support/fake_disk.cpp ../../support/foreign_disk.cpp ../../support/power_cut_disk.cpp)
target_link_libraries(test_disks PUBLIC broker_base PRIVATE project_warnings)

samsa_test(broker_base_test LABEL unit SOURCES uuid_test.cpp disk_test.cpp java_properties_test.cpp jaas_test.cpp no_dump_test.cpp
  edit_distance_test.cpp function_test.cpp reopening_disk_test.cpp LIBS broker_base test_disks)
target_compile_definitions(broker_base_test PRIVATE "SAMSA_SOURCE_DIR=\"${CMAKE_SOURCE_DIR}\"")
