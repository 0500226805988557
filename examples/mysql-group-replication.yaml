# Group Replication with three members. The group elects its primary, and a write is acknowledged when two members have received it.
# Clients write to Service ledger-readwrite and read from ledger-readonly.
# UPM generates the passwords in the Secret ledger-secret, with one key for each user.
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
  # Members on the same node would fail together.
  podAntiAffinityPreset: soft
  topology:
    mode: group_replication
