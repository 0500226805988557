# shellcheck shell=bash
# shellcheck disable=SC2030,SC2031 # in_second changes UPM_CLUSTER only for its command
# "./upm up --clusters 2": a second cluster, whose link connects it to the hub in the first, and a database to move between them.

CLUSTERS=1
# Its name in the hub, where the first one is "local".
SECOND=second
MOVE_PROJECT=shop

second_cluster() { echo "${UPM_CLUSTER:0:7}2"; }

second_node() { env -u UPM_STATE -u UPM_OCTET UPM_CLUSTER="$(second_cluster)" "$REPO/hack/cluster/cluster" "$@"; }

# in_second COMMAND…: with the second cluster's names, addresses and kubeconfig.
in_second() (
  UPM_CLUSTER=$(second_cluster)
  unset UPM_STATE UPM_OCTET
  export UPM_CLUSTER
  # shellcheck source=/dev/null
  . "$REPO/hack/cluster/lib/config.sh"
  KUBECONFIG=$KUBECONFIG_ADMIN
  "$@"
)

choose_clusters() {
  [[ $1 == [12] ]] || die "up: --clusters must be 1 or 2, but is \"$1\""
  CLUSTERS=$1
}

require_own_clusters() {
  ((!FOREIGN)) || die "A second cluster is only created beside a local one. Unset KUBECONFIG, or connect your own: docs/hub/clusters.md"
  ((HUB)) || die "up: --clusters 2 needs the hub, so it can't be combined with --no-hub"
}

# Comes after declare_up. Steps that use both clusters need "join".
declare_second_cluster() {
  step second_node "second cluster" node load_runtime
  step second_images "images into the second cluster" "second_node engines agent runtime hub" "" \
    in_second load_images runtime hub agent "${ENGINE_IMAGES[@]}"
  # Both installations write the same files into the folder of the logs.
  step second_install "UPM into the second cluster" "second_images install" "" in_second install_with_link
  step join "second cluster into the hub" second_install
}

do_second_node() {
  second_node up --nodes 1
  second_node reach "$HOST_ADDRESS"
}

install_with_link() {
  # shellcheck disable=SC2034 # for install.sh
  HUB=0 LINK=1
  do_install
}

link_values() {
  local archive
  archive=$(archive_of hub)
  cat <<YAML
hub:
  image: {reference: "$(image_reference "$archive")"}
link:
  enabled: true
  podAnnotations: {upm.syntropycloud.io/image-archive: "$(basename "$archive" .tar)"}
YAML
}

link_state() {
  in_second kube --namespace "$SYSTEM" get secret upm-link --ignore-not-found \
    --output jsonpath='{.metadata.annotations.link\.upm\.syntropycloud\.io/state}'
}

# The hub has no account yet that could ask for a join token, so the token's digest goes into a Secret beside the hub.
do_join() {
  local url token
  await_hub
  url=$(node ingress "$(hub_service)")
  in_second kube --namespace "$SYSTEM" rollout status deployment/upm-link --timeout=180s
  if [[ $(link_state) != Connected ]]; then
    token=$(openssl rand -hex 32)
    kube --namespace "$SYSTEM" apply --server-side --field-manager=upm-up -f - <<YAML
apiVersion: v1
kind: Secret
metadata: {name: upm-hub-join}
stringData:
  cluster: $SECOND
  sha256: "$(printf %s "$token" | sha256sum | cut -d' ' -f1)"
  expires: "$(date --utc --date '15 minutes' +%FT%TZ)"
YAML
    in_second cli cluster join "$url" --token-stdin --ca-file "$PKI/ca.crt" --replace --namespace "$SYSTEM" <<<"$token"
    kube --namespace "$SYSTEM" delete secret upm-hub-join
  fi
  echo "= $SECOND"
}

declare_move_sample() {
  step object_store "object store for both clusters" node "go load_runtime"
  step move_sample "sample orders, with backups" "$INSTALLED object_store second_install"
}

do_object_store() { node s3 >"$LOGS/s3.endpoint"; }

do_move_sample() {
  create_move_project "$UPM_STATE/s3/keys"
  in_second create_move_project "$UPM_STATE/s3/keys"
  # A database that has been moved must stay as the move has left it.
  if kube --namespace "$MOVE_PROJECT" get unitset orders &>/dev/null; then return; fi
  kube --namespace "$MOVE_PROJECT" create -f - <<YAML
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: orders}
spec:
  type: postgresql
  units: 1
  storageSize: 1Gi
  backup: {store: s3}
YAML
  cli status orders --namespace "$MOVE_PROJECT" --wait "$DEMO_DEADLINE"
}

# create_move_project KEY-FOLDER: a protected project with a BackupStore.
create_move_project() {
  if ! kube get project "$MOVE_PROJECT" &>/dev/null; then
    kube create -f - <<YAML
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Project
metadata:
  name: $MOVE_PROJECT
  labels: {upm.syntropycloud.io/protected: "true"}
spec: {}
YAML
  fi
  kube wait --for=condition=Ready "project/$MOVE_PROJECT" --timeout=60s
  kube --namespace "$MOVE_PROJECT" create secret generic s3-keys "--from-file=$1" --dry-run=client --output yaml |
    kube apply --server-side --field-manager=upm-up -f -
  kube --namespace "$MOVE_PROJECT" apply --server-side --field-manager=upm-up -f - <<YAML
apiVersion: upm.syntropycloud.io/v1alpha1
kind: BackupStore
metadata: {name: s3}
spec:
  bucket: backups
  prefix: $UPM_CLUSTER
  endpoint: $(<"$LOGS/s3.endpoint")
  encryption: AES256
  secretRef: {name: s3-keys}
YAML
}

show_second_cluster() {
  echo
  echo "The hub has two clusters, local and $SECOND. The kubeconfig of $SECOND is $(second_node kubeconfig)"
}

show_move_sample() {
  cat <<TEXT
Project $MOVE_PROJECT is protected in both, so a second user must approve each change. To try that:

  1. Under Users & roles, add a user to the group administrators.
  2. Sign in as that user in a private window. Open the database orders, and request its move to $SECOND.
  3. As admin, approve it under Tickets.
TEXT
}
