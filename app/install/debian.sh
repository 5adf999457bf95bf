# shellcheck shell=bash
# Fetches packages of Debian and Ubuntu, for app/setup and app/cross. The caller defines say, die and $build.

# os_field NAME: prints a field of os-release. Tests name another file in OS_RELEASE.
# shellcheck disable=SC1090 # The file belongs to the system.
os_field() (unset "$1"; . "${OS_RELEASE:-/etc/os-release}" 2>/dev/null || true; echo "${!1:-}")

# Prints ubuntu or debian for these and for their derivatives, and nothing for other distributions.
base_distribution() {
  local family
  family=" $(os_field ID) $(os_field ID_LIKE) "
  if [[ $family == *' ubuntu '* || -n $(os_field UBUNTU_CODENAME) ]]; then echo ubuntu
  elif [[ $family == *' debian '* ]]; then echo debian
  fi
}

# at_least VERSION MINIMUM
at_least() { [ "$(printf '%s\n%s\n' "$2" "$1" | sort -V | head -n1)" = "$2" ]; }

# Derivatives number their releases as they like, so the C library tells which release they are based on.
refuse_old_release() {
  local oldest='Debian 12' its_glibc=2.36 glibc advice=''
  if [ "$(base_distribution)" = ubuntu ]; then oldest='Ubuntu 24.04' its_glibc=2.39; fi
  glibc=$(getconf GNU_LIBC_VERSION)
  if at_least "${glibc#glibc }" 2.35; then advice=' An archive from another machine may run here: see docs/first-steps.md.'; fi
  at_least "${glibc#glibc }" "$its_glibc" ||
    die "$(os_field PRETTY_NAME) is too old to build Samsa, which needs $oldest or later, or a system based on it." \
      "Nothing was installed.$advice"
}

# Debian's and Ubuntu's own packages of these are too old, so the user installs them, perhaps with app/install/tools.
refuse_old_tools() {
  local tool name minimum found
  for tool in 'c++ GCC 16' 'cmake CMake 4.4' 'python3 Python 3.15'; do
    read -r tool name minimum <<<"$tool"
    found=$("$tool" --version 2>/dev/null | awk 'NR == 1' | grep -oE '[0-9]+(\.[0-9]+)+' | tail -n 1) || true
    at_least "${found:-0}" "$minimum" ||
      die "Samsa needs $name $minimum or later, but \`$tool\` is ${found:-missing}. Nothing was installed. See docs/first-steps.md."
  done
}

# Ubuntu has some libraries under a name with t64 at its end; apt takes either.
installed() { [[ "$(dpkg-query -W -f='${Status}\n' "$1" "$1t64" 2>/dev/null)" == *'ok installed'* ]]; }
as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"
  elif command -v sudo >/dev/null; then sudo "$@"
  else die "packages are missing ($*): run this once as root, or install sudo"; fi
}
updated=''
# One dead third-party source makes the update fail, although the distribution's own lists have arrived.
update_once() {
  [ -n "$updated" ] || as_root apt-get -qq update || say "apt could not update every package source; going on with the others"
  updated=yes
}
need_package_lists() { [ -n "$(apt-get indextargets 'Created-By: Packages' 2>/dev/null)" ] || update_once; }
# offered_version PACKAGE: prints the version that apt would install, without its epoch, or 0 if there is none.
offered_version() {
  LC_ALL=C apt-cache policy "$1" 2>/dev/null |
    awk '$1 == "Candidate:" && $2 ~ /^[0-9]/ { version = $2; sub(/^[0-9]+:/, "", version) } END { print version ? version : 0 }'
}
install_missing() {
  local missing=() package
  for package in "$@"; do installed "$package" || missing+=("$package"); done
  [ ${#missing[@]} -eq 0 ] && return 0
  say "installing ${#missing[@]} packages: ${missing[*]}"
  update_once
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-remove --no-install-recommends "${missing[@]}" \
    >"$build/setup-apt.log" 2>&1 && return 0
  tail -20 "$build/setup-apt.log" >&2
  die "apt-get failed; see $build/setup-apt.log. The set-up never removes a package of yours. If one is in the way, see what" \
    "apt would remove, and decide yourself: sudo apt-get install --no-install-recommends ${missing[*]}"
}

# mirrors_of debian|ubuntu: prints the distribution's own package sources on this machine, those for security updates last.
# A vendor's repository may have the distribution in its address, so the origin in its signed release file decides.
mirrors_of() {
  # shellcheck disable=SC2016 # apt expands these.
  apt-get indextargets --format '$(ORIGIN) $(REPO_URI)' 'Created-By: Packages' 2>/dev/null |
    awk -v origin="$1" 'NF == 2 && tolower($1) == origin && !seen[$2]++ { print ($2 ~ /security/), $2 }' | sort -s -k1,1 | cut -d' ' -f2
}

# fetch_newer FOLDER source|tarball|download PACKAGES [SUITE]: fetches packages into FOLDER, by default from the next release:
# their patched source, their source files as they are, or their binaries.
# It uses package lists of its own, so the machine's package sources stay as they are.
fetch_newer() {
  local folder=$1 verb=("$2") package=$3 apt=$1/apt kind=deb-src mirror options fetched=''
  local distribution=debian suite="${4:-trixie} main" archive=http://deb.debian.org/debian/
  rm -rf "$folder"; mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial"
  if [ "$(base_distribution)" = ubuntu ]; then
    distribution=ubuntu suite='resolute main universe' archive=http://archive.ubuntu.com/ubuntu/
  fi
  case $2 in
    tarball) verb=(source --download-only);;
    download) kind=deb;;
  esac
  need_package_lists
  options=(-o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$apt/lists" -o "Dir::Cache=$apt/cache" -o APT::Sandbox::User=root)
  say "fetching $package from ${suite%% *}"
  # A derivative's mirror may lack the next release, so the distribution's own archive is the last resort.
  for mirror in $(mirrors_of "$distribution") "$archive"; do
    echo "$kind [signed-by=/usr/share/keyrings/$distribution-archive-keyring.gpg] $mirror $suite" >"$apt/sources.list"
    # shellcheck disable=SC2086 # Each word is a package.
    if (cd "$folder" && apt-get -qq "${options[@]}" update && apt-get -qq "${options[@]}" "${verb[@]}" $package) >"$folder/apt.log" 2>&1; then
      fetched=yes
      break
    fi
  done
  [ -n "$fetched" ] || { tail -20 "$folder/apt.log" >&2; die "the package $package could not be fetched"; }
  rm -rf "$apt"
}

# configure_rdkafka FOLDER PREFIX [CMAKE-OPTION...]: fetches the next release's librdkafka, and configures FOLDER/build.
configure_rdkafka() {
  local work=$1 prefix=$2 tarball version source launcher=()
  # Debian's patches are left out: since 2.13.0, they make CMake look for files that only Debian's own build generates.
  fetch_newer "$work" tarball librdkafka
  tarball=$(find "$work" -maxdepth 1 -name 'librdkafka_*.orig.tar.*' ! -name '*.asc')
  [ -f "$tarball" ] || die "librdkafka's source package has no upstream tarball; see $work"
  version=${tarball##*/librdkafka_}
  source=$work/librdkafka-${version%.orig.tar.*}
  mkdir "$source"
  tar -xf "$tarball" -C "$source" --strip-components=1 --no-same-owner
  say "building $(basename "$source") (about a minute)"
  command -v ccache >/dev/null && launcher=(-DCMAKE_C_COMPILER_LAUNCHER=ccache -DCMAKE_CXX_COMPILER_LAUNCHER=ccache)
  cmake -S "$source" -B "$work/build" -G Ninja -DCMAKE_BUILD_TYPE=Release '-DCMAKE_C_FLAGS_RELEASE=-O2 -DNDEBUG' -DCMAKE_CXX_FLAGS_RELEASE=-DNDEBUG \
      "-DCMAKE_INSTALL_PREFIX=$prefix" -DCMAKE_INSTALL_LIBDIR=lib \
      -DRDKAFKA_BUILD_STATIC=OFF -DRDKAFKA_BUILD_EXAMPLES=OFF -DRDKAFKA_BUILD_TESTS=OFF -DWITH_SSL=ON -DWITH_ZSTD=ON -DWITH_SASL=ON -DWITH_CURL=ON \
      "${launcher[@]+"${launcher[@]}"}" "${@:3}" >"$work/build.log" 2>&1 \
    || { tail -30 "$work/build.log" >&2; die "could not configure librdkafka; see $work/build.log"; }
}
