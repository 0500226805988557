# shellcheck shell=bash
# Sourced by check-upgrade and record-release, which set REPO: installs a release on a node of its own, and fills it with data.
#
# PREVIOUS is the folder in which previous-release has built that release. A set is named after its kind, such as "valkey", and its restored
# copy "valkey-copy". The record with the id 7 is "note-7" in every engine. The functions run as conditions, so they can't rely on "set -e".

HERE=$REPO/hack/cluster
unset UPM_STATE UPM_OCTET
export UPM_CLUSTER=upmold
# shellcheck source=/dev/null
for file in hack/cluster/{versions.env,lib/config.sh,lib/stand-ins.sh} hack/upm/{checks,modules}.sh; do . "$REPO/$file"; done
export KUBECONFIG=$KUBECONFIG_ADMIN PATH=$KUBERNETES_DIR:$HELM_DIR:$PATH

# For tests only. The fixtures in acceptance/released open with them.
PASSWORD=password-of-the-fixtures
ENCRYPTION_KEY=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=
# The folder of the bucket in which each BackupStore gets its prefix.
BUCKET_FOLDER=${BUCKET_FOLDER:-released}

# By kind: the first release that has it, the engine, its stand-in, its memory, and before 0.2.0 its mode.
declare -A KINDS=([mysql]="0.1.0 mysql mysql-8.4 1Gi rpl_async" [redis]="0.1.0 redis redis-8 256Mi replication"
  [postgresql]="0.1.0-2 postgresql postgresql-17 512Mi rpl_async" [zookeeper]="0.1.0-2 zookeeper zookeeper-3.9 512Mi ensemble"
  [kafka]="0.1.0-2 kafka kafka-4 1Gi combined" [elasticsearch]="0.2.0 elasticsearch elasticsearch-9 1280Mi"
  [opensearch]="0.2.0 elasticsearch opensearch-3 1280Mi" [valkey]="0.3.0 redis valkey-9 256Mi" [redis-cluster]="0.3.0 redis redis-8 256Mi")

node() { "$HERE/cluster" "$@"; }

version_of() { sed -n 's|.*reference: upm.local/upm-runtime:||p' "$1/charts/upm/values.yaml"; }

# is_at_least RELEASE [CHECKOUT]: whether that checkout, or else PREVIOUS, is this release or a later one.
is_at_least() {
  local checkout=${2:-$PREVIOUS} release
  release=$(version_of "$checkout")
  if [[ $release == 0.1.0 && -d $checkout/plugins/postgresql ]]; then release=0.1.0-2; fi
  printf '%s\n' "$1" "$release" | sort --version-sort --check=quiet
}

# Prints the kinds of sets that the release has.
released_kinds() {
  local kind
  for kind in "${!KINDS[@]}"; do
    if is_at_least "${KINDS[$kind]%% *}"; then echo "$kind"; fi
  done | sort
}

# in_parallel FUNCTION ARGUMENT…: calls the function once for each argument, and prints the output of the calls that fail.
in_parallel() {
  local argument status=0
  local -A jobs=()
  for argument in "${@:2}"; do
    "$1" "$argument" &>"$WORK/$1-$argument.log" &
    jobs[$argument]=$!
  done
  for argument in "${@:2}"; do
    wait "${jobs[$argument]}" || { status=1; echo "$1 $argument has failed:"; cat "$WORK/$1-$argument.log"; }
  done
  return $status
}

# eventually COMMAND…: repeats it for up to five minutes.
eventually() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    ((SECONDS < deadline)) || return 1
    sleep 2
  done
}

# The node and the release

# Creates WORK, and removes it and the node when the script ends.
clean_up_at_exit() {
  WORK=$(mktemp -d)
  trap 'node down &>/dev/null; rm -rf "$WORK"' EXIT
}

prepare_node() {
  node down && node up --nodes 1 && node s3 | tail -n 1 >"$WORK/endpoint" && printf %s "$ENCRYPTION_KEY" >"$UPM_STATE/s3/keys/encryptionKey"
}

stand_in_version() { stand_ins | awk -v name="$1" '$1 == name { sub(/.*:/, "", $2); print $2 }'; }

load_stand_in() { node load-image "$("$REPO/images/build" "$1" | tail -n 1)"; }

# Before 0.2.0, imageOverrides takes only exact versions.
stand_in_exact_values() {
  stand_ins | awk '{ split($2, image, ":"); split($3, engines, ","); lines[engines[1]] = lines[engines[1]] sprintf("    \"%s\": upm.local/%s\n", image[2], $2) }
    END { print "imageOverrides:"; for (engine in lines) printf "  %s:\n%s", engine, lines[engine] }'
}

# load_release CHECKOUT [SUFFIX]: the suffix tells the images apart while this checkout still has the version of the last release.
load_release() {
  local image archive name images=(agent runtime)
  if is_at_least 0.2.0 "$1"; then images=(agent "runtime --untrained" "hub --untrained"); fi
  for image in "${images[@]}"; do
    # shellcheck disable=SC2086 # a name and its option
    archive=$("$1/images/build" $image | tail -n 1) && node load-image "$archive" || return 1
    name=upm.local/upm-${image%% *}:$(version_of "$1")
    node tag-image "$name" "$name${2:-}" || return 1
  done
}

# upgrade_chart CHECKOUT [SUFFIX]
upgrade_chart() {
  local tag values=(--set replicas=1 --values "$WORK/images.yaml")
  tag=$(version_of "$1")${2:-}
  if is_at_least 0.2.0 "$1"; then
    values+=(--set "hub.enabled=true,hub.image.reference=upm.local/upm-hub:$tag,leaseSeconds=15")
    stand_in_series_values >"$WORK/images.yaml"
  else
    stand_in_exact_values >"$WORK/images.yaml"
  fi
  helm upgrade --install upm "$1/charts/upm" --namespace upm-system --create-namespace --skip-crds --wait --timeout 10m "${values[@]}" \
    --set "image.reference=upm.local/upm-runtime:$tag,agentImage.reference=upm.local/upm-agent:$tag"
}

# install_from CHECKOUT [SUFFIX]
install_from() {
  load_release "$@" && kubectl apply --server-side --force-conflicts -f "$1/charts/upm/crds/" && upgrade_chart "$@" &&
    # With several objects, kubectl doesn't wait for their creation.
    kubectl wait --for=create crd/mysqlreplications.upm.syntropycloud.io --timeout=3m || return 1
  if is_at_least 0.1.0-2 "$1"; then kubectl wait --for=create crd/postgresreplications.upm.syntropycloud.io --timeout=3m; fi
}

# create_store [KUBECTL_OPTION…]: the BackupStores "s3", which doesn't encrypt, and "encrypted". Before 0.2.0 there is only their Secret.
create_store() {
  kubectl "$@" create secret generic s3-keys "--from-file=$UPM_STATE/s3/keys" || return 1
  is_at_least 0.2.0 || return 0
  kubectl "$@" apply -f - <<YAML
apiVersion: upm.syntropycloud.io/v1alpha1
kind: BackupStore
metadata: {name: s3}
spec: {bucket: backups, prefix: $BUCKET_FOLDER/s3, endpoint: "$(<"$WORK/endpoint")", encryption: none, secretRef: {name: s3-keys}}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: BackupStore
metadata: {name: encrypted}
spec: {bucket: backups, prefix: $BUCKET_FOLDER/encrypted, endpoint: "$(<"$WORK/endpoint")", encryption: AES256, secretRef: {name: s3-keys}}
YAML
}

# Sets

# store_of KIND: OpenSearch can't use an encrypted store. Redis covers the unencrypted objects of UPM's own format.
store_of() { if [[ $1 == opensearch || $1 == redis ]]; then echo s3; else echo encrypted; fi; }

# load_images KIND…
load_images() {
  local kind image
  for image in $(for kind; do cut -d ' ' -f 3 <<<"${KINDS[$kind]}"; done | sort -u); do load_stand_in "$image" || return 1; done
}

# apply_set KIND UNITS [FIELDS [KUBECTL_OPTION…]]: FIELDS are further lines of the spec, without indentation.
apply_set() {
  local type image memory mode fields=${3:-} passwords
  read -r _ type image memory mode <<<"${KINDS[$1]}"
  case $1 in
    valkey) fields+=$'\nedition: valkey' ;;
    redis-cluster) fields+=$'\ntopology: {mode: cluster}' ;;
    elasticsearch) fields+=$'\nparameters: {node.store.allow_mmap: false, cluster.routing.allocation.disk.threshold_enabled: false}' ;;
    opensearch) fields+=$'\nedition: opensearch\nparameters: {node.store.allow_mmap: false}' ;;
  esac
  if is_at_least 0.2.0; then
    fields+=$'\nstorageSize: 2Gi'
  else
    passwords=$(printf '%s\n' {root,postgres,admin,default,client,replication,monitor,provision}"=$PASSWORD")
    kubectl "${@:4}" create secret generic "$1-secret" --from-env-file=/dev/stdin <<<"$passwords" || return 1
    fields+=$'\n'"secret: {name: $1-secret, mountPath: /SECRET_MOUNT}"
    fields+=$'\n'"storages: [{name: data, mountPath: /DATA_MOUNT, size: 2Gi}]"$'\n'"topology: {mode: $mode}"
  fi
  kubectl "${@:4}" apply -f - <<YAML
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: $1}
spec:
  type: $type
  version: "$(stand_in_version "$image")"
  units: $2
  resources: {requests: {cpu: 50m, memory: $memory}, limits: {memory: $memory}}
  ${fields//$'\n'/$'\n'  }
YAML
}

create_router() {
  load_stand_in mysql-router && kubectl apply -f - <<YAML && await_set mysql-router
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: mysql-router}
spec:
  type: mysql-router
  version: "$(stand_in_version mysql-router)"
  units: 1
  env: [{name: MYSQL_SERVICE_NAME, value: mysql}]
  resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {memory: 256Mi}}
  storages: [{name: data, mountPath: /DATA_MOUNT, size: 1Gi}]
YAML
}

# await_set SET [OPTION…]: kubectl waits with less CPU time, and the tool then waits for the topology.
# Before 0.2.0, the tool would also wait for the first backup of a set with an archive.
await_set() {
  kubectl wait "unitset/$1" "${@:2}" --for=condition=Ready --timeout=10m || return 1
  if is_at_least 0.2.0; then "$PREVIOUS/upm" status "$@" --wait 5m; fi
}

# Records

# client CHECKOUT SET [OPTION…]: runs the engine's own client with the standard input. Before 0.2.0 the tool has no command for that.
client() {
  if is_at_least 0.2.0 "$1"; then "$1/upm" connect "${@:2}"; else "$REPO/upm" connect "${@:2}"; fi
}

# create_schema CHECKOUT SET [OPTION…]
create_schema() {
  case ${2%-copy} in
    mysql | postgresql) client "$@" <<<"CREATE SCHEMA shop; CREATE TABLE shop.notes (id int PRIMARY KEY, note varchar(40));" ;;
    zookeeper) client "$@" <<<"create /notes" ;;
    kafka) client "$@" <<<"kafka-topics --create --topic notes --partitions 1" ;;
  esac
}

# write_statement KIND ID
write_statement() {
  case $1 in
    mysql | postgresql) echo "INSERT INTO shop.notes VALUES ($2, 'note-$2');" ;;
    redis | valkey | redis-cluster) echo "SET note-$2 $2" ;;
    zookeeper) echo "create /notes/note-$2 $2" ;;
    kafka) echo "echo note-$2 | kafka-console-producer --topic notes" ;;
    elasticsearch | opensearch) echo "PUT /notes/_doc/$2?refresh=true {\"note\": \"note-$2\"}" ;;
    *) echo "$1 is no kind of set: use one of ${!KINDS[*]}" >&2; return 1 ;;
  esac
}

# write_records CHECKOUT SET "ID…" [OPTION…]: fails unless the engine has acknowledged the writes. With ZooKeeper only the last one counts.
write_records() {
  local id statements
  statements=$(for id in $3; do write_statement "${2%-copy}" "$id" || exit; done) && client "$1" "$2" "${@:4}" <<<"$statements"
}

# read_records CHECKOUT SET [OPTION…]: prints the ids, one a line and in ascending order.
read_records() {
  local output unit
  output=$(
    case ${2%-copy} in
      mysql | postgresql) client "$@" <<<"SELECT note FROM shop.notes;" ;;
      redis | valkey) client "$@" <<<"KEYS note-*" ;;
      redis-cluster)
        for unit in $(kubectl "${@:3}" get units --output name | grep -E "/$2-[0-9]+$"); do client "$1" "${unit#*/}" "${@:3}" <<<"KEYS note-*" || exit; done
        ;;
      zookeeper) client "$@" <<<"ls /notes" ;;
      kafka)
        # shellcheck disable=SC2016 # for the shell in the Pod
        client "$@" <<<'kafka-console-consumer --topic notes --partition 0 --offset earliest --max-messages "$(kafka-get-offsets --topic notes | cut -d: -f3)"'
        ;;
      elasticsearch | opensearch) client "$@" <<<"GET /notes/_search?size=10000" ;;
    esac
  ) || return 1
  grep -oP 'note-\K[0-9]+' <<<"$output" | sort -nu
}

# has_records CHECKOUT SET "ID…" [OPTION…]: whether it has exactly these.
has_records() { diff <(tr ' ' '\n' <<<"$3" | sort -n) <(read_records "$1" "$2" "${@:4}"); }

# Backups

# has_backup SET ACTION
has_backup() {
  kubectl get backups.upm.syntropycloud.io --output json | jq --exit-status --arg set "$1" --arg action "$2" \
    'any(.items[]; .spec.unitSet == $set and (.spec.action | test($action)) and .status.phase == "Succeeded")' >/dev/null
}

# take_backup KIND ACTION: with a Backup object that names its destination, as all releases accept it.
take_backup() {
  local store encryption=AES256
  store=$(store_of "$1")
  if [[ $store == s3 ]]; then encryption=none; fi
  kubectl apply -f - <<YAML && kubectl wait "backups.upm.syntropycloud.io/$1-$2" '--for=jsonpath={.status.phase}=Succeeded' --timeout=5m
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Backup
metadata: {name: $1-$2}
spec:
  unitSet: $1
  type: $(cut -d ' ' -f 2 <<<"${KINDS[$1]}")
  action: $2
  secretRef: {name: s3-keys}
  parameters: {destination: "s3://backups/$BUCKET_FOLDER/$store/", endpoint: "$(<"$WORK/endpoint")", encryption: $encryption}
YAML
}

# turn_on_backups KIND: waits for the first backup. A set that gets its data beforehand has no empty one.
turn_on_backups() {
  if is_at_least 0.2.0; then
    kubectl patch unitset "$1" --type merge --patch "{\"spec\": {\"backup\": {\"store\": \"$(store_of "$1")\"}}}" &&
      eventually has_backup "$1" '^(?!binlog)' && await_set "$1"
    return
  fi
  case $1 in
    mysql) take_backup "$1" logical-backup ;;
    postgresql) take_backup "$1" physical-backup ;;
    *) take_backup "$1" backup ;;
  esac
}

# Before 0.2.0, these fields turn on PostgreSQL's archive.
wal_archive_fields() {
  echo "env: [{name: WAL_DESTINATION, value: 's3://backups/$BUCKET_FOLDER/encrypted/'}, {name: WAL_ENDPOINT, value: '$(<"$WORK/endpoint")'},"
  echo "  {name: WAL_ENCRYPTION, value: AES256}, {name: WAL_SECRET_MOUNT, value: /wal-store}]"
  echo "extraVolume: [{volumeMountPath: /wal-store, volume: {name: wal-store, secret: {secretName: s3-keys, defaultMode: 0440}}}]"
}

# archive_logs KIND: archives all that MySQL or PostgreSQL has committed.
archive_logs() {
  local file
  if is_at_least 0.3.0; then
    "$PREVIOUS/upm" run "$1" flush-log-archive
  elif [[ $1 == mysql ]]; then
    take_backup mysql binlog-backup
  else
    file=$(client "$PREVIOUS" "$1" <<<"SELECT pg_walfile_name(pg_switch_wal());" | grep -oE '[0-9A-F]{24}') &&
      eventually compgen -G "$UPM_STATE/s3/data/backups/$BUCKET_FOLDER/encrypted/default/postgresql_wal/*/*/$file-*/manifest.json"
  fi
}

# populate_set KIND: creates a set of the smallest size, with the records 1, 2 and 3 in its backup. MySQL and PostgreSQL also archive record 20.
populate_set() {
  local units=1 fields=''
  if [[ $1 == redis-cluster ]]; then units=3; fi
  if [[ $1 == postgresql ]] && ! is_at_least 0.2.0; then fields=$(wal_archive_fields); fi
  apply_set "$1" "$units" "$fields" && await_set "$1" && create_schema "$PREVIOUS" "$1" || return 1
  write_records "$PREVIOUS" "$1" "1 2 3" && has_records "$PREVIOUS" "$1" "1 2 3" || return 1
  # The first WAL file has all of initdb, and would make the archive 1.7 MB larger.
  if [[ $1 == postgresql ]]; then client "$PREVIOUS" "$1" <<<"SELECT pg_switch_wal(); CHECKPOINT;" || return 1; fi
  # Kafka has no backup, and Elasticsearch's stand-in lacks the module for S3.
  if [[ $1 != kafka && $1 != elasticsearch ]]; then turn_on_backups "$1" || return 1; fi
  if [[ $1 == mysql || $1 == postgresql ]]; then write_records "$PREVIOUS" "$1" 20 && archive_logs "$1"; fi
}

# populate_sets KIND…
populate_sets() { load_images "$@" && in_parallel populate_set "$@"; }

# The standby pair

# source_folder NAMESPACE KIND
source_folder() { echo "s3://backups/$BUCKET_FOLDER/$(store_of "$2")/$1/$2"; }

# create_standby KIND: in the namespace "standby", of the set in the namespace "default".
create_standby() {
  kubectl create namespace standby && create_store --namespace standby &&
    apply_set "$1" 1 "backup: {store: $(store_of "$1")}"$'\n'"standbyOf: {source: '$(source_folder default "$1")'}" --namespace standby &&
    await_standby_reason "$1" standby Following && await_set "$1" --namespace standby
}

# await_standby_reason KIND NAMESPACE REASON
await_standby_reason() {
  kubectl --namespace "$2" wait "unitset/$1" "--for=jsonpath={.status.conditions[?(@.type==\"Standby\")].reason}=$3" --timeout=5m
}

# switch_to_standby KIND
switch_to_standby() {
  kubectl patch unitset "$1" --type merge --patch "{\"spec\": {\"standbyOf\": {\"source\": \"$(source_folder standby "$1")\"}}}" &&
    kubectl --namespace standby patch unitset "$1" --type merge --patch '{"spec": {"standbyOf": null}}' &&
    await_standby_reason "$1" standby Source && await_standby_reason "$1" default Following
}

# The hub

hub_address() { echo "http://$(kubectl --namespace upm-system get service upm-hub --output 'jsonpath={.spec.clusterIP}')"; }

# api USER METHOD PATH [BODY]: with that user's session.
api() {
  curl --silent --show-error --fail-with-body --noproxy '*' --retry 5 --retry-connrefused --header 'X-Requested-With: curl' \
    --cookie "$WORK/$1.cookies" --cookie-jar "$WORK/$1.cookies" --request "$2" ${4:+--json @-} "$(hub_address)/api/v1$3" <<<"${4:-}"
}

# Creates the user "second", the rule "everything", and ticket 1, which asks for three units of the set "postgresql".
create_user_and_ticket() {
  local link
  link=$("$PREVIOUS/upm" hub open --address "$(hub_address)" --print) &&
    api admin POST /session/link "{\"token\": \"${link#*#token=}\", \"password\": \"$PASSWORD\"}" &&
    api admin POST /users "{\"name\": \"second\", \"groups\": [\"administrators\"], \"password\": \"$PASSWORD\"}" &&
    api admin PUT /approval-rules/everything '{"approvals": 1}' &&
    api admin PATCH '/clusters/local/projects/default/unitsets/postgresql?reason=More+reads' '{"spec": {"units": 3}}' && ticket_is_open &&
    api admin GET /tickets/1 | jq --exit-status '{decision: "approve", digest: .plan.digest} | select(.digest)' >"$WORK/approval"
}

ticket_is_open() { says '"reason":"More reads"' api admin GET /tickets/1 && says postgresql api admin GET '/tickets?view=open'; }
