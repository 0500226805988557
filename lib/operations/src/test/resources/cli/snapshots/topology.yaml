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
  ready: true
  source: orders-0
  message: all 2 nodes are healthy
  topology:
    orders-0: {role: Source, ready: true, host: orders-0.orders-headless-svc, port: 3306, position: "1-90"}
    orders-1: {role: Replica, ready: true, host: orders-1.orders-headless-svc, port: 3306, lagSeconds: 2, position: "1-88"}
  conditions:
  - {type: Ready, status: "True", reason: AsWanted, message: "all 2 nodes are healthy", lastTransitionTime: "2026-03-01T11:00:00Z"}
