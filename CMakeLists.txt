cmake_minimum_required(VERSION 4.4)
project(samsa VERSION 0.1.0 LANGUAGES C CXX DESCRIPTION "A native desktop workbench for Apache Kafka")

# The cross compilers for Windows and arm64 are Debian's GCC 12, so the code keeps to the part of C++23 that it has.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "Samsa needs GCC 16 or later, but ${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}.")
endif()

# ---------------------------------------------------------------------------------------------------------------------
# Options
option(SAMSA_BUILD_DESKTOP "Build the window and all that needs Qt" ON)
option(SAMSA_BUILD_REGISTRY "Build the schema registry; the window needs its libraries, too" ON)
option(SAMSA_BUILD_TESTS "Build the tests (Qt Test)" ON)
option(SAMSA_UNITY "Compile several files of a folder at once: a third faster from nothing, slower after an edit" OFF)
option(SAMSA_WARNINGS_AS_ERRORS "Treat warnings as errors (.ci/run refuses a build that has any)" OFF)
set(SAMSA_SANITIZE "" CACHE STRING "Sanitizers for every target, e.g. address,undefined or thread")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
set(SAMSA_GENERATED_DIR "${CMAKE_BINARY_DIR}/generated")
file(MAKE_DIRECTORY "${SAMSA_GENERATED_DIR}") # a folder that is made later has another name in ccache's keys

find_program(SAMSA_CCACHE ccache)
if(SAMSA_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER sh "${PROJECT_SOURCE_DIR}/app/compile" "${PROJECT_SOURCE_DIR}" "${SAMSA_CCACHE}")
  set(CMAKE_C_COMPILER_LAUNCHER "${SAMSA_CCACHE}")
endif()
find_program(SAMSA_MOLD mold)
if(SAMSA_MOLD AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
  include(CheckLinkerFlag) # mold 2.40 cannot read a linker script of GCC 16.
  check_linker_flag(CXX -fuse-ld=mold SAMSA_MOLD_LINKS)
  if(SAMSA_MOLD_LINKS)
    add_link_options(-fuse-ld=mold)
  endif()
endif()

# ---------------------------------------------------------------------------------------------------------------------
# Flags live on two interface targets; nothing else sets a flag.
add_library(project_options INTERFACE)
target_compile_features(project_options INTERFACE cxx_std_23)
target_include_directories(project_options INTERFACE "${PROJECT_SOURCE_DIR}" "${SAMSA_GENERATED_DIR}")
target_compile_options(project_options INTERFACE -fno-omit-frame-pointer "-ffile-prefix-map=${PROJECT_SOURCE_DIR}=.")
target_compile_definitions(project_options INTERFACE SAMSA_VERSION="${PROJECT_VERSION}")
# GCC collects its garbage from 128 MB on, which a precompiled header alone exceeds.
target_compile_options(project_options INTERFACE "$<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=800000>")
# Only -O2 turns these on by itself. Without them, GCC refuses the precompiled headers to code that is optimized less.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND NOT CMAKE_CROSSCOMPILING)
  target_compile_options(project_options INTERFACE -munroll-only-small-loops -mvzeroupper)
endif()
if(WIN32) # Windows 10, and programs that need no library of the compiler's. Threads get as much stack as on Linux.
  target_compile_definitions(project_options INTERFACE _WIN32_WINNT=0x0A00)
  target_compile_options(project_options INTERFACE -Wa,-mbig-obj)
  target_link_options(project_options INTERFACE -static LINKER:--stack,8388608)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "AppleClang") # Before Xcode 26, std::jthread and std::stop_token need this.
  target_compile_options(project_options INTERFACE -fexperimental-library)
  target_link_options(project_options INTERFACE -fexperimental-library)
endif()
option(SAMSA_FUZZ "Link the programs of tests/fuzz with libFuzzer (Clang only)" OFF)
if(SAMSA_FUZZ)
  target_compile_options(project_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(SAMSA_SANITIZE)
  target_compile_options(project_options INTERFACE "-fsanitize=${SAMSA_SANITIZE}" -fno-sanitize-recover=all)
  target_link_options(project_options INTERFACE "-fsanitize=${SAMSA_SANITIZE}")
endif()

add_library(project_warnings INTERFACE)
target_compile_options(project_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wnon-virtual-dtor -Woverloaded-virtual -Wcast-align -Wunused
  "$<$<CXX_COMPILER_ID:GNU>:-Wduplicated-cond;-Wlogical-op>" -Wimplicit-fallthrough
  $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>) # GCC 12 believes that the value of a std::expected is read before it is asked whether there is one
if(NOT SAMSA_UNITY) # files that are compiled together see each other's names
  target_compile_options(project_warnings INTERFACE -Wshadow)
endif()
if(SAMSA_WARNINGS_AS_ERRORS)
  target_compile_options(project_warnings INTERFACE -Werror)
endif()

find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)
find_package(Threads REQUIRED)
find_package(PkgConfig REQUIRED)
# The presets say it too, but a build that configures again by itself has no preset's environment.
if(NOT CMAKE_CROSSCOMPILING)
  set(ENV{PKG_CONFIG_PATH} "$ENV{PKG_CONFIG_PATH}:${PROJECT_SOURCE_DIR}/build/prefix/lib/pkgconfig")
endif()
find_package(fmt REQUIRED)
# Everywhere, so that a precompiled header with fmt in it fits who does not link it as well.
target_compile_definitions(project_options INTERFACE $<TARGET_PROPERTY:fmt::fmt,INTERFACE_COMPILE_DEFINITIONS>)

set(SAMSA_QT_STRICT QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CONTEXTLESS_CONNECT QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_NO_URL_CAST_FROM_STRING)

# samsa_pch(NAME HEADER x.h [LINKS ...] [DEFINITIONS ...]): a header that is compiled once, for all that are built with PCH NAME. Those must have the same
# definitions as far as the header asks for them; the compiler warns where they do not fit, and the warning fails CI.
function(samsa_pch NAME)
  cmake_parse_arguments(ARG "" "HEADER" "LINKS;DEFINITIONS" ${ARGN})
  file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/pch/${NAME}.cpp" CONTENT "// Owner of a precompiled header.\n")
  add_library(${NAME} STATIC "${CMAKE_BINARY_DIR}/pch/${NAME}.cpp")
  target_link_libraries(${NAME} PUBLIC project_options ${ARG_LINKS} PRIVATE project_warnings)
  target_compile_definitions(${NAME} PRIVATE ${ARG_DEFINITIONS})
  # Found through the include path: a full path would make the header, and all that is built with it, this checkout's own.
  cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY "${PROJECT_SOURCE_DIR}" OUTPUT_VARIABLE folder)
  target_precompile_headers(${NAME} PRIVATE "<${folder}/${ARG_HEADER}>")
endfunction()

# samsa_cold(TARGET... [EXCEPT file.cpp ...]): code that runs once per click or command is optimized only lightly, which
# compiles in about half the time. Whatever handles every message, row or frame is not cold, or is excepted.
set(SAMSA_COLD "$<$<CONFIG:Release>:-Og>")
function(samsa_cold)
  cmake_parse_arguments(ARG "" "" "EXCEPT" ${ARGN})
  foreach(target IN LISTS ARG_UNPARSED_ARGUMENTS)
    target_compile_options(${target} PRIVATE ${SAMSA_COLD})
  endforeach()
  set_property(SOURCE ${ARG_EXCEPT} APPEND PROPERTY COMPILE_OPTIONS "$<$<CONFIG:Release>:-O2>")
endfunction()

# samsa_warm(TARGET... [EXCEPT file.cpp ...]): code that runs once per request, poll or frame, but has no tight loops. -O1
# compiles a third faster. EXCEPT works only in the folder that defines the target.
function(samsa_warm)
  cmake_parse_arguments(ARG "" "" "EXCEPT" ${ARGN})
  foreach(target IN LISTS ARG_UNPARSED_ARGUMENTS)
    target_compile_options(${target} PRIVATE "$<$<CONFIG:Release>:-O1>")
  endforeach()
  samsa_cold(EXCEPT ${ARG_EXCEPT})
endfunction()

# samsa_library(NAME SOURCES a.cpp ... [LINKS broker_base ...] [PRIVATE_LINKS ...] [PCH broker_pch|none])
# One static library per folder, named after its path. LINKS is also who may include whom: tests/layout reads the includes.
function(samsa_library NAME)
  cmake_parse_arguments(ARG "" "PCH" "SOURCES;LINKS;PRIVATE_LINKS" ${ARGN})
  if(NOT ARG_PCH)
    set(ARG_PCH broker_pch)
  endif()
  add_library(${NAME} STATIC ${ARG_SOURCES})
  target_link_libraries(${NAME} PUBLIC project_options ${ARG_LINKS} PRIVATE project_warnings ${ARG_PRIVATE_LINKS})
  if(NOT ARG_PCH STREQUAL "none")
    target_precompile_headers(${NAME} REUSE_FROM ${ARG_PCH})
  endif()
  set_target_properties(${NAME} PROPERTIES UNITY_BUILD ${SAMSA_UNITY} UNITY_BUILD_BATCH_SIZE 8)
endfunction()

# Writes the function models::FOLDER::registerOperations, which calls declareDeleteTopic of delete_topic.cpp and its kin.
function(samsa_register_operations NAME)
  set(declarations "")
  set(calls "")
  foreach(file IN LISTS ARGN)
    string(REGEX MATCHALL "[a-z0-9]+" words "${file}")
    list(POP_BACK words)
    set(function declare)
    foreach(word IN LISTS words)
      string(SUBSTRING "${word}" 0 1 initial)
      string(SUBSTRING "${word}" 1 -1 rest)
      string(TOUPPER "${initial}" initial)
      string(APPEND function "${initial}${rest}")
    endforeach()
    string(APPEND declarations "void ${function}(operations::Registry& registry);\n")
    string(APPEND calls "    ${function}(registry);\n")
  endforeach()
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME folder)
  configure_file("${PROJECT_SOURCE_DIR}/models/operations/register_operations.cpp.in" register_operations.cpp @ONLY)
  target_sources(${NAME} PRIVATE ${ARGN} "${CMAKE_CURRENT_BINARY_DIR}/register_operations.cpp")
endfunction()

# samsa_qt_library(NAME ... [OPERATIONS delete_topic.cpp ...] [PCH models_pch]): the same with Qt's strictness and moc.
# OPERATIONS are sources that declare operations, in the order in which the help lists them.
function(samsa_qt_library NAME)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "PCH" "OPERATIONS;SOURCES;LINKS;PRIVATE_LINKS")
  if(NOT ARG_PCH)
    set(ARG_PCH models_pch)
  endif()
  samsa_library(${NAME} SOURCES ${ARG_SOURCES} LINKS ${ARG_LINKS} PRIVATE_LINKS ${ARG_PRIVATE_LINKS} PCH ${ARG_PCH})
  if(ARG_OPERATIONS)
    samsa_register_operations(${NAME} ${ARG_OPERATIONS})
  endif()
  set_target_properties(${NAME} PROPERTIES AUTOMOC ON AUTOGEN_ORIGIN_DEPENDS OFF UNITY_BUILD_BATCH_SIZE 16)
  if(SAMSA_UNITY) # CMake would compile moc's output on its own, and read all the folder's headers again for that
    set(moc "${NAME}_autogen/mocs_compilation.cpp")
    file(CONFIGURE OUTPUT "${NAME}_moc.cpp" CONTENT "#include \"${moc}\"\n")
    set_source_files_properties("${CMAKE_CURRENT_BINARY_DIR}/${moc}" PROPERTIES HEADER_FILE_ONLY ON)
    target_sources(${NAME} PRIVATE "${CMAKE_CURRENT_BINARY_DIR}/${NAME}_moc.cpp")
  endif()
  target_compile_definitions(${NAME} PRIVATE ${SAMSA_QT_STRICT})
endfunction()

if(SAMSA_BUILD_DESKTOP)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network Gui Widgets PrintSupport Test)
  if(WIN32) # The build machine's own tools compile the translations.
    find_package(Qt6LinguistTools REQUIRED PATHS "${QT_HOST_PATH_CMAKE_DIR}" NO_CMAKE_FIND_ROOT_PATH)
  else()
    find_package(Qt6 6.4 REQUIRED COMPONENTS DBus Svg LinguistTools)
  endif()
elseif(SAMSA_BUILD_TESTS)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network Test)
endif()

add_subdirectory(embedded-broker)
# With sanitizers, code compiles three times faster without optimization, so tests and the workbench's cold code get none.
# Clang would refuse them a precompiled header that was optimized.
if(SAMSA_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(SAMSA_UNOPTIMIZED -O0 -Xclang=-fno-validate-pch)
  set(SAMSA_COLD ${SAMSA_UNOPTIMIZED})
endif()
if(SAMSA_BUILD_REGISTRY)
  add_subdirectory(models/protobuf)
endif()
if(SAMSA_BUILD_DESKTOP)
  add_subdirectory(resources)
  add_subdirectory(models)
  add_subdirectory(ui)
  add_subdirectory(translations)
endif()
add_subdirectory(app)
if(SAMSA_BUILD_DESKTOP)
  add_subdirectory(app/install)
endif()
if(SAMSA_BUILD_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
