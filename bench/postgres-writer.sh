# shellcheck shell=bash
# Sourced by the comparisons with CloudNativePG, which set NAMESPACE and WORK: a client that writes to the database app.

# shellcheck disable=SC2034 # for those scripts
CREATE_WRITES='CREATE TABLE writes (id bigserial PRIMARY KEY)'
CLIENT_OPTIONS=(-XX:TieredStopAtLevel=1)

here() { kube -n "$NAMESPACE" "$@"; }
address_of() { here get service "$1" -o 'jsonpath={.spec.clusterIP}'; }

# Creates the BackupStore s3.
create_store() {
  local endpoint
  endpoint=$(node s3 | tail -n 1)
  here create secret generic s3-keys "--from-file=$UPM_STATE/s3/keys" >&2
  here apply -f - >&2 <<YAML
apiVersion: upm.syntropycloud.io/v1alpha1
kind: BackupStore
metadata: {name: s3}
spec: {bucket: backups, prefix: $NAMESPACE-$EPOCHSECONDS, endpoint: "$endpoint", encryption: none, secretRef: {name: s3-keys}}
YAML
}

# log_in SECRET SERVICE: lets psql and the client log in as app.
log_in() {
  export PGHOST PGUSER=app PGDATABASE=app PGPASSFILE=$WORK/pgpass PGCONNECT_TIMEOUT=2
  PGHOST=$(address_of "$2")
  here get secret "$1" -o 'jsonpath={.data.password}' | base64 -d >"$WORK/password"
  (umask 077 && echo "*:*:*:*:$(<"$WORK/password")" >"$PGPASSFILE")
}

# start_client NAME=HOST:PORT…
start_client() {
  coproc CLIENT { exec java "${CLIENT_OPTIONS[@]}" -cp "$WORK/*" "$REPO/bench/PostgresWriter.java" "$WORK/password" "$@"; }
  report warm-up >&2
}

# report LABEL: prints what the client has noticed since the last report.
report() {
  local line
  echo >&"${CLIENT[1]}"
  read -r line <&"${CLIENT[0]}" || die "The client has failed."
  echo "$1: $line"
}

stop_client() {
  local pid=$CLIENT_PID
  kill "$pid"
  wait "$pid" || true
}
