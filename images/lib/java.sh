# shellcheck shell=bash

# shellcheck source=/dev/null
. "$IMAGES/../hack/go.sh"

JAVA_FEATURE=25
# Every file we put into an image gets this time: Java's caches compare it, and archives stay the same.
EPOCH=2026-01-01T00:00:00Z

# jdk: prints the folder of a JDK of the release we build for; the machine's default Java may be older.
jdk() {
  local home
  for home in "${JAVA_HOME:-}" /usr/lib/jvm/*; do
    if [[ -x $home/bin/jlink ]] && grep -q "^JAVA_VERSION=\"${JAVA_FEATURE}[.\"]" "$home/release" 2>/dev/null; then
      echo "$home"
      return
    fi
  done
  die "no JDK $JAVA_FEATURE: set JAVA_HOME"
}

# jre MODULES [ARCHITECTURE]: prints the folder of a Java runtime of these modules, made once per JDK build.
jre() {
  local modules=$1 home target
  if [[ ${2:-amd64} == arm64 ]]; then
    jre_arm64 "$modules"
    return
  fi
  home=$(jdk)
  target=$UPM_CACHE/jre/java-$JAVA_FEATURE-$(fingerprint "$IMAGES"/lib/{java.sh,TrustStore.java} "$home/release" "=$modules")
  once "$target" make_jre "$home" "$modules"
  echo "$target"
}

# jre_inputs ARCHITECTURE: the file or folder that tells one build of Java from another.
jre_inputs() { if [[ $1 == arm64 ]]; then echo "$IMAGES/java-arm64"; else echo "$(jdk)/release"; fi; }

make_jre() {
  local work=$1 home=$2 modules=$3
  "$home/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --add-modules "$modules" --strip-debug --no-man-pages --no-header-files --output "$work/out" >&2
  # jlink's own index of the runtime; only tools that read another JDK need it.
  rm -f "$work/out/lib/jrt-fs.jar"
  trust_public_roots "$work/out"
}

# trust_public_roots HOME: replaces the trust store that jlink has copied, which has this machine's private CAs.
trust_public_roots() {
  local roots
  roots=$(public_roots)
  rm -f "$1/lib/security/cacerts"
  install -m 644 "$roots/cacerts" "$1/lib/security/cacerts"
}

# public_roots: prints a folder with Mozilla's roots, as roots.pem and cacerts. They come from Debian's signed package, again for each JDK build.
public_roots() {
  local target
  target=$UPM_CACHE/jre/roots-$(fingerprint "$IMAGES"/lib/{java.sh,TrustStore.java} "$(jdk)/release")
  once "$target" make_public_roots
  echo "$target"
}

make_public_roots() {
  unpack_debian "$1/root" amd64 "$LIBC_SUITE" ca-certificates
  mkdir "$1/parts"
  # Not every caller stops at a failure, and an empty store must not get into the cache.
  cat "$1"/root/usr/share/ca-certificates/mozilla/*.crt >"$1/parts/roots.pem" &&
    "$(jdk)/bin/java" "$IMAGES/lib/TrustStore.java" <"$1/parts/roots.pem" >"$1/parts/cacerts" && mv "$1/parts" "$1/out"
}

# An AOT cache runs on any processor only when Java takes no machine code out of it, which it tells with this flag.
LOG_MACHINE_CODE=-Xlog:aot+codecache+init

# without_machine_code LOG
without_machine_code() { ! grep 'Loaded .* AOT code entries' "$1" >&2; }

# require_training IMAGE LOG COMMAND…: fails the build unless the training run succeeds. An image without its AOT cache works, but starts
# slower and needs more memory, which nobody would notice. The run gets a second try, as it can time out on a busy machine.
require_training() {
  local image=$1 log=$2 try
  for try in 1 2; do
    note "$image: training the AOT cache"
    if "${@:3}"; then return; fi
    tail -n 15 "$log" >&2
    note "$image: training run $try failed"
  done
  die "The $image image was not built, because the training run for its AOT cache failed twice. The end of its log is above."
}

# project_version: of the parent POM, whose own version comes first in it.
project_version() { grep -m1 -oP '<version>\K[^<]+' "$REPO/pom.xml"; }

# need_built FILE…
need_built() {
  local file
  for file; do
    [[ -e $file ]] || die "${file#"$REPO/"} is not there: build it first (mvn package)"
  done
}

# take_built TARGET JAR DIR: the jar and libraries that Maven left in TARGET, into DIR/lib, and all plugin zips into DIR/plugins.
take_built() {
  local target=$1 jar=$2 dir=$3
  need_built "$target/$jar" "$target/lib"
  mkdir -p "$dir/lib" "$dir/plugins"
  cp "$target/$jar" "$target"/lib/*.jar "$dir/lib/"
  if [[ -d $REPO/plugins ]]; then
    find "$REPO/plugins" -path "*/target/*-$(project_version)-*plugin.zip" -exec cp -t "$dir/plugins/" {} +
  fi
  find "$dir" -type f -exec chmod 644 {} +
}

# go_program FOLDER FILE: builds the program for GOARCH.
go_program() { (cd "$1" && use_go_cache && go build -ldflags='-s -w' -o "$2" .); }

settle_times() { find "$@" -exec touch --no-dereference --date="$EPOCH" {} +; }
