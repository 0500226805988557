# PostgreSQL behind two PgBouncer units. Clients connect to billing-proxy-svc: port 6432 for writes, and 6433 for reads from standbys.
apiVersion: v1
kind: Secret
metadata:
  name: billing-secret
type: Opaque
stringData:
  postgres: change-me-1
  # The password that standbys use for replication.
  replication: change-me-2
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: billing
spec:
  type: postgresql
  version: "17.12"
  units: 3
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  secret: {name: billing-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: rpl_sync
  proxy: {type: pgbouncer}
