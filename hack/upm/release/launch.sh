# shellcheck shell=dash
# Starts the command line tool, for the launcher of a release and for "./upm". The caller sets:
#   java          the program
#   java_build    text that identifies its build, if the program's file doesn't
#   jar, lib      the tool's jar, and the folder of its libraries
#   repository    a Maven repository for plugin authors, if there is one
#
# An AOT cache halves the time of a short command. It fits only one Java and one set of jars, so the first command creates it in the
# background. UPM_AOT_CACHE=wait does that before the command, "read" never creates one, and "off" also uses none.

# A command ends before compiled code or generated accessors pay off. The cache gets no machine code, which another processor that shares
# the home directory may not run. A later Java may lack some of these flags.
TOOL_FLAGS="-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:+UseSerialGC -XX:-UsePerfData
  -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=2 -Djdk.reflect.useNativeAccessorOnly=true
  -XX:-AOTAdapterCaching -XX:-AOTRecordTraining -XX:-AOTReplayTraining -XX:ArchiveRelocationMode=0
  --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"
KEPT_AOT_CACHES=4
AOT_RETRY_MINUTES=30

# The files of all releases have the same modification time, so this uses the time of the last status change. The second form is for macOS.
aot_inputs() {
  echo "$TOOL_FLAGS ${java_build:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
  set -- "${java:?}" "${jar:?}" "${lib:?}"/*.jar
  stat -L -c '%n %s %i %.9Z' "$@" 2>/dev/null || stat -L -f '%N %z %i %Fc' "$@" 2>/dev/null
}

# Sets "aot" to the folder of the cache, which may not exist yet. It fails if there must be none.
locate_aot_cache() {
  local folder="${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}" inputs sum
  # It becomes part of the class path.
  case $folder in "" | [!/]* | *:*) return 1 ;; esac
  [ "${UPM_AOT_CACHE:-}" != off ] || return 1
  folder=$folder/upm/cli
  [ -d "$folder" ] || { mkdir -p "${folder%/*}" && mkdir -m 700 "$folder"; } 2>/dev/null
  # The cache is code, so another user's is never used.
  [ -O "$folder" ] && inputs=$(aot_inputs) && sum=$(echo "$inputs" | cksum) && aot=$folder/${sum%% *}
}

has_aot_cache() { [ -s "$aot/tool.aot" ] && [ -s "$aot/picocli.jar" ]; }

# Whoever creates the folder trains. A failed or killed run leaves it with its log, and so delays the next one.
# shellcheck disable=SC2086,SC2012 # the flags are words, and the folders' names are numbers
train_aot_cache() {
  local old
  find "$aot" -prune -mmin "+$AOT_RETRY_MINUTES" -exec rm -rf {} +
  mkdir "$aot" || return 0
  ls -t "${aot%/*}" | sed "1,${KEPT_AOT_CACHES}d" | while read -r old; do rm -rf "${aot%/*}/${old:?}"; done
  nice "$java" $TOOL_FLAGS -cp "$jar:$lib/*" io.upm.cli.train.CacheTraining "$aot" $TOOL_FLAGS >"$aot/log" 2>&1
  rm -rf "$aot/work"
}

# Sets "aot" to the folder of a finished cache, or to nothing.
prepare_aot_cache() {
  aot=
  if ! locate_aot_cache || has_aot_cache; then return 0; fi
  case ${UPM_AOT_CACHE:-} in
    read) ;;
    wait) train_aot_cache </dev/null 2>/dev/null || true ;;
    # The run must not hold the caller's pipes or locks.
    *) (trap '' HUP INT; exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-; { train_aot_cache || true; } &) ;;
  esac
  has_aot_cache || aot=
}

# exec_tool ARGUMENT…
exec_tool() {
  local name=upm
  if [ "${0##*/}" = kubectl-upm ]; then name="kubectl upm"; fi
  prepare_aot_cache
  # Even Java's start takes longer than kubectl's help.
  case "$name $*" in
    "upm --help" | "upm -h" | "upm help") if [ -n "$aot" ] && [ -s "$aot/help.txt" ]; then exec cat "$aot/help.txt"; fi ;;
  esac
  # shellcheck disable=SC2086 # the flags are words
  exec "$java" $TOOL_FLAGS ${aot:+"-XX:AOTCache=$aot/tool.aot"} -Xlog:disable -XX:-PrintWarnings "-Dupm.command=$name" \
    ${repository:+"-Dupm.repository=$repository"} -cp "${aot:+$aot/picocli.jar:}$jar:$lib/*" io.upm.cli.UpmCli "$@"
}
