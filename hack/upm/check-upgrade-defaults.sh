# shellcheck shell=bash
# The part of check-upgrade for the defaults that 0.5.0 makes safe: sets of 0.4.0, with clients that use neither TLS nor a login.

LEGACY=(--namespace legacy)
declare -A LEGACY_SETS=([orders]="postgresql postgresql-17" [shop]="mysql mysql-8.4" [cache]="redis redis-8" [locks]="zookeeper zookeeper-3.9"
  [events]="kafka kafka-4")

legacy() { kubectl "${LEGACY[@]}" "$@"; }

create_legacy_sets() {
  local name type image more
  kubectl create namespace legacy && create_store "${LEGACY[@]}" && node load-image "$("$REPO/images/build" pgbouncer | tail -n 1)" || return 1
  for name in "${!LEGACY_SETS[@]}"; do
    read -r type image <<<"${LEGACY_SETS[$name]}"
    more=
    if [[ $name == orders ]]; then more='proxy: {units: 1}, backup: {store: s3}'; fi
    node load-image "$("$REPO/images/build" "$image" | tail -n 1)" && legacy apply -f - <<YAML || return 1
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: $name}
spec: {type: $type, version: "$(stand_in_version "$image")", units: 1, storageSize: 2Gi, $more}
YAML
  done
  legacy wait unitset/orders-proxy --for=create --timeout=5m && legacy wait unitsets --all --for=condition=Ready --timeout=10m &&
    "$PREVIOUS/upm" connect orders "${LEGACY[@]}" <<<"CREATE ROLE app LOGIN PASSWORD '$PASSWORD';" &&
    "$PREVIOUS/upm" connect shop "${LEGACY[@]}" <<<"CREATE USER app IDENTIFIED BY '$PASSWORD';" &&
    "$PREVIOUS/upm" backup orders "${LEGACY[@]}"
}

# start_client NAME SET SECRET LOGIN SESSION: a Pod that runs LOGIN every second and prints how that went, and that ends with SESSION.
start_client() {
  local script="(while sleep 1; do $4 >/dev/null && echo accepted || echo refused; done) & $5"
  jq --null-input --arg name "$1" --arg secret "$3" --arg script "$script" \
    --arg image "$(legacy get pod "$2-0" --output 'jsonpath={.spec.containers[0].image}')" '{
      apiVersion: "v1", kind: "Pod", metadata: {name: $name, labels: {app: "client"}},
      spec: {restartPolicy: "Never", terminationGracePeriodSeconds: 0, containers: [{name: "client", image: $image, command: ["bash", "-c", $script],
        env: [("PGPASSWORD", "MYSQL_PWD", "REDISCLI_AUTH") | {name: ., valueFrom: {secretKeyRef: {name: $secret, key: "password"}}}]}]}}' |
    legacy create -f -
}

start_legacy_clients() {
  local psql="psql -X 'user=app dbname=postgres sslmode=disable'" mysql="mysql -h shop-readwrite -u app --ssl-mode=DISABLED --get-server-public-key"
  local redis="redis-cli -e -h cache-readwrite" zookeeper
  zookeeper="java -Xmx64m -cp '/apache-zookeeper-$(stand_in_version zookeeper-3.9)-bin/lib/*'"
  redis+=" --user $(legacy get secret cache-admin-connection --output 'jsonpath={.data.username}' | base64 --decode)"
  zookeeper+=" org.apache.zookeeper.ZooKeeperMain -server locks-readwrite:2181"
  legacy create secret generic app --from-file=password=<(printf %s "$PASSWORD") &&
    start_client psql orders app "$psql -h orders-readwrite -c 'SELECT 1'" "$psql -h orders-readwrite -c 'SELECT pg_sleep(9999)'" &&
    start_client pooled orders app "$psql -h orders-proxy-svc -p 6432 -c 'SELECT 1'" "$psql -h orders-proxy-svc -p 6432 -c 'SELECT pg_sleep(9999)'" &&
    start_client mysql shop app "$mysql -e 'SELECT 1'" "$mysql -e 'SELECT SLEEP(9999)'" &&
    start_client redis cache cache-admin-connection "$redis INCR logins" "$redis BLPOP nothing 0" &&
    start_client zookeeper locks app "{ sleep 9; $zookeeper ls /; }" "grep --max-count=1 state:Disconnected < <(sleep infinity | $zookeeper | tee /dev/stderr)" &&
    legacy wait pods --selector app=client --for=condition=Ready --timeout=3m
}

# A client's Pod ends with its session, so this also shows a server's restart.
legacy_pods() {
  legacy get pods --no-headers --output custom-columns=:.metadata.name,:.metadata.uid,:.status.phase,:.status.containerStatuses[0].restartCount
}

# was_never_refused CLIENT
was_never_refused() {
  legacy logs "$1" --timestamps >"$WORK/client.log"
  if grep -q ' accepted$' "$WORK/client.log" && ! grep -q ' refused$' "$WORK/client.log"; then return; fi
  grep -v ' accepted$' "$WORK/client.log" | tail -n 30
  legacy get events --sort-by=.lastTimestamp --field-selector type=Warning --output custom-columns=:.lastTimestamp,:.involvedObject.name,:.message
  return 1
}

# reports_unsafe SET NAME
reports_unsafe() {
  legacy wait "unitset/$1" --for=condition=UnsafeDefaults --timeout=2m && says "$2:" "$REPO/upm" status "$1" "${LEGACY[@]}"
}

alert_metric_exists() {
  says 'upm_unsafe_default{name="RequireTls",set="orders",set_namespace="legacy"}' curl --silent --noproxy '*' \
    "http://$(kubectl --namespace upm-system get service upm-runtime-metrics --output 'jsonpath={.spec.clusterIP}'):8080/metrics"
}

review_names_the_clients() {
  local review client
  review=$("$REPO/upm" adopt-defaults --all-namespaces --dry-run) || return 1
  for client in orders-0/psql orders-proxy-0/pooled shop-0/mysql locks-0/zookeeper; do
    grep -E "Affected client of ${client%/*}: (app from )?$(legacy get pod "${client#*/}" --output 'jsonpath={.status.podIP}')" <<<"$review" ||
      { echo "$review"; legacy logs "${client#*/}" --tail=20; return 1; }
  done
}

# plain_login HOST [PORT]
plain_login() { legacy exec psql -- psql -XAt "host=$1 port=${2:-5432} user=app dbname=postgres sslmode=disable" -c "SELECT 'logged' || ' in'"; }

copy_locks_nobody_out() { "$REPO/upm" restore copy --from orders "${LEGACY[@]}" && says "logged in" plain_login copy-readwrite; }

# lacks_only SET NAMES: whether these are the set's unsafe defaults.
lacks_only() {
  diff <(echo "$2") <(legacy get "unitset/$1" --output 'jsonpath={.status.conditions[?(@.type=="UnsafeDefaults")].reason}{"\n"}')
}

adoption_refuses_plain_logins() {
  local output
  output=$("$REPO/upm" adopt-defaults orders "${LEGACY[@]}" --yes) || { echo "$output"; return 1; }
  says "upm restart orders -n legacy" echo "$output" && says "no encryption" plain_login orders-readwrite &&
    says "SSL required" plain_login orders-proxy-svc 6432 && lacks_only orders PrivateLogs && lacks_only orders-proxy PrivateLogs
}

# restart_ends_unmasked_logs SET
restart_ends_unmasked_logs() {
  "$REPO/upm" restart "$1" "${LEGACY[@]}" && "$REPO/upm" status "$1" "${LEGACY[@]}" --wait 2m && lacks_only "$1" ""
}

before_upgrade_of_defaults() {
  required "it creates a set of each kind with the old defaults" create_legacy_sets
  required "clients connect without TLS" start_legacy_clients
  legacy_pods >"$WORK/legacy-pods"
}

after_upgrade_of_defaults() {
  local unsafe client
  for unsafe in orders/RequireTls orders/PrivateLogs orders-proxy/SessionPooling shop/RequireTls locks/RequireLogin; do
    check "${unsafe%/*} reports that it lacks ${unsafe#*/}" reports_unsafe "${unsafe%/*}" "${unsafe#*/}"
  done
  check "the runtime has the alert's metric" alert_metric_exists
  check "adopt-defaults names the affected clients" review_names_the_clients
  check "no Pod with the old defaults was replaced, and no session has ended" diff "$WORK/legacy-pods" <(legacy_pods)
  for client in psql pooled mysql redis zookeeper; do check "the client $client was never refused" was_never_refused "$client"; done
  check "a restored copy admits the original's clients" copy_locks_nobody_out
  check "the adoption refuses logins without TLS, also at the proxy" adoption_refuses_plain_logins
  check "a restart ends the database's unmasked log" restart_ends_unmasked_logs orders
  check "a restart ends the proxy's unmasked log" restart_ends_unmasked_logs orders-proxy
  kubectl delete namespace legacy --wait=false >/dev/null
}
