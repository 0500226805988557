# Redis Cluster with six units: three shards, each with a replica that takes over when its source fails. Clients must support Redis
# Cluster, and use the Service cart-readwrite as their seed. Every two further units add a shard, and the slots are rebalanced.
# UPM generates the passwords in the Secret cart-secret, with one key for each user.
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
  topology:
    mode: cluster
