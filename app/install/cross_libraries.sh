# shellcheck shell=bash
# The compilers and libraries for Windows and macOS, for app/cross. The libraries are built from the sources of Debian 12,
# except for OpenSSL, which is conda-forge's for macOS. Each is kept in $root, so a second call costs nothing.
# shellcheck disable=SC2154 # app/cross defines $target, $build and $root.

zig_version=0.17.1
mingw=x86_64-w64-mingw32
toolchain=$PWD/app/install/$target.cmake

install_compiler() {
  local tool options='-target aarch64-macos.13.0 -fno-sanitize=undefined' # Zig would sanitize what is not optimized.
  if [ "$target" = windows-x64 ]; then install_missing g++-mingw-w64-x86-64-posix; return; fi
  [ ! -x "$build/tools/clang++" ] || return 0
  install_missing python3-venv
  python3 -m venv "$build/zig" && "$build/zig/bin/pip" install --quiet --disable-pip-version-check "ziglang==$zig_version"
  mkdir -p "$build/tools"
  for tool in ar:ar ranlib:ranlib "clang:cc $options" "clang++:c++ $options"; do
    # shellcheck disable=SC2016 # The script expands these.
    printf '#!/bin/sh\nZIG_LOCAL_CACHE_DIR="%s" ZIG_GLOBAL_CACHE_DIR="%s" exec "%s" %s "$@"\n' "$build/zig/cache" "$build/zig/cache" \
      "$(echo "$build"/zig/lib/*/site-packages/ziglang/zig)" "${tool#*:}" >"$build/tools/${tool%%:*}"
    chmod +x "$build/tools/${tool%%:*}"
  done
}

is_built() { [ -e "$root/.built-$1" ]; }

# library PACKAGE SUBFOLDER CMAKE-OPTION...
library() {
  local name=$1 work=$build/source source
  ! is_built "$name" || return 0
  fetch_newer "$work" source "$name" bookworm
  source=$(find "$work" -mindepth 1 -maxdepth 1 -type d)
  say "building $name"
  case $name in
    snappy) # Debian has added a static library, which would get the same name as the first.
      sed -i 's/OUTPUT_NAME snappy)/OUTPUT_NAME snappy-static)/' "$source/CMakeLists.txt";;
    zlib) # Debian has taken this file out.
      sed -i 's|win32/zlib1.rc||' "$source/CMakeLists.txt";;
    qt6-base) # Debian has taken the header for graphics tablets out.
      sed -i 's/QT_CONFIG(tabletevent)/0/; s/QT_FEATURE_tabletevent/FALSE/' "$source"/src/plugins/platforms/windows/{*.cpp,*.h,*.txt};;
    expat) # Debian's fixes need a value where its CMake files give none.
      sed -i 's/cmakedefine XML_DTD$/& 1/' "$source/expat/expat_config.h.cmake";;
    re2) # Debian has taken the generated tables out.
      install_missing python3-six unicode-data
      PATH=/usr/bin:$PATH make -s -C "$source" REBUILD_TABLES=1 re2/{perl_groups,unicode_casefold,unicode_groups}.cc;;
  esac
  cmake -S "$source/$2" -B "$work/build" -G Ninja --toolchain "$toolchain" -DCMAKE_BUILD_TYPE=Release \
    '-DCMAKE_C_FLAGS_RELEASE=-O2 -DNDEBUG' '-DCMAKE_CXX_FLAGS_RELEASE=-O2 -DNDEBUG' "-DCMAKE_INSTALL_PREFIX=$root" -DCMAKE_INSTALL_LIBDIR=lib \
    -DCMAKE_POLICY_VERSION_MINIMUM=3.5 -DBUILD_SHARED_LIBS=OFF "${@:3}" >"$work/build.log" 2>&1 || die "could not configure $name; see $work/build.log"
  finish_library "$name" "$work"
}

# mark_built NAME WORK: keeps the version and the license for the zip.
mark_built() {
  install -D -m 644 "$2"/*/debian/copyright "$root/licenses/$1.copyright"
  dpkg-parsechangelog -l "$2"/*/debian/changelog -S Version >"$root/.built-$1"
  rm -rf "$2"
}

finish_library() {
  cmake --build "$2/build" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}" --target install >>"$2/build.log" 2>&1 \
    || die "could not build $1; see $2/build.log"
  mark_built "$1" "$2"
}

# keep_licenses PACKAGE...: for what is built in from the machine's own packages.
keep_licenses() {
  local package
  for package in "$@"; do install -D -m 644 "/usr/share/doc/$package/copyright" "$root/licenses/$package.copyright"; done
}

# describe NAME VERSION FLAGS: for a library whose CMake files write nothing for pkg-config.
describe() {
  printf 'Name: %s\nDescription: %s\nVersion: %s\nCflags: -I%s/include\nLibs: -L%s/lib %s\n' "$1" "$1" "$2" "$root" "$root" "$3" >"$root/lib/pkgconfig/$1.pc"
}

# made_library PACKAGE FUNCTION: for a library without CMake files. The function builds and installs it, in its folder.
made_library() {
  local work=$build/source
  ! is_built "$1" || return 0
  fetch_newer "$work" source "$1" bookworm
  say "building $1"
  (cd "$work"/*/ && MAKEFLAGS=-j${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)} "$2") >"$work/build.log" 2>&1 \
    || die "could not build $1; see $work/build.log"
  mark_built "$1" "$work"
}

# It loads no settings and no modules, because any user may create the folders that it would look in.
make_openssl() {
  CC=$mingw-gcc-posix AR=$mingw-ar RANLIB=$mingw-ranlib RC=$mingw-windres ./Configure mingw64 -O2 "--prefix=$root" --libdir=lib \
    '--openssldir=C:/Program Files/Common Files/SSL' no-{tests,module,engine,dso,autoload-config} &&
    make build_libs && make install_dev && rm "$root"/lib/lib{ssl,crypto}.a
}

make_microhttpd() {
  { [ -x configure ] || autoreconf -i; } &&
    ./configure "--host=$mingw" "CC=$mingw-gcc-posix" "--prefix=$root" --with-threads=posix \
      --disable-{shared,https,doc,examples,curl,dauth,postprocessor,httpupgrade} && make install
}

# The options are those of Debian's build that SQL over topics can tell apart.
make_sqlite() {
  ./configure --disable-tcl && make sqlite3.c &&
    "$mingw-gcc-posix" -O2 -c sqlite3.c -DSQLITE_ENABLE_{COLUMN_METADATA,MATH_FUNCTIONS} -DSQLITE_{SOUNDEX,SECURE_DELETE,USE_URI} \
      -DSQLITE_LIKE_DOESNT_MATCH_BLOBS -DSQLITE_MAX_VARIABLE_NUMBER=250000 &&
    "$mingw-ar" rcs "$root/lib/libsqlite3.a" sqlite3.o && cp sqlite3.h "$root/include" && describe sqlite3 "$(cat VERSION)" -lsqlite3
}

# ui/charts compiles it.
make_qcustomplot() { mkdir -p "$root/src/qcustomplot" && cp qcustomplot.{cpp,h} "$root/src/qcustomplot"; }

# It draws the icons in place of Qt SVG. Its headers have the code too, and Debian 12 has no package of it.
nanosvg() {
  local work=$build/source
  ! is_built nanosvg || return 0
  fetch_newer "$work" download libnanosvg-dev
  dpkg-deb -x "$work"/*.deb "$work"
  cp -r "$work/usr/include/nanosvg" "$root/include"
  cp "$work/usr/share/doc/libnanosvg-dev/copyright" "$root/licenses/nanosvg.copyright"
  dpkg-deb -f "$work"/*.deb Version >"$root/.built-nanosvg"
  rm -rf "$work"
}

openssl_of_conda() {
  local from=$build/openssl unpacked
  ! is_built openssl || return 0
  command -v micromamba >/dev/null || die "OpenSSL comes from conda-forge; install micromamba"
  micromamba create -q -y -p "$from" -c conda-forge --platform osx-arm64 --no-deps openssl=3 >"$build/conda.log" 2>&1 \
    || die "OpenSSL could not be fetched; see $build/conda.log"
  # Installing writes the prefix into the libraries, which breaks their signatures. The unpacked package is untouched.
  unpacked=$(python3 -c 'import json, sys; print(json.load(sys.stdin)["extracted_package_dir"])' <"$(echo "$from"/conda-meta/openssl-*.json)")
  cp -r "$unpacked/include/openssl" "$root/include"
  cp -P "$unpacked"/lib/lib{ssl,crypto}*.dylib "$root/lib"
  install -D -m 644 /usr/share/common-licenses/Apache-2.0 "$root/licenses/openssl.copyright"
  rm -rf "$from"
  touch "$root/.built-openssl"
}

engine_libraries() {
  local package
  mkdir -p "$root"/{bin,include,lib/pkgconfig}
  for package in libcli11-dev nlohmann-json3-dev; do # They are only headers, so the machine's own will do.
    is_built $package || { dpkg -L $package | sed -nE 's|^/usr/((include\|share/cmake\|lib/cmake)/.*\..*)|\1|p' | tar -c -C /usr -T - | tar -x -C "$root"; }
    touch "$root/.built-$package"
  done
  keep_licenses libcli11-dev nlohmann-json3-dev
  cp -rT /usr/share/common-licenses "$root/licenses/common-licenses"
  library fmtlib . -DFMT_TEST=OFF -DFMT_DOC=OFF
  library libzstd build/cmake -DZSTD_BUILD_SHARED=OFF -DZSTD_BUILD_PROGRAMS=OFF -DZSTD_LEGACY_SUPPORT=OFF -DCMAKE_C_FLAGS=-DZSTD_DISABLE_ASM
  library lz4 build/cmake -DLZ4_BUILD_CLI=OFF -DLZ4_BUILD_LEGACY_LZ4C=OFF
  library snappy . -DSNAPPY_BUILD_TESTS=OFF -DSNAPPY_BUILD_BENCHMARKS=OFF
  library re2 . -DRE2_BUILD_TESTING=OFF
  describe re2 9 -lre2
}

rdkafka() {
  local work=$build/source
  ! is_built librdkafka || return 0
  configure_rdkafka "$work" "$root" --toolchain "$toolchain" -DRDKAFKA_BUILD_STATIC=ON -DWITH_CURL=OFF -DWITH_PLUGINS=OFF -DENABLE_LZ4_EXT=ON "${@:2}"
  finish_library librdkafka "$work"
  describe rdkafka "$(sed -n 's/^Version: //p' "$root"/lib/pkgconfig/rdkafka-static.pc)" "-lrdkafka -lssl -lcrypto -lzstd -llz4 -lz $1"
}

# Qt is linked statically, without the parts that Samsa does not use. -O1 builds a third faster than -O2.
qt_for_windows() {
  library qt6-base . -DCMAKE_CXX_FLAGS_RELEASE=-O1 -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON -DQT_BUILD_{EXAMPLES,TESTS}=OFF \
    -DINPUT_opengl=no -DFEATURE_{pkg_config,sql,dbus,xml,concurrent,zstd,system_zlib}=OFF \
    -DFEATURE_{openssl,ssl,schannel,networklistmanager,dnslookup,networkdiskcache}=OFF \
    -DFEATURE_{vulkan,direct2d,directwrite,directwrite3,jpeg,gif,textodfwriter}=OFF \
    -DFEATURE_{textmarkdownreader,textmarkdownwriter,tuiotouch,printdialog,printpreviewwidget}=OFF \
    -DFEATURE_{graphicsview,mdiarea,wizard,lcdnumber,columnview,style_windowsvista,fontdialog,colordialog,datawidgetmapper}=OFF
}

libraries_windows-x64() {
  # The preloader reserves the addresses that Wine needs, before the heap can take them.
  install_missing libz-mingw-w64-dev wine wine64 wine64-preloader tcl automake libtool microsocks
  engine_libraries
  cp -u "/usr/$mingw/lib/libz.a" "$root/lib"
  keep_licenses libz-mingw-w64-dev mingw-w64-common g++-mingw-w64-x86-64-posix
  made_library openssl make_openssl
  rdkafka "-lws2_32 -lsecur32 -lcrypt32"
  grep -q LIBRDKAFKA_STATICLIB "$root/lib/pkgconfig/rdkafka.pc" || sed -i 's/^Cflags:/& -DLIBRDKAFKA_STATICLIB/' "$root/lib/pkgconfig/rdkafka.pc"
  library protobuf . -DCMAKE_CXX_FLAGS_RELEASE='-O1 -DNDEBUG' -Dprotobuf_{BUILD_TESTS,BUILD_PROTOC_BINARIES,WITH_ZLIB}=OFF
  library curl . -DHTTP_ONLY=ON -DCURL_USE_OPENSSL=ON -DCURL_CA_{BUNDLE,PATH}=none -DBUILD_{CURL_EXE,TESTING}=OFF \
    -DCURL_USE_{LIBSSH2,LIBPSL}=OFF -DUSE_LIBIDN2=OFF
  library expat expat -DEXPAT_BUILD_{TOOLS,EXAMPLES,TESTS,DOCS}=OFF -DEXPAT_SHARED_LIBS=OFF
  library simdjson .
  library md4c .
  cp build/prefix/share/licenses/libdtl/copyright "$root/licenses/dtl.copyright" # app/setup has unpacked its headers.
  library yaml-cpp . -DYAML_CPP_BUILD_{TESTS,TOOLS,CONTRIB}=OFF
  made_library libmicrohttpd make_microhttpd
  made_library sqlite3 make_sqlite
  made_library qcustomplot make_qcustomplot
  nanosvg
  qt_for_windows
}

libraries_macos-arm64() {
  engine_libraries
  openssl_of_conda
  library zlib . -DCMAKE_C_FLAGS=-Dfdopen=fdopen # Otherwise it takes the system for Mac OS 9.
  rm -f "$root"/lib/libz*.dylib
  rdkafka "" -DWITH_SASL=OFF
}
