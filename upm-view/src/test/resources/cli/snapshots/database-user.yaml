apiVersion: upm.syntropycloud.io/v1alpha1
kind: DatabaseUser
metadata:
  name: reader
  namespace: shop
  creationTimestamp: "2026-03-01T11:00:00Z"
  generation: 1
spec:
  unitSet: orders
  name: app
  secretRef: {name: applications, key: app}
status:
  observedGeneration: 1
  name: app
  waitingFor:
    predicate: a Unit of UnitSet orders takes the writes
    since: "2026-03-01T11:59:00Z"
    unblock: upm status orders
  conditions:
    - type: Ready
      status: "False"
      reason: Waiting
      message: waits that a Unit of UnitSet orders takes the writes
      lastTransitionTime: "2026-03-01T11:59:00Z"
      observedGeneration: 1
