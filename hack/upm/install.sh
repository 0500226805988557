# shellcheck shell=bash
# UPM in the cluster.

load_images() {
  local name
  for name; do load_archive "$(archive_of "$name")"; done
}

# Databases that an earlier run started must keep their image, or their Pods would be replaced. So an image that this run didn't build
# still gets its override, from the archive that was used last.
find_earlier_images() {
  local name archive
  for name in "${NODE_IMAGE[@]}" mysql-9.7; do
    if [[ -s $LOGS/$name.archive ]]; then continue; fi
    archive=$(find "$UPM_CACHE/images" -name "$name-????????????????.tar" -printf '%T@ %p\n' | sort -n | tail -n 1 | cut -d' ' -f2-)
    if [[ -n $archive ]]; then echo "$archive" >"$LOGS/$name.archive"; fi
  done
}

do_install() {
  # Helm installs CRDs only once; applied this way they are upgraded, too.
  kube apply --server-side --force-conflicts --field-manager=upm-up -f "$REPO/crds"
  make_system_namespace
  forget_interrupted_release
  find_earlier_images
  write_values >"$LOGS/values.yaml"
  echo "> helm upgrade"
  helm upgrade --install "$RELEASE" "$REPO/charts/upm" --namespace "$SYSTEM" --skip-crds --values "$LOGS/values.yaml"
  echo "> waiting for the runtime"
  if ! runtime_ready; then
    why_not_ready upm-runtime
    return 1
  fi
}

# Gives up early on a runtime that keeps ending.
runtime_ready() {
  local deadline=$((SECONDS + 180)) before
  before=$(restarts)
  until kube --namespace "$SYSTEM" rollout status deployment/upm-runtime --timeout=5s; do
    if (($(restarts) >= before + 3 || SECONDS >= deadline)); then return 1; fi
  done
}

# Of the Pods of the newest image; those that are being replaced may be broken.
restarts() {
  kube --namespace "$SYSTEM" get pods --selector app.kubernetes.io/name=upm-runtime --output \
    jsonpath='{range .items[*]}{.metadata.annotations.upm\.syntropycloud\.io/image-archive}{" "}{.status.containerStatuses[0].restartCount}{"\n"}{end}' |
    awk -v archive="$(basename "$(archive_of runtime)" .tar)" '$1 == archive { n += $2 } END { print n + 0 }'
}

# Marked, so that "down" knows whether the namespace is ours.
make_system_namespace() {
  if kube get namespace "$SYSTEM" >/dev/null 2>&1; then return; fi
  kube create -f - <<YAML
apiVersion: v1
kind: Namespace
metadata:
  name: $SYSTEM
  labels:
    app.kubernetes.io/managed-by: upm-up
    pod-security.kubernetes.io/enforce: restricted
YAML
}

# A Helm that was killed leaves a record that makes the next one refuse; the lock says that no other is at work.
forget_interrupted_release() {
  local status
  for status in pending-install pending-upgrade pending-rollback uninstalling; do
    kube --namespace "$SYSTEM" delete secret --selector "owner=helm,name=$RELEASE,status=$status" --ignore-not-found
  done
}

write_values() {
  local runtime overrides
  runtime=$(archive_of runtime)
  # The archive's name holds a digest: another image means other Pods, though its reference stays.
  cat <<YAML
image: {reference: "$(image_reference "$runtime")"}
agentImage: {reference: "${UPM_REGISTRY:-upm.local}/upm-agent:$(project_version)"}
podAnnotations: {upm.syntropycloud.io/image-archive: "$(basename "$runtime" .tar)"}
YAML
  overrides=$(image_overrides)
  if [[ -n $overrides ]]; then printf 'imageOverrides:\n%s\n' "$overrides"; fi
  # A standby on the same node would be lost together with the leader.
  if ((!FOREIGN)) && [[ $(node nodes | wc -l) == 1 ]]; then echo "replicas: 1"; fi
  # Tests keep a node's processors busy, which are shared by what Pods request.
  if [[ -n ${RUNTIME_CPU:-} ]]; then echo "resources: {requests: {cpu: $RUNTIME_CPU}}"; fi
  if [[ -n ${RUNTIME_LEASE:-} ]]; then echo "leaseSeconds: $RUNTIME_LEASE"; fi
  # Who writes a plugin tries it from a registry on this machine, which only this machine and its nodes reach.
  if ((!FOREIGN)); then printf 'plugins: {unencryptedRegistries: ["%s"]}\n' "$HOST_ADDRESS:5000"; fi
  if ((HUB)); then hub_values; fi
  if [[ -n ${LINK:-} ]]; then link_values; fi
}

image_overrides() {
  local name
  if [[ -s $LOGS/mysql-8.0.archive || -s $LOGS/mysql-9.7.archive ]]; then echo "  mysql:"; fi
  for name in mysql-8.0 mysql-9.7; do
    if [[ -s $LOGS/$name.archive ]]; then override "$(image_reference "$(archive_of "$name")")"; fi
  done
  # The documented examples' version, which no package registry has, runs on the nearest one that can be had.
  if [[ -s $LOGS/mysql-8.0.archive ]]; then override "$(image_reference "$(archive_of mysql-8.0)")" 8.0.41; fi
  if [[ -s $LOGS/mysql-router.archive ]]; then
    echo "  mysql-router:"
    # Debian has one version, which serves older servers too.
    for name in 8.0 8.4 9.x; do override "$(image_reference "$(archive_of mysql-router)")" "$name"; done
  fi
  if [[ -s $LOGS/redis-7.0.archive ]]; then
    for name in redis redis-sentinel; do
      echo "  $name:"
      override "$(image_reference "$(archive_of redis-7.0)")"
      # What isn't loaded is asked for nowhere else.
      override "$(image_reference "$(archive_of redis-7.0)" | sed 's/:[^:]*$/:{version}/')" 7.x
    done
  fi
  if [[ -s $LOGS/zookeeper-3.9.archive ]]; then
    echo "  zookeeper:"
    override "$(image_reference "$(archive_of zookeeper-3.9)")" 3.9
  fi
  if [[ -s $LOGS/kafka-4.archive ]]; then
    echo "  kafka:"
    for name in 3.9 4.x; do override "upm.local/kafka:{version}" "$name"; done
  fi
  if [[ -s $LOGS/elasticsearch-9.archive ]]; then
    echo "  elasticsearch:"
    for name in 7.17 8.19 9.x; do override "upm.local/elasticsearch:{version}" "$name"; done
    for name in opensearch-2 opensearch-3; do override "upm.local/opensearch:{version}" "$name"; done
  fi
  if [[ -s $LOGS/pgbouncer.archive ]]; then
    echo "  pgbouncer:"
    for name in 1.24 1.25; do override "$(image_reference "$(archive_of pgbouncer)")" "$name"; done
  fi
  if [[ -n ${PROXYSQL_IMAGE:-} || -s $LOGS/proxysql.archive ]]; then
    echo "  proxysql:"
    for name in 2.x 3.0; do override "${PROXYSQL_IMAGE:-$(image_reference "$(archive_of proxysql)")}" "$name"; done
  fi
  if [[ -s $LOGS/postgresql-17.archive ]]; then
    echo "  postgresql:"
    override "$(image_reference "$(archive_of postgresql-17)")" 17
    # What isn't loaded is asked for nowhere else.
    for name in 15 16 18; do override "upm.local/postgres:{version}" "$name"; done
  fi
}

# override REFERENCE [VERSION]: for that version, or for the one that is its tag.
override() { printf '    "%s": "%s"\n' "${2:-${1##*:}}" "$1"; }

# why_not_ready DEPLOYMENT
why_not_ready() {
  kube --namespace "$SYSTEM" get pods --output wide
  kube --namespace "$SYSTEM" get events --sort-by=.lastTimestamp | tail -n 10
  kube --namespace "$SYSTEM" logs --selector "app.kubernetes.io/name=$1" --tail=10 --prefix || true
}
