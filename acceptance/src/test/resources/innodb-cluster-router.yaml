# With all that users of the former operator give a router, though it needs no account and no volume for logs.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: stock-router
  labels:
    upm.api/service-group.name: shop
    upm.api/service.type: mysql-router
  annotations:
    unit-operator.external-service.type: NodePort
    upm.api/nodeport-ip: "${address}"
spec:
  type: mysql-router
  edition: community
  version: "9.7.4"
  units: 2
  env:
    - {name: MYSQL_SERVICE_NAME, value: stock}
    - {name: ADM_USER, value: root}
    - {name: PROV_USER, value: prov}
  secret: {name: stock-secret, mountPath: /SECRET_MOUNT}
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {cpu: "1", memory: 256Mi}
  emptyDir:
    - {name: data, mountPath: /DATA_MOUNT, size: 1Gi}
    - {name: log, mountPath: /LOG_MOUNT, size: 1Gi}
  externalService: {type: NodePort}
  podMonitor: {enable: true}
