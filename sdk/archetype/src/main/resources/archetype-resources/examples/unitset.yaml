apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: first
spec:
  type: ${artifactId}
  version: "12"
  units: 2
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 256Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 1Gi}
