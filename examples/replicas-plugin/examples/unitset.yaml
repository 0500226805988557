# UPM generates the passwords in the Secret small-secret, with one key for each user.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: small}
spec:
  type: replicas
  version: "7.0.15"
  units: 3
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 256Mi}
  storages:
    - {name: data, mountPath: /data, size: 1Gi}
  topology: {mode: replicas}
