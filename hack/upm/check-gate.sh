# shellcheck shell=bash
# Sourced by ./check: tests of gate.sh and durations.sh.

# gate_after FILE [COMMAND]: prints what the gate adds to the default tier after a change of the file, and what it defers.
gate_after() {
  suites "read_catalogue; declare -A CHOSEN=(); GATE=1; print_inputs() { cat $WORK/inputs; }; ${2:-:}; choose_gate $1"'
    printf "runs %s\n" "${!CHOSEN[@]}"; printf "defers %s\n" "${DEFERRED[@]}"'
}

shards_have_every_target_once() {
  diff <(suites 'read_catalogue; printf "%s\n" "${TARGETS[@]}"' | sort) \
    <(suites 'for shard in 1/3 " 2 / 3" 03/3; do parse_test_options --all --shard "$shard"; printf "%s\n" "${!CHOSEN[@]}"; done' | sort)
}

# The number of shards is the one that the manual names.
shards_fit_into_an_hour() {
  suites 'count=$(grep -m1 -oP -- "--shard 1/\K\d+" "$REPO/docs/internals/testing.md")
    for index in $(seq "$count"); do
      parse_test_options --all "--shard=$index/$count"
      seconds=$((SETUP_SECONDS + $(planned_seconds "${!CHOSEN[@]}")))
      ((seconds < 3600)) || die "Shard $index/$count takes $seconds s."
    done'
}

shards_have_a_part_of_every_lane() {
  suites 'for index in 1 2 3; do
      parse_test_options --all "--shard=$index/3"
      lanes=$(for target in "${!CHOSEN[@]}"; do lane_of "$target"; done | sort -u | xargs)
      [[ $lanes == "alone nodes other servers" ]] || die "Shard $index has only these lanes: $lanes."
    done'
}

# plans SECONDS "TARGET SECONDS"…: whether a run of targets with these durations is planned to take that long.
plans() {
  printf '%s\n' "${@:2}" >"$WORK/durations"
  diff <(echo "$1") <(suites "DURATIONS=$WORK/durations"'; read_catalogue; TARGETS=($(cut -d" " -f1 "$DURATIONS")); read_costs; planned_seconds "${TARGETS[@]}"')
}

recorded_targets_exist() {
  local target
  while read -r target _; do
    grep -q "^${target%:short} " "$WORK/inputs" || { echo "There is no target $target."; return 1; }
  done < <(grep -v '^#\|\*' "$TREE/hack/upm/durations")
}

# records SECONDS "PASSED FAILED SKIPPED": whether that is the duration of a class that had 99 s, after a run of 11.5 s with these counts.
records() {
  rm -rf "$WORK/recorded"
  mkdir -p "$WORK"/recorded/{outcomes,reports/hub/failsafe-reports}
  echo '<testsuite name="a.ConsoleIT" time="11.5">' >"$WORK/recorded/reports/hub/failsafe-reports/TEST-a.ConsoleIT.xml"
  printf '%s\n' '* 45' 'hub/ConsoleIT 99 estimated' >"$WORK/durations"
  suites "DURATIONS=$WORK/durations LOGS=$WORK/recorded; DUE=(hub/ConsoleIT); count hub/ConsoleIT $2; record_durations" &&
    [[ $(grep '^hub/ConsoleIT ' "$WORK/durations") == "hub/ConsoleIT $1" ]]
}

describes_estimates() {
  printf '%s\n' 'kit 50' 'link 60 estimated' >"$WORK/durations"
  suites "DURATIONS=$WORK/durations"'; read_catalogue; TARGETS=(kit link); read_costs; describe_cost kit link'
}

SHARED_BACKUP=sdk/kit/src/main/java/io/upm/plugin/kit/backup/Place.java
GATE_FOR_PAGE=$(gate_after docs/mysql/failover.md)
GATE_FOR_BACKUP=$(gate_after "$SHARED_BACKUP" GATE_SECONDS=99999)
GATE_FOR_REDIS=$(gate_after plugins/redis/src/main/java/io/upm/plugin/redis/replication/RedisDecide.java GATE_SECONDS=99999)
GATE_WITHOUT_TIME=$(gate_after "$SHARED_BACKUP" GATE_SECONDS=0)

check "after a change in a page, the gate runs only its core and the walk" test "$(grep -c ^runs <<<"$GATE_FOR_PAGE")" = 6
check "a change in shared code runs its feature on the reference engine" says "runs nodes/PostgresDisasterRecoveryIT" echo "$GATE_FOR_BACKUP"
check "… and defers other engines" says "defers nodes/MysqlDisasterRecoveryIT" echo "$GATE_FOR_BACKUP"
check "… and other features" says "defers postgresql/PostgresProvisionIT" echo "$GATE_FOR_BACKUP"
check "a change in a plugin runs its feature on that engine" says "runs alone/RedisFaultsIT" echo "$GATE_FOR_REDIS"
check "… and walks on it" says "runs nodes/RedisScenariosIT" echo "$GATE_FOR_REDIS"
check "what doesn't fit is deferred" says "defers nodes/PostgresDisasterRecoveryIT" echo "$GATE_WITHOUT_TIME"
check "… but never the core" says "runs nodes/CliIT" echo "$GATE_WITHOUT_TIME"
check "a change in the console runs the browser tests" says "runs hub/ConsoleIT" gate_after platform/hub/console/package.json
check "a change in a script runs the scripts' checks" says "runs scripts" gate_after hack/upm/plan.sh
check "the gate's walk doesn't count as a pass of the scenario suite" says "due: 1" \
  verdict nodes/RedisScenariosIT 'GATE=1; plan_targets ignore-cache; remember_result nodes/RedisScenariosIT passed 1; GATE=0'
check "the gate refuses another selection" says "--gate chooses its own tests" listed --gate redis
check "the shards have every target once" shards_have_every_target_once
check "each shard has a part of every lane" shards_have_a_part_of_every_lane
check "two processes share the tests on nodes" plans 100 "nodes/CliIT 80" "nodes/BackupIT 60" "nodes/AdviceIT 60"
check "… but not one class" plans 80 "nodes/CliIT 80"
check "lanes overlap in the plan" plans 130 "nodes/CliIT 80" "alone/DrainIT 30" "kafka/SingleNodeIT 50" "release 100"
check "… and in the run" not_says test_nodes suites 'DUE=(); CONTAINER_IMAGES=(); DEMO_TITLE=; declare_tests; echo "${STEP_LATER[test_release]}"'
check "Failsafe gets the duration of a class under its full name" says "000,io.upm.acceptance.node.common.CliIT," \
  suites 'read_catalogue; print_run_order nodes/CliIT'
check "by the durations, each shard fits into an hour" shards_fit_into_an_hour
check "a shard that doesn't exist is refused" says 'is "4/3", but must be I/N' listed --all --shard 4/3
check "a missing shard is refused" says 'must be I/N' listed --all --shard
check "every recorded duration belongs to a target" recorded_targets_exist
check "a measured duration replaces the recorded one" records 12 "1 0 1"
check "… but not if all tests were skipped" records "99 estimated" "0 0 2"
check "an estimate is planned with, and counted as one" says "about 2 min after the build and the setup. 1 of them have only an estimated" describes_estimates
