# shellcheck shell=bash
# The sides of the comparison. Each is a database with three servers of the same image, one synchronous standby, and quorum failover.
# A name starts with upm, upm-backups, cnpg or cnpg-tuned.

VERSION=17.12
RESOURCES='{requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 1Gi}}'

is_upm() { [[ $1 == upm* ]]; }
resource_of() { if is_upm "$1"; then echo "unitset/$1"; else echo "clusters.postgresql.cnpg.io/$1"; fi; }
service_of() { if is_upm "$1"; then echo "$1-readwrite"; else echo "$1-rw"; fi; }
selector_of() { if is_upm "$1"; then echo "unit-operator/unitset.name=$1"; else echo "cnpg.io/cluster=$1,cnpg.io/podRole=instance"; fi; }
pods_of() { here get pods -l "$(selector_of "$1")" -o 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}'; }

primary_of() {
  here get endpointslices -l "kubernetes.io/service-name=$(service_of "$1")" -o 'jsonpath={.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}'
}

manifest_of() {
  if is_upm "$1"; then
    cat <<YAML
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: $1}
spec:
  type: postgresql
  version: "$VERSION"
  units: 3
  storageSize: 5Gi
  resources: $RESOURCES
YAML
    if [[ $1 == upm-backups* ]]; then echo "  backup: {store: s3}"; else echo "  disposable: true"; fi
    return
  fi
  # The image needs no further layer: its PATH has the programs, and its user postgres is 999.
  cat <<YAML
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: $1}
spec:
  instances: 3
  imageName: upm.local/postgres:$VERSION
  postgresUID: 999
  postgresGID: 999
  resources: $RESOURCES
  storage: {size: 5Gi}
  postgresql: {synchronous: {method: any, number: 1, failoverQuorum: true}}
YAML
  [[ $1 != cnpg-tuned* ]] || cat <<YAML
  primaryLease: {leaseDurationSeconds: 7, renewDeadlineSeconds: 3, retryPeriodSeconds: 1}
  probes: {startup: {periodSeconds: 1}, readiness: {periodSeconds: 1, failureThreshold: 1}}
YAML
}

create() { manifest_of "$1" | here apply -f - >&2; }

# await_servers NAME COUNT: returns when the operator reports that many ready servers, and a ready database.
await_servers() {
  local field=readyInstances
  ! is_upm "$1" || field=readyUnits
  here wait "$(resource_of "$1")" "--for=jsonpath={.status.$field}=$2" --timeout=15m >&2
  here wait "$(resource_of "$1")" --for=condition=Ready --timeout=5m >&2
}

# scale NAME COUNT
scale() {
  local field=instances
  ! is_upm "$1" || field=units
  here patch "$(resource_of "$1")" --type merge -p "{\"spec\": {\"$field\": $2}}" >&2
}

remove() {
  here delete "$(resource_of "$1")" >&2
  here wait pods -l "$(selector_of "$1")" --for=delete --timeout=5m >&2
  here delete pvc --all >&2
}

# CloudNativePG creates the database app by itself.
create_app() {
  is_upm "$1" || return 0
  here apply -f - >&2 <<YAML
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Database
metadata: {name: $1-app}
spec: {unitSet: $1, name: app, owner: app}
YAML
  here wait "database.upm.syntropycloud.io/$1-app" --for=condition=Ready --timeout=5m >&2
}

secret_of() { if is_upm "$1"; then echo "$1-app-owner-connection"; else echo "$1-app"; fi; }

# switch_over NAME POD. CloudNativePG's plugin for kubectl writes the same status.
switch_over() {
  if is_upm "$1"; then
    "$REPO/upm" switchover "$1" --to "$2" -n "$NAMESPACE" >&2
  else
    here patch "$(resource_of "$1")" --subresource status --type merge >&2 \
      -p "{\"status\": {\"targetPrimary\": \"$2\", \"targetPrimaryTimestamp\": \"$(date -u +%FT%T.%6NZ)\", \"phase\": \"Switchover in progress\"}}"
  fi
}
