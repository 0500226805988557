# Three Valkey units: one source and two replicas. A write that "WAIT 1" has confirmed survives the loss of any one unit.
apiVersion: v1
kind: Secret
metadata:
  name: carts-secret
type: Opaque
stringData:
  admin: change-me-1
  # The default user, for clients that send a password without a user name.
  default: change-me-2
  replication: change-me-3
  monitor: change-me-4
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: carts
spec:
  type: redis
  edition: valkey
  units: 3
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 512Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  secret: {name: carts-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: replication
