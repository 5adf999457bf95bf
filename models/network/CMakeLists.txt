samsa_qt_library(models_network
  SOURCES dial.cpp name_lookup.cpp route.cpp socks5.cpp ssh_process.cpp ssh_tunnel.cpp waiting.cpp
    child_process.cpp kubectl.cpp kubectl_process.cpp kubernetes_lease.cpp pod_locator.cpp port_forward.cpp
  LINKS models_base Qt6::Core
  PRIVATE_LINKS Qt6::Network Threads::Threads)
