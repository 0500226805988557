# shellcheck shell=bash
# "./upm test": reads the options, then plans, runs and summarizes. A suite that finds failures doesn't keep the next one from running.

GATE=0
DEFERRED=()

run_test() {
  parse_test_options "$@"
  if ((STATUS_ONLY)); then print_history "${!CHOSEN[@]}"; elif ((GATE)); then run_gate; else run_chosen; fi
}

# The default tier comes first, because it finds most faults sooner and on a smaller cluster.
run_gate() {
  local files
  files=$(changed_files "$BASE")
  if ((!NO_CACHE)) && [[ -e $(default_tier_stamp) ]]; then note "The default tier has passed with these sources already."; else run_chosen; fi
  CHOSEN=() STEPS=() STEP_STATE=() DEFAULT_TIER=0 WHOLE_TIER=0
  if ((!NO_CACHE)); then CACHE_USE=use-cache; fi
  if ((SECONDS + GATE_SECONDS > 3600)); then GATE_SECONDS=$((3600 - SECONDS)); fi
  choose_gate "$files"
  run_chosen
}

default_tier_stamp() { echo "$RESULTS/$(fingerprint_of .).default-tier-foreign-$FOREIGN"; }

run_chosen() {
  local steps stamp
  if ((${#CHOSEN[@]} == 0)); then
    note "No test depends on a file that has changed${SHARD+, or none is in this shard}."
    return
  fi
  find_test_tools
  plan_targets "$CACHE_USE"
  if ((LIST_ONLY)); then
    if ((${#DUE[@]})); then printf '%s\n' "${DUE[@]}"; fi
    read_costs
    { describe_cost "${DUE[@]}"; print_deferred; } >&2
    return
  fi
  stamp=$(default_tier_stamp)
  # shellcheck disable=SC2034 # for history.sh
  TESTED_COMMIT=$(describe_checkout)
  plan_images
  forget_old_results
  # An earlier run may have been killed, and these tests must not find what it left.
  remove_own
  RUNTIME_CPU=300m RUNTIME_LEASE=15
  # The second tier breaks nodes, and its examples request more than one node has. Each node costs a copy of every image.
  if has_only_quick nodes && has_only_quick alone; then NODES=1; else NODES=3; fi
  declare_tests
  mapfile -t steps < <(printf '%s\n' "${DUE[@]%/*}" | sed -n 's/^./test_&/p' | sort -u)
  if ((!FOREIGN)) && any_due needs_nodes; then steps+=(remove_nodes); fi
  only_steps "${steps[@]}" again
  LOGS=$(new_logs test)
  mkdir -p "$LOGS/outcomes"
  # shellcheck disable=SC2034 # for ./upm
  ON_INTERRUPT=conclude_stopped_suites
  run_steps "$LOGS"
  conclude_stopped_suites
  all_control_planes down
  if ((RECORD)); then record_durations; fi
  if ! summarize; then
    if ((DEFAULT_TIER)); then rm -f "$stamp"; fi
    if ((!FOREIGN)) && any_due has_failed_on_nodes; then note "The tests' cluster stays for debugging, until \"./upm down\" or the next test run."; fi
    return 1
  fi
  if ((DEFAULT_TIER && WHOLE_TIER)); then touch "$stamp"; fi
  # The counts have to stay in the last line.
  remove_own 2>"$LOGS/down.log" || { cat "$LOGS/down.log" >&2; return 1; }
}

# Fills CHOSEN, and sets the options' variables, CACHE_USE, and whether the run is a WHOLE_TIER and the DEFAULT_TIER.
# shellcheck disable=SC2034 # for the other files
parse_test_options() {
  local all=0 narrowed=0 named=0 option
  LONG=0 LIST_ONLY=0 STATUS_ONLY=0 NO_CACHE=0 RECORD=0 DEFAULT_TIER=0
  declare -gA CHOSEN=()
  read_catalogue
  unset SHARD
  while (($#)); do
    option=$1
    shift
    case $option in
      --all) all=1 ;;
      --long) all=1 LONG=1 ;;
      --changed) narrowed=1; choose_changed origin/main ;;
      --changed=*) narrowed=1; choose_changed "${option#*=}" ;;
      --gate) GATE=1 BASE=origin/main ;;
      --gate=*) GATE=1 BASE=${option#*=} ;;
      --shard) SHARD=${1:-}; shift || true ;;
      --shard=*) SHARD=${option#*=} ;;
      --record) RECORD=1 ;;
      --no-cache) NO_CACHE=1 ;;
      --list) LIST_ONLY=1 ;;
      --status) STATUS_ONLY=1 all=1 ;;
      -*) die "test: unknown option $option; there are --gate[=COMMIT], --all, --long, --changed[=COMMIT], --shard I/N, --record, --no-cache, --list and --status" ;;
      *) narrowed=1 named=1; choose_named "$option" ;;
    esac
  done
  if ((STATUS_ONLY && (GATE || RECORD || LONG || LIST_ONLY || NO_CACHE))); then die "test: --status runs no tests. Add only names, --changed or --shard."; fi
  if ((GATE)) && { ((all || narrowed)) || [[ -v SHARD ]]; }; then die "test: --gate chooses its own tests. Add only --list, --record or --no-cache."; fi
  if ((RECORD && LONG)); then die "test: --record doesn't work with --long, because the durations are those of the first two tiers."; fi
  WHOLE_TIER=$((!narrowed))
  if ((WHOLE_TIER && all)); then choose_everything; fi
  if ((WHOLE_TIER && !all)); then DEFAULT_TIER=1; choose_default_tier; fi
  if [[ -v SHARD ]]; then keep_shard "$SHARD"; WHOLE_TIER=0; fi
  # Who names a suite wants to see it run.
  if ((DEFAULT_TIER || named || NO_CACHE)); then CACHE_USE=ignore-cache; else CACHE_USE=use-cache; fi
}

# Checks for all tools at once, before the plan needs some of them.
find_test_tools() {
  local target checks=(locate_git)
  for target in "${!CHOSEN[@]}"; do
    if [[ $target == lint ]] || needs_micromamba "$(images_of "$target")" || needs_hub_mysql "$target"; then checks+=(locate_micromamba); break; fi
  done
  find_tools "${checks[@]}"
}
