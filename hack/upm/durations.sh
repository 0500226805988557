# shellcheck shell=bash
# How long targets take, and how "--shard" divides them.

DURATIONS=$REPO/hack/upm/durations
# What a run needs before its first test on nodes, and for each image, once all is built.
SETUP_SECONDS=180
IMAGE_SECONDS=30
# The estimate for a class that runs only with --long.
LENGTHY_SECONDS=600

# Fills DURATION with the seconds that each target takes, COST with those that it adds to its lane, and IS_ESTIMATED if they aren't measured.
read_costs() {
  local target name seconds mark patterns=()
  local -A known=() marks=()
  declare -gA DURATION=() COST=() IS_ESTIMATED=()
  while read -r name seconds mark; do
    known["$name"]=$seconds marks["$name"]=$mark
    if [[ $name == *\** ]]; then patterns+=("$name"); fi
  done < <(grep -v '^#' "$DURATIONS")
  for target in "${TARGETS[@]}"; do
    name=$target
    if is_shortened "$target"; then name+=:short; fi
    seconds=${known[$name]:-}
    if has_tag "${target#*/}" lengthy; then seconds=$((LONG ? LENGTHY_SECONDS : 0)); fi
    if [[ -z $seconds || ${marks[$name]:-} == estimated ]]; then IS_ESTIMATED[$target]=1; fi
    if [[ -z $seconds ]]; then seconds=${known["$(first_match "$name" "${patterns[@]}")"]}; fi
    DURATION[$target]=$seconds
    # These are the forkCounts of the POMs.
    case $target in
      agent/* | mysql/* | redis/*) seconds=$((seconds / 3)) ;;
      nodes/* | ipv6/* | runtime/*) if has_tag "${target#*/}" side-by-side; then seconds=$((seconds / 2)); fi ;;
    esac
    COST[$target]=$seconds
  done
}

# first_match WORD PATTERN…
first_match() {
  local pattern
  for pattern in "${@:2}"; do
    # shellcheck disable=SC2053 # it is a pattern
    if [[ $1 == $pattern ]]; then echo "$pattern"; return; fi
  done
}

# lane_of TARGET: prints its lane, as declare_tests arranges the second tier.
lane_of() {
  case ${1%/*} in
    nodes) echo nodes ;;
    alone | ipv6 | demo) echo alone ;;
    *) if [[ " agent ${ENGINES[*]} " == *" ${1%/*} "* ]]; then echo servers; else echo other; fi ;;
  esac
}

# planned_seconds TARGET…: "alone" and "servers" start when "nodes" has ended, and "other" runs beside all of them.
planned_seconds() {
  local target
  for target; do echo "$(lane_of "$target") ${COST[$target]} ${DURATION[$target]}"; done | awk '
    function max(a, b) { return a > b ? a : b }
    function seconds(lane) { return max(sum[lane], longest[lane]) }
    { sum[$1] += $2; longest[$1] = max(longest[$1], $3) }
    END { print max(seconds("nodes") + max(seconds("alone"), seconds("servers")), seconds("other")) + 0 }'
}

# describe_cost TARGET…
describe_cost() {
  local target estimated=0
  for target; do estimated=$((estimated + ${IS_ESTIMATED[$target]:-0})); done
  echo "These $# targets take about $((($(planned_seconds "$@") + 59) / 60)) min after the build and the setup. $estimated of them have only an estimated duration."
}

# print_run_order TARGET…: prints a statistics file with which Failsafe starts the longest class first, so that it doesn't run alone at the end.
print_run_order() {
  local target class
  read_costs
  for target; do
    class=${CLASS_FILE[${target#*/}]#*/src/test/java/} class=${class%.java}
    echo "1,$((${DURATION[$target]} * 1000)),${class//\//.},all"
  done
}

# keep_shard I/N: each shard gets an equal part of every lane, so that the lanes overlap. A lane is sorted by engine, so that a shard needs few
# images. Earlier results don't count, so every machine gets the same shards.
keep_shard() {
  local shard=${1// /} index count target
  if [[ $shard =~ ^0*([1-9][0-9]?)/0*([1-9][0-9]?)$ ]]; then index=${BASH_REMATCH[1]} count=${BASH_REMATCH[2]}; fi
  ((${index:-1} <= ${count:-0})) || die "test: --shard is \"$1\", but must be I/N, such as 2/8. I is from 1 to N, and N at most 99."
  read_costs
  while read -r target; do unset 'CHOSEN[$target]'; done < <(
    for target in "${!CHOSEN[@]}"; do echo "$(lane_of "$target") $(engine_of "$target") $target ${COST[$target]}"; done | LC_ALL=C sort |
      awk -v shard="$index" -v count="$count" '
        { lane[$3] = $1; middle[$3] = total[$1] + $4 / 2; total[$1] += $4 }
        END { for (target in lane) if (int(middle[target] * count / (total[lane[target]] + 1)) + 1 != shard) print target }'
  )
}

# Writes the durations of this run's passed targets into DURATIONS.
record_durations() {
  local target suffix
  {
    grep '^#\|\*' "$DURATIONS"
    {
      for target in "${DUE[@]}"; do
        # A class that is skipped here, such as for lack of ProxySQL, takes its time on other machines.
        if [[ $(sum_counts "$target") == "0 "* ]]; then continue; fi
        if is_shortened "$target"; then suffix=:short; else suffix=; fi
        # A retried class has two reports.
        if has_passed "$target" && ! grep -qs " ${target#*/}: " "$LOGS/unsteady"; then echo "$target$suffix $(measured_seconds "$target")"; fi
      done
      grep -v '^#\|\*' "$DURATIONS" || true
    } | LC_ALL=C sort --stable --unique --key=1,1
  } >"$LOGS/durations"
  cp "$LOGS/durations" "$DURATIONS"
}

measured_seconds() {
  local reports=$LOGS/reports/${1%/*}
  if [[ $1 == */* ]]; then
    reported_seconds "$reports"/failsafe-reports/TEST-*."${1#*/}"{,\$*}.xml
  elif [[ -d $reports/failsafe-reports ]]; then
    reported_seconds "$reports"/surefire-reports/TEST-*.xml
  else
    echo "${STEP_TOOK[test_$1]}"
  fi
}

reported_seconds() { { grep -shoP '^<testsuite .*? time="\K[0-9.]+' "$@" || true; } | awk '{ sum += $1 } END { printf "%d", sum + 1 }'; }
