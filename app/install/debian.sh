# shellcheck shell=bash
# Fetches packages of Debian and Ubuntu, for app/setup and app/cross. The caller defines say, die and $build.

# Ubuntu has some libraries under a name with t64 at its end; apt takes either.
installed() { [[ "$(dpkg-query -W -f='${Status}\n' "$1" "$1t64" 2>/dev/null)" == *'ok installed'* ]]; }
as_root() {
  if [ "$(id -u)" = 0 ]; then "$@"
  elif command -v sudo >/dev/null; then sudo "$@"
  else die "packages are missing ($*): run this once as root, or install sudo"; fi
}
updated=''
update_once() { if [ -z "$updated" ]; then as_root apt-get -qq update; updated=yes; fi; }
install_missing() {
  local missing=() package
  for package in "$@"; do installed "$package" || missing+=("$package"); done
  [ ${#missing[@]} -eq 0 ] && return 0
  say "installing ${#missing[@]} packages: ${missing[*]}"
  update_once
  as_root env DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends "${missing[@]}" >"$build/setup-apt.log" 2>&1 \
    || { tail -20 "$build/setup-apt.log" >&2; die "apt-get failed; see $build/setup-apt.log"; }
}

# mirrors_of debian|ubuntu: prints the distribution's own package sources on this machine, those for security updates last.
# A vendor's repository may have the distribution in its address, so the origin in its signed release file decides.
mirrors_of() {
  # shellcheck disable=SC2016 # apt expands these.
  apt-get indextargets --format '$(ORIGIN) $(REPO_URI)' 'Created-By: Packages' 2>/dev/null |
    awk -v origin="$1" 'NF == 2 && tolower($1) == origin && !seen[$2]++ { print ($2 ~ /security/), $2 }' | sort -s -k1,1 | cut -d' ' -f2
}

# fetch_newer FOLDER source|download PACKAGES [SUITE]: fetches source or binary packages into FOLDER, by default from the next
# release. It uses package lists of its own, so the machine's package sources stay as they are.
fetch_newer() {
  local folder=$1 verb=$2 package=$3 apt=$1/apt distribution=debian suite="${4:-trixie} main" kind=deb mirror options fetched=''
  rm -rf "$folder"; mkdir -p "$apt/lists/partial" "$apt/cache/archives/partial"
  if grep -q '^ID=ubuntu$' /etc/os-release; then distribution=ubuntu suite='resolute universe'; fi
  if [ "$verb" = source ]; then kind=deb-src; fi
  [ -n "$(apt-get indextargets 'Created-By: Packages' 2>/dev/null)" ] || update_once
  options=(-o "Dir::Etc::sourcelist=$apt/sources.list" -o Dir::Etc::sourceparts=- -o "Dir::State::lists=$apt/lists" -o "Dir::Cache=$apt/cache" -o APT::Sandbox::User=root)
  say "fetching $package from ${suite%% *}"
  echo "no mirror of $distribution is among this machine's package sources" >"$folder/apt.log"
  for mirror in $(mirrors_of "$distribution"); do
    echo "$kind [signed-by=/usr/share/keyrings/$distribution-archive-keyring.gpg] $mirror $suite" >"$apt/sources.list"
    # shellcheck disable=SC2086 # Each word is a package.
    if (cd "$folder" && apt-get -qq "${options[@]}" update && apt-get -qq "${options[@]}" "$verb" $package) >"$folder/apt.log" 2>&1; then
      fetched=yes
      break
    fi
  done
  [ -n "$fetched" ] || { tail -20 "$folder/apt.log" >&2; die "the package $package could not be fetched"; }
  rm -rf "$apt"
}

# configure_rdkafka FOLDER PREFIX [CMAKE-OPTION...]: fetches the next release's librdkafka, and configures FOLDER/build.
configure_rdkafka() {
  local work=$1 prefix=$2 source launcher=()
  fetch_newer "$work" source librdkafka
  source=$(find "$work" -maxdepth 1 -type d -name 'librdkafka-*' | head -n1)
  say "building $(basename "$source") (about a minute)"
  command -v ccache >/dev/null && launcher=(-DCMAKE_C_COMPILER_LAUNCHER=ccache -DCMAKE_CXX_COMPILER_LAUNCHER=ccache)
  cmake -S "$source" -B "$work/build" -G Ninja -DCMAKE_BUILD_TYPE=Release '-DCMAKE_C_FLAGS_RELEASE=-O2 -DNDEBUG' -DCMAKE_CXX_FLAGS_RELEASE=-DNDEBUG \
      "-DCMAKE_INSTALL_PREFIX=$prefix" -DCMAKE_INSTALL_LIBDIR=lib \
      -DRDKAFKA_BUILD_STATIC=OFF -DRDKAFKA_BUILD_EXAMPLES=OFF -DRDKAFKA_BUILD_TESTS=OFF -DWITH_SSL=ON -DWITH_ZSTD=ON -DWITH_SASL=ON -DWITH_CURL=ON \
      "${launcher[@]+"${launcher[@]}"}" "${@:3}" >"$work/build.log" 2>&1 \
    || { tail -30 "$work/build.log" >&2; die "could not configure librdkafka; see $work/build.log"; }
}
