# What `cmake --install` and the package put where. All programs stand together in lib/samsa, with the libraries that distributions do not have
# in the same release; bin/samsa leads there, and nothing else is on anybody's PATH.
set(SAMSA_PROGRAMS samsa samsa-cli samsa-broker samsa-supervisor samsa-demo samsa-registry samsa-self-test samsa-commands samsa-window)
set(SAMSA_PROGRAM_DIR lib/samsa)

if(WIN32) # app/cross packs the zip.
  add_custom_target(product ALL DEPENDS ${SAMSA_PROGRAMS})
  return()
endif()

# --- icons, man pages, completion ---
add_executable(render_icon render_icon.cpp)
target_link_libraries(render_icon PRIVATE project_options project_warnings Qt6::Gui Qt6::Svg)
set(icon "${PROJECT_SOURCE_DIR}/resources/app-icon.svg")
set(made "")
foreach(size 16 22 24 32 48 64 128 256 512)
  set(png "${CMAKE_CURRENT_BINARY_DIR}/icons/${size}x${size}/apps/samsa.png")
  cmake_path(GET png PARENT_PATH folder)
  file(MAKE_DIRECTORY "${folder}")
  add_custom_command(OUTPUT "${png}" COMMAND render_icon "${icon}" ${size} "${png}" DEPENDS render_icon "${icon}" VERBATIM)
  list(APPEND made "${png}")
endforeach()
set(pages "${CMAKE_CURRENT_BINARY_DIR}/pages")
add_custom_command(OUTPUT "${pages}/man/samsa.1"
  COMMAND "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/help_pages.py" "$<TARGET_FILE:samsa>" "${pages}"
  DEPENDS help_pages.py ${SAMSA_PROGRAMS} COMMENT "Writing man pages and completion from the commands' help" VERBATIM)
string(TIMESTAMP SAMSA_RELEASE_DATE "%Y-%m-%d" UTC)
configure_file(samsa.metainfo.xml.in samsa.metainfo.xml @ONLY)

# All that is installed, and nothing else: what users build.
add_custom_target(product ALL DEPENDS ${SAMSA_PROGRAMS} ${made} "${pages}/man/samsa.1")

if(APPLE)
  include(mac_bundle.cmake)
  return()
endif()

# --- where it goes ---
# In the build folder too: to make room for another path, CMake would add empty entries, and those mean "load libraries from the
# current directory".
set_target_properties(${SAMSA_PROGRAMS} samsa-keychain PROPERTIES INSTALL_RPATH "$ORIGIN" BUILD_WITH_INSTALL_RPATH ON)
file(MAKE_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
configure_file("${RDKAFKA_LIBDIR}/librdkafka.so.1" "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/librdkafka.so.1" COPYONLY)
install(TARGETS ${SAMSA_PROGRAMS} RUNTIME DESTINATION ${SAMSA_PROGRAM_DIR})
install(TARGETS samsa-keychain LIBRARY DESTINATION ${SAMSA_PROGRAM_DIR})
install(CODE "
  file(MAKE_DIRECTORY \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin\")
  file(CREATE_LINK ../${SAMSA_PROGRAM_DIR}/samsa \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/bin/samsa\" SYMBOLIC)")
set(SAMSA_LINKED_PROGRAMS "$<TARGET_FILE:samsa-window>;$<TARGET_FILE:samsa-commands>;$<TARGET_FILE:samsa-demo>;$<TARGET_FILE:samsa-registry>;$<TARGET_FILE:samsa-broker>")
configure_file(bundle.cmake.in bundle.cmake.half @ONLY)
file(GENERATE OUTPUT "${CMAKE_CURRENT_BINARY_DIR}/bundle.cmake" INPUT "${CMAKE_CURRENT_BINARY_DIR}/bundle.cmake.half")
install(SCRIPT "${CMAKE_CURRENT_BINARY_DIR}/bundle.cmake")
install(FILES samsa.desktop DESTINATION share/applications)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/samsa.metainfo.xml" DESTINATION share/metainfo)
install(FILES "${icon}" DESTINATION share/icons/hicolor/scalable/apps RENAME samsa.svg)
install(DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/icons/" DESTINATION share/icons/hicolor)
install(DIRECTORY "${pages}/man/" DESTINATION share/man/man1)
install(FILES "${pages}/completion/samsa.bash" DESTINATION share/bash-completion/completions RENAME samsa)
install(FILES "${pages}/completion/samsa.fish" DESTINATION share/fish/vendor_completions.d)
install(FILES "${pages}/completion/_samsa" DESTINATION share/zsh/vendor-completions)
# The program reads the manual, so it is not in share/doc, which some systems leave out.
install(DIRECTORY "${PROJECT_SOURCE_DIR}/docs/" DESTINATION share/samsa/manual
  PATTERN make EXCLUDE PATTERN developers EXCLUDE)
install(FILES "${PROJECT_SOURCE_DIR}/LICENSE" DESTINATION share/doc/samsa RENAME copyright)

# --- the Debian package: cpack, called by app/package ---
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME samsa)
set(CPACK_PACKAGE_CONTACT "The Samsa project <samsa@localhost>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Desktop workbench for Apache Kafka")
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "Browse topics and messages, see what is behind, replay messages exactly once,\nand run a replicated cluster on this machine, without Java or containers.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY "${PROJECT_SOURCE_DIR}/build")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS_PRIVATE_DIRS "${PROJECT_SOURCE_DIR}/build/prefix/lib")
set(CPACK_DEBIAN_PACKAGE_DEPENDS "libqt6svg6, ca-certificates")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "libsecret-1-0, qt6-wayland, qt6-translations-l10n, openssh-client")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "krb5-user, libsasl2-modules-gssapi-mit, fonts-noto-cjk | fonts-wqy-microhei")
set(CPACK_STRIP_FILES ON)
include(CPack)

if(SAMSA_BUILD_TESTS)
  enable_testing()
  add_test(NAME app_other_distribution_test COMMAND "${PROJECT_SOURCE_DIR}/tests/app/other_distribution_test")
  set_tests_properties(app_other_distribution_test PROPERTIES LABELS unit)
endif()
