find_package(CURL 7.87 REQUIRED)
add_library(test_socks STATIC ../../support/socks_server.cpp)
target_link_libraries(test_socks PUBLIC project_options PRIVATE project_warnings Threads::Threads)

# What an ssh does, without a host to go to.
add_executable(fake_ssh fake_ssh.cpp)
target_link_libraries(fake_ssh PRIVATE project_warnings test_socks models_network Qt6::Core)

samsa_test(models_network_test LABEL unit TIMEOUT 120 SOURCES dial_test.cpp http_test.cpp route_test.cpp ssh_test.cpp LIBS models_network test_socks CURL::libcurl
    models_http
  APART ssh_test.cpp)
target_compile_definitions(models_network_test PRIVATE "SAMSA_FAKE_SSH=\"$<TARGET_FILE:fake_ssh>\"")
add_dependencies(models_network_test fake_ssh)
