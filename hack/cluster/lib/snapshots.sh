# shellcheck shell=bash
# Volumes with snapshots: the upstream snapshot controller, CRDs and sidecars, and the driver in ../csi on a sparse Btrfs image.
# Their processes and mounts are in the namespaces of the control plane and the nodes, and end with them.

SNAPSHOTS=$UPM_STATE/snapshots
SNAPSHOT_DRIVER=btrfs.upm.local
SNAPSHOT_DAEMONS=(csi-driver csi-provisioner csi-snapshotter snapshot-controller)

has_snapshots() { [[ -e $SNAPSHOTS/pool.img ]]; }

kernel_has_btrfs() { grep -qw btrfs /proc/filesystems || modprobe btrfs 2>/dev/null; }

# Only tests and trials use these programs, so they are compiled without optimisation.
build_csi() (
  use_go_cache
  cd "$HERE/csi" || return
  go build -gcflags='all=-dwarf=false -c=1 -N -l' -ldflags="-s -w" -o "$1/" . tool
  cp --no-preserve=mode "$(go list -m -f '{{.Dir}}' github.com/kubernetes-csi/external-snapshotter/client/v8)"/config/crd/snapshot.*.yaml "$1/"
)

build_csi_if_missing() { build_one "$CSI_DIR" "csi csi-provisioner csi-snapshotter snapshot-controller" build_csi; }

# add_snapshots [--default]
add_snapshots() {
  require_up
  if ! has_snapshots; then
    mkdir -p "$SNAPSHOTS/pool"
    truncate --size "$UPM_SNAPSHOT_POOL" "$SNAPSHOTS/new.img"
    mkfs.btrfs --quiet --metadata single "$SNAPSHOTS/new.img" >/dev/null
    mv "$SNAPSHOTS/new.img" "$SNAPSHOTS/pool.img"
  fi
  start_snapshots
  if [[ ${1:-} == --default ]]; then
    kube annotate storageclass btrfs --overwrite storageclass.kubernetes.io/is-default-class=true >/dev/null
    kube annotate storageclass host-path storageclass.kubernetes.io/is-default-class- >/dev/null
  fi
}

start_snapshots() {
  local node options=(--kubeconfig="$UPM_STATE/admin.kubeconfig" --kube-api-qps=200 --kube-api-burst=400)
  local socket=--csi-address=$SNAPSHOTS/csi.sock
  # The loop device is released with its last mount.
  in_mounts control-plane mountpoint -q "$SNAPSHOTS/pool" || in_mounts control-plane mount -o loop,noatime "$SNAPSHOTS/pool.img" "$SNAPSHOTS/pool"
  apply_snapshot_objects >>"$UPM_STATE/logs/addons.log" 2>&1 || die "the snapshots' objects can't be applied: $UPM_STATE/logs/addons.log"
  control_plane_daemon csi-driver "$CSI_DIR/csi" --socket="$SNAPSHOTS/csi.sock" --pool="$SNAPSHOTS/pool"
  await 10 test -S "$SNAPSHOTS/csi.sock" || die "the CSI driver doesn't start (cluster logs csi-driver)"
  control_plane_daemon csi-provisioner "$CSI_DIR/csi-provisioner" "$socket" "${options[@]}"
  control_plane_daemon csi-snapshotter "$CSI_DIR/csi-snapshotter" "$socket" "${options[@]}"
  control_plane_daemon snapshot-controller "$CSI_DIR/snapshot-controller" "${options[@]}"
  for node in $(nodes); do start_node_driver "$node"; done
  for node in $(nodes); do await 30 has_node_driver "$node" || die "$node doesn't register the CSI driver (cluster logs $node-csi)"; done
}

start_node_driver() {
  local registry=/var/lib/kubelet/plugins_registry
  mkdir -p "$(node_dir "$1")$registry"
  node_daemon "$1" csi "$CSI_DIR/csi" --socket="$registry/btrfs.sock" --node="$1" \
    --device="$(in_mounts control-plane findmnt --noheadings --output SOURCE "$SNAPSHOTS/pool")"
}

has_node_driver() { [[ $(kube get csinode "$1" -o jsonpath='{.spec.drivers[*].name}' 2>/dev/null) == *"$SNAPSHOT_DRIVER"* ]]; }

snapshots_healthy() {
  local name
  has_snapshots || return 0
  for name in "${SNAPSHOT_DAEMONS[@]}" $(nodes | sed 's/$/-csi/'); do running "$name" || return 1; done
}

apply_snapshot_objects() {
  kube apply --server-side -f "$CSI_DIR" &&
    kube wait --for=condition=Established -f "$CSI_DIR" &&
    kube apply --server-side -f - <<YAML
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: $SNAPSHOT_DRIVER}
spec: {attachRequired: false, fsGroupPolicy: File}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: btrfs}
provisioner: $SNAPSHOT_DRIVER
reclaimPolicy: Delete
volumeBindingMode: Immediate
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: btrfs
  annotations: {snapshot.storage.kubernetes.io/is-default-class: "true"}
driver: $SNAPSHOT_DRIVER
deletionPolicy: Delete
YAML
}
