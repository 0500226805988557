# shellcheck shell=bash
# The suites of "./upm test": what belongs to each, what it depends on, and how it is run.

# "nodes" are acceptance's tests on nodes, "alone" those that break nodes, exchange plugins or measure times, and "…-mysql" the ones
# of them that need no plugins of ours but those of MySQL and its router.
SUITES=(scripts chart cluster images spi host testkit kit agent mysql mysql-router redis zookeeper kafka postgresql runtime acceptance release nodes-mysql nodes alone-mysql alone demo)

declare -A JAVA_FOLDER=([spi]=upm-spi [host]=upm-host [testkit]=upm-testkit [kit]=plugins/kit
  [agent]=agent/instance-manager [mysql]=plugins/mysql [mysql-router]=plugins/mysql-router [redis]=plugins/redis
  [zookeeper]=plugins/zookeeper [kafka]=plugins/kafka [postgresql]=plugins/postgresql [runtime]=upm-runtime [acceptance]=acceptance)

# Folders with programs in Go.
declare -A GO_FOLDERS=([agent]="agent/launcher agent/mover" [images]="images/agent/install images/java-arm64")

# What a change of which can make any test fail.
COMMON_INPUTS=(pom.xml .mvn upm hack images)

# All but pages and the other engines.
MYSQL_ON_NODES="acceptance agent charts crds docs/plugin-authors.md examples plugins/kafka/src/test/clients plugins/kit plugins/mysql plugins/mysql-router upm-archetype
  upm-host upm-runtime upm-spi upm-testkit"

# What tests read beside their module and those that its POM names.
declare -A MORE_INPUTS=([agent]=agent [testkit]=upm-spi [mysql]="agent/mover docs/reference examples" [redis]="docs/reference examples"
  [postgresql]="agent/mover docs/reference"
  [zookeeper]=docs/reference [kafka]=docs/reference [mysql-router]=docs/reference [runtime]="crds docs/reference" [chart]="charts crds" [acceptance]=.
  [release]="CHANGELOG.md LICENSE agent charts crds docs examples plugins upm-archetype upm-host upm-runtime upm-spi upm-testkit" [nodes]=. [alone]=. [demo]=.
  [nodes-mysql]="$MYSQL_ON_NODES" [alone-mysql]="$MYSQL_ON_NODES")

# inputs SUITE: files and folders, one a line.
inputs() {
  # shellcheck disable=SC2086 # one word each
  printf '%s\n' "${COMMON_INPUTS[@]}" ${MORE_INPUTS[$1]:-}
  if [[ -n ${JAVA_FOLDER[$1]:-} ]]; then needed_modules "${JAVA_FOLDER[$1]}"; fi
}

# needed_modules FOLDER: it, those that its POM names, and theirs.
needed_modules() {
  local wanted=("$1") seen=" " folder artifact
  while ((${#wanted[@]})); do
    folder=${wanted[0]}
    wanted=("${wanted[@]:1}")
    if [[ $seen == *" $folder "* ]]; then continue; fi
    seen+="$folder "
    echo "$folder"
    while read -r artifact; do wanted+=("$(folder_of "$artifact")"); done < <(
      grep -oP '<groupId>io\.upm</groupId>\s*<artifactId>\K[^<]+' "$REPO/$folder/pom.xml" | grep -vx upm-parent
    )
  done
}

# folder_of ARTIFACT
folder_of() {
  (cd "$REPO" && grep -lx "  <artifactId>$1</artifactId>" ./*/pom.xml ./*/*/pom.xml) | sed 's|^\./||; s|/pom.xml$||'
}

# What suites run on, beside the sources: tools, and the engines' images, which are built from what Debian has on that day.
tools_fingerprint() {
  {
    cat "$JAVA_HOME/release"
    go version
    mvn --version | sed -n 1p
    dpkg-query -W
    echo "$KUBERNETES_VERSION"
    stat -c '%n %W' "$UPM_CACHE"/images/{base,mysql,redis,zookeeper,kafka,postgresql}-*.tar 2>/dev/null || true
  } | sha256sum | cut -c1-32
}

# sources_of SUITE: a fingerprint; what must not change what a suite finds is left out.
sources_of() {
  local paths
  mapfile -t paths < <(inputs "$1" | sort -u)
  fingerprint_of "${paths[@]}"
}

# Three lanes, so that the processors are busy and nothing starves: tests that wait for processes give up on a machine that runs
# everything at once. Tests on nodes that run side by side need most of it, so only light ones run beside them.
declare_tests() {
  step engines "images of more engines" packages
  declare_up more_engines do_java_tests
  step containers "containers for integration tests" "engine engines"
  step servers "registry and object store for tests" programs

  LANE=
  suite nodes-mysql "install servers" "MySQL on nodes"
  suite nodes "install servers" "the rest on nodes"
  local side_by_side=$LANE
  suite alone-mysql "install servers" "MySQL on nodes, alone"
  local most_on_nodes=$LANE
  suite alone "install servers" "the rest on nodes, alone"
  step demo "$DEMO_TITLE" install "$LANE"
  suite demo demo "demo"
  local all_on_nodes=$LANE

  LANE=
  suite scripts "" "progress of steps"
  suite chart programs "Helm chart"
  suite images "" "images' programs"
  suite spi java "SPI"
  suite host java "plugin host"
  suite testkit java "test kit"
  suite kit java "plugins' kit"
  suite mysql-router java "MySQL Router's plugin"
  suite acceptance java "architecture and docs"
  LANE+=$side_by_side
  suite agent "java servers" "agent"
  suite mysql "java servers containers" "MySQL's plugin"
  suite redis "java containers" "Redis' plugin"
  suite zookeeper "java containers" "ZooKeeper's plugin"
  suite kafka "java containers" "Kafka's plugin"
  suite postgresql "java containers" "PostgreSQL's plugin"
  # These two make nodes of their own.
  LANE+=$all_on_nodes
  suite release "java programs images" "release"
  suite cluster programs "cluster"

  LANE=$most_on_nodes
  step control_planes "control planes for tests of controllers" programs "$LANE"
  suite runtime "java control_planes servers" "runtime"

  step again "once more, alone, what failed" "" "$(printf 'test_%s ' "${SUITES[@]}")"
}

# suite NAME "STEP…" TITLE: after all that are in LANE, and not just the last, which may have passed earlier and be left out.
suite() {
  step "test_$1" "tests: $3" "$2" "$LANE" run_suite "$1"
  LANE+=" test_$1"
}

# What runs after this call steps back for tests on nodes. Not further: with a tenth of the processors an agent doesn't start within
# its tests' limits.
behind() { renice -n 5 "$BASHPID" >/dev/null; }

run_suite() {
  local name=$1
  SUITE=$name
  : >"$LOGS/$name.counts"
  if [[ ! $name =~ ^(nodes|alone|demo) ]]; then behind; fi
  case $name in
    scripts) checks "$REPO/hack/upm/check" ;;
    chart) checks "$REPO/charts/check" ;;
    cluster) checks "$REPO/hack/cluster/cluster" smoke ;;
    release) release_tests ;;
    demo) checks "$REPO/hack/upm/check-demo" ;;
    nodes* | alone*)
      # shellcheck disable=SC2086 # one word each
      java_tests acceptance ${IT_GOALS[$name]}
      ;;
    *)
      # shellcheck disable=SC2086 # one word each
      go_tests ${GO_FOLDERS[$name]:-}
      if [[ -n ${JAVA_FOLDER[$name]:-} ]]; then
        # shellcheck disable=SC2086 # one word each
        java_tests "${JAVA_FOLDER[$name]}" surefire:test ${IT_GOALS[$name]:-}
      fi
      ;;
  esac
  awk '{ p += $1; f += $2 } END { printf "= %d passed, %d failed\n", p, f }' "$LOGS/$name.counts"
}

# count PASSED FAILED: adds to what the suite found.
count() { echo "$1 $2" >>"$LOGS/$SUITE.counts"; }

# checks COMMAND…: a script whose last line is "N passed, N failed".
checks() {
  local last
  last=$("$@" 2>&1 | tee >(cat >&2) | tail -n 1) || true
  if [[ $last =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
    count "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
  else
    echo "FAILED: ${*##*/} ended without saying how many passed"
    count 0 1
  fi
}

# Those of the images' programs, so that nothing is compiled twice.
go_settings() {
  export CGO_ENABLED=0 GOTOOLCHAIN=local GOCACHE=$UPM_CACHE/go-build GOMODCACHE=$UPM_CACHE/go-mod
  export GOFLAGS='-buildvcs=false -modcacherw -trimpath'
}

# go_tests FOLDER…
go_tests() {
  local folder events code bad
  for folder; do
    events=$LOGS/go-${folder##*/}.json code=0
    echo "> $folder"
    (cd "$REPO/$folder" && go_settings && UPM_S3_SERVER=$S3_DIR/versitygw go test -json ./...) >"$events" || code=$?
    sed -n 's/.*"Output":"\(.*\)\\n"}$/\1/p' "$events"
    bad=$(grep -c '"Action":"fail".*"Test":' "$events") || true
    # It may fail without a failing test: when it doesn't compile.
    if ((code && bad == 0)); then bad=1; fi
    count "$(grep -c '"Action":"pass".*"Test":' "$events")" "$bad"
  done
}

# By the ids of the executions in the POMs.
declare -A IT_GOALS=([agent]=failsafe:integration-test@default [mysql]=failsafe:integration-test@default
  [mysql-router]=failsafe:integration-test@default [zookeeper]=failsafe:integration-test@default [postgresql]=failsafe:integration-test@default
  [kafka]=failsafe:integration-test@default [redis]=failsafe:integration-test@default [runtime]="failsafe:integration-test@default failsafe:integration-test@alone"
  [nodes-mysql]="failsafe:integration-test@default -Dupm.engines=mysql" [nodes]="failsafe:integration-test@default -Dupm.engines=!mysql"
  [alone-mysql]="failsafe:integration-test@alone -Dupm.engines=mysql" [alone]="failsafe:integration-test@alone -Dupm.engines=!mysql")

# java_tests FOLDER GOAL…: of one module that is built, with the others as they were installed.
java_tests() {
  local began=$LOGS/$SUITE.began code=0 kinds=() kind
  for kind in surefire failsafe; do
    if [[ $* == *" $kind:"* ]]; then kinds+=("$kind"); fi
  done
  touch "$began"
  test_maven --projects "$@" || code=$?
  # Maven leaves the colours of its last line without an end.
  echo
  read_reports "$REPO/$1" "$began" "${kinds[@]}"
  if ((code)); then
    echo "FAILED: Maven itself"
    count 0 1
  fi
}

test_maven() {
  local long=() planes kubeconfig=$KUBECONFIG
  planes=$(all_control_planes kubeconfig 2>/dev/null | paste -sd :) || true
  # An API server is enough for it, and nobody cuts off nodes there.
  if [[ $SUITE == runtime ]]; then kubeconfig=${planes%%:*}; fi
  if ((LONG)); then
    long=(-Dupm.long=true -Dupm.simulation.histories=50000 -Dupm.faults.kills=200 -Dupm.walk.edits=500 -Dupm.fuzz.calls=9500 -Dupm.fuzz.connections=500
      -Dupm.fuzz.zips=300 -Dupm.narrowing.pairs=60000 -Djqwik.tries.default=2000)
  fi
  go_settings
  if [[ -e $LOGS/containers.env ]]; then
    # shellcheck source=/dev/null
    . "$LOGS/containers.env"
  fi
  if [[ $SUITE == *-mysql ]]; then
    UPM_MYSQL_NEWEST=$(image_reference "$(archive_of mysql-9.7)")
    export UPM_MYSQL_NEWEST=${UPM_MYSQL_NEWEST##*:}
  fi
  if [[ -s $LOGS/postgresql-debian.archive ]]; then
    UPM_POSTGRESQL_DEBIAN=$(image_reference "$(archive_of postgresql-debian)")
    export UPM_POSTGRESQL_DEBIAN=${UPM_POSTGRESQL_DEBIAN##*:}
  fi
  UPM_KUBECONFIG=$kubeconfig UPM_CONTROL_PLANE=$planes \
    UPM_REGISTRY=$REGISTRY_DIR/registry UPM_S3_SERVER=$S3_DIR/versitygw \
    maven "-Dmaven.repo.local=$REPOSITORY" -Dmaven.test.failure.ignore=true -Dupm.acceptance=true \
    "-Dupm.control.planes=$CONTROL_PLANES" "${long[@]}" "$@"
}

# The last for a plugin whose engine is content with Debian.
NODE_ENGINES=(mysql-9.7 mysql-router redis-7.0 zookeeper-3.9 kafka-4 postgresql-17 base)

do_engines() {
  behind
  build_images "${NODE_ENGINES[@]}" redis-8 zookeeper-3.8 kafka-3.9 postgresql-{15,16,18}
}

do_more_engines() {
  local name
  for name in "${NODE_ENGINES[@]}"; do load_archive "$(archive_of "$name")"; done
  # A major upgrade runs the former programs from another folder. Debian's can do that, as the official image's can; conda-forge's can't.
  if ((LONG)); then
    "$REPO/images/build" --packages postgresql-15,libnss-wrapper --name postgres >"$LOGS/postgresql-debian.archive"
    load_archive "$(archive_of postgresql-debian)"
  fi
}

do_control_planes() {
  behind
  all_control_planes up --nodes 0
}

do_servers() {
  behind
  "$REPO/hack/cluster/cluster" build registry
  "$REPO/hack/cluster/cluster" build s3
}

do_containers() {
  behind
  debian_packages "${TEST_PACKAGES[@]}"
  "$REPO/images/podman-setup" up mysql-8.0 mysql-9.7 redis-7.0 redis-8 zookeeper-3.8 zookeeper-3.9 kafka-{3.9,4} postgresql-{15,16,17,18} >"$LOGS/containers.env"
}
