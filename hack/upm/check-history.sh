# shellcheck shell=bash
# Sourced by ./check: tests of history.sh and publish-history, with a local repository as the origin.
# shellcheck disable=SC2016 # single quotes are for the shell that "suites" starts

# recorded_as "RESULT…" "KIND…" [COMMAND]: whether the history has these results after a class whose tests end that way.
recorded_as() {
  : >"$WORK/history"
  outcome_of "${@:2}" >/dev/null || true
  diff <(cut -d' ' -f2 "$WORK/history" | xargs) <(echo "$1")
}

# new_checkout NAME: a clone of a new origin, with the scripts that keep the history.
new_checkout() {
  git init --quiet --bare "$WORK/$1.git"
  git clone --quiet "$WORK/$1.git" "$WORK/$1" 2>/dev/null
  install -D -t "$WORK/$1/hack/upm" "$HERE"/{history.sh,publish-history}
  git -C "$WORK/$1" add --all
  git -C "$WORK/$1" -c user.name=a -c user.email=a@b.c commit --quiet --message a
}

# publishes CHECKOUT LINE…: as the workflow does, with a file for each line.
publishes() {
  local line folder
  folder=$(mktemp -d -p "$WORK")
  for line in "${@:2}"; do echo "$line" >"$(mktemp -p "$folder")"; done
  "$WORK/$1/hack/upm/publish-history" "$folder"/*
}

# status_with LINE…: prints the status of three targets with that local history, with single spaces.
status_with() {
  printf '%s\n' "$@" >"$WORK/history"
  suites "REPO=$WORK/${CHECKOUT:-unpublished}; print_history kit link spi" 2>&1 | tr -s ' '
}

names_the_commit() {
  local commit
  new_checkout edited
  commit=$(git -C "$WORK/edited" rev-parse --short=12 HEAD)
  [[ $(suites "REPO=$WORK/edited; describe_checkout") == "$commit" ]] || return 1
  touch "$WORK/edited/new-file"
  [[ $(suites "REPO=$WORK/edited; describe_checkout") == "$commit+" ]]
}

simultaneous_results_are_kept() {
  : >"$WORK/history"
  suites 'for number in {1..20}; do add_to_history "kit/Some${number}IT" passed & done; wait'
  [[ $(wc -l <"$WORK/history") == 20 ]]
}

shortened_pass_is_left_out() {
  : >"$WORK/history"
  suites 'DEFAULT_TIER=1; add_to_history kafka passed; add_to_history redis failed; add_to_history kit passed'
  [[ $(cut -d' ' -f1,2 "$WORK/history" | xargs) == "kit passed redis failed" ]]
}

oldest_come_first() {
  diff <(status_with "kit passed 2027-01-03T10:00:00Z aaa" "link passed 2027-01-02T10:00:00Z bbb" | grep -oE '^(kit|link|spi)' | xargs) <(echo spi link kit)
}

# A second night runs in a new clone, and one of its shards has no results.
keeps_earlier_nights() {
  new_checkout nightly
  publishes nightly "kit passed 2027-01-01T02:00:00Z aaa" "link passed 2027-01-01T02:00:00Z aaa" "spi passed 2027-01-01T02:00:00Z aaa" || return 1
  git -C "$WORK/nightly" update-ref -d refs/remotes/origin/test-results
  publishes nightly "kit passed 2027-01-02T02:00:00Z bbb" "link failed 2027-01-02T02:00:00Z bbb" '<b>spi</b> passed now' || return 1
  diff <(git -C "$WORK/nightly.git" show test-results:history) <(printf '%s\n' "kit passed 2027-01-02T02:00:00Z bbb" \
    "link failed 2027-01-02T02:00:00Z bbb" "link passed 2027-01-01T02:00:00Z aaa" "spi passed 2027-01-01T02:00:00Z aaa")
}

publishes_once() {
  publishes nightly "kit passed 2027-01-02T02:00:00Z bbb" && [[ $(git -C "$WORK/nightly.git" rev-list --count test-results) == 2 ]]
}

fails_without_origin() {
  new_checkout orphaned
  rm -rf "$WORK/orphaned.git"
  ! publishes orphaned "kit passed 2027-01-02T02:00:00Z bbb"
}

# status_of OPTION…: prints the targets that "./upm test --status" lists with them.
status_of() { suites "run_test --status $*" 2>/dev/null | sed '1d; $d; s/ .*//' | sort; }

status_has_every_target() { diff <(status_of) <(suites 'read_catalogue; printf "%s\n" "${TARGETS[@]}"' | sort); }

workflow_has_every_shard() {
  local count
  count=$(grep -m1 -oP -- '--shard 1/\K\d+' "$TREE/docs/internals/testing.md")
  grep -F "shard: [$(seq --separator=', ' "$count")]" "$TREE/.github/workflows/nightly.yml"
}

new_checkout unpublished
PASS="kit passed 2027-01-02T10:30:00Z aaa"

check "the history has a pass" recorded_as passed "passes disabled"
check "… a failure" recorded_as failed asserts
check "… a lost write" recorded_as unsafe loses-a-write
check "… and both runs of a retried class" recorded_as "failed passed" times-out
check "a class whose tests are all skipped hasn't passed" recorded_as skipped disabled
check "… nor has one that lacked a server" recorded_as skipped "passes aborted"
check "… nor a suite that the default tier has shortened" shortened_pass_is_left_out
check "suites that end at the same time keep all results" simultaneous_results_are_kept
check "a result names its commit, and marks uncommitted changes" names_the_commit
check "the status shows the last pass" says $'\nkit 2027-01-02 10:30 aaa local\n' status_with "$PASS" "kit passed 2027-01-01T10:30:00Z bbb"
check "… and a target that has never passed" says $'\nspi never\n' status_with "$PASS"
check "… and a later failure" says "aaa local FAILED 2027-01-03 09:00 on bbb (local)" status_with "$PASS" "kit failed 2027-01-03T09:00:00Z bbb"
check "… but not an earlier one" not_says FAILED status_with "$PASS" "kit failed 2027-01-01T09:00:00Z bbb"
check "… and a lost write, although the same commit has passed since" says "LOST A WRITE" status_with "$PASS" "kit unsafe 2027-01-01T09:00:00Z aaa"
check "… until another commit passes" not_says "LOST A WRITE" status_with "$PASS" "kit unsafe 2027-01-01T09:00:00Z bbb"
check "… and counts only targets that exist" says "3 targets: 1 have passed, 2 never have, and 1 are failing." \
  status_with "$PASS" "link failed 2027-01-03T09:00:00Z bbb" "deleted passed 2027-01-03T09:00:00Z bbb"
check "… with the oldest first" oldest_come_first
check "… and says how to get the workflow's results" says "git fetch origin test-results" status_with
check "the workflow's history keeps the results of earlier nights, and drops other lines" keeps_earlier_nights
check "… and gets no commit without a new result" publishes_once
check "an origin that doesn't answer fails the publication" fails_without_origin
CHECKOUT=nightly check "the status shows the workflow's pass" says "kit 2027-01-02 02:00 bbb workflow" status_with
CHECKOUT=nightly check "… or a later local one" says "kit 2027-01-02 10:30 aaa local" status_with "$PASS"
check "the status lists every target" status_has_every_target
check "… or those that are named" test "$(status_of TlsIT spi | xargs)" = "redis/TlsIT spi"
check "the status refuses options that run tests" says "--status runs no tests" suites "run_test --status --gate"
check "the workflow runs every shard" workflow_has_every_shard
