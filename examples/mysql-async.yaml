# Two units that replicate asynchronously: a write is acknowledged when the source has it.
apiVersion: v1
kind: Secret
metadata:
  name: reports-secret
type: Opaque
stringData:
  root: change-me-1
  replication: change-me-2
  monitor: change-me-3
  provision: change-me-4
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: reports
spec:
  type: mysql
  units: 2
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 10Gi}
  secret: {name: reports-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: rpl_async
    # Every Kubernetes node gets one port for the source, and another for the replicas.
    service: {type: NodePort}
