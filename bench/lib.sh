# shellcheck shell=bash
# Sourced by the benchmarks: the cluster that ./upm uses, and what they have in common.

REPO=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
note() { printf '%s\n' "$*" >&2; }
die() { note "error: $*"; exit 1; }
# shellcheck disable=SC2034 # for config.sh
HERE=$REPO/hack/cluster
# shellcheck source=/dev/null
for file in hack/cluster/{versions.env,lib/config.sh} hack/upm/cluster.sh; do . "$REPO/$file"; done
choose_cluster

# milliseconds: since some fixed time.
milliseconds() { local now=$EPOCHREALTIME; echo "${now%.*}$(cut -c1-3 <<<"${now#*.}")"; }

# quantiles NAME UNIT: of the numbers on standard input, one a line.
quantiles() {
  sort -n | awk -v name="$1" -v unit="$2" '
    { v[NR] = $1 }
    END { printf "%s: median %s %s, least %s, most %s, of %d\n", name, v[int((NR + 1) / 2)], unit, v[1], v[NR], NR }'
}

# Without names: what matters for the figures.
machine() {
  echo "$(nproc) CPUs, $(awk '/MemTotal/ { printf "%.0f GiB", $2 / 1048576 }' /proc/meminfo), Linux $(uname -r | cut -d. -f1,2)"
}

# acceptance_test CLASS RESULTS OPTION…: builds and runs one of acceptance's tests on nodes, and prints what it has written to RESULTS,
# also when it fails.
acceptance_test() {
  local class=$1
  RESULTS=$2
  shift 2
  # shellcheck source=/dev/null
  . "$REPO/hack/upm/tools.sh"
  find_tools
  cd "$REPO" || exit
  mkdir -p target
  rm -f "$RESULTS"
  # Maven would fail for what an earlier run of other tests has left there.
  find . -path '*/target/failsafe-reports/failsafe-summary*.xml' -delete
  trap 'machine; cat "$RESULTS" 2>/dev/null || echo "no round was done"' EXIT
  UPM_KUBECONFIG=$KUBECONFIG mvn --batch-mode --no-transfer-progress --projects acceptance --also-make verify \
    -Dupm.acceptance=true -Dupm.long=true "-Dit.test=**/acceptance/node/*/$class" "$@" \
    -Dtest=NONE -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false >&2
  [[ -s $RESULTS ]] || die "$class was skipped. Its report in acceptance/target/failsafe-reports says why."
}

# use_s3_server: builds the object store that a test on nodes starts.
use_s3_server() {
  "$REPO/hack/cluster/cluster" build s3
  export UPM_S3_SERVER=$S3_DIR/versitygw
}

# fetch_driver ENGINE FOLDER: copies its JDBC driver there.
fetch_driver() {
  local -A drivers=([postgresql]=org.postgresql:postgresql:42.7.13 [mysql]=com.mysql:mysql-connector-j:9.5.0)
  MAVEN_OPTS="${MAVEN_OPTS:-} --sun-misc-unsafe-memory-access=allow" mvn --batch-mode --quiet --non-recursive org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy \
    "-Dartifact=${drivers[$1]}" "-DoutputDirectory=$2" >&2
}

cpu_ticks() { awk '{ print $14 + $15 }' "/proc/$1/stat"; }

# java_in_pod NAMESPACE POD: prints the process id of the Pod's agent or runtime.
java_in_pod() { process_in_pod "$1" "$2" java; }

# process_in_pod NAMESPACE POD PROGRAM: prints the id of the Pod's oldest process with that name.
process_in_pod() {
  local uid pid
  uid=$(kube -n "$1" get pod "$2" -o 'jsonpath={.metadata.uid}') || exit
  for pid in $(ps -C "$3" -o pid= --sort=start_time); do
    if grep -qsF "/pods/$uid/" "/proc/$pid/mountinfo"; then echo "$pid" && return; fi
  done
  die "Pod $2 has no process $3 on this machine."
}

# apply_default_set NAMESPACE ENGINE [FIELDS]: three units with UPM's defaults, named after their engine.
apply_default_set() {
  kube -n "$1" apply -f - >&2 <<YAML
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: $2}
spec: {type: $2, units: 3, storageSize: 10Gi, ${3:-}}
YAML
}
