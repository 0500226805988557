# shellcheck shell=bash
# Stand-in for Oracle's image of MySQL Router: the same user, program and client, and nothing of UPM.

build_mysql_router() {
  publish mysql-router "$(fingerprint "$IMAGES"/mysql-router/{build.sh,Containerfile} "$IMAGES"/{mysql/build.sh,versions} \
    "$IMAGES"/lib/{rootfs,image}.sh)" make_mysql_router
}

make_mysql_router() {
  local work=$1 root=$1/root archive version
  archive=$(root_fs "$MYSQL_97_SUITE")
  unpack "$archive" "$root"
  # Before the package, which would give its user any number.
  chroot "$root" groupadd --system --gid 999 mysqlrouter
  chroot "$root" useradd --system --uid 999 --gid 999 --no-create-home --home-dir /var/lib/mysqlrouter mysqlrouter
  install_packages "$root" "$MYSQL_97_SUITE" mysql-router mysql-client-core
  version=$(in_root "$root" mysqlrouter --version | grep -oP 'Ver \K[0-9]+\.[0-9]+\.[0-9]+')
  [[ $version == "$MYSQL_97_SERIES".* ]] || die "Debian $MYSQL_97_SUITE now has MySQL Router $version, not $MYSQL_97_SERIES"
  imitate_oracle_linux "$root"
  mkdir "$work/context"
  pack "$root" "$work/context/root.tar"
  rm -rf --one-file-system "$root"
  image "$work" "$IMAGES/mysql-router/Containerfile" "upm.local/mysql-router:$version"
}
