# Three members of one ZooKeeper ensemble, of which any one may fail. Clients log in at locks-readwrite:2281, with TLS.
# UPM generates the passwords in the Secret locks-secret, with one key for each user.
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
  topology:
    mode: ensemble
