# shellcheck shell=bash
# How long targets take, and how "--shard" divides them.

DURATIONS=$REPO/hack/upm/durations
# What a run needs before its first test on nodes, and for each image, once all is built.
SETUP_SECONDS=180
IMAGE_SECONDS=30
# The estimate for a class that runs only with --long.
LENGTHY_SECONDS=600

# Fills COST with the seconds that each target adds to a run, and IS_ESTIMATED for those without a recorded duration.
read_costs() {
  local target name seconds patterns=()
  local -A known=()
  declare -gA COST=() IS_ESTIMATED=()
  while read -r name seconds; do
    known["$name"]=$seconds
    if [[ $name == *\** ]]; then patterns+=("$name"); fi
  done < <(grep -v '^#' "$DURATIONS")
  for target in "${TARGETS[@]}"; do
    name=$target
    if is_shortened "$target"; then name+=:short; fi
    seconds=${known[$name]:-}
    if has_tag "${target#*/}" lengthy; then seconds=$((LONG ? LENGTHY_SECONDS : 0)); fi
    if [[ -z $seconds ]]; then
      IS_ESTIMATED[$target]=1
      seconds=${known["$(first_match "$name" "${patterns[@]}")"]}
    fi
    if has_tag "${target#*/}" side-by-side; then seconds=$((seconds / 2)); fi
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

# describe_cost TARGET…
describe_cost() {
  local target seconds=0 estimated=0
  for target; do seconds=$((seconds + ${COST[$target]})) estimated=$((estimated + ${IS_ESTIMATED[$target]:-0})); done
  echo "These $# targets take about $(((seconds + 59) / 60)) min after the build and the setup. $estimated of them have no recorded duration."
}

# keep_shard I/N: sorts the chosen targets by engine, so that a shard needs few images, and cuts that list into parts of equal cost. Earlier
# results don't count, so every machine gets the same shards.
keep_shard() {
  local shard=${1// /} index count target total=1 before=0
  if [[ $shard =~ ^0*([1-9][0-9]?)/0*([1-9][0-9]?)$ ]]; then index=${BASH_REMATCH[1]} count=${BASH_REMATCH[2]}; fi
  ((${index:-1} <= ${count:-0})) || die "test: --shard is \"$1\", but must be I/N, such as 2/8. I is from 1 to N, and N at most 99."
  read_costs
  for target in "${!CHOSEN[@]}"; do total=$((total + ${COST[$target]})); done
  while read -r _ target; do
    (((before + ${COST[$target]} / 2) * count / total + 1 == index)) || unset 'CHOSEN[$target]'
    before=$((before + ${COST[$target]}))
  done < <(for target in "${!CHOSEN[@]}"; do echo "$(engine_of "$target") $target"; done | LC_ALL=C sort)
}

# Writes the durations of this run's passed targets into DURATIONS.
record_durations() {
  local target suffix
  {
    grep '^#\|\*' "$DURATIONS"
    {
      for target in "${DUE[@]}"; do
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
