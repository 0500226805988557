# Three members of one ZooKeeper ensemble, of which any one may fail. Clients connect to locks-readwrite:2181.
apiVersion: v1
kind: Secret
metadata:
  name: locks-secret
type: Opaque
stringData:
  admin: change-me-1
  # The password that the members use to authenticate to each other.
  replication: change-me-2
  # For applications that log in.
  client: change-me-3
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: locks
spec:
  type: zookeeper
  version: "3.9.7"
  units: 3
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    # Enough for repeated writes of znodes near 1 MB. With znodes below 170 KB, 512Mi is enough.
    limits: {memory: 3Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  secret: {name: locks-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: ensemble
