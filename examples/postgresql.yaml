# A PostgreSQL primary and two standbys; no acknowledged commit is lost when one fails. Clients connect to orders-readwrite:5432.
# UPM generates the passwords in the Secret orders-secret, with one key for each user.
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
  topology:
    mode: rpl_sync
