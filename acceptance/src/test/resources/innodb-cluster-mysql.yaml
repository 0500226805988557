# A group as users of the former operator declare it: no spec.topology, but an object of its own, which is applied later.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: stock
  labels:
    upm.api/service-group.name: shop
    upm.api/service.type: mysql
    upm.api/service.arch.mode: group_replication
spec:
  type: mysql
  edition: community
  version: "8.4.2"
  units: 3
  env:
    - {name: ADM_USER, value: root}
    - {name: MON_USER, value: mon}
    - {name: PROV_USER, value: prov}
    - {name: REPL_USER, value: repl}
  secret: {name: stock-secret, mountPath: /SECRET_MOUNT}
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {cpu: "1", memory: 1Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 1Gi}
    - {name: log, mountPath: /LOG_MOUNT, size: 1Gi}
  podMonitor: {enable: true}
