# shellcheck shell=bash

RUNTIME_MODULES=java.se,jdk.crypto.ec,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs
# What Java needs; no shell among it.
RUNTIME_PACKAGES=(base-files libc6 libcrypt1 tzdata)

# Creates the Java runtimes of both images, and the Debian system that their training runs on.
prepare_java() {
  root_fs "$BOOKWORM" >/dev/null
  runtime_jre >/dev/null
  agent_jre amd64 >/dev/null
}

# runtime_jre: prints the folder of the Java runtime for amd64, with a shared archive of the JDK's classes that fits the entry point's flags.
runtime_jre() {
  local plain
  plain=$(jre "$RUNTIME_MODULES")
  once "$plain-cds" add_shared_archive "$plain"
  echo "$plain-cds"
}

add_shared_archive() {
  cp -al "$2" "$1/out"
  "$1/out/bin/java" -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -Xshare:dump >"$1/cds.log"
}

# take_runtime FOLDER: copies what goes into the image.
take_runtime() {
  local taken=$1
  rm -rf "$taken"
  take_built "$REPO/upm-runtime/target" upm-runtime.jar "$taken"
  [[ -n $(ls "$taken/plugins") ]] || note "runtime: no plugin is built, so none is in the image"
  # What a training run is given to do.
  mkdir -p "$taken/work"
  cp "$REPO"/crds/*.yaml "$REPO/examples/demo.yaml" "$IMAGES/runtime/jvm.flags" "$taken/work/"
}

# build_runtime [ARCHITECTURE]
build_runtime() {
  local taken=$SNAPSHOTS/runtime architecture=${1:-amd64} digest
  take_runtime "$taken"
  digest=$(fingerprint "$IMAGES"/runtime/{build.sh,Containerfile} "$IMAGES"/lib/{chroot,image,java,rootfs}.sh \
    "$IMAGES/libc" "$(jre_inputs "$architecture")" "$taken" "=$(project_version)")
  if [[ -n $UNTRAINED && $architecture == amd64 && ! -e $UPM_CACHE/images/runtime-$digest.tar ]]; then
    publish runtime-untrained "$digest" make_runtime "$taken" "$architecture" runtime_arguments
  else
    publish "$(name_for runtime "$architecture")" "$digest" make_runtime "$taken" "$architecture" train_runtime
  fi
}

# make_runtime WORK TAKEN ARCHITECTURE FUNCTION: on amd64, FUNCTION writes Java's arguments, with or without an AOT cache.
make_runtime() {
  local work=$1 taken=$2 architecture=$3
  mkdir -p "$work/context/app/opt/upm"
  cp -r "$taken/lib" "$taken/plugins" "$work/context/app/opt/upm/"
  add_java_system "$work" "$architecture"
  if [[ $architecture == amd64 ]]; then
    "$4" "$work" "$taken"
  else
    runtime_arguments "$work" "$taken"
    note "runtime for $architecture: no AOT cache, which only a processor of its kind can make"
  fi
  settle_times "$work/context"
  image "$work" "$IMAGES/runtime/Containerfile" "upm.local/upm-runtime:$(project_version)" --arch "$architecture"
}

# add_java_system WORK ARCHITECTURE: adds jre and root.tar to WORK/context. On amd64, WORK/full is a whole Debian system for training.
add_java_system() {
  local work=$1 architecture=$2 runtime
  if [[ $architecture == amd64 ]]; then runtime=$(runtime_jre); else runtime=$(jre "$RUNTIME_MODULES" "$architecture"); fi
  cp -al "$runtime" "$work/context/jre"
  if [[ $architecture == amd64 ]]; then
    settle_times "$work/context"
    runtime_root "$work"
  else
    unpacked_root "$work" "$architecture"
  fi
}

# unpacked_root WORK ARCHITECTURE: like runtime_root, but it runs no program of that system.
unpacked_root() {
  unpack_debian "$1/root" "$2" "$BOOKWORM" "${RUNTIME_PACKAGES[@]}"
  slim "$1/root"
  finish_root "$1"
}

runtime_root() {
  local work=$1 full=$1/full root=$1/root
  unpack "$(root_fs "$BOOKWORM")" "$full"
  mkdir -p "$root"/usr/{lib,lib64}
  ln -s usr/lib "$root/lib"
  ln -s usr/lib64 "$root/lib64"
  files_of "$full" "${RUNTIME_PACKAGES[@]}" | tar --numeric-owner -C "$full" -cf - --files-from=- |
    tar --numeric-owner -xpf - -C "$root" --keep-directory-symlink
  # So that scanners know what is in the image.
  mkdir -p "$root/var/lib/dpkg/status.d"
  local package
  for package in "${RUNTIME_PACKAGES[@]}"; do
    chroot "$full" dpkg-query --status "$package" >"$root/var/lib/dpkg/status.d/$package"
  done
  finish_root "$work"
}

# Into WORK/context/root.tar: WORK/root with what no package brings.
finish_root() {
  local work=$1 root=$1/root
  mkdir -p "$root"/{dev,proc,sys,run,etc}
  install -d -m 1777 "$root/tmp"
  echo 'root:x:0:0:root:/root:/sbin/nologin' >"$root/etc/passwd"
  echo 'upm:x:65532:65532:upm:/tmp:/sbin/nologin' >>"$root/etc/passwd"
  printf 'root:x:0:\nupm:x:65532:\n' >"$root/etc/group"
  echo 'hosts: files dns' >"$root/etc/nsswitch.conf"
  pack "$root" "$work/context/root.tar"
}

# files_of ROOT PACKAGE…: the files and links of these packages, one a line.
files_of() {
  local root=$1 path
  shift
  chroot "$root" dpkg --listfiles "$@" | sort -u | while read -r path; do
    if [[ $path == /* && (-L $root$path || -f $root$path) ]]; then
      echo ".$path"
    fi
  done
}

# runtime_arguments WORK TAKEN: writes runtime.args, and the same without the main class into WORK/flags.
runtime_arguments() {
  local work=$1 taken=$2 upm=$1/context/app/opt/upm
  # Java looks whether it is the same class path, so it can't be left to a wildcard.
  { grep -v '^ *\(#\|$\)' "$taken/work/jvm.flags"
    echo "-cp $(cd "$upm" && printf '/opt/upm/%s\n' lib/*.jar | LC_ALL=C sort | paste -sd:)"; } >"$work/flags"
  { cat "$work/flags"; echo io.upm.runtime.Main; } >"$upm/runtime.args"
}

# train_runtime WORK TAKEN: also makes runtime.aot, by a run at the final path.
train_runtime() {
  local work=$1 taken=$2 root=$1/full upm=$1/context/app/opt/upm
  runtime_arguments "$work" "$taken"
  mkdir -p "$root/opt"
  cp -al "$work/context/jre" "$root/opt/java"
  cp -al "$upm" "$root/opt/upm"
  cp -r "$taken/work" "$root/tmp/work"
  cp "$work/flags" "$root/tmp/work/args"
  require_training runtime "$work/train.log" run_logged_runtime_training "$root" "$work/train.log"
  install -m 644 "$root/tmp/runtime.aot" "$upm/runtime.aot"
  sed -i '1i -XX:AOTCache=/opt/upm/runtime.aot' "$upm/runtime.args"
}

run_logged_runtime_training() { run_runtime_training "$1" >"$2" 2>&1 && without_machine_code "$2"; }

run_runtime_training() {
  local root=$1 training trained
  training=(setpriv --reuid 65532 --regid 65532 --clear-groups env MALLOC_ARENA_MAX=1 UPM_PLUGIN_DIRECTORY=/opt/upm/plugins
    /opt/java/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -cp '/opt/upm/lib/*' io.upm.runtime.train.Training)
  # The memory that the chart gives it, of which its heap is a part.
  trained=(/opt/java/bin/java -XX:MaxRAM=512m @/tmp/work/args)
  # shellcheck disable=SC2046 # one word for each manifest
  in_root --offline "$root" timeout --kill-after=10 600 "${training[@]}" $(cd "$root" && printf '/%s\n' tmp/work/*.yaml) \
    -- "${trained[@]}" -XX:AOTCacheOutput=/tmp/runtime.aot io.upm.runtime.Main &&
    [[ -s $root/tmp/runtime.aot ]] &&
    # A cache that can't be used is an error in this mode only.
    in_root --offline "$root" "${trained[@]}" -XX:AOTCache=/tmp/runtime.aot -XX:AOTMode=on "$LOG_MACHINE_CODE" --dry-run io.upm.runtime.Main
}
