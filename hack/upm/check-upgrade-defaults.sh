# shellcheck shell=bash
# The part of check-upgrade for the defaults that 0.5.0 makes safe: sets of 0.4.0, with clients that use neither TLS nor a login.

# The ticket is about the set "postgresql", so the set whose spec changes is another one.
create_pooled_set() {
  load_stand_in pgbouncer && kubectl apply -f - <<YAML || return 1
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: orders}
spec: {type: postgresql, version: "$(stand_in_version postgresql-17)", units: 1, storageSize: 2Gi, proxy: {units: 1}, backup: {store: s3}}
YAML
  kubectl wait unitset/orders-proxy --for=create --timeout=5m && await_set orders-proxy &&
    "$PREVIOUS/upm" connect orders <<<"CREATE ROLE app LOGIN PASSWORD '$PASSWORD';" &&
    "$PREVIOUS/upm" connect mysql <<<"CREATE USER app IDENTIFIED BY '$PASSWORD';" && "$PREVIOUS/upm" backup orders
}

# start_client NAME SET SECRET LOGIN SESSION: a Pod that runs LOGIN every second and prints how that went, and that ends with SESSION.
# Without a CPU request, a busy node would starve it until its session expires.
start_client() {
  local script="(while sleep 1; do $4 >/dev/null && echo accepted || echo refused; done) & $5"
  jq --null-input --arg name "$1" --arg secret "$3" --arg script "$script" \
    --arg image "$(kubectl get pod "$2-0" --output 'jsonpath={.spec.containers[0].image}')" '{
      apiVersion: "v1", kind: "Pod", metadata: {name: $name, labels: {app: "client"}},
      spec: {restartPolicy: "Never", terminationGracePeriodSeconds: 0, containers: [{name: "client", image: $image, command: ["bash", "-c", $script],
        resources: {requests: {cpu: "50m"}},
        env: [("PGPASSWORD", "MYSQL_PWD", "REDISCLI_AUTH") | {name: ., valueFrom: {secretKeyRef: {name: $secret, key: "password"}}}]}]}}' |
    kubectl create -f -
}

start_legacy_clients() {
  local psql="psql -X 'user=app dbname=postgres sslmode=disable'" mysql="mysql -h mysql-readwrite -u app --ssl-mode=DISABLED --get-server-public-key"
  local redis="redis-cli -e -h redis-readwrite" zookeeper
  zookeeper="java -Xmx64m -cp '/apache-zookeeper-$(stand_in_version zookeeper-3.9)-bin/lib/*'"
  redis+=" --user $(kubectl get secret redis-admin-connection --output 'jsonpath={.data.username}' | base64 --decode)"
  zookeeper+=" org.apache.zookeeper.ZooKeeperMain -server zookeeper-readwrite:2181"
  kubectl create secret generic app --from-file=password=<(printf %s "$PASSWORD") &&
    start_client psql orders app "$psql -h orders-readwrite -c 'SELECT 1'" "$psql -h orders-readwrite -c 'SELECT pg_sleep(9999)'" &&
    start_client pooled orders app "$psql -h orders-proxy-svc -p 6432 -c 'SELECT 1'" "$psql -h orders-proxy-svc -p 6432 -c 'SELECT pg_sleep(9999)'" &&
    start_client mysql mysql app "$mysql -e 'SELECT 1'" "$mysql -e 'SELECT SLEEP(9999)'" &&
    start_client redis redis redis-admin-connection "$redis INCR logins" "$redis BLPOP nothing 0" &&
    start_client zookeeper zookeeper app "{ sleep 9; $zookeeper ls /; }" "grep --max-count=1 state:Disconnected < <(sleep infinity | $zookeeper | tee /dev/stderr)" &&
    kubectl wait pods --selector app=client --for=condition=Ready --timeout=3m
}

# was_never_refused CLIENT
was_never_refused() {
  kubectl logs "$1" --timestamps >"$WORK/client.log"
  # 0.4.0 takes the only unit of a proxy out of its Service while it replaces the agent.
  if [[ $1 == pooled ]]; then
    awk -v began="$(<"$WORK/rollback-began")" -v ended="$(<"$WORK/rollback-ended")" '$1 < began || $1 > ended' \
      <(kubectl logs "$1" --timestamps) >"$WORK/client.log"
  fi
  if grep -q ' accepted$' "$WORK/client.log" && ! grep -q ' refused$' "$WORK/client.log"; then return; fi
  grep -v ' accepted$' "$WORK/client.log" | tail -n 30
  kubectl get events --field-selector reason=Unhealthy --output custom-columns=:.lastTimestamp,:.involvedObject.name,:.message
  return 1
}

# reports_unsafe SET NAME
reports_unsafe() {
  kubectl wait "unitset/$1" --for=condition=UnsafeDefaults --timeout=2m && says "$2:" "$REPO/upm" status "$1"
}

alert_metric_exists() {
  says 'upm_unsafe_default{name="RequireTls",set="orders",set_namespace="default"}' curl --silent --noproxy '*' \
    "http://$(kubectl --namespace upm-system get service upm-runtime-metrics --output 'jsonpath={.spec.clusterIP}'):8080/metrics"
}

review_names_the_clients() {
  local review client
  review=$("$REPO/upm" adopt-defaults --all-namespaces --dry-run) || return 1
  for client in orders-0/psql orders-proxy-0/pooled mysql-0/mysql; do
    grep -E "Affected client of ${client%/*}: (app from )?$(kubectl get pod "${client#*/}" --output 'jsonpath={.status.podIP}')" <<<"$review" ||
      { echo "$review"; kubectl logs "${client#*/}" --tail=20; return 1; }
  done
}

# plain_login HOST [PORT]
plain_login() { kubectl exec psql -- psql -XAt "host=$1 port=${2:-5432} user=app dbname=postgres sslmode=disable" -c "SELECT 'logged' || ' in'"; }

copy_locks_nobody_out() { "$REPO/upm" restore copy --from orders && says "logged in" plain_login copy-readwrite; }

# lacks_only SET NAMES: whether these are the set's unsafe defaults.
lacks_only() {
  diff <(echo "$2") <(kubectl get "unitset/$1" --output 'jsonpath={.status.conditions[?(@.type=="UnsafeDefaults")].reason}{"\n"}')
}

adoption_refuses_plain_logins() {
  local output
  output=$("$REPO/upm" adopt-defaults orders --yes) || { echo "$output"; return 1; }
  says "upm restart orders" echo "$output" && says "no encryption" plain_login orders-readwrite &&
    says "SSL required" plain_login orders-proxy-svc 6432 && lacks_only orders PrivateLogs && lacks_only orders-proxy PrivateLogs
}

# restart_ends_unmasked_logs SET
restart_ends_unmasked_logs() {
  "$REPO/upm" restart "$1" && "$REPO/upm" status "$1" --wait 2m && lacks_only "$1" ""
}

before_upgrade_of_defaults() {
  required "it creates a set with a proxy" create_pooled_set
  required "clients connect without TLS" start_legacy_clients
}

after_upgrade_of_defaults() {
  local unsafe client
  for unsafe in orders/RequireTls orders/PrivateLogs mysql/RequireTls; do
    check "${unsafe%/*} reports that it lacks ${unsafe#*/}" reports_unsafe "${unsafe%/*}" "${unsafe#*/}"
  done
  check "the runtime has the alert's metric" alert_metric_exists
  check "adopt-defaults names the affected clients" review_names_the_clients
  for client in psql pooled mysql redis zookeeper; do check "the client $client was never refused" was_never_refused "$client"; done
  check "a restored copy admits the original's clients" copy_locks_nobody_out
  check "the adoption refuses logins without TLS, also at the proxy" adoption_refuses_plain_logins
  check "a restart ends the database's unmasked log" restart_ends_unmasked_logs orders
  check "a restart ends the proxy's unmasked log" restart_ends_unmasked_logs orders-proxy
}
