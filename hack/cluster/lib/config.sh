# shellcheck shell=bash disable=SC2034
# Every name, address and path of a cluster; all follow from UPM_CLUSTER, so that two clusters don't collide.

UPM_CLUSTER=${UPM_CLUSTER:-upm}
[[ $UPM_CLUSTER =~ ^[a-z][a-z0-9]{0,7}$ ]] || die "UPM_CLUSTER must match [a-z][a-z0-9]{0,7}: $UPM_CLUSTER"

if [[ $UPM_CLUSTER == upm ]]; then
  UPM_STATE=${UPM_STATE:-/var/lib/upm-cluster}
  UPM_OCTET=${UPM_OCTET:-80}
else
  UPM_STATE=${UPM_STATE:-/var/lib/upm-cluster-$UPM_CLUSTER}
  UPM_OCTET=${UPM_OCTET:-$((81 + $(cksum <<<"$UPM_CLUSTER" | cut -d' ' -f1) % 100))}
fi
UPM_CACHE=${UPM_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/upm}
case $UPM_CACHE/ in
  /run/* | /tmp/* | /var/lib/* | /var/log/*)
    die "UPM_CACHE must not be below /run, /tmp, /var/lib or /var/log, of which nodes see their own: $UPM_CACHE" ;;
esac
# How long a node may be silent before Kubernetes calls it NotReady.
UPM_NODE_GRACE=${UPM_NODE_GRACE:-20s}

# The size of the sparse file that holds all volumes of the StorageClass btrfs.
UPM_SNAPSHOT_POOL=${UPM_SNAPSHOT_POOL:-64G}

# A cluster keeps the IP family that it was created with.
if [[ -s $UPM_STATE/ip-family ]]; then UPM_IP_FAMILY=$(<"$UPM_STATE/ip-family"); elif [[ -e $UPM_STATE/cluster ]]; then UPM_IP_FAMILY=IPv4; fi
UPM_IP_FAMILY=${UPM_IP_FAMILY:-IPv4}

# LOOPBACK is an own loopback address of the host, for what no Pod needs to reach.
case $UPM_IP_FAMILY in
  IPv4)
    # 10.OCTET.0.0/16 is the cluster's: Services in the first quarter, nodes at the start of the next, Pods in the second half.
    # 10.OCTET.96.0/19 is left to others who want networks behind the same guard route.
    CLUSTER_RANGE=10.$UPM_OCTET.0.0/16
    SERVICE_RANGE=10.$UPM_OCTET.0.0/18
    SERVICE_API=10.$UPM_OCTET.0.1
    SERVICE_DNS=10.$UPM_OCTET.0.10
    HOST_ADDRESS=10.$UPM_OCTET.64.1
    HOST_RANGE=10.$UPM_OCTET.64.0/24
    POD_RANGE=10.$UPM_OCTET.128.0/17
    DEFAULT_ROUTE=0.0.0.0/0
    LOOPBACK=127.0.$UPM_OCTET.1
    node_address() { echo "10.$UPM_OCTET.64.$((10 + $1))"; }
    node_pod_range() { echo "10.$UPM_OCTET.$((128 + $1)).0/24"; }
    ;;
  IPv6)
    # Unique local addresses. Nodes, Pods and Services have no IPv4 address but 127.0.0.1.
    ULA_PREFIX=fd75:706d:$UPM_OCTET
    CLUSTER_RANGE=$ULA_PREFIX::/48
    SERVICE_RANGE=$ULA_PREFIX::/112
    SERVICE_API=$ULA_PREFIX::1
    SERVICE_DNS=$ULA_PREFIX::a
    HOST_ADDRESS=$ULA_PREFIX:64::1
    HOST_RANGE=$ULA_PREFIX:64::/64
    POD_RANGE=$ULA_PREFIX:8000::/49
    DEFAULT_ROUTE=::/0
    LOOPBACK=127.6.$UPM_OCTET.1
    node_address() { echo "$ULA_PREFIX:64::$((10 + $1))"; }
    node_pod_range() { echo "$ULA_PREFIX:$((8000 + $1))::/64"; }
    ;;
  *) die "UPM_IP_FAMILY must be IPv4 or IPv6: $UPM_IP_FAMILY" ;;
esac
# The option of "ip" for that family.
FAMILY_OPTION=-${UPM_IP_FAMILY#IPv}

# host_and_port ADDRESS PORT
host_and_port() { if [[ $1 == *:* ]]; then echo "[$1]:$2"; else echo "$1:$2"; fi; }

API_URL=https://$(host_and_port "$HOST_ADDRESS" 6443)
MAX_NODES=100

BRIDGE=$UPM_CLUSTER-br
# Lower than any route one sets by hand: only hit when no other route to the range is left.
GUARD_METRIC=4278198272

node_name() { echo "$UPM_CLUSTER-n$1"; }
node_number() { echo "${1#"$UPM_CLUSTER-n"}"; }
node_dir() { echo "$UPM_STATE/nodes/$1"; }

# 34 of 1.34.3.
minor_version() { cut -d. -f2 <<<"$KUBERNETES_VERSION"; }

KUBERNETES_DIR=$UPM_CACHE/bin/kubernetes-$KUBERNETES_VERSION
ETCD_DIR=$UPM_CACHE/bin/etcd-$ETCD_VERSION
COREDNS_DIR=$UPM_CACHE/bin/coredns-$COREDNS_VERSION
HELM_DIR=$UPM_CACHE/bin/helm-$HELM_VERSION
KWOK_DIR=$UPM_CACHE/bin/kwok-$KWOK_VERSION
REGISTRY_DIR=$UPM_CACHE/bin/registry-$REGISTRY_VERSION
S3_DIR=$UPM_CACHE/bin/versitygw-$S3_VERSION
DEX_DIR=$UPM_CACHE/bin/dex-$DEX_VERSION
# By content of their sources.
OWN_DIR=$UPM_CACHE/bin/own-$(cat "$HERE"/{pause,testimage,volumes}/main.go | cksum | cut -d' ' -f1)
CSI_DIR=$UPM_CACHE/bin/csi-$(cat "$HERE"/csi/{go.mod,*.go} | cksum | cut -d' ' -f1)
PROBE_DIR=$OWN_DIR-probe
PKI=$UPM_STATE/pki
KUBECONFIG_ADMIN=$UPM_STATE/kubeconfig
PAUSE_IMAGE=upm.local/pause:1
PROBE_IMAGE=upm.local/probe:1
