find_package(yaml-cpp 0.7 REQUIRED)
# Version 0.8 put the target into a namespace.
if(TARGET yaml-cpp::yaml-cpp)
  set(yaml_library yaml-cpp::yaml-cpp)
else()
  set(yaml_library yaml-cpp)
endif()
samsa_qt_library(models_yaml
  SOURCES node.cpp reader.cpp writer.cpp
  LINKS models_base Qt6::Core
  PRIVATE_LINKS ${yaml_library})
samsa_cold(models_yaml)
