# MySQL behind two ProxySQL units. Clients connect to store-proxy-svc:6033.
apiVersion: v1
kind: Secret
metadata:
  name: store-secret
type: Opaque
stringData:
  root: change-me-1
  replication: change-me-2
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: store
spec:
  type: mysql
  units: 3
  resources:
    requests: {cpu: 100m, memory: 640Mi}
    limits: {memory: 1Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 2Gi}
  secret: {name: store-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: rpl_semi_sync
  proxy: {type: proxysql}
