# shellcheck shell=bash
# Stand-ins for the official mysql image: the same user, paths, modes and environment, and nothing of UPM.

MYSQL_84=8.4.2
# The official image has Oracle's minimal package, which lacks mysqlbinlog and most other tools. A stand-in must lack them too.
MYSQL_PROGRAMS=(mysqld mysql mysqladmin mysqldump mysql_tzinfo_to_sql my_print_defaults)
MYSQL_SYSTEM_PACKAGES=(openssl tzdata xz-utils zstd)
# A server that brings its own libraries stays in this folder, and the official paths link to it.
MYSQL_PREFIX=/usr/local/mysql

build_mysql() {
  local series=$1
  publish "mysql-$series" "$(fingerprint "$IMAGES"/mysql/{build.sh,Containerfile,my.cnf,mysqld-utf8mb4} "$IMAGES/versions" \
    "$IMAGES"/lib/{rootfs,image}.sh)" "make_mysql_${series/./}"
}

make_mysql_80() {
  local work=$1 root=$1/root server archive
  server=$(mysql_80_server)
  archive=$(root_fs "$BOOKWORM")
  unpack "$archive" "$root"
  install_packages "$root" "$BOOKWORM" libaio1 libncurses6 libnuma1 libtinfo6 libtirpc3 "${MYSQL_SYSTEM_PACKAGES[@]}"
  cp -al "$server" "$root$MYSQL_PREFIX"
  link_mysql_programs "$root"
  finish_mysql "$work" "$MYSQL_80" "$MYSQL_PREFIX/lib/plugin"
}

make_mysql_84() {
  local work=$1 root=$1/root prefix=$1/root$MYSQL_PREFIX archive
  need micromamba
  archive=$(root_fs "$BOOKWORM")
  unpack "$archive" "$root"
  install_packages "$root" "$BOOKWORM" "${MYSQL_SYSTEM_PACKAGES[@]}"
  MAMBA_ROOT_PREFIX=$UPM_CACHE/mamba micromamba create -y -q -p "$prefix" --relocate-prefix "$MYSQL_PREFIX" -c conda-forge --override-channels \
    "mysql-server=$MYSQL_84" "mysql-client=$MYSQL_84" >&2
  (cd "$prefix" && rm -rf conda-meta include sbin lib/{*.a,libprotoc.*,pkgconfig,cmake} share/{doc,info,man})
  keep_official_mysql_programs "$prefix"/bin/*
  link_mysql_programs "$root"
  rm "$root/usr/sbin/mysqld"
  install "$IMAGES/mysql/mysqld-utf8mb4" "$root/usr/sbin/mysqld"
  finish_mysql "$work" "$MYSQL_84" "$MYSQL_PREFIX/lib/plugin"
}

# An earlier patch release, for upgrades within a series.
make_mysql_84.0() { MYSQL_84=8.4.0 make_mysql_84 "$@"; }

make_mysql_97() {
  local work=$1 root=$1/root archive version
  archive=$(root_fs "$MYSQL_97_SUITE")
  unpack "$archive" "$root"
  install_packages "$root" "$MYSQL_97_SUITE" mysql-server-core mysql-client-core "${MYSQL_SYSTEM_PACKAGES[@]}"
  version=$(in_root "$root" mysqld --version | grep -oP 'Ver \K[0-9]+\.[0-9]+\.[0-9]+')
  [[ $version == "$MYSQL_97_SERIES".* ]] || die "Debian $MYSQL_97_SUITE now has MySQL $version, not $MYSQL_97_SERIES"
  keep_official_mysql_programs "$root"/usr/bin/{my*,ibd2sdi,innochecksum,perror}
  finish_mysql "$work" "$version" /usr/lib/mysql/plugin
}

# keep_official_mysql_programs FILE…: deletes those that the official image lacks.
keep_official_mysql_programs() {
  local file
  for file; do
    [[ " ${MYSQL_PROGRAMS[*]} " == *" ${file##*/} "* ]] || rm -f "$file"
  done
}

link_mysql_programs() {
  ln -s "${MYSQL_PROGRAMS[@]/#/$MYSQL_PREFIX/bin/}" "$1/usr/bin"
  mv "$1/usr/bin/mysqld" "$1/usr/sbin/mysqld"
}

# imitate_oracle_linux ROOT: its slim image has Bash as sh, and has neither Perl nor which. No package can be installed afterwards.
imitate_oracle_linux() {
  ln -sf bash "$1/usr/bin/sh"
  rm -rf "$1"/usr/bin/{*perl*,which*} "$1"/usr/share/perl* "$1"/usr/lib/*/{perl*,libperl.so*}
}

# finish_mysql WORK VERSION PLUGIN_FOLDER
finish_mysql() {
  local work=$1 root=$1/root version=$2 plugins=$3
  imitate_oracle_linux "$root"
  chroot "$root" groupadd --system --gid 999 mysql
  chroot "$root" useradd --system --uid 999 --gid 999 --no-create-home --home-dir /var/lib/mysql mysql
  install -d -m 1777 -o 999 -g 999 "$root/var/lib/mysql" "$root/run/mysqld"
  install -d -m 750 -o 999 -g 999 "$root/var/lib/mysql-files"
  install -d "$root/etc/mysql/conf.d" "$root/usr/lib64/mysql"
  ln -s "$plugins" "$root/usr/lib64/mysql/plugin"
  install -m 644 "$IMAGES/mysql/my.cnf" "$root/etc/my.cnf"
  mkdir "$work/context"
  pack "$root" "$work/context/root.tar"
  rm -rf --one-file-system "$root"
  image "$work" "$IMAGES/mysql/Containerfile" "upm.local/mysql:$version" --build-arg "SERIES=${version%.*}" --build-arg "VERSION=$version"
}

# Prints the folder of the 8.0 server, which also runs outside a container where libaio1 and libnuma1 are installed.
mysql_80_server() {
  local target
  target=$UPM_CACHE/mysql/$MYSQL_80-$(fingerprint "$IMAGES/mysql/build.sh" "$IMAGES/versions")
  once "$target" make_mysql_80_server
  echo "$target"
}

make_mysql_80_server() {
  local work=$1 zip
  need mvn unzip strip readelf
  download_artifact "$work" "$MYSQL_80_ARTIFACT"
  zip=$(find "$work/m2" -name '*.zip')
  [[ $(sha256_of "$zip") == "$MYSQL_80_SHA256" ]] || die "$MYSQL_80_ARTIFACT doesn't have the SHA-256 digest that images/versions expects."
  unzip -q "$zip" -d "$work/out" 'LICENSE' 'share/*' 'lib/plugin/*' 'lib/private/*' "${MYSQL_PROGRAMS[@]/#/bin/}" \
    -x 'lib/plugin/debug/*' '*/libpluginmecab.so'
  drop_aliases "$work/out/lib/private"
  find "$work/out/bin" "$work/out/lib" -type f -exec chmod 755 {} +
  # Merging the notes of mysqld takes strip three minutes, dropping them none.
  find "$work/out/bin" "$work/out/lib/plugin" "$work/out/lib/private" -maxdepth 1 -type f \
    -exec strip --no-merge-notes --strip-unneeded --remove-section=.gnu.build.attributes {} +
}

# The zip holds three copies of each library where the original has links; the loader wants the one named as its SONAME.
drop_aliases() {
  local library soname
  for library in "$1"/*.so*; do
    soname=$(readelf -d "$library" | grep -oP 'SONAME.*\[\K[^]]+')
    [[ ${library##*/} == "$soname" ]] || rm "$library"
  done
}
