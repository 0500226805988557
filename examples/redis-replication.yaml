# Three Redis units: one source and two replicas. A write that "WAIT 1" has confirmed survives the loss of any one unit.
# UPM generates the passwords in the Secret sessions-secret, with one key for each user.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: sessions
spec:
  type: redis
  units: 3
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 512Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  topology:
    mode: replication
