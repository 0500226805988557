apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata:
  name: orders-0
  namespace: shop
  uid: unit-0
  generation: 1
  labels: {unit-operator/unitset.name: orders, unit-operator/unit.sn: "0"}
spec: {template: {}}
status:
  observedGeneration: 1
  phase: Ready
  processState: running
  role: ""
  engineStarts: 1
  nodeName: worker-0
  hostIP: 192.0.2.10
  podIPs: [{ip: 10.80.129.10}]
  persistentVolumeClaim:
  - {name: orders-0-data, volumeName: pv-0, accessModes: [ReadWriteOnce], capacity: {storage: 10Gi}, phase: Bound}
  agent: {version: 0.1.0, plugin: engine@0.1.0}
  conditions:
  - {type: Ready, status: "True", reason: Serving, message: "serves clients", lastTransitionTime: "2026-03-01T11:58:00Z"}
