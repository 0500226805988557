# Two MySQL Routers in front of a source and its replica.
# Clients connect to the Service tickets-router-svc: port 6446 for writes, 6447 for writes with the X protocol, and 6448 for reads.
# UPM generates the passwords in the Secret tickets-secret, with one key for each user.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: tickets
spec:
  type: mysql
  units: 2
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 1Gi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 20Gi}
  topology:
    mode: rpl_semi_sync
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: tickets-router
spec:
  type: mysql-router
  units: 2
  env:
    - {name: MYSQL_SERVICE_NAME, value: tickets}
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 256Mi}
  # A router keeps no data.
  emptyDir:
    - {name: data, mountPath: /DATA_MOUNT, size: 1Gi}
  externalService: {type: ClusterIP}
