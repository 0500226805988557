# A PostgreSQL primary and two standbys; no acknowledged commit is lost when one fails. Clients connect to orders-readwrite:5432.
apiVersion: v1
kind: Secret
metadata:
  name: orders-secret
type: Opaque
stringData:
  postgres: change-me-1
  # The password that standbys use for replication.
  replication: change-me-2
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: orders
spec:
  type: postgresql
  version: "17.12"
  units: 3
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  secret: {name: orders-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: rpl_sync
