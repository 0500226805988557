# shellcheck shell=bash
# Reads what Maven's and Go's tests report, and keeps the outcome of each target in files below LOGS/outcomes:
#
#   .counts    lines "PASSED FAILED SKIPPED"
#   .failures  which tests failed and why
#   .kinds     a word for each failure: "unsafe" (a lost write or a second writer), "timeout" or "other"
#   .skips     lines "KIND TEST: REASON". KIND is "disabled" if the test says when it runs, and "aborted" if it found something missing.

# The tests that timed out and then passed: when, which, and how they failed.
UNSTEADY=$UPM_CACHE/unsteady

# Failures that a busy machine can cause. Any other failure, such as that of a plain assertion, is never retried.
RETRIED_FAILURES='TimeoutException|KubernetesClientException|ContainerLaunchException'

# The TCK skips its tests of the zip in a plugin's unit tests, because they run before the zip is built. The plugin's *PackageIT runs them.
EXPECTED_ABORT='upm.plugin.zip is not set'

# outcome TARGET: prints the path of its files, without their extension.
outcome() { echo "$LOGS/outcomes/${1/\//.}"; }

# count TARGET PASSED FAILED [SKIPPED]
count() { echo "$2 $3 ${4:-0}" >>"$(outcome "$1").counts"; }

# count_failure TARGET MESSAGE: for a failure that is not a test's.
count_failure() {
  count "$1" 0 1
  echo other >>"$(outcome "$1").kinds"
  echo "FAILED: $2" | tee -a "$(outcome "$1").failures"
}

# sum_counts TARGET…: prints "PASSED FAILED SKIPPED".
sum_counts() {
  local target
  for target; do cat "$(outcome "$target").counts" 2>/dev/null || true; done | awk '{ p += $1; f += $2; s += $3 } END { print p + 0, f + 0, s + 0 }'
}

total_counts() { sum_counts "$@" | awk '{ printf "%d passed, %d failed%s\n", $1, $2, $3 ? ", " $3 " skipped" : "" }'; }

has_passed() { [[ -s $(outcome "$1").counts && $(sum_counts "$1") =~ ^[0-9]+\ 0\  ]]; }

is_unsafe() { grep -qsx unsafe "$(outcome "$1").kinds"; }

only_timed_out() { [[ -s $(outcome "$1").kinds ]] && ! grep -qvx timeout "$(outcome "$1").kinds"; }

# read_reports TARGET FOLDER: reads the reports of a module's unit tests, or of one class and its nested classes.
read_reports() {
  local target=$1 report reports files
  files=$(outcome "$target")
  if [[ $target == */* ]]; then
    mapfile -t reports < <(find "$2/failsafe-reports" \( -name "TEST-*.${target#*/}.xml" -o -name "TEST-*.${target#*/}\$*.xml" \) 2>/dev/null)
  else
    mapfile -t reports < <(find "$2/surefire-reports" -name 'TEST-*.xml' 2>/dev/null)
  fi
  for report in "${reports[@]}"; do read_report "$report" "$files"; done
  if ((${#reports[@]} == 0)) || [[ $(sum_counts "$target") == "0 0 0" ]]; then count_failure "$target" "$target ran no test"; fi
  if [[ -s $files.failures ]]; then sed 's/^/> /' "$files.failures"; fi
}

# read_report REPORT OUTCOME: counts the test cases, because a report's own sums leave out those of parameterized classes. It lists the first
# few failures, for those who see no more than the output. Of a failed request's message, only the end matters.
read_report() {
  awk -v files="$2" -v retried="$RETRIED_FAILURES" -v expected="$EXPECTED_ABORT" '
    function value(name) { return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : "" }
    function plain(text) {
      gsub(/&quot;/, "\"", text); gsub(/&apos;/, "\047", text); gsub(/&lt;/, "<", text); gsub(/&gt;/, ">", text); gsub(/&#10;/, " ", text)
      sub(/Failure executing: .*\. Message: /, "", text)
      return substr(text, 1, 300)
    }
    BEGIN { class = ARGV[1]; sub(/\.xml$/, "", class); sub(/.*\./, "", class) }
    /^ *<testcase / { tests++; counted = 0; test = plain(value("name")); time = value("time") }
    /^ *<(failure|error)[ >\/]/ && tests {
      in_failure = 1; kind = "other"
      if (!counted++ && ++failed <= 5) {
        if (failed == 1) print "FAILED: " class ", see " FILENAME >>(files ".failures")
        print "FAILED:   " test " after " time " s: " plain(value("message") == "" ? value("type") : value("message")) >>(files ".failures")
      }
    }
    in_failure {
      # Only the exception and its causes count as a timeout, not a word in a message or in a stack frame.
      if (/DataSafetyError/) kind = "unsafe"
      else if (kind == "other" && (/^ *<(failure|error)/ && value("type") ~ retried || $0 ~ "^Caused by: [a-zA-Z0-9.]*(" retried ")")) kind = "timeout"
      if (/<\/(failure|error)>/ || /^ *<(failure|error)[^>]*\/>/) { print kind >>(files ".kinds"); in_failure = 0 }
    }
    /^ *<skipped[ \/>]/ {
      skipped++
      reason = value("message")
      if (reason == "" && match($0, /Exception: .*/)) reason = substr($0, RSTART + 11)
      is_expected = reason ~ expected && FILENAME ~ /surefire-reports/
      if (is_expected) reason = "the PackageIT of this plugin runs it with the zip"
      print (/TestAbortedException|Assumption/ && !is_expected ? "aborted " : "disabled ") class (test == "" ? "" : "." test) ": " plain(reason) >>(files ".skips")
    }
    END {
      if (failed > 5) print "FAILED:   and " failed - 5 " more" >>(files ".failures")
      print tests - failed - skipped, failed + 0, skipped + 0 >>(files ".counts")
    }
  ' "$1"
}

# read_go_events TARGET FILE EXIT-CODE: reads the output of "go test -json".
read_go_events() {
  awk -v files="$(outcome "$1")" -v code="$3" '
    function value(name) { return match($0, "\"" name "\":\"[^\"]*") ? substr($0, RSTART + length(name) + 4, RLENGTH - length(name) - 4) : "" }
    { test = value("Test"); action = value("Action") }
    test == "" { next }
    action == "output" && value("Output") ~ /\.go:[0-9]+: / { said[test] = value("Output"); sub(/^[^:]*:[0-9]+: /, "", said[test]); sub(/\\n$/, "", said[test]) }
    action == "pass" { passed++ }
    action == "fail" { failed++; print "FAILED: " test ": " said[test] >>(files ".failures") }
    action == "skip" { skipped++; print (said[test] ~ /^only with --/ ? "disabled " : "aborted ") test ": " said[test] >>(files ".skips") }
    END {
      if (code && !failed) { failed = 1; print "FAILED: the Go tests do not compile or pass go vet, see " FILENAME >>(files ".failures") }
      print passed + 0, failed + 0, skipped + 0 >>(files ".counts")
    }
  ' "$2"
}

# class_has_ended TARGET: whether Maven has logged the end of each start of that class and of its nested classes.
class_has_ended() {
  [[ $1 == */* && -e $LOGS/${1%/*}.maven ]] && awk -v class="\\\\.${1#*/}(\\\\$.*)?$" '
    / Running / && $0 ~ class { started++ }
    / Tests run: .* -- in / && $0 ~ class { ended++ }
    END { exit !(started && started == ended) }
  ' "$LOGS/${1%/*}.maven"
}

# conclude TARGET…: fails the skipped tests that must not be skipped, and remembers each target's result for later runs.
conclude() {
  local target passed kind test
  for target; do
    if [[ -e $(outcome "$target").skips ]]; then
      while read -r kind test; do
        if [[ $test == *: ]]; then
          count_failure "$target" "${test%:} was skipped without a reason."
        elif [[ $kind == aborted ]] && ((DEFAULT_TIER && !FOREIGN)); then
          count_failure "$target" "The default tier provides all that its tests need, but this one was skipped: $test"
        fi
      done <"$(outcome "$target").skips"
    fi
    if is_unsafe "$target"; then
      remember_result "$target" unsafe "$LOGS"
      add_to_history "$target" unsafe
    elif ! has_passed "$target"; then
      remember_result "$target" failed
      add_to_history "$target" failed
    elif grep -qs '^aborted' "$(outcome "$target").skips"; then
      remember_result "$target" failed
      add_to_history "$target" skipped
    else
      read -r passed _ < <(sum_counts "$target")
      remember_result "$target" passed "$passed"
      if ((passed)); then add_to_history "$target" passed; else add_to_history "$target" skipped; fi
    fi
  done
}
