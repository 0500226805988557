# shellcheck shell=bash

# shellcheck source=/dev/null
. "$IMAGES/../hack/debian.sh"

# root_fs SUITE: prints the path of a tar of Debian's minimal system, made once.
root_fs() {
  local suite=$1 target
  target=$UPM_CACHE/rootfs/$suite-$(fingerprint "$IMAGES/lib/rootfs.sh").tar
  once "$target" make_root_fs "$suite"
  echo "$target"
}

make_root_fs() {
  local work=$1 suite=$2 hooks=()
  # Later releases of Debian have a merged /usr by themselves.
  if [[ $suite == bookworm ]]; then hooks=(--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr); fi
  need mmdebstrap
  apt_age_checks >"$work/apt.conf"
  # The tree is packed and deleted right away, so dpkg needn't wait for the disk.
  mmdebstrap --mode=root --variant=minbase "${hooks[@]}" --aptopt="$work/apt.conf" --dpkgopt=force-unsafe-io \
    --keyring="$DEBIAN_KEYRING" --skip=cleanup/apt/lists "$suite" "$work/root" "deb $(debian_mirror) $suite main" >"$work/log" 2>&1 || {
    tail -n 20 "$work/log" >&2
    return 1
  }
  keep_package_lists "$work/root" "$suite"
  rm -f "$work"/root/etc/{apt/apt.conf.d,dpkg/dpkg.cfg.d}/99mmdebstrap
  printf 'path-exclude=/usr/share/%s/*\n' doc man info locale >"$work/root/etc/dpkg/dpkg.cfg.d/slim"
  slim "$work/root"
  pack "$work/root" "$work/out"
}

# Prints apt's settings for the age of a mirror, so that images are as strict about it as this machine is.
apt_age_checks() { apt-config dump | grep '^Acquire::Check-' || true; }

# keep_package_lists ROOT SUITE: saves the next images of that suite most of "apt-get update".
keep_package_lists() {
  mkdir -p "$UPM_CACHE/apt"
  touch "$1/var/lib/apt/lists/.kept"
  tar -C "$1/var/lib/apt/lists" --exclude=./partial --exclude=./auxfiles --exclude=./lock -cf "$UPM_CACHE/apt/$2.$BASHPID" .
  mv "$UPM_CACHE/apt/$2.$BASHPID" "$UPM_CACHE/apt/$2.tar"
}

# slim ROOT: without documentation, package lists and whatever names this machine or its mirror; licences stay.
slim() (
  cd "$1" || return
  find usr/share/doc -mindepth 1 ! -type d ! -name copyright -delete
  find usr/share/doc -mindepth 1 -type d -empty -delete
  rm -rf usr/share/{man,info,locale,lintian,bash-completion,gcc,common-licenses/GFDL*}
  rm -rf var/cache/{apt,debconf}/* var/lib/apt/lists/{*,.kept} var/log/* tmp/* run/*
  rm -f etc/{hostname,resolv.conf} etc/machine-id var/lib/dpkg/*-old
)

unpack() {
  mkdir -p "$2"
  tar --numeric-owner -xpf "$1" -C "$2"
}

# Devices stay out: every container runtime brings its own.
pack() {
  tar --numeric-owner --sort=name --exclude='./dev/*' --exclude='./proc/*' --exclude='./sys/*' \
    --exclude=./etc/apt/sources.list -C "$1" -cf "$2" .
}

# install_packages ROOT SUITE PACKAGE…
install_packages() {
  local root=$1 suite=$2
  shift 2
  printf 'deb %s %s main\n' "$(debian_mirror)" "$suite" >"$root/etc/apt/sources.list"
  cp /etc/resolv.conf "$root/etc/resolv.conf"
  {
    apt_age_checks
    printf '%s\n' 'Acquire::Languages "none";' 'DPkg::Options:: "--force-unsafe-io";' 'Dir::Cache::srcpkgcache "";'
  } >"$root/etc/apt/apt.conf.d/machine"
  if [[ -e $UPM_CACHE/apt/$suite.tar ]]; then unpack "$UPM_CACHE/apt/$suite.tar" "$root/var/lib/apt/lists"; fi
  # No service starts, whatever a package's scripts want.
  printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d"
  chmod 755 "$root/usr/sbin/policy-rc.d"
  in_root "$root" sh -ec '
    export DEBIAN_FRONTEND=noninteractive
    install() { apt-get -qq install -y --no-install-recommends "$@" </dev/null; }
    # Package lists from the last hour are tried as they are.
    if [ -n "$(find /var/lib/apt/lists/.kept -mmin -60 2>/dev/null)" ] && install "$@"; then exit; fi
    apt-get -qq update
    install "$@"
  ' sh "$@" >"$root.log" 2>&1 || {
    tail -n 20 "$root.log" >&2
    return 1
  }
  rm "$root/usr/sbin/policy-rc.d" "$root/etc/apt/apt.conf.d/machine"
  slim "$root"
}
