samsa_library(broker_base
  SOURCES error.cpp buffer.cpp utf8.cpp java_properties.cpp jaas.cpp uuid.cpp log.cpp random.cpp heap.cpp java_hash.cpp disk.cpp posix_disk.cpp
          file_copy.cpp host_paths.cpp names.cpp
  LINKS fmt::fmt Threads::Threads)
