# shellcheck shell=bash
# Runs the due targets of plan.sh: one step for each suite, after the steps that provide its servers, in lanes that share the processors.

# The Maven goals of a suite's integration tests, by the ids of the executions in the POMs.
declare -A IT_GOALS=([runtime]="failsafe:integration-test@default failsafe:integration-test@alone"
  [alone]=failsafe:integration-test@alone [authors]=failsafe:integration-test@authors)

# Suites run in lanes, so that the processors are busy and nothing starves: tests that wait for processes time out on a machine that runs
# everything at once. The short suites come first, in two lanes. Then the long suites that need no engine use the CPU time that the tests on nodes
# leave. Servers in containers would starve beside two tests on nodes, so they wait for those that run one at a time.
declare_tests() {
  local engine short_suites on_nodes=$INSTALLED for_agent="java go" for_hub="java programs" for_second=
  if any_due needs_hub; then HUB=1; else HUB=0; fi
  declare_up do_java_tests
  # Even an idle cluster slows down the other steps, so it starts when the short suites are nearly done.
  if ((!FOREIGN)); then STEP_LATER["node"]+=" java test_acceptance"; fi
  if ((!FOREIGN && DEFAULT_TIER)); then STEP_LATER["node"]+=" test_kafka"; fi
  # The default tier gets by with a packaged object store, and needn't wait for one to be compiled.
  if ((!DEFAULT_TIER)); then for_agent+=" servers"; fi
  if ! has_only_quick nodes || ! has_only_quick alone; then on_nodes+=" servers"; fi
  if is_due nodes/MysqlSmokeIT || is_due nodes/MysqlArchiveIT || is_due nodes/BucketRulesIT || is_due nodes/PostgresStolenKeyIT || is_due alone/MysqlSmallVolumeIT; then on_nodes+=" minio"; fi
  if is_due nodes/RedisWorkersIT; then on_nodes+=" client_tools"; fi
  step minio "packaged object store for tests" "" engines
  step servers "registry and object store for tests" "programs go"
  step containers "containers for integration tests" packages engines
  step browser "browser for tests" packages java
  step keycloak "Keycloak for tests" "" java
  step dex "identity provider for tests" go java
  step schemathesis "API fuzzer for tests" packages java
  step client_tools "client tools for tests" packages java
  step hub_mysql "MySQL for the hub's tests" packages java
  step previous_releases "earlier releases for tests" packages java
  if any_due needs_snapshots && ((!FOREIGN)); then
    step snapshots "volume snapshots for tests" "node go" "" node snapshots
    on_nodes+=" snapshots"
  fi
  if any_due needs_hub_mysql; then for_hub+=" hub_mysql"; fi
  if any_due needs_browser; then for_hub+=" browser"; fi
  if any_due needs_browser && ((HUB)); then on_nodes+=" browser"; fi
  if any_due needs_second_cluster && ((!FOREIGN)); then
    declare_second_cluster
    # Even idle, it would slow down the tests that run side by side.
    STEP_LATER["second_node"]+=" test_nodes"
    for_second=" join"
  fi
  if is_due hub/OidcIT; then for_hub+=" dex"; fi
  if is_due hub/KeycloakIT; then for_hub+=" keycloak"; fi
  if is_due hub/ApiFuzzIT; then for_hub+=" schemathesis"; fi

  LANE=
  suite scripts packages "scripts"
  suite lint packages "linters of scripts and workflows"
  suite pages "" "pages of a release"
  suite chart programs "Helm chart"
  suite images go "images' programs"
  suite console "" "web console"
  suite spi java "SPI"
  suite records java "records"
  suite host java "plugin host"
  suite testkit java "test kit"
  suite scenarios java "scenario suite"
  suite kit java "plugins' kit"
  suite api java "API types and CRDs"
  suite operations java "status and operations"
  suite link java "link"
  suite acceptance java "architecture and docs"
  if has_only_quick agent; then suite agent "$for_agent" "agent"; fi
  for engine in "${ENGINES[@]}"; do
    if has_only_quick "$engine"; then suite "$engine" java "$engine plugin"; fi
  done
  short_suites=$LANE

  LANE=
  if has_only_quick runtime; then suite runtime "java programs" "runtime"; fi
  if has_only_quick cli; then suite cli "java programs" "command line tool"; fi
  if has_only_quick hub; then suite hub "$for_hub" "hub"; fi
  LANE+=$short_suites
  short_suites=$LANE
  suite nodes "$on_nodes" "on nodes, side by side"
  local after_nodes=$LANE
  suite alone "$on_nodes$for_second" "on nodes, one at a time"
  step demo "$DEMO_TITLE" "$INSTALLED" "$LANE"
  suite demo demo "demo"
  declare_ipv6_tests
  step remove_nodes "removal of the nodes" "" "$LANE"

  LANE=$short_suites
  suite authors "java programs" "plugin authors' projects"
  suite gitops go "health rules for Argo CD and Flux"
  suite musl agent "agent in an image without glibc"
  # These create nodes of their own.
  suite readme "java programs browser" "README's commands"
  suite dockerfile "java programs go" "Dockerfile"
  suite release "java programs agent runtime $(if ((HUB)); then echo hub; fi)" "release"
  suite upgrade "java programs agent runtime servers previous_releases" "upgrade from earlier releases"
  suite cluster programs "cluster"
  if ! has_only_quick runtime; then suite runtime "java programs servers" "runtime"; fi
  if ! has_only_quick cli; then suite cli "java programs servers" "command line tool"; fi
  if ! has_only_quick hub; then suite hub "$for_hub" "hub"; fi

  LANE=$after_nodes
  if ! has_only_quick agent; then suite agent "java servers" "agent"; fi
  for engine in "${ENGINES[@]}"; do
    if ! has_only_quick "$engine"; then suite "$engine" "java servers containers$(if any_due needs_client_tools; then echo " client_tools"; fi)" "$engine plugin"; fi
  done

  step again "retry of tests that timed out" "" "$(printf 'test_%s ' "${SUITES[@]}")"
}

# has_only_quick SUITE: whether all its due targets are in the default tier.
has_only_quick() {
  local target
  for target in $(due_in "$1"); do is_quick "$target" || return 1; done
}

# suite NAME "STEP…" TITLE: runs after all that are in LANE, and not just the last, which may have passed earlier and be left out.
suite() {
  step "test_$1" "tests: $3" "$2" "$LANE" run_suite "$1"
  LANE+=" test_$1"
}

# Gives tests on nodes priority over what runs after this call. Not more than that: with a tenth of the processors, an agent doesn't start
# within its tests' timeouts.
lower_priority() { renice -n 5 "$BASHPID" >/dev/null; }

run_suite() {
  SUITE=$1
  if [[ ! $SUITE =~ ^(nodes|alone|ipv6|demo)$ ]]; then lower_priority; fi
  case $SUITE in
    scripts) checks "$REPO/hack/upm/check" ;;
    lint) debian_packages shellcheck; use_actionlint; checks "$REPO/hack/upm/check-lint" ;;
    upgrade) checks "$REPO/hack/upm/check-upgrade" "${PREVIOUS_RELEASES[@]/#/$UPM_CACHE/bin/upm-}" ;;
    pages) checks "$REPO/hack/upm/check-pages" ;;
    chart) checks "$REPO/charts/check" ;;
    cluster) go_tests hack/cluster/csi; checks "$REPO/hack/cluster/cluster" smoke ;;
    musl) checks "$REPO/images/musl/check" ;;
    gitops) go_tests "${GO_FOLDERS[gitops]}" ;;
    console) console_tests ;;
    release) release_tests ;;
    demo | readme | dockerfile) checks "$REPO/hack/upm/check-$SUITE" ;;
    *)
      # shellcheck disable=SC2086 # one word each
      if due_in "$SUITE" | grep -x "$SUITE" >/dev/null; then go_tests ${GO_FOLDERS[$SUITE]:-}; fi
      # shellcheck disable=SC2046 # one word each
      if [[ $SUITE != images ]]; then module_tests "$LOGS/reports/$SUITE" $(due_in "$SUITE"); fi
      if [[ $SUITE == hub ]] && is_due hub/HubMysqlIT; then hub_unit_tests_on_mysql; fi
      ;;
  esac
  # shellcheck disable=SC2046 # one word each
  conclude $(due_in "$SUITE")
  # shellcheck disable=SC2046 # one word each
  echo "= $(total_counts $(due_in "$SUITE"))"
}

# checks COMMAND…: runs a script whose last line is "N passed, N failed".
checks() {
  local output=$LOGS/$SUITE.checks
  "$@" 2>&1 | tee "$output" || true
  if [[ $(tail -n 1 "$output") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
    count "$SUITE" "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
    grep '^FAILED' "$output" >>"$(outcome "$SUITE").failures" || true
  else
    count_failure "$SUITE" "${1##*/} ended without saying how many checks passed, see $output"
  fi
}

# The console's type check and linters count as one test, beside its unit tests.
console_tests() {
  local reports=$LOGS/reports/console
  echo "> tsc and ESLint"
  if "$REPO/hack/console" npm run check; then count console 1 0; else count_failure console "npm run check, see $LOGS/test_console.log"; fi
  echo "> unit tests"
  "$REPO/hack/console" npm test -- --reporter=default --reporter=junit "--outputFile.junit=$reports/surefire-reports/TEST-console.xml" ||
    count_failure console "npm test, see $LOGS/test_console.log"
  read_reports console "$reports"
}

# go_tests FOLDER…: with all checks of "go vet".
go_tests() {
  local folder events code short=false
  if is_shortened "$SUITE"; then short=true; fi
  for folder; do
    events=$LOGS/go-${folder##*/}.json code=0
    echo "> $folder"
    (cd "$REPO/$folder" && use_go_cache && UPM_S3_SERVER=$S3_DIR/versitygw UPM_AZURITE=$AZURITE_DIR/azurite go test "-short=$short" -count=1 -vet=all -json ./...) >"$events" || code=$?
    sed -n 's/.*"Output":"\(.*\)\\n"}$/\1/p' "$events"
    read_go_events "$SUITE" "$events" "$code"
  done
}

# module_tests REPORT-FOLDER TARGET…: as java_tests. The integration tests of the runtime, the hub and the tool get control planes, which run
# only as long as these tests do, because even idle ones slow down the other suites.
module_tests() {
  local reports=$1 CONTROL_PLANES=$CONTROL_PLANES
  shift
  if [[ $SUITE == ipv6 ]]; then
    in_ipv6 java_tests "$reports" "$@"
    return
  fi
  if ! needs_control_planes "$SUITE"; then
    java_tests "$reports" "$@"
    return
  fi
  if [[ $1 == "$SUITE" ]]; then
    java_tests "$reports" "$SUITE"
    shift
  fi
  (($#)) || return 0
  if (($# <= 2)) || [[ $SUITE != runtime ]]; then CONTROL_PLANES=1; fi
  all_control_planes up --nodes 0
  java_tests "$reports" "$@"
  all_control_planes down
}

# java_tests REPORT-FOLDER TARGET…: of SUITE, in its module, which is built, with the other modules as they were installed.
java_tests() {
  local reports=$1 target goals=() classes='' code=0
  # "./mvnw verify" runs these tests without root, so they get none of root's capabilities here.
  local MAVEN_PREFIX=(setpriv --bounding-set=-all --inh-caps=-all)
  shift
  for target; do
    if [[ $target == */* ]]; then classes+="${classes:+,}**/${target#*/}.java"; else goals+=(surefire:test); fi
    if is_shortened_by_gate "$target"; then
      goals+=("${GATE_OPTIONS[@]}")
    elif is_shortened "$target"; then
      goals+=(-Dupm.simulation.histories=300 -DexcludedGroups=mutants -Dupm.short=true)
    fi
    if [[ $target == */* && $target != *PackageIT ]]; then MAVEN_PREFIX=(); fi
  done
  if [[ $SUITE == nodes || $SUITE == ipv6 ]]; then print_run_order "$@" >"$REPO/acceptance/.surefire-nodes"; fi
  # shellcheck disable=SC2206 # one word each
  if [[ -n $classes ]]; then goals+=(${IT_GOALS[$SUITE]:-failsafe:integration-test@default} "-Dupm.integration.tests=$classes"); fi
  test_maven --projects "${JAVA_FOLDER[$SUITE]:-acceptance}" "-Dupm.reports=$reports" "-DtempDir=surefire-$SUITE" "${goals[@]}" 2>&1 |
    tee "$LOGS/$SUITE.maven" || code=$?
  # Maven leaves the colours of its last line without an end.
  echo
  for target; do
    read_reports "$target" "$reports"
    # Failsafe succeeds even if its JVM has crashed, which may have left a report with only the tests that had passed.
    if ((code)) || { [[ $target == */* ]] && ! class_has_ended "$target"; }; then
      count_failure "$target" "$target didn't run to its end, see $LOGS/test_$SUITE.log"
    fi
  done
}

test_maven() {
  local long=() planes kubeconfig=$KUBECONFIG PATH=$PATH
  if needs_control_planes "$SUITE" && [[ $* == *failsafe* ]]; then
    planes=$(all_control_planes kubeconfig 2>/dev/null | paste -sd :) || true
    # An API server is enough for these tests, and no other test cuts off nodes there.
    kubeconfig=${planes%%:*}
  fi
  if ((LONG)); then
    long=(-Dupm.long=true -Dupm.simulation.histories=50000 -Dupm.faults.kills=200 -Dupm.walk.edits=500 -Dupm.fuzz.calls=9500 -Dupm.fuzz.connections=500
      -Dupm.fuzz.zips=300 -Dupm.fuzz.inputs=20000 -Dupm.narrowing.pairs=60000 -Djqwik.tries.default=2000)
  elif ((!GATE)); then
    # The gate walks for the full time on one engine, and --long on all of them.
    local -x UPM_WALK_MINUTES=${UPM_WALK_MINUTES:-2}
  fi
  use_go_cache
  if [[ -e $LOGS/containers.env ]]; then
    # shellcheck source=/dev/null
    . "$LOGS/containers.env"
  fi
  if [[ $SUITE == hub ]] || ((HUB)); then use_hub_test_tools; fi
  if [[ $SUITE == cli ]]; then PATH=$KUBERNETES_DIR:$PATH; fi
  export_image_version UPM_MYSQL_NEWEST mysql-9.7
  if ((!FOREIGN)); then export UPM_SECOND_KUBECONFIG; UPM_SECOND_KUBECONFIG=$(second_node kubeconfig 2>/dev/null) || true; fi
  UPM_KUBECONFIG=$kubeconfig UPM_CONTROL_PLANE=${planes:-} UPM_REGISTRY=$REGISTRY_DIR/registry UPM_S3_SERVER=$S3_DIR/versitygw \
    UPM_CLIENT_TOOLS=$CLIENT_TOOLS_DIR/run UPM_AZURITE=$AZURITE_DIR/azurite UPM_MINIO_SERVER=$MINIO_DIR/bin/minio maven "-Dupm.test.flags=$(huge_pages_flag)" "-Dmaven.repo.local=$REPOSITORY" -Dmaven.test.failure.ignore=true -Dupm.acceptance=true \
    "-Dupm.control.planes=$CONTROL_PLANES" "${long[@]}" "$@"
}

# export_image_version VARIABLE IMAGE: if this run has that image.
export_image_version() {
  local reference
  [[ -s $LOGS/$2.archive ]] || return 0
  reference=$(image_reference "$(archive_of "$2")")
  export "$1=${reference##*:}"
}

do_servers() {
  lower_priority
  "$REPO/hack/cluster/cluster" build registry
  "$REPO/hack/cluster/cluster" build s3
  install_azurite
  if is_due nodes/PostgresDisasterRecoveryIT; then debian_packages xxhash; fi
}

do_containers() {
  lower_priority
  debian_packages "${TEST_PACKAGES[@]}"
  "$REPO/images/podman-setup" up "${CONTAINER_IMAGES[@]}" >"$LOGS/containers.tmp"
  mv "$LOGS/containers.tmp" "$LOGS/containers.env"
}

needs_nodes() { runs_on_nodes "$1" || [[ $1 == demo ]]; }

has_failed_on_nodes() { needs_nodes "$1" && ! has_passed "$1"; }

# Even idle, the nodes would slow down the suites that are still running.
do_remove_nodes() {
  if any_due has_failed_on_nodes; then
    echo "= they stay, because a test has failed on them"
    return
  fi
  in_ipv6 node down
  second_node down
  node down
}

# More classes than this don't time out by chance.
MAX_RETRIED_CLASSES=10

# Runs each integration test that only timed out once more, alone. Unit tests, and tests that replay a seed, are never retried.
do_again() {
  local target again=()
  for target in "${DUE[@]}"; do
    if [[ $target == */* && ! $target =~ (KilledRuntime|RandomWalk)IT$ ]] && only_timed_out "$target"; then again+=("$target"); fi
  done
  if ((${#again[@]} > MAX_RETRIED_CLASSES)); then
    echo "= ${#again[@]} classes timed out, which is too many to be chance, so none is retried"
    return
  fi
  for target in "${again[@]}"; do retry "$target"; done
  echo "= ${#again[@]} retried"
}

# retry TARGET: its second outcome replaces the first. If it passes, a line in UNSTEADY says how it had failed.
retry() {
  local target=$1 first_failure
  SUITE=${target%/*}
  echo "> ${target#*/}"
  first_failure=$(sed -n '2s/^FAILED: *//p' "$(outcome "$target").failures")
  rm -f "$(outcome "$target")".*
  module_tests "$LOGS/reports-of-retries/$SUITE" "$target"
  conclude "$target"
  if has_passed "$target"; then echo "$(date +%F) ${target#*/}: $first_failure" | tee -a "$UNSTEADY" >>"$LOGS/unsteady"; fi
}

# Remembers the classes that had ended when their suite was stopped, so that the next run continues after them, and lost writes in any class.
conclude_stopped_suites() {
  local target
  for target in "${DUE[@]}"; do
    SUITE=${target%/*}
    [[ $target == */* && ${STEP_STATE[test_$SUITE]:-} == stopped && ! -e $(outcome "$target").counts ]] || continue
    read_reports "$target" "$LOGS/reports/$SUITE" >/dev/null
    if class_has_ended "$target" || is_unsafe "$target"; then conclude "$target"; else rm -f "$(outcome "$target")".*; fi
  done
}
