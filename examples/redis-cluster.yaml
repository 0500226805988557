# Redis Cluster with six units: three shards, each with a replica that takes over when its source fails. Clients must support Redis
# Cluster, and use the Service cart-readwrite as their seed. Every two further units add a shard, and the slots are rebalanced.
apiVersion: v1
kind: Secret
metadata:
  name: cart-secret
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
  name: cart
spec:
  type: redis
  units: 6
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  secret: {name: cart-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: cluster
