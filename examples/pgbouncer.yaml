# PostgreSQL behind two PgBouncer units. Clients connect to billing-proxy-svc: port 6432 for writes, and 6433 for reads from standbys.
# UPM generates the passwords in the Secret billing-secret, with one key for each user.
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
  topology:
    mode: rpl_sync
  proxy: {type: pgbouncer}
