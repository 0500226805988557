# Two units that replicate asynchronously: a write is acknowledged when the source has it.
# UPM generates the passwords in the Secret reports-secret, with one key for each user.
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
  topology:
    mode: rpl_async
    # Every Kubernetes node gets one port for the source, and another for the replicas.
    service: {type: NodePort}
