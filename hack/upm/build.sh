# shellcheck shell=bash
# Everything that is built here: UPM with Maven, images with images/build. Unchanged sources aren't built again.

JAVA_STAMP=$REPO/target/upm-built
# The same of the tests, and where they find each module: a repository of this checkout's own, which shares all but UPM with the user's.
TESTS_STAMP=$REPO/target/upm-tests-built
REPOSITORY=$REPO/target/repository
CLI_JAR=$REPO/platform/cli/target/upm-cli.jar
# All plugins in one folder, for "upm plan".
PLUGIN_ZIPS=$REPO/target/plugins
# What building and testing takes beside what hack/cluster needs.
BUILD_PACKAGES=(unzip zip binutils buildah mmdebstrap debian-archive-keyring iproute2 util-linux procps openssl curl ca-certificates)
TEST_PACKAGES=(podman conmon)
# A test for find: the folders and files that are not sources.
NOT_SOURCES=(\( -type d \( -name target -o -name node_modules -o -name dist -o -path '*/console/src/api' \) -o -name .git
  -o -name .jqwik-database -o -name .surefire-nodes \))

# Huge pages save a JVM many page faults. It would warn about this flag on a kernel that offers none.
huge_pages_flag() { if grep -qsF '[madvise]' /sys/kernel/mm/transparent_hugepage/enabled; then echo -XX:+UseTransparentHugePages; fi; }

MAVEN_PREFIX=()

maven() { (cd "$REPO" && MAVEN_OPTS="$(huge_pages_flag) ${MAVEN_OPTS:-}" "${MAVEN_PREFIX[@]}" mvn --batch-mode --no-transfer-progress "$@"); }

debian_packages() {
  (
    # shellcheck source=/dev/null
    . "$REPO/hack/cluster/lib/packages.sh"
    # shellcheck disable=SC2034 # read by install_packages
    PACKAGES=("$@")
    install_packages
  )
}

# fingerprint_of PATH…: over the names and contents of all files there, without what is built.
fingerprint_of() {
  (
    cd "$REPO" || exit
    find "$@" "${NOT_SOURCES[@]}" -prune -o -type f -print0 |
      sort -z | xargs -0r sha256sum | sha256sum | cut -c1-32
  )
}

# Over the names and contents of all that goes into the Java build.
sources_fingerprint() {
  (
    cd "$REPO" || exit
    find . "${NOT_SOURCES[@]}" -prune -o -type f \
      \( -name pom.xml -o -path '*/src/*' -o -path './.mvn/*' -o -path './agent/*' -o -path './platform/hub/console/*' \) -print0 |
      sort -z | xargs -0r sha256sum | sha256sum | cut -c1-32
  )
}

# A build without the hub is enough only for a run without the hub.
java_is_built() {
  local stamp
  [[ -e $CLI_JAR && -e $JAVA_STAMP ]] || return 1
  stamp=$(<"$JAVA_STAMP")
  if ((!HUB)); then stamp=${stamp% no-hub}; fi
  [[ $stamp == "$(sources_fingerprint)" ]]
}

# maven_beside_console DUE ARGUMENT…: Maven needs the console only for the hub's jar, which is among the last. So if the modules in DUE
# include the hub, the console's build starts at once. If it fails, Maven's own call repeats it and shows why.
maven_beside_console() {
  local console='' code=0
  if grep -q '^platform/hub ' <<<"$1"; then
    "$REPO/hack/console" build &>/dev/null &
    console=$!
  fi
  maven "${@:2}" || code=$?
  if [[ -n $console ]]; then wait "$console" || true; fi
  return "$code"
}

do_java() {
  local fingerprint due left_out=(acceptance)
  if java_is_built; then
    echo "= nothing has changed"
    # Tests may be reading them.
    [[ -d $PLUGIN_ZIPS ]] || collect_plugins
    return
  fi
  # Taken before: what is edited meanwhile counts as changed.
  fingerprint=$(sources_fingerprint)
  rm -f "$JAVA_STAMP"
  if ((!HUB)); then left_out+=(platform/link platform/hub) fingerprint+=" no-hub"; fi
  # shellcheck disable=SC2046 # one word each
  due=$(restore_cached_modules $(modules | grep -vxFf <(printf '%s\n' "${left_out[@]}")))
  if [[ -n $due ]]; then
    # Tests and linters are left to "./upm test".
    maven_beside_console "$due" -Dmaven.test.skip=true -Dupm.lint=false --projects "$(printf '!%s\n' "${left_out[@]}" | paste -sd,)" package
  fi
  collect_plugins
  mkdir -p "${JAVA_STAMP%/*}"
  echo "$fingerprint" >"$JAVA_STAMP"
}

tests_are_built() { java_is_built && [[ -e $TESTS_STAMP && $(<"$TESTS_STAMP") == "$(<"$JAVA_STAMP")" ]]; }

# What "do_java" does, and the tests: compiled, formatted, linted, and each module where the others' tests find it. So any of
# them can be tested on its own, several at a time.
do_java_tests() {
  local fingerprint due code=0
  if tests_are_built; then
    echo "= nothing has changed"
    collect_plugins
    return
  fi
  fingerprint=$(sources_fingerprint)
  rm -f "$JAVA_STAMP" "$TESTS_STAMP"
  share_repository
  install_parent
  # shellcheck disable=SC2046 # one word each
  due=$(restore_cached_modules $(modules))
  if [[ -n $due ]]; then
    forget_classes <<<"$due"
    # Error Prone's warnings can't fail the build, and looking for them is slow. "mvn verify" shows them.
    maven_beside_console "$due" --threads 2 "-Dmaven.repo.local=$REPOSITORY" -Dupm.acceptance=true -DskipTests \
      -Dupm.errorprone.options=-XepDisableAllWarnings \
      --projects "$(cut -d' ' -f1 <<<"$due" | paste -sd,)" install || code=$?
    keep_modules <<<"$due"
    ((code == 0)) || return "$code"
    share_repository
  fi
  collect_plugins
  echo "$fingerprint" >"$JAVA_STAMP"
  echo "$fingerprint" >"$TESTS_STAMP"
}

# A plugin's project is built with the SPI, the kit and the TCK of this checkout. What the user's own repository has may be another UPM's.
lend_artifacts() {
  local due
  # Root's, where "./upm up" was run with sudo: then they come from where the project's Maven looks by itself.
  [[ -w $REPO/target ]] || return 0
  share_repository
  install_parent
  # shellcheck disable=SC2046 # one word each
  due=$(restore_cached_modules $({ needed_modules sdk/scenarios; needed_modules sdk/kit; } | awk '!seen[$0]++'))
  if [[ -n $due ]]; then
    note "compiling the libraries for plugins ..."
    forget_classes <<<"$due"
    maven --quiet "-Dmaven.repo.local=$REPOSITORY" -DskipTests --projects "$(cut -d' ' -f1 <<<"$due" | paste -sd,)" install >&2
    keep_modules <<<"$due"
    share_repository
  fi
  export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.repo.local=$REPOSITORY"
}

# Maven keeps one folder for each group. Ours is the only one that isn't the user's own, who may have installed another UPM.
share_repository() {
  share "$HOME/.m2/repository" "$REPOSITORY" io
  share "$HOME/.m2/repository/io" "$REPOSITORY/io" upm
}

# share FROM INTO EXCEPT: links to all that is in FROM, where what Maven has fetched into INTO goes first.
share() {
  local entry name
  mkdir -p "$1" "$2"
  for entry in "$2"/* "$1"/*; do
    name=${entry##*/}
    if [[ $name == "$3" || ! -e $entry ]]; then continue; fi
    if [[ ! -e $1/$name ]]; then mv "$entry" "$1/"; fi
    if [[ ! -e $2/$name ]]; then ln -s "$1/$name" "$2/$name"; fi
  done
}

collect_plugins() {
  rm -rf "$PLUGIN_ZIPS"
  mkdir -p "$PLUGIN_ZIPS"
  # Only of this version: the target folders keep the zips of earlier ones.
  find "$REPO/plugins" -path "*/target/*-$(project_version)-*plugin.zip" -exec cp -t "$PLUGIN_ZIPS" {} +
}

do_packages() {
  local packages=("${BUILD_PACKAGES[@]}")
  # shellcheck disable=SC2207 # one word each
  if [[ $COMMAND == test ]] || [[ $COMMAND == up && $FOREIGN == 0 ]]; then packages+=($(node_packages)); fi
  # shellcheck disable=SC2046 # one word each
  debian_packages $(printf '%s\n' "${packages[@]}" | sort -u)
}

node_packages() { bash -c '. "$1"; echo "${PACKAGES[@]}"' bash "$REPO/hack/cluster/lib/packages.sh"; }

do_programs() { node build; }

# build_images NAME…: leaves the path of each archive in LOGS/NAME.archive.
build_images() {
  local name arguments
  for name in "$@"; do
    arguments=("$name")
    if [[ $name =~ ^(runtime|hub)$ && -n ${SKIP_TRAINING:-} ]]; then arguments+=(--untrained); fi
    "$REPO/images/build" "${arguments[@]}" | tail -n 1 >"$LOGS/$name.archive"
    [[ -s $LOGS/$name.archive ]] || die "images/build $name printed no path"
  done
}

archive_of() { cat "$LOGS/$1.archive"; }

# The images of the engines that this run starts on nodes.
ENGINE_IMAGES=()

do_engines() { build_images "${ENGINE_IMAGES[@]}"; }

do_go() { "$REPO/images/build" --prepare go; }

do_jres() { "$REPO/images/build" --prepare java; }
