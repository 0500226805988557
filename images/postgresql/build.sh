# shellcheck shell=bash
# Stand-ins for the official postgres image: same user, locale and folder of programs, nothing of UPM. The programs are conda-forge's,
# as no suite of Debian has more than one series.

declare -A POSTGRESQL_VERSIONS=([15]=15.18 [16]=16.14 [17]=17.10 [18]=18.6)

# build_postgresql SERIES
build_postgresql() {
  local digest
  digest=$(fingerprint "$IMAGES"/postgresql/{build.sh,Containerfile} "$IMAGES"/lib/{rootfs,image}.sh)
  publish "postgresql-$1" "$digest" make_postgresql "$UPM_CACHE/rootfs/postgresql-$digest" "$1"
}

# make_postgresql WORK SYSTEM SERIES
make_postgresql() {
  local work=$1 system=$2.tar series=$3
  once "$system" make_postgresql_system
  mkdir "$work/context"
  ln "$system" "$work/context/root.tar"
  make_postgresql_programs "$work" "$series"
  image "$work" "$IMAGES/postgresql/Containerfile" "upm.local/postgres:${POSTGRESQL_VERSIONS[$series]}" --build-arg "MAJOR=$series"
}

make_postgresql_system() {
  local work=$1 root=$1/root archive
  archive=$(root_fs "$BOOKWORM")
  unpack "$archive" "$root"
  chroot "$root" groupadd --gid 999 postgres
  chroot "$root" useradd --uid 999 --gid 999 --no-create-home --home-dir /var/lib/postgresql postgres
  install -d -m 1777 -o 999 -g 999 "$root/var/lib/postgresql" "$root/run/postgresql"
  install_packages "$root" "$BOOKWORM" libnss-wrapper locales
  in_root "$root" localedef -i en_US -f UTF-8 en_US.UTF-8
  rm -rf "$root/usr/share/i18n"
  pack "$root" "$work/out"
}

make_postgresql_programs() {
  local work=$1 series=$2 home=usr/lib/postgresql/$2
  need micromamba
  MAMBA_ROOT_PREFIX=$UPM_CACHE/mamba micromamba create -y -q -p "$work/root/$home" --relocate-prefix "/$home" -c conda-forge --override-channels \
    "postgresql=${POSTGRESQL_VERSIONS[$series]}" >&2
  (cd "$work/root/$home" && rm -rf conda-meta include sbin lib/{*.a,pgxs,pkgconfig,cmake} share/{doc,gtk-doc,info,locale,man,terminfo})
  tar --numeric-owner --sort=name -C "$work/root" -cf "$work/context/programs.tar" "$home"
}
