# shellcheck shell=bash
# The end of the output of "./upm test": what was skipped, where the time went, what failed, and the counts in the last line.

# The commit, counts and seconds of the last run of a whole tier.
LAST_TEST=$UPM_CACHE/last-test

# Fails if a test or a step has failed.
summarize() {
  local target passed failed skipped not_run=()
  read -r passed failed skipped < <(sum_counts "${DUE[@]}")
  echo
  print_skipped
  print_times
  print_unsteady
  print_deferred
  for target in "${DUE[@]}"; do
    if [[ -e $(outcome "$target").counts ]]; then print_failures "$target"; else not_run+=("$target"); fi
  done
  for target in "${UNSAFE[@]}"; do print_earlier_unsafe "$target"; done
  if ((${#not_run[@]})); then echo "not run: ${not_run[*]}"; fi
  failed=$((failed + ${#not_run[@]} + ${#UNSAFE[@]}))
  if [[ -n $STEP_FAILED ]]; then failed=$((failed + 1)); fi
  if ((EARLIER)); then echo "$EARLIER tests passed earlier with the same inputs. To run them again, add --no-cache."; fi
  echo "The run took $(duration "$SECONDS"). Logs and reports: $LOGS"
  if ((WHOLE_TIER)); then
    echo "$(git -C "$REPO" rev-parse --short HEAD 2>/dev/null) $passed passed, $failed failed, $EARLIER earlier, $SECONDS s" >"$LAST_TEST"
  fi
  echo "$passed passed, $failed failed$( ((skipped == 0)) || echo ", $skipped skipped")"
  ((failed == 0))
}

# One line for each reason, with the tests that were skipped for it.
print_skipped() {
  find "$LOGS/outcomes" -name '*.skips' -exec cat {} + | cut -d' ' -f2- | sort | awk '
    { at = index($0 " ", ": "); reason = substr($0, at + 2); tests[reason] = tests[reason] (tests[reason] ? ", " : "") substr($0, 1, at - 1) }
    END { for (reason in tests) print "skipped (" reason "): " tests[reason] }' | sort
}

print_failures() {
  cat "$(outcome "$1").failures" 2>/dev/null || true
  if is_unsafe "$1"; then echo "FAILED:   A write was lost or two servers accepted writes, so ${1#*/} was not retried."; fi
}

print_earlier_unsafe() {
  local file=$RESULTS/${FINGERPRINT[$1]}.unsafe
  echo "FAILED: $1 lost a write or saw two writers in an earlier run with the same inputs, and no later run can make up for that."
  echo "FAILED:   Its report is in $(<"$file"). Fix the cause. If the test was wrong about it, run: rm $file"
}

print_times() {
  local name
  echo "steps, with their CPU seconds: $(
    for name in "${STEPS[@]}"; do echo "${STEP_TOOK[$name]:-0} $name $(processor_seconds "$name")"; done |
      sort -rn | awk '$1 >= 10 { printf "%s%s %d s (%d)", n++ ? ", " : "", $2, $1, $3 }'
  )"
  echo "slowest classes: $(
    find "$LOGS" -path '*/reports/*/TEST-*.xml' -print0 |
      xargs -0r sed -n 's/^<testsuite .* name="[^"]*\.\([^".]*\)" time="\([0-9.]*\)".*/\2 \1/p' |
      sort -rn | awk 'NR <= 10 { printf "%s%s %d s", n++ ? ", " : "", $2, $1 }'
  )"
}

# Lists the classes that passed only when retried, with how often that has happened on this machine.
print_unsteady() {
  local line class
  [[ -e $LOGS/unsteady ]] || return 0
  while read -r line; do
    class=${line#* }
    class=${class%%:*}
    echo "flaky, occurrence $(grep -c " $class: " "$UNSTEADY") on this machine: $line"
  done <"$LOGS/unsteady"
}
