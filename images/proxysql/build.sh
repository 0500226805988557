# shellcheck shell=bash
# Wraps the ProxySQL program that the variable PROXYSQL names. No package registry has one, and nothing here builds it.

build_proxysql() {
  [[ -f ${PROXYSQL:-} && -x $PROXYSQL ]] || die "PROXYSQL is \"${PROXYSQL:-}\". Set it to the path of a proxysql program that runs on Debian 12."
  publish proxysql "$(fingerprint "$IMAGES"/{proxysql,packages}/build.sh "$IMAGES"/lib/{rootfs,image}.sh "=$(sha256sum <"$PROXYSQL")")" make_proxysql
}

make_proxysql() {
  local work=$1 root=$1/root archive version
  archive=$(root_fs "$BOOKWORM")
  unpack "$archive" "$root"
  # The official image has a MySQL client too.
  install_packages "$root" "$BOOKWORM" libssl3 libcurl4 mariadb-client-core
  install -m 755 "$PROXYSQL" "$root/usr/bin/proxysql"
  version=$(in_root "$root" proxysql --version 2>&1 | grep -oP 'ProxySQL version \K[0-9]+\.[0-9]+\.[0-9]+') ||
    die "$PROXYSQL doesn't run on Debian 12, or is not ProxySQL."
  mkdir "$work/context"
  containerfile "" >"$work/Containerfile"
  pack "$root" "$work/context/root.tar"
  rm -rf --one-file-system "$root"
  image "$work" "$work/Containerfile" "upm.local/proxysql:$version"
}
