# Three Kafka nodes, each a broker and a controller, of which any one may fail.
# Clients connect to events-readwrite:9092 and log in with SCRAM-SHA-512.
# UPM generates the passwords in the Secret events-secret, with one key for each user.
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
  topology:
    mode: combined
