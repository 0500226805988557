# shellcheck shell=bash
# The UnitSet "demo": three MySQL units with semi-synchronous replication.

DEMO=demo
DEMO_TITLE='demo, three MySQL units'
DEMO_NAMESPACE=default
DEMO_USERS=(root replication monitor provision)
DEMO_DEADLINE=5m

# An existing sample is left as it is, because a newer example could change its version.
has_set() { kube --namespace "$DEMO_NAMESPACE" get unitset "$1" &>/dev/null; }

do_demo() {
  make_demo_secret
  has_set "$DEMO" || kube apply --server-side --field-manager=upm-up -f "$REPO/examples/demo.yaml"
  cli status "$DEMO" --namespace "$DEMO_NAMESPACE" --wait "$DEMO_DEADLINE"
}

# At most 32 characters, which is what a replication channel can keep. Made once and kept: the passwords are those that the databases were initialised with.
make_demo_secret() {
  local user
  if kube --namespace "$DEMO_NAMESPACE" get secret demo-secret >/dev/null 2>&1; then return; fi
  {
    printf 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: demo-secret\n  namespace: %s\n' "$DEMO_NAMESPACE"
    printf '  labels: {app.kubernetes.io/managed-by: upm-up}\nstringData:\n'
    for user in "${DEMO_USERS[@]}"; do printf '  %s: %s\n' "$user" "$(random_password)"; done
  } | kube create -f -
}

random_password() { od -An -N12 -tx1 /dev/urandom | tr -d ' \n'; }
