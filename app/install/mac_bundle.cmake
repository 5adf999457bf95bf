# The target `bundle` leaves Samsa.app in the build folder. It uses Homebrew's libraries, so it runs only where it was
# built. This has never been run on a Mac.
set(contents "${CMAKE_BINARY_DIR}/Samsa.app/Contents")
configure_file(Info.plist.in "${contents}/Info.plist" @ONLY)
list(TRANSFORM SAMSA_PROGRAMS REPLACE ".+" "$<TARGET_FILE:\\0>" OUTPUT_VARIABLE programs)
add_custom_target(bundle
  COMMAND "${CMAKE_COMMAND}" -E make_directory "${contents}/MacOS" "${contents}/Resources"
  COMMAND "${CMAKE_COMMAND}" -E copy ${programs} "$<TARGET_FILE:samsa-keychain>" "${contents}/MacOS"
  COMMAND "${CMAKE_COMMAND}" -E copy_directory "${PROJECT_SOURCE_DIR}/docs" "${contents}/Resources/manual"
  COMMAND "${CMAKE_COMMAND}" -E rm -r "${contents}/Resources/manual/pictures/make" "${contents}/Resources/manual/developers"
  COMMAND sips -s format icns icons/512x512/apps/samsa.png --out "${contents}/Resources/samsa.icns"
  COMMAND codesign --force --deep --sign - "${CMAKE_BINARY_DIR}/Samsa.app"
  DEPENDS product VERBATIM)
