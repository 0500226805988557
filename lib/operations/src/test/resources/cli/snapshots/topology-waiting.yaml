apiVersion: upm.syntropycloud.io/v1alpha1
kind: Replication
metadata:
  name: orders
  namespace: shop
  uid: topology-uid
  generation: 1
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: orders, uid: set-uid}]
spec: {mode: semi_sync}
status:
  observedGeneration: 1
  ready: false
  source: orders-0
  message: orders-1 is unreachable
  topology:
    orders-0: {role: Source, ready: true, host: orders-0.orders-headless-svc, port: 3306, position: "1-90"}
    orders-1: {role: None, ready: false, problem: "refuses connections", host: orders-1.orders-headless-svc, port: 3306}
  conditions:
  - {type: Ready, status: "False", reason: NodeUnknown, message: "orders-1 is unreachable", lastTransitionTime: "2026-03-01T11:00:00Z"}
  waitingFor:
    predicate: orders-1 is reachable
    since: "2026-03-01T11:59:30Z"
    deadline: "2026-03-01T12:04:30Z"
    unblock: Start orders-1, or remove it from the set.
