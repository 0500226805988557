apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata:
  name: orders-1
  namespace: shop
  uid: unit-1
  generation: 1
  labels: {unit-operator/unitset.name: orders, unit-operator/unit.sn: "1"}
spec: {template: {}}
status:
  observedGeneration: 1
  phase: Ready
  processState: running
  role: ""
  engineStarts: 1
  nodeName: worker-1
  hostIP: 192.0.2.11
  podIPs: [{ip: 10.80.129.11}]
  persistentVolumeClaim:
  - {name: orders-1-data, volumeName: pv-1, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, phase: Bound}
  agent: {version: 0.1.0, plugin: engine@0.1.0}
  conditions:
  - {type: Ready, status: "True", reason: Serving, message: "serves clients", lastTransitionTime: "2026-03-01T11:58:00Z"}
