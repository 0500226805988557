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
  readyUnits: 2
  conditions:
  - {type: Ready, status: "True", reason: AllReady, message: "2 of 2 units are ready", lastTransitionTime: "2026-03-01T11:00:00Z"}
  - {type: Degraded, status: "False", reason: AsExpected, message: "", lastTransitionTime: "2026-03-01T11:00:00Z"}
  - {type: Progressing, status: "False", reason: Settled, message: "", lastTransitionTime: "2026-03-01T11:00:00Z"}
