# shellcheck shell=bash
# Stand-ins for the official redis and valkey/valkey images: the same Debian release, user, folders, variables and programs, and nothing of
# UPM. Redis 8 lacks the official image's modules.

# The version, Debian's release, and where the programs come from.
declare -A REDIS_STAND_INS=(
  ["redis-7.0"]="7.0.15 bookworm debian"
  ["redis-8"]="8.8.0 trixie conda"
  ["valkey-8"]="8.1.1 trixie debian"
  ["valkey-9"]="9.1.0 trixie conda"
)

build_redis() { publish_redis "redis-$1"; }

build_valkey() { publish_redis "valkey-$1"; }

publish_redis() {
  publish "$1" "$(fingerprint "$IMAGES"/redis/{build.sh,Containerfile} "$IMAGES"/lib/{rootfs,image}.sh)" make_redis "$1"
}

# make_redis WORK NAME
make_redis() {
  local work=$1 product=${2%-*} root=$1/root bin=$1/root/usr/local/bin archive version suite origin program reported
  read -r version suite origin <<<"${REDIS_STAND_INS[$2]}"
  archive=$(root_fs "$suite")
  unpack "$archive" "$root"
  chroot "$root" groupadd --system --gid 999 "$product"
  chroot "$root" useradd --system --uid 999 --gid 999 "$product"
  if [[ $origin == debian ]]; then
    install_redis_from_debian "$root" "$product" "$suite"
  else
    install_redis_from_conda "$root" "$product" "$version"
  fi
  for program in check-aof check-rdb sentinel; do ln -s "$product-server" "$bin/$product-$program"; done
  install -d -m 755 -o 999 -g 999 "$root/data"
  if [[ $product == valkey ]]; then
    for program in "$bin"/valkey-*; do ln -s "${program##*/}" "$bin/redis-${program##*/valkey-}"; done
    chmod 1777 "$root/data"
  fi
  reported=$(in_root "$root" "$product-server" --version)
  [[ $reported == *" v=$version "* ]] || die "$2 should have version $version, but its server reports: $reported"
  mkdir "$work/context"
  pack "$root" "$work/context/root.tar"
  rm -rf --one-file-system "$root"
  image "$work" "$IMAGES/redis/Containerfile" "upm.local/$product:$version" \
    --build-arg "SERVER=$product-server" --build-arg "VERSION_VARIABLE=${product^^}_VERSION=$version"
}

# install_redis_from_debian ROOT PRODUCT SUITE: Debian's server is only a link to the RDB checker.
install_redis_from_debian() {
  local root=$1 product=$2
  install_packages "$root" "$3" "$product-tools"
  install "$root/usr/bin/$product-check-rdb" "$root/usr/local/bin/$product-server"
  install "$root/usr/bin/$product"-{benchmark,cli} "$root/usr/local/bin"
  rm -rf "$root/usr/bin/$product"-* "${root:?}/var/lib/$product"
}

# install_redis_from_conda ROOT PRODUCT VERSION: the programs use Debian's OpenSSL.
install_redis_from_conda() {
  local root=$1 product=$2
  need micromamba
  MAMBA_ROOT_PREFIX=$UPM_CACHE/mamba micromamba create -y -q --no-deps -p "$root.conda" -c conda-forge --override-channels "$product-server=$3" >&2
  install "$root.conda/bin/$product"-{benchmark,cli,server} "$root/usr/local/bin"
}
