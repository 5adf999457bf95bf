# Everything that depends on the operating system: README.md.
if(WIN32)
  set(default windows)
elseif(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(default linux)
else()
  set(default portable)
endif()
set(SAMSA_PLATFORM ${default} CACHE STRING "The back end of embedded-broker/platform: linux, portable or windows")

set(posix posix/descriptor.cpp posix/desktop.cpp posix/files.cpp posix/own_program.cpp posix/pipe.cpp
  posix/process.cpp posix/signals.cpp
  posix/socket.cpp posix/system.cpp posix/terminal.cpp)
set(fallback fallback/crc32c.cpp fallback/files.cpp fallback/poller.cpp fallback/port_owner.cpp fallback/system.cpp)
if(SAMSA_PLATFORM STREQUAL "linux")
  pkg_check_modules(ISAL REQUIRED IMPORTED_TARGET libisal)
  set(libraries PkgConfig::ISAL)
  set(sources ${posix} linux/crc32c.cpp linux/files.cpp linux/heap.cpp linux/peer_user.cpp linux/poller.cpp
    linux/port_seal.cpp linux/process.cpp linux/socket.cpp linux/socket_diagnosis.cpp linux/system.cpp linux/tcp_table.cpp)
elseif(SAMSA_PLATFORM STREQUAL "portable")
  set(sources ${posix} ${fallback} portable/descriptor.cpp portable/process.cpp)
else()
  set(libraries ws2_32 iphlpapi ntdll winmm crypt32)
  set(sources ${fallback} windows/code_pages.cpp windows/credentials.cpp windows/descriptor.cpp windows/desktop.cpp
    windows/files.cpp windows/process.cpp windows/process_table.cpp
    windows/pipe.cpp windows/signals.cpp windows/socket.cpp windows/system.cpp windows/terminal.cpp)
endif()

samsa_library(platform SOURCES descriptor.cpp file_writer.cpp files.cpp port_owner.cpp process.cpp socket.cpp system.cpp
  tcp_table.cpp ${sources}
  LINKS Threads::Threads PRIVATE_LINKS ${libraries})
# A program gets only the files that it uses: `samsa` then loads no library.
set_target_properties(platform PROPERTIES UNITY_BUILD OFF)
if(WIN32)
  add_library(platform_manifest OBJECT windows/program.rc)
  target_link_libraries(platform INTERFACE platform_manifest $<TARGET_OBJECTS:platform_manifest>)
  target_link_options(platform INTERFACE -Wl,--wrap=mbrtowc,--undefined=__wrap_mbrtowc) # See windows/descriptor.cpp.
endif()
