apiVersion: upm.syntropycloud.io/v1alpha1
kind: Replication
metadata: {name: legacy, namespace: shop, uid: legacy-uid, generation: 3}
spec: {mode: async}
status:
  observedGeneration: 3
  ready: true
  topology:
    db2: {role: Replica, ready: true, host: 192.0.2.12, port: 3306, lagSeconds: 0}
    db1: {role: Source, ready: true, host: 192.0.2.11, port: 3306}
  conditions:
  - {type: Ready, status: "True", reason: AsWanted, message: "", lastTransitionTime: "2026-03-01T11:00:00Z"}
