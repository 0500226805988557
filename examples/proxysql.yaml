# MySQL behind two ProxySQL units. Clients connect to store-proxy-svc:6033.
# UPM generates the passwords in the Secret store-secret, with one key for each user.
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
  topology:
    mode: rpl_semi_sync
  proxy: {type: proxysql}
