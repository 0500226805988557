# MySQL with semi-synchronous replication. The runtime creates and maintains the MysqlReplication "orders".
# Clients write to Service orders-readwrite and read from orders-readonly.
apiVersion: v1
kind: Secret
metadata:
  name: orders-secret
type: Opaque
# One key for each database user. Change the passwords, or create the Secret in another way.
stringData:
  root: change-me-1
  replication: change-me-2
  monitor: change-me-3
  provision: change-me-4
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: orders
spec:
  type: mysql
  units: 3
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {cpu: "2", memory: 2Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 20Gi}
  emptyDir:
    - {name: log, mountPath: /LOG_MOUNT, size: 2Gi}
  secret: {name: orders-secret, mountPath: /SECRET_MOUNT}
  env:
    # The names of the database users. These are the defaults.
    - {name: ADM_USER, value: root}
    - {name: REPL_USER, value: replication}
    - {name: MON_USER, value: monitor}
    - {name: PROV_USER, value: provision}
  parameters:
    max_connections: 500
  podAntiAffinityPreset: soft
  topology:
    mode: rpl_semi_sync
