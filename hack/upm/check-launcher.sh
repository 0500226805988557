# shellcheck shell=bash
# Sourced by ./check: when the tool's launcher trains and uses an AOT cache. Java is a script here; ToolLauncherIT has the real one.

# installed TEXT: runs the text in a new installation. Each training run adds a line to "runs", and the tool prints its JVM flags.
installed() (
  cd "$(mktemp -d "$WORK/tool.XXXXXX")" && mkdir -p bin lib java/bin || exit
  install "$HERE/release/upm" bin/
  cp "$HERE/release/launch.sh" lib/
  touch runs lib/{upm-cli,other}.jar
  install /dev/stdin java/bin/java <<'JAVA'
#!/bin/sh
case "$*" in *CacheTraining*) ;; *) echo "started $*"; exit ;; esac
while [ "${1##*.}" != CacheTraining ]; do shift; done
echo >>runs
if [ -p gate ]; then timeout 60 cat gate; fi
[ ! -e broken ] && echo cache | tee "$2/picocli.jar" >"$2/tool.aot"
JAVA
  env -u XDG_CACHE_HOME HOME="$PWD" UPM_AOT_CACHE=wait timeout 50 bash -exc '
    cached() { [[ $(bin/upm get 2>&1) == started*AOTCache=* ]]; }
    uncached() { local said; said=$(bin/upm get 2>&1); [[ $said == started* && $said != *AOTCache=* ]]; }
    runs() { [[ $(wc -l <runs) == "$1" ]]; }'$'\n'"$1"
)

check "concurrent first commands train the tool's cache once" installed 'for i in 1 2 3 4; do bin/upm get & done; wait; cached; runs 1'
check "a command doesn't wait for the training" installed 'mkfifo gate; UPM_AOT_CACHE=; uncached; echo >gate; until cached; do :; done; runs 1'
check "a changed jar gets a new cache, also with its old size and time" installed \
  'touch -d @1 lib/other.jar; cached; touch -d @1 lib/other.jar; cached; runs 2'
check "so do another Java and other JVM flags" installed 'cached; echo >>java/bin/java; cached; JAVA_TOOL_OPTIONS=-Xmx1g cached; runs 3'
check "old caches are removed" installed 'for i in {1..6}; do echo >>lib/other.jar; cached; done; [[ $(ls .cache/upm/cli | wc -l) == 4 ]]'
check "a failed training is repeated, but not at once" installed \
  'touch broken; uncached; rm broken; uncached; runs 1; touch -d "1 hour ago" .cache/upm/cli/*; cached'
check "the tool runs without a place for a cache" installed 'touch .cache; uncached; unset HOME; uncached; runs 0'
check "the training and the cache can be turned off" installed \
  'UPM_AOT_CACHE=read uncached; cached; UPM_AOT_CACHE=read cached; UPM_AOT_CACHE=off uncached; runs 1'
