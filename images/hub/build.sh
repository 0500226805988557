# shellcheck shell=bash
# The hub's image. Its root file system and its Java runtime are those of the runtime's image.

# The folders in sqlite-jdbc's jar, by architecture.
declare -A SQLITE_FOLDER=([amd64]=x86_64 [arm64]=aarch64)

# The image also runs the link, with these jars. upm-hub.jar has the configuration of the log.
LINK_JARS=(upm-link-\* upm-api-\* upm-records-\* upm-hub jackson-\* kubernetes-client-api-\* kubernetes-model-{common,core}-\* logback-\* slf4j-api-\* snakeyaml-\*
  micrometer-\* prometheus-metrics-{config,core,exposition-textformats,model,tracer-common}-\*)

# take_hub FOLDER: copies what goes into the image.
take_hub() {
  local taken=$1 target=$REPO/platform/hub/target
  need unzip zip
  need_built "$target/upm-hub.jar" "$target/lib"
  rm -rf "$taken"
  mkdir -p "$taken/lib"
  install -m 644 -t "$taken/lib" "$target/upm-hub.jar" "$target"/lib/*.jar
  cp "$REPO/examples/demo.yaml" "$taken/"
}

# build_hub [ARCHITECTURE]
build_hub() {
  local taken=$SNAPSHOTS/hub architecture=${1:-amd64} digest
  take_hub "$taken"
  digest=$(fingerprint "$IMAGES/hub" "$IMAGES/runtime/build.sh" "$IMAGES"/lib/{chroot,image,java,rootfs}.sh "$IMAGES/libc" \
    "$(jre_inputs "$architecture")" "$taken" "=$(project_version)")
  if [[ -n $UNTRAINED && $architecture == amd64 && ! -e $UPM_CACHE/images/hub-$digest.tar ]]; then
    publish hub-untrained "$digest" make_hub "$taken" "$architecture" untrained
  else
    publish "$(name_for hub "$architecture")" "$digest" make_hub "$taken" "$architecture" trained
  fi
}

# add_hub_files WORK TAKEN ARCHITECTURE: fills WORK/context/app.
add_hub_files() {
  local taken=$2 architecture=$3 upm=$1/context/app/opt/upm
  mkdir -p "$upm"
  cp -r "$taken/lib" "$upm/"
  extract_sqlite "$upm" "$architecture"
  # Java leaves the classes of a signed jar out of the AOT cache, and each start would verify and load 400 of Bouncy Castle's.
  zip -qd "$upm"/lib/bcprov-*.jar 'META-INF/*.SF' 'META-INF/*.?SA'
  # Java uses the AOT cache only with the same class path, so it can't be a wildcard.
  java_arguments "$upm" jvm.flags io.upm.hub.HubMain '*' >"$upm/hub.args"
  # Each open jar takes memory, so the link gets only those that it needs.
  java_arguments "$upm" link.flags io.upm.link.LinkMain "${LINK_JARS[@]}" >"$upm/link.args"
}

# make_hub WORK TAKEN ARCHITECTURE trained|untrained: only amd64 can be trained.
make_hub() {
  local work=$1 taken=$2 architecture=$3
  add_hub_files "$@"
  add_java_system "$work" "$architecture"
  if [[ $architecture == amd64 && $4 == trained ]]; then train_hub "$work" "$taken"; fi
  settle_times "$work/context"
  image "$work" "$IMAGES/hub/Containerfile" "upm.local/upm-hub:$(project_version)" --arch "$architecture"
}

# java_arguments FOLDER FLAGS MAIN_CLASS JAR_PATTERN…: prints an argument file for Java.
java_arguments() {
  local pattern
  grep -v '^ *\(#\|$\)' "$IMAGES/hub/$2"
  echo "-cp $(cd "$1" && for pattern in "${@:4}"; do compgen -G "lib/$pattern.jar"; done | sed 's|^|/opt/upm/|' | LC_ALL=C sort | paste -sd:)"
  echo "$3"
}

# extract_sqlite FOLDER ARCHITECTURE: replaces the jar's libraries for all systems with the one that this image needs.
extract_sqlite() {
  local jar=("$1"/lib/sqlite-jdbc-*.jar)
  unzip -qj "${jar[0]}" "org/sqlite/native/Linux/${SQLITE_FOLDER[$2]}/libsqlitejdbc.so" -d "$1/native"
  zip -qd "${jar[0]}" 'org/sqlite/native/*'
}

# train_hub WORK TAKEN: creates hub.aot, by a run at the final path.
train_hub() {
  local work=$1 root=$1/full upm=$1/context/app/opt/upm training=$1/full/tmp/training
  mkdir -p "$root/opt" "$training"
  cp -al "$work/context/jre" "$root/opt/java"
  cp -al "$upm" "$root/opt/upm"
  cp "$2/demo.yaml" "$training/"
  "$(jdk)/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -proc:none -cp "$upm/lib/*" -d "$training" "$IMAGES"/hub/*.java
  # The simulated API server's certificate. The hub's AOT cache needs the classes of TLS too.
  openssl req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=training -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$training/server.key" -out "$training/ca.crt" 2>/dev/null
  openssl pkcs12 -export -inkey "$training/server.key" -in "$training/ca.crt" -passout pass:training -out "$training/server.p12"
  chown -R 65532:65532 "$training"
  require_training hub "$work/train.log" run_logged_hub_training "$root" "$work/train.log"
  install -m 644 "$training/hub.aot" "$upm/hub.aot"
  sed -i '1i -XX:AOTCache=/opt/upm/hub.aot' "$upm/hub.args"
}

run_logged_hub_training() { run_hub_training "$1" >"$2" 2>&1 && without_machine_code "$2"; }

run_hub_training() {
  # With the memory limit of the chart.
  local root=$1 cache=/tmp/training/hub.aot java=(/opt/java/bin/java -XX:MaxRAM=384m)
  in_root --offline "$root" timeout --kill-after=10 600 setpriv --reuid 65532 --regid 65532 --clear-groups \
    /opt/java/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UseCompactObjectHeaders -cp '/tmp/training:/opt/upm/lib/*' \
    HubTraining /tmp/training "${java[@]}" -Xlog:aot=error "-XX:AOTCacheOutput=$cache" @/opt/upm/hub.args &&
    [[ -s $root$cache ]] &&
    # A cache that can't be used is an error in this mode only.
    in_root --offline "$root" "${java[@]}" "-XX:AOTCache=$cache" -XX:AOTMode=on "$LOG_MACHINE_CODE" --dry-run @/opt/upm/hub.args
}
