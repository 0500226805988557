# shellcheck shell=bash
# A stand-in for CloudNativePG's PgBouncer image, with its user and paths. It is tagged with the version that Debian has.

# The earlier series is there for upgrades.
declare -A PGBOUNCER_SUITES=([pgbouncer]=sid [pgbouncer-1.24]=trixie)

# build_pgbouncer NAME
build_pgbouncer() {
  PGBOUNCER_SUITE=${PGBOUNCER_SUITES[$1]} publish "$1" "$(fingerprint "$IMAGES/pgbouncer" "$IMAGES"/lib/{rootfs,image}.sh)" make_pgbouncer
}

make_pgbouncer() {
  local work=$1 root=$1/root archive version
  archive=$(root_fs "$PGBOUNCER_SUITE")
  unpack "$archive" "$root"
  echo pgbouncer:x:996: >>"$root/etc/group"
  echo pgbouncer:x:998:996::/home/pgbouncer:/bin/sh >>"$root/etc/passwd"
  # The default image has psql too, which "upm connect" runs.
  install_packages "$root" "$PGBOUNCER_SUITE" pgbouncer postgresql-client
  [[ -e $root/usr/bin/pgbouncer ]] || ln -s /usr/sbin/pgbouncer "$root/usr/bin/pgbouncer"
  version=$(chroot "$root" dpkg-query --show --showformat '${Version}' pgbouncer)
  mkdir "$work/context"
  pack "$root" "$work/context/root.tar"
  image "$work" "$IMAGES/pgbouncer/Containerfile" "upm.local/pgbouncer:$(upstream_version "$version")"
}
