# MySQL with semi-synchronous replication. The runtime creates and maintains the MysqlReplication "orders".
# Clients write to Service orders-readwrite and read from orders-readonly.
# UPM generates the passwords in the Secret orders-secret, with one key for each user.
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
