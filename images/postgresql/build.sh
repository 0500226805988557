# shellcheck shell=bash
# Stand-ins for the official postgres image, with its user, paths, file modes, locale and environment.
#
# 17 has the official image's base and packaging, which are Debian 13's, and also pgvector. A Debian release has only one major version, so
# the others are conda-forge's programs on the same base. A major upgrade runs the old programs in the new image, whose glibc can't be older.
#
# 17.12 stores a column option that 18.6 doesn't know, so conda-forge's 17.10 is there for an upgrade from 17.

POSTGRESQL_DEBIAN_SUITE=trixie
declare -A POSTGRESQL_CONDA_VERSIONS=([15]=15.18 [16]=16.14 [17.10]=17.10 [18]=18.6)
# The length of the prefix that conda-forge's packages are compiled for.
CONDA_PREFIX_LENGTH=255

# build_postgresql MAJOR|VERSION
build_postgresql() {
  local digest
  digest=$(fingerprint "$IMAGES"/postgresql/{build.sh,Containerfile} "$IMAGES"/lib/{rootfs,image}.sh)
  if [[ -v POSTGRESQL_CONDA_VERSIONS[$1] ]]; then
    publish "postgresql-$1" "$digest" make_conda_postgresql "$UPM_CACHE/rootfs/postgresql-$digest.tar" "$1"
  else
    publish "postgresql-$1" "$digest" make_debian_postgresql "$1"
  fi
}

# make_debian_postgresql WORK MAJOR
make_debian_postgresql() {
  local work=$1 root=$1/root major=$2 version
  mkdir -p "$work/context" "$work/programs/usr/lib" "$root/etc/postgresql-common/createcluster.d"
  echo 'create_main_cluster = false' >"$root/etc/postgresql-common/createcluster.d/none.conf"
  install_postgresql_system "$root" "postgresql-$major" "postgresql-$major-pgvector"
  mv "$root/usr/share/postgresql/$major/postgresql.conf.sample" "$root/usr/share/postgresql/"
  ln -s ../postgresql.conf.sample "$root/usr/share/postgresql/$major/"
  version=$(chroot "$root" dpkg-query --show --showformat '${Version}' "postgresql-$major")
  mv "$root/usr/lib/postgresql" "$work/programs/usr/lib/"
  pack "$root" "$work/context/root.tar"
  write_postgresql_image "$work" "$(upstream_version "$version")"
}

# make_conda_postgresql WORK SYSTEM_ARCHIVE MAJOR|VERSION
make_conda_postgresql() {
  local work=$1 system=$2 home=usr/lib/postgresql/${3%.*} version=${POSTGRESQL_CONDA_VERSIONS[$3]} prefix
  need micromamba
  once "$system" make_conda_postgresql_system
  mkdir "$work/context"
  ln "$system" "$work/context/root.tar"
  # A major upgrade runs a copy of the programs, which find their files relative to themselves. The compiler has built the prefix's length
  # into that search, so slashes pad this prefix to the same length.
  prefix=/$home
  while ((${#prefix} < CONDA_PREFIX_LENGTH)); do prefix+=/; done
  MAMBA_ROOT_PREFIX=$UPM_CACHE/mamba micromamba create -y -q -p "$work/programs/$home" --relocate-prefix "$prefix" -c conda-forge --override-channels \
    "postgresql=$version" >&2
  (cd "$work/programs/$home" && rm -rf conda-meta include sbin lib/{*.a,pgxs,pkgconfig,cmake} share/{doc,gtk-doc,info,locale,man,terminfo})
  write_postgresql_image "$work" "$version"
}

make_conda_postgresql_system() {
  install_postgresql_system "$1/root"
  pack "$1/root" "$1/out"
}

# install_postgresql_system ROOT [PACKAGE…]
install_postgresql_system() {
  local root=$1 suite=$POSTGRESQL_DEBIAN_SUITE archive
  archive=$(root_fs "$suite")
  unpack "$archive" "$root"
  echo postgres:x:999: >>"$root/etc/group"
  echo postgres:x:999:999::/var/lib/postgresql:/bin/bash >>"$root/etc/passwd"
  install_packages "$root" "$suite" libnss-wrapper locales less xz-utils zstd "${@:2}"
  in_root "$root" localedef -i en_US -f UTF-8 en_US.UTF-8
  rm -rf "$root/usr/share/i18n"
  install -d -m 3777 -o 999 -g 999 "$root/run/postgresql"
}

# write_postgresql_image WORK VERSION: from WORK/context/root.tar and the tree in WORK/programs.
write_postgresql_image() {
  local work=$1 version=$2 major=${2%%.*} home=/var/lib/postgresql data
  install -d -m 1777 -o 999 -g 999 "$work/programs$home"
  if ((major < 18)); then
    data=$home/data
    install -d -m 1777 -o 999 -g 999 "$work/programs$data"
  else
    data=$home/$major/docker
  fi
  pack "$work/programs" "$work/context/programs.tar"
  image "$work" "$IMAGES/postgresql/Containerfile" "upm.local/postgres:$version" --build-arg "MAJOR=$major" --build-arg "DATA=$data"
}
