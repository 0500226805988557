# shellcheck shell=bash
# Debian packages, installed only where missing; no service of theirs is started or enabled. No package is ever removed.

PACKAGES=(containerd runc containernetworking-plugins iptables conntrack ipset socat
  mmdebstrap debian-archive-keyring iproute2 util-linux procps openssl curl ca-certificates)

# Docker's package containerd.io has these two programs, and conflicts with the distribution's packages.
has_package() {
  if [[ $1 == containerd || $1 == runc ]] && command -v "$1" >/dev/null; then return; fi
  dpkg-query -W -f '${Status}' "$1" 2>/dev/null | grep -q 'ok installed'
}

install_packages() {
  local missing=() package
  for package in "${PACKAGES[@]}"; do
    has_package "$package" || missing+=("$package")
  done
  ((${#missing[@]})) || { note "packages: all there"; return; }
  note "packages: installing ${missing[*]}"
  (
    guard_services
    trap unguard_services EXIT
    # The package lists may be old or missing.
    apt_install "${missing[@]}" || { apt-get update -q >/dev/null && apt_install "${missing[@]}"; } ||
      { tail -20 "$UPM_CACHE/packages.log" >&2; die "apt-get failed, and no package was removed. Install these packages, and try again: ${missing[*]}"; }
    if [[ " ${missing[*]} " == *" containerd "* ]] && command -v systemctl >/dev/null; then
      systemctl disable --quiet containerd
    fi
  )
}

apt_install() {
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-remove --no-install-recommends -o DPkg::Lock::Timeout=600 "$@" \
    >"$UPM_CACHE/packages.log" 2>&1
}

POLICY=/usr/sbin/policy-rc.d

# A policy that is already there is the machine's own choice and stays.
guard_services() {
  [[ -e $POLICY ]] && return
  printf '#!/bin/sh\n# upm-cluster\nexit 101\n' >"$POLICY"
  chmod 755 "$POLICY"
}

unguard_services() {
  if grep -qs '^# upm-cluster$' "$POLICY"; then rm -f "$POLICY"; fi
}
