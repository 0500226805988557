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
    predicate: UnitSet orders has a primary
    since: "2026-03-01T11:59:00Z"
    unblock: upm status orders
  conditions:
    - type: Ready
      status: "False"
      reason: Waiting
      message: waiting until UnitSet orders has a primary
      lastTransitionTime: "2026-03-01T11:59:00Z"
      observedGeneration: 1
