# shellcheck shell=bash
# Java for arm64, made on amd64: out of Debian's packages, of which nothing is run.

# jre_arm64 MODULES: as "jre" does. The runtime has its own C library, because it needs a newer one than many images have.
jre_arm64() {
  local modules=$1 target
  target=$UPM_CACHE/jre/java-$JAVA_FEATURE-arm64-$(fingerprint "$IMAGES"/{java-arm64,libc,lib/java.sh,lib/TrustStore.java} "$(jdk)/release" "=$modules")
  once "$target" make_jre_arm64 "$modules"
  echo "$target"
}

make_jre_arm64() {
  local work=$1 modules=$2 jmods
  jmods=$UPM_CACHE/jre/jmods-arm64-$(fingerprint "$IMAGES/java-arm64/build.sh" "=$LIBC_SUITE")
  once "$jmods" make_jmods_arm64
  "$(jdk)/bin/jlink" --module-path "$jmods" --add-modules "$modules" --strip-java-debug-attributes --no-man-pages --no-header-files \
    --exclude-files '**.debuginfo' --output "$work/out" >&2
  rm -f "$work/out/lib/jrt-fs.jar"
  trust_public_roots "$work/out"
  add_libc "$work/out" arm64
}

make_jmods_arm64() {
  unpack_debian "$1/root" arm64 "$LIBC_SUITE" "openjdk-$JAVA_FEATURE-jdk-headless"
  mv "$1"/root/usr/lib/jvm/java-*/jmods "$1/out"
}
