# `./upm up` creates this: three MySQL units, one source and two replicas. A write is acknowledged when a replica has it too.
# The passwords are in the Secret demo-secret, with one key for each user. `./upm up` generates them.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: demo
  namespace: default
spec:
  type: mysql
  units: 3
  resources:
    requests: {cpu: 100m, memory: 640Mi}
    limits: {memory: 1Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 2Gi}
  secret: {name: demo-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: rpl_semi_sync
