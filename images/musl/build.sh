# shellcheck shell=bash
# A stand-in for Alpine: musl and BusyBox from Debian's packages, and no glibc.

build_musl() { publish musl "$(fingerprint "$IMAGES"/musl/{build.sh,Containerfile} "$IMAGES"/lib/image.sh)" make_musl; }

make_musl() {
  local work=$1 root=$1/root
  unpack_debian "$root" amd64 "$BOOKWORM" musl busybox-static
  chroot "$root" /bin/busybox --install -s /bin
  mkdir -p "$root"/{dev,proc,run,etc,opt} "$work/context"
  install -d -m 1777 "$root/tmp"
  printf '%s\n' root:x:0:0::/root:/bin/sh engine:x:999:999::/tmp:/bin/sh >"$root/etc/passwd"
  printf '%s\n' root:x:0: engine:x:999: >"$root/etc/group"
  pack "$root" "$work/context/root.tar"
  image "$work" "$IMAGES/musl/Containerfile" "upm.local/musl:$BOOKWORM"
}
