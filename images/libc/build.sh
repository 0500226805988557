# shellcheck shell=bash
# Gives a Java runtime its own loader and C library, from Debian's packages. main.go says when they are used.

# The oldest Debian with Java 25, whose build for arm64 needs this suite's libraries.
LIBC_SUITE=trixie
LIBC_PACKAGES=(libc6 libc-bin gcc-14-base libgcc-s1 libstdc++6 zlib1g)
# What Java needs, and what the native libraries of plugins commonly need. Lookups in files and in DNS are part of libc.so.6.
LIBC_LIBRARIES=(libc.so.6 libm.so.6 libdl.so.2 libpthread.so.0 librt.so.1 libresolv.so.2 libutil.so.1 libgcc_s.so.1 libstdc++.so.6 libz.so.1)
declare -A LIBC_LOADERS=([amd64]=ld-linux-x86-64.so.2 [arm64]=ld-linux-aarch64.so.1)

# add_libc HOME ARCHITECTURE: renames Java's programs to bin/NAME.bin, and puts the program of this folder in their places.
add_libc() {
  local home=$1 architecture=$2 parts program name programs=("$1"/bin/* "$1/lib/jspawnhelper")
  need go
  parts=$UPM_CACHE/jre/libc-$architecture-$(fingerprint "$IMAGES/libc/build.sh")
  once "$parts" make_libc "$architecture"
  cp -r "$parts/." "$home/"
  mkdir "$home/libexec"
  GOARCH=$architecture go_program "$IMAGES/libc" "$home/wrapper"
  for program in "${programs[@]}"; do
    name=${program##*/}
    mv "$program" "$home/bin/$name.bin"
    ln -s "../bin/$name.bin" "$home/libexec/$name"
    install -m 755 "$home/wrapper" "$program"
    ln -s "${LIBC_LOADERS[$architecture]}" "$home/bin/libc/$name"
  done
  rm "$home/wrapper"
}

# make_libc WORK ARCHITECTURE: writes bin/libc/ and legal/libc/ to WORK/out.
make_libc() {
  local root=$1/root out=$1/out name
  unpack_debian "$root" "$2" "$LIBC_SUITE" "${LIBC_PACKAGES[@]}" base-files
  mkdir -p "$out/bin/libc/locale" "$out/legal/libc"
  for name in "${LIBC_LOADERS[$2]}" "${LIBC_LIBRARIES[@]}"; do cp --dereference "$root"/usr/lib/*-linux-gnu/"$name" "$out/bin/libc/"; done
  cp -r "$root/usr/lib/locale/C.utf8" "$out/bin/libc/locale/"
  for name in libc6 gcc-14-base zlib1g; do cp --dereference "$root/usr/share/doc/$name/copyright" "$out/legal/libc/$name.copyright"; done
  cp "$root"/usr/share/common-licenses/{LGPL-2.1,GPL-2,GPL-3} "$out/legal/libc/"
  libc_notice "$root" >"$out/legal/libc/NOTICE"
}

# libc_notice ROOT: the LGPL and the GPL require that recipients can get the exact sources.
libc_notice() {
  local package
  cat <<NOTICE
The folder bin/libc has unmodified files from these packages of Debian $LIBC_SUITE. They are linked dynamically, and you may replace them.
glibc is under the LGPL 2.1 or later. libgcc and libstdc++ are under the GPL 3 with the GCC Runtime Library Exception. zlib is under
the zlib License. The files next to this one have the full terms. https://snapshot.debian.org has the sources of each version.
NOTICE
  for package in "${LIBC_PACKAGES[@]}"; do
    echo
    grep -E '^(Package|Source|Version):' "$1/var/lib/dpkg/status.d/$package"
  done
}

# unpack_debian ROOT ARCHITECTURE SUITE PACKAGE…: their files, and what each says of itself for scanners; none of their scripts is run.
unpack_debian() {
  local root=$1 architecture=$2 suite=$3 apt=$1.apt package file
  shift 3
  mkdir -p "$apt"/{lists,cache/archives}/partial "$root"/usr/{bin,sbin,lib} "$root/var/lib/dpkg/status.d"
  for file in bin sbin lib; do ln -s "usr/$file" "$root/$file"; done
  printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s main\n' "$(debian_mirror)" "$suite" >"$apt/sources.list"
  cat >"$apt/conf" <<CONF
APT::Architecture "$architecture";
APT::Architectures { "$architecture"; };
APT::Sandbox::User "root";
Acquire::Languages "none";
Dir::Etc::SourceList "$apt/sources.list";
Dir::Etc::SourceParts "-";
Dir::State::Lists "$apt/lists";
Dir::State::Status "/dev/null";
Dir::Cache "$apt/cache";
CONF
  APT_CONFIG=$apt/conf apt-get -qq update >&2
  (cd "$apt" && APT_CONFIG=$apt/conf apt-get -qq download "$@") >&2
  for file in "$apt"/*.deb; do
    package=$(dpkg-deb --field "$file" Package)
    dpkg-deb --fsys-tarfile "$file" | tar --numeric-owner -xpf - -C "$root" --keep-directory-symlink
    dpkg-deb --field "$file" >"$root/var/lib/dpkg/status.d/$package"
  done
  rm -r "$apt"
}
