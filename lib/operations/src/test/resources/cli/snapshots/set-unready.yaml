apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: orders, namespace: shop, uid: set-uid, generation: 2}
spec:
  type: engine
  version: "8.0.33"
  units: 2
  topology: {mode: semi_sync}
status:
  observedGeneration: 2
  units: 2
  readyUnits: 1
  conditions:
  - {type: Ready, status: "False", reason: UnitsNotReady, message: "1 of 2 units are ready", lastTransitionTime: "2026-03-01T11:58:00Z"}
  - {type: Degraded, status: "False", reason: Healthy, message: "no action is needed", lastTransitionTime: "2026-03-01T11:00:00Z"}
