# shellcheck shell=bash
# The agent's tree, laid out as agent/README.md describes, and a program that copies it to a volume.

AGENT_MAIN=io.upm.agent.AgentMain
# The agent itself is content with java.base, java.logging and jdk.unsupported, and has always offered plugins jdk.httpserver;
# the others are what JDBC drivers and other clients of engines, in plugins, are built on.
AGENT_MODULES=java.base,java.logging,jdk.httpserver,jdk.unsupported
AGENT_MODULES+=,java.management,java.naming,java.security.jgss,java.security.sasl,java.sql

# The training run loads one plugin, which covers the classes that loading any plugin needs. It is named here, because the run calls the
# plugin without an engine, and not every plugin can be called that way.
TRAINING_PLUGIN='upm-plugin-mysql'

# Compiles the Go programs into Go's build cache.
prepare_go() {
  local folder
  need go
  for folder in "$REPO"/agent/{launcher,mover} "$IMAGES/agent/install"; do
    note "compiling ${folder#"$REPO/"}"
    (cd "$folder" && use_go_cache && go list -export . >/dev/null)
  done
}

# agent_jre ARCHITECTURE: prints the folder of a Java runtime that also runs in images without glibc.
agent_jre() {
  local plain target
  plain=$(jre "$AGENT_MODULES" "$1")
  target=$plain
  # The runtime for arm64 has a C library already.
  if [[ $1 == amd64 ]]; then
    target=$plain-libc-$(fingerprint "$IMAGES/libc")
    once "$target" make_agent_jre "$plain"
  fi
  echo "$target"
}

make_agent_jre() {
  cp -al "$2" "$1/out"
  add_libc "$1/out" amd64
}

# take_agent FOLDER: copies what goes into the image.
take_agent() {
  local agent=$REPO/agent taken=$1
  rm -rf "$taken"
  need_built "$agent/instance-manager/jvm.flags" "$agent/launcher/main.go"
  take_built "$agent/instance-manager/target" upm-agent.jar "$taken"
  cp "$agent/instance-manager/jvm.flags" "$taken/"
  find "$taken/plugins" -type f ! -name "$TRAINING_PLUGIN-[0-9]*" -delete
  cp -r "$agent/launcher" "$taken/launcher"
  cp -r "$agent/mover" "$taken/mover"
}

# build_agent [ARCHITECTURE]
build_agent() {
  local taken=$SNAPSHOTS/agent architecture=${1:-amd64}
  take_agent "$taken"
  publish "$(name_for agent "$architecture")" "$(fingerprint "$IMAGES"/agent/{build.sh,Containerfile,install} \
    "$IMAGES"/lib/{chroot,image,java,rootfs}.sh "$IMAGES/libc" "$(jre_inputs "$architecture")" "$taken" "=$(project_version)")" \
    make_agent "$taken" "$architecture"
}

# add_agent_files WORK TAKEN ARCHITECTURE: fills WORK/context/app.
add_agent_files() {
  local taken=$2 architecture=$3 app=$1/context/app
  need go
  mkdir -p "$app/opt/upm/bin"
  cp -r "$taken/lib" "$app/opt/upm/lib"
  GOARCH=$architecture go_program "$taken/launcher" "$app/opt/upm/bin/launcher"
  GOARCH=$architecture go_program "$taken/mover" "$app/opt/upm/bin/mover"
  GOARCH=$architecture go_program "$IMAGES/agent/install" "$app/install"
  { agent_flags "$taken"; echo "-cp $(agent_class_path "$taken")"; echo "$AGENT_MAIN"; } >"$app/opt/upm/agent.args"
}

agent_flags() { grep -v '^ *\(#\|$\)' "$1/jvm.flags"; }

agent_class_path() (cd "$1" && printf '/opt/upm/%s\n' lib/*.jar | LC_ALL=C sort | paste -sd:)

make_agent() {
  local work=$1 taken=$2 architecture=$3 version runtime
  version=$(project_version)
  runtime=$(agent_jre "$architecture")
  add_agent_files "$@"
  cp -al "$runtime" "$work/context/jre"
  settle_times "$work/context"
  train "$work" "$taken" "$architecture"
  settle_times "$work/context"
  image "$work" "$IMAGES/agent/Containerfile" "upm.local/upm-agent:$version" --arch "$architecture"
}

# train WORK TAKEN ARCHITECTURE: writes agent.aot, from a run at the final path on our oldest libc.
train() {
  local work=$1 taken=$2 root=$1/root upm=$1/context/app/opt/upm archive
  if [[ $3 != amd64 ]]; then
    note "agent for $3: no AOT cache, which only a processor of its kind can make"
    return
  fi
  archive=$(root_fs "$BOOKWORM")
  unpack "$archive" "$root"
  mkdir -p "$root/opt"
  cp -al "$work/context/jre" "$root/opt/upm"
  cp -a "$upm/." "$root/opt/upm/"

  # A changed jar is not noticed by the cache (JDK-8377932), so both are only ever made and shipped together.
  agent_flags "$taken" >"$root/tmp/flags"
  require_training agent "$work/train.log" run_training "$work" "$taken" "$(agent_class_path "$taken")"
  install -m 644 "$root/tmp/agent.aot" "$upm/agent.aot"
  sed -i "s|^-cp |-XX:AOTCache=/opt/upm/agent.aot\n&|" "$upm/agent.args"
  rm -rf --one-file-system "$root"
}

run_training() {
  local work=$1 root=$1/root plugins=("$2"/plugins/*.zip)
  local java=(timeout --kill-after=10 600 setpriv --reuid 65532 --regid 65532 --clear-groups env MALLOC_ARENA_MAX=1 /opt/upm/bin/java @/tmp/flags)
  local main=(-cp "$3" "$AGENT_MAIN" --train)
  if [[ -e ${plugins[0]} ]]; then
    cp "${plugins[0]}" "$root/tmp/plugin.zip"
    main+=(/tmp/plugin.zip)
  fi
  in_root --offline "$root" "${java[@]}" -XX:AOTCacheOutput=/tmp/agent.aot "${main[@]}" >"$work/train.log" 2>&1 &&
    [[ -s $root/tmp/agent.aot ]] &&
    # A cache that can't be used is an error in this mode only.
    in_root --offline "$root" "${java[@]}" -XX:AOTCache=/tmp/agent.aot -XX:AOTMode=on "$LOG_MACHINE_CODE" --dry-run "${main[@]}" >>"$work/train.log" 2>&1 &&
    without_machine_code "$work/train.log"
}
