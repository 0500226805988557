# shellcheck shell=bash
# When each target last passed, and on which commit. A history has lines "TARGET RESULT TIME COMMIT", with the time in UTC. RESULT is "passed",
# "failed", "unsafe" (a lost write or a second writer) or "skipped". COMMIT ends with "+" if the checkout had uncommitted changes.

HISTORY=$UPM_CACHE/history
# The scheduled workflow keeps its history in this branch, as the file "history".
HISTORY_BRANCH=test-results

describe_checkout() {
  local commit
  commit=$(git -C "$REPO" rev-parse --verify --quiet HEAD 2>/dev/null) || { echo unknown; return; }
  # Without that option, root would rewrite the user's index.
  echo "${commit:0:12}$([[ -z $(git -C "$REPO" --no-optional-locks status --porcelain) ]] || echo +)"
}

# add_to_history TARGET RESULT: suites and runs end at the same time, so they take turns.
add_to_history() {
  if [[ $2 == passed || $2 == skipped ]] && is_shortened "$1"; then return; fi
  (
    flock 9
    { cat "$HISTORY" 2>/dev/null || true; echo "$1 $2 $(date -u +%FT%TZ) ${TESTED_COMMIT:-unknown}"; } | latest_results >"$HISTORY.new"
    mv "$HISTORY.new" "$HISTORY"
  ) 9>"$HISTORY.lock"
}

# Reads histories, and prints the latest line of each target and result. So a failure doesn't hide the last pass, nor a pass a lost write.
latest_results() {
  { grep -E '^[A-Za-z0-9/-]+ (passed|failed|unsafe|skipped) [0-9-]{10}T[0-9:]{8}Z ([0-9a-f]+\+?|unknown)( [a-z]+)?$' || true; } |
    LC_ALL=C sort --key=1,2 --key=3,3r | awk '!seen[$1, $2]++'
}

# Prints the latest results of both histories, each followed by "local" or "workflow".
read_histories() {
  {
    sed 's/$/ local/' "$HISTORY" 2>/dev/null || true
    git -C "$REPO" show "refs/remotes/origin/$HISTORY_BRANCH:history" 2>/dev/null | sed 's/$/ workflow/' || true
  } | latest_results
}

# print_history TARGET…: those that have never passed come first, then the oldest passes.
print_history() {
  (($#)) || { note "No test depends on a file that has changed, or none is in this shard."; return; }
  if ! git -C "$REPO" rev-parse --verify --quiet "refs/remotes/origin/$HISTORY_BRANCH" &>/dev/null; then
    note "This checkout has no results of the scheduled workflow. If it has run, get them with: git fetch origin $HISTORY_BRANCH:refs/remotes/origin/$HISTORY_BRANCH"
  fi
  awk '
    function minute(time) { return substr(time, 1, 10) " " substr(time, 12, 5) }
    function is_later(target, result) { return time[target, result] > time[target, "passed"] }
    function describe(target, result, words) { return words " " minute(time[target, result]) " on " commit[target, result] " (" source[target, result] ")" }
    function since_pass(target) {
      # A race that passes the next time is still there.
      if (is_later(target, "unsafe") || time[target, "unsafe"] && commit[target, "unsafe"] == commit[target, "passed"]) {
        failing++
        return describe(target, "unsafe", "LOST A WRITE")
      }
      if (is_later(target, "failed")) { failing++; return describe(target, "failed", "FAILED") }
      return is_later(target, "skipped") ? describe(target, "skipped", "skipped") : ""
    }
    BEGIN { row = "%-44s %-17s %-14s %-9s %s"; sorted = "LC_ALL=C sort | cut -f2 | sed \"s/ *$//\"" }
    FILENAME == "-" { time[$1, $2] = $3; commit[$1, $2] = $4; source[$1, $2] = $5; next }
    FNR == 1 { printf row "\n", "TARGET", "LAST PASS (UTC)", "COMMIT", "WHERE", "SINCE THEN"; fflush() }
    {
      passed = time[$1, "passed"]
      if (passed) have_passed++
      printf "%s\t" row "\n", passed, $1, passed ? minute(passed) : "never", commit[$1, "passed"], source[$1, "passed"], since_pass($1) | sorted
    }
    END { close(sorted); printf "%d targets: %d have passed, %d never have, and %d are failing.\n", FNR, have_passed, FNR - have_passed, failing }
  ' - <(printf '%s\n' "$@") < <(read_histories)
}
