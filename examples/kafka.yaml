# Three Kafka nodes, each a broker and a controller, of which any one may fail.
# Clients connect to events-readwrite:9092 and log in with SCRAM-SHA-512.
apiVersion: v1
kind: Secret
metadata:
  name: events-secret
type: Opaque
stringData:
  admin: change-me-1
  # The password that the nodes use to authenticate to each other.
  replication: change-me-2
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: events
spec:
  type: kafka
  version: "4.4.0"
  units: 3
  resources:
    requests: {cpu: 100m, memory: 768Mi}
    limits: {memory: 768Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 10Gi}
  secret: {name: events-secret, mountPath: /SECRET_MOUNT}
  topology:
    mode: combined
