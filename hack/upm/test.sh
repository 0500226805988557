# shellcheck shell=bash
# "./upm test": which suites run, on what, and what came of it. A suite that finds failures doesn't keep the next from running.

# What has passed on this machine: suite, fingerprints of its sources and of the tools, how many tests.
PASSED=$UPM_CACHE/passed
LAST_TEST=$UPM_CACHE/last-test

run_test() {
  local logs name
  ALL=0 LONG=0 CHOSEN=()
  while (($#)); do
    case $1 in
      --all) ALL=1 ;;
      --long) ALL=1 LONG=1 ;;
      --changed) choose_changed origin/main ;;
      --changed=*) choose_changed "${1#*=}" ;;
      -*) die "test: unknown option $1; there are --all, --long, --changed and --changed=COMMIT" ;;
      *)
        # Not in one: a refusal ends the script only here.
        name=$(suite_named "$1")
        CHOSEN+=("$name")
        ;;
    esac
    shift
  done
  find_tools
  plan_suites
  # What other tests left, which may have been killed, must not be what these find.
  remove_own
  # Three, so that the documented examples' requests fit.
  NODES=3 RUNTIME_CPU=300m RUNTIME_LEASE=15
  declare_tests
  only_steps "${DUE[@]/#/test_}" again
  logs=$(new_logs test)
  touch "$logs/.began"
  run_steps "$logs"
  all_control_planes down
  if ! summarize; then
    ((FOREIGN)) || note "the tests' cluster stays to be looked into, until \"./upm down\" or the next test"
    return 1
  fi
  remove_own
}

# suite_named WORD: a suite, or the folder of one.
suite_named() {
  local name word=${1%/}
  for name in "${SUITES[@]}"; do
    if [[ $word == "$name" || $word == "${JAVA_FOLDER[$name]:-}" ]]; then echo "$name"; return; fi
  done
  die "test: there is no suite \"$1\"; there are: ${SUITES[*]}"
}

# choose_changed COMMIT: the suites that a change since that commit, or since we left it, can make fail.
choose_changed() {
  local base changed name input
  base=$(git -C "$REPO" merge-base HEAD "$1" 2>/dev/null) || die "test: there is no commit $1 to compare with: --changed=COMMIT"
  changed=$({ git -C "$REPO" diff --name-only "$base"; git -C "$REPO" ls-files --others --exclude-standard; } | sed 's|^|./|')
  for name in "${SUITES[@]}"; do
    while read -r input; do
      if [[ $input == . && -n $changed ]] || grep -qE "^\./${input//./\\.}(/|$)" <<<"$changed"; then
        CHOSEN+=("$name")
        break
      fi
    done < <(inputs "$name")
  done
  ((${#CHOSEN[@]})) || { note "nothing has changed since $1"; exit 0; }
}

# Into DUE: what is chosen, without what has passed on this machine with the same inputs. Whoever names a suite wants to see it
# run, and the demo is what everybody sees first.
plan_suites() {
  local name tools count
  DUE=() EARLIER=0
  declare -gA SOURCES
  tools=$(tools_fingerprint)
  for name in "${SUITES[@]}"; do
    if ((${#CHOSEN[@]})) && [[ " ${CHOSEN[*]} " != *" $name "* ]]; then continue; fi
    SOURCES[$name]=$(sources_of "$name")
    count=
    if ((!ALL && ${#CHOSEN[@]} == 0)) && [[ $name != demo && -e $PASSED ]]; then
      count=$(awk -v key="$name ${SOURCES[$name]} $tools" 'index($0, key " ") == 1 { n = $4 } END { print n }' "$PASSED")
    fi
    if [[ -n $count ]]; then EARLIER=$((EARLIER + count)); else DUE+=("$name"); fi
  done
}

# remember SUITE TOOLS PASSED
remember() {
  echo "$1 ${SOURCES[$1]} $2 $3" >>"$PASSED"
  tail -n 500 "$PASSED" >"$PASSED.tmp"
  mv "$PASSED.tmp" "$PASSED"
}

# The steps' own logs have what failed and why; here it is once more, with where the time went, and the one line that counts.
summarize() {
  local name passed=0 failed=0 p f tools
  # Not those of the beginning: the run may have made images.
  tools=$(tools_fingerprint)
  echo
  if [[ -n $STEP_FAILED ]]; then failed=1; fi
  for name in "${DUE[@]}"; do
    if [[ -e $LOGS/$name.counts ]]; then
      read -r p f < <(awk '{ p += $1; f += $2 } END { print p + 0, f + 0 }' "$LOGS/$name.counts")
      passed=$((passed + p)) failed=$((failed + f))
      if ((f == 0)); then remember "$name" "$tools" "$p"; fi
      grep -h '^FAILED' "$LOGS/test_$name.log" || true
      find "$LOGS/failures/$name" -type f -exec cat {} + 2>/dev/null || true
    else
      echo "not run: $name"
      failed=$((failed + 1))
    fi
  done
  say_unsteady
  where_time_went
  if ((EARLIER)); then echo "$EARLIER passed earlier with the same inputs; \"./upm test --all\" runs them again"; fi
  echo "all of it took $(duration "$SECONDS"); logs: $LOGS"
  if ((${#CHOSEN[@]} == 0)); then
    echo "$(git -C "$REPO" rev-parse --short HEAD 2>/dev/null) $passed passed, $failed failed, $EARLIER earlier, $SECONDS s" >"$LAST_TEST"
  fi
  echo "$passed passed, $failed failed"
  ((failed == 0))
}
