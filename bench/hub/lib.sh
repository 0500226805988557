# shellcheck shell=bash
# What the hub's benchmarks share: control planes without nodes, and programs that run from the hub's image as they would in a Pod.

# shellcheck source=/dev/null
. "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"
# shellcheck source=/dev/null
. "$REPO/images/lib/image.sh"

PORT=18480 ADMIN_PORT=18481
PLANES=()
declare -A PID=()

# A PLANE is "hub" or "link". Its cluster is never one that somebody uses.
plane_name() { echo "${UPM_CLUSTER:0:3}$1"; }

plane_state() { echo "/var/lib/upm-cluster-$(plane_name "$1")"; }

# cluster PLANE ARGUMENT…
cluster() { env -u UPM_STATE -u UPM_OCTET UPM_CLUSTER="$(plane_name "$1")" "$REPO/hack/cluster/cluster" "${@:2}"; }

api_server() { cluster "$1" kubectl config view --output jsonpath='{.clusters[0].cluster.server}'; }

# chart PLANE TEMPLATE
chart() {
  "$HELM_DIR/helm" template upm "$REPO/charts/upm" --namespace upm-system --set "$1.enabled=true" --show-only "templates/$2.yaml" 2>/dev/null
}

# script PLANE FILE ARGUMENT…
script() { "$NODEJS/node" "$REPO/bench/hub/$2" "$(api_server "$1")" "$(plane_state "$1")/pki" "${@:3}"; }

prepare() {
  ((EUID == 0)) || die "root is needed: control plane, chroot"
  [[ -e $REPO/platform/hub/target/upm-hub.jar ]] || die "UPM isn't built: ./upm build"
  NODEJS=$("$REPO/hack/console" path)
  ARCHIVE=$("$REPO/images/build" hub)
  WORK=$(mktemp -d)
  trap remove EXIT
}

remove() {
  local plane
  for plane in "${PLANES[@]}"; do stop "$plane"; done
  rm -rf --one-file-system "$WORK"
  for plane in "${PLANES[@]}"; do cluster "$plane" down >&2; done
}

# start_plane PLANE: with the CRDs and the chart's roles. WORK/PLANE gets the image's files, and what a Pod adds to them.
start_plane() {
  # The image's /var/run is a link to /run, which outside of the chroot is this machine's.
  local account=$WORK/$1/run/secrets/kubernetes.io/serviceaccount
  PLANES+=("$1")
  cluster "$1" down >&2
  cluster "$1" up --nodes 0 >&2
  cluster "$1" kubectl apply --server-side -f "$REPO/crds" >/dev/null
  cluster "$1" kubectl create namespace upm-system >/dev/null
  chart "$1" hub-roles | cluster "$1" kubectl apply -f - >/dev/null
  cluster "$1" kubectl wait --for=condition=Established crd --all --timeout=60s >/dev/null
  unpack_image "$ARCHIVE" "$WORK/$1"
  install -d -o 65532 "$WORK/$1/var/lib/upm-hub" "$account"
  cp "$(plane_state "$1")/pki/ca.crt" "$account/"
  cluster "$1" kubectl --namespace upm-system create token "upm-$1" --duration 24h | tr -d '\n' |
    install -o 65532 -m 400 /dev/stdin "$account/token"
  chart "$1" "$1" | sed -n '/limits:/{n;s/ *memory: \(.*\)Mi/\1/p}' >"$WORK/$1.limit"
  api_server "$1" | cut -d/ -f3 >"$WORK/$1.address"
}

# start PLANE VARIABLE=VALUE…: the hub or the link, with the memory limit of the chart.
start() {
  local address
  address=$(<"$WORK/$1.address")
  # shellcheck disable=SC2016 # for the other shell
  unshare --mount --propagation private sh -ec 'mount -t proc proc "$0/proc"; mount --bind /dev "$0/dev"; exec "$@"' "$WORK/$1" \
    env -i MALLOC_ARENA_MAX=1 "JDK_JAVA_OPTIONS=-XX:MaxRAM=$(<"$WORK/$1.limit")m" "${@:2}" \
    "KUBERNETES_SERVICE_HOST=${address%:*}" "KUBERNETES_SERVICE_PORT=${address#*:}" \
    "$(command -v chroot)" --userspec=65532:65532 "$WORK/$1" /opt/java/bin/java "@/opt/upm/$1.args" >"$WORK/$1.log" 2>&1 &
  PID[$1]=$!
}

stop() {
  [[ -n ${PID[$1]:-} ]] || return 0
  kill "${PID[$1]}" 2>/dev/null || true
  wait "${PID[$1]}" || true
  PID[$1]=
}

# Returns when it is ready.
start_hub() {
  start hub "UPM_HUB_PORT=$PORT" "UPM_HUB_ADMIN_PORT=$ADMIN_PORT"
  until curl --silent --fail --noproxy '*' --output /dev/null "http://127.0.0.1:$ADMIN_PORT/readyz"; do
    kill -0 "${PID[hub]}" 2>/dev/null || die "the hub has ended: $(tail -n 20 "$WORK/hub.log")"
    sleep 0.05
  done
}

# report_process PLANE: its memory, and its first warnings.
report_process() {
  awk -v name="$1" '/^VmRSS:/ { now = $2 } /^VmHWM:/ { peak = $2 }
    END { printf "resident memory of the %s: %d MiB at the end, peak %d MiB\n", name, now / 1024, peak / 1024 }' "/proc/${PID[$1]}/status"
  grep -E '\b(WARN|ERROR)\b' "$WORK/$1.log" | head -n 5 >&2 || true
}
