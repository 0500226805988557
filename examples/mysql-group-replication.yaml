# Group Replication with three members. The group elects its primary, and a write is acknowledged when two members have received it.
# Clients write to Service ledger-readwrite and read from ledger-readonly.
apiVersion: v1
kind: Secret
metadata:
  name: ledger-secret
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
  name: ledger
spec:
  type: mysql
  # Use an odd number: 3 members tolerate one failure, and 5 tolerate two.
  units: 3
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 20Gi}
  secret: {name: ledger-secret, mountPath: /SECRET_MOUNT}
  # Members on the same node would fail together.
  podAntiAffinityPreset: soft
  topology:
    mode: group_replication
