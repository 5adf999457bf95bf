# shellcheck shell=bash
# A clean Debian for the checks `package` and `debian-13`. It is kept under build/, so that a second run is quick.

ok() { echo "ok   $1"; }
fail() { echo "FAIL $1"; exit 1; }

# isolate SCRIPT ARGUMENT...: starts the script again with mounts and processes of its own, which end with it.
isolate() {
  [ "$(id -u)" = 0 ] || { echo "left out: a clean Debian can only be made by root"; exit 77; }
  [ -n "${SAMSA_OWN_MOUNTS:-}" ] || SAMSA_OWN_MOUNTS=1 exec unshare --mount --pid --fork --kill-child "$@"
}

# mount_clean_debian SUITE: mounts it at $root. What is written there goes to memory, so it stays clean.
mount_clean_debian() {
  local suite=$1 clean=$PWD/build/clean-$1 mirror layer
  root=$PWD/build/root-$suite
  mkdir -p "$root"
  if [ ! -f "$clean/.ready" ]; then
    rm -rf "$clean"
    mirror=$(apt-get indextargets --format '$(SITE)' 'Created-By: Packages' | grep -v -i security | grep -i debian | sort -u | head -n1)
    debootstrap --variant=minbase "$suite" "$clean" "$mirror" >"build/debootstrap-$suite.log" 2>&1 || { tail "build/debootstrap-$suite.log"; fail "a clean $suite can be made"; }
    touch "$clean/.ready"
  fi
  layer=$(mktemp -d); mount -t tmpfs none "$layer"; mkdir "$layer/upper" "$layer/work"
  mount -t overlay overlay -o "lowerdir=$clean,upperdir=$layer/upper,workdir=$layer/work" "$root"
  mount -t proc proc "$root/proc"; mount --rbind /dev "$root/dev"; mount -t tmpfs none "$root/tmp"; chmod 1777 "$root/tmp"
  cp /etc/resolv.conf "$root/etc/resolv.conf"
  printf '127.0.0.1 localhost\n::1 localhost\n' >"$root/etc/hosts" # Debian's installer writes it, debootstrap does not
}

inside() { env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive chroot "$root" "$@"; }
person() { env -i PATH=/usr/local/bin:/usr/bin:/bin LC_ALL=C.UTF-8 HOME=/home/user /usr/sbin/chroot --userspec=1000:1000 "$root" sh -c "$1"; }
