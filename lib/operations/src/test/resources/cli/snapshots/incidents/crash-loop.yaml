apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: orders, namespace: shop, uid: set-uid, generation: 2}
spec: {type: mysql, version: "8.4.6", units: 3, topology: {mode: rpl_semi_sync}}
status:
  observedGeneration: 2
  units: 3
  readyUnits: 2
  conditions:
  - {type: Ready, status: "False", reason: UnitsNotReady, message: "2 of 3 units are ready; orders-2: the engine exited with code 1", lastTransitionTime: "2026-03-01T11:58:00Z"}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata:
  name: orders-0
  namespace: shop
  uid: unit-0
  labels: {unit-operator/unit.sn: "0"}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: orders, uid: set-uid, controller: true}]
spec: {template: {}}
status:
  phase: Ready
  nodeName: worker-0
  persistentVolumeClaim: [{name: orders-0-data, capacity: {storage: 10Gi}, phase: Bound}]
  agent: {version: 0.2.0, plugin: mysql@0.2.0}
  conditions:
  - {type: Ready, status: "True", reason: Serving, message: "the engine is serving clients", lastTransitionTime: "2026-03-01T11:58:00Z"}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata:
  name: orders-1
  namespace: shop
  uid: unit-1
  labels: {unit-operator/unit.sn: "1"}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: orders, uid: set-uid, controller: true}]
spec: {template: {}}
status:
  phase: Ready
  nodeName: worker-1
  persistentVolumeClaim: [{name: orders-1-data, capacity: {storage: 10Gi}, phase: Bound}]
  agent: {version: 0.2.0, plugin: mysql@0.2.0}
  conditions:
  - {type: Ready, status: "True", reason: Serving, message: "the engine is serving clients", lastTransitionTime: "2026-03-01T11:58:00Z"}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata:
  name: orders-2
  namespace: shop
  uid: unit-2
  labels: {unit-operator/unit.sn: "2"}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: orders, uid: set-uid, controller: true}]
spec: {template: {}}
status:
  phase: Running
  nodeName: worker-2
  persistentVolumeClaim: [{name: orders-2-data, capacity: {storage: 10Gi}, phase: Bound}]
  agent: {version: 0.2.0, plugin: mysql@0.2.0}
  conditions:
  - {type: Ready, status: "False", reason: EngineNotReady, message: "the engine exited with code 1", lastTransitionTime: "2026-03-01T11:58:00Z"}
  - {type: EngineRunning, status: "False", reason: Crashed, message: "the engine exited with code 1", lastTransitionTime: "2026-03-01T11:58:00Z"}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: MysqlReplication
metadata: {name: orders, namespace: shop, uid: topology-uid, generation: 1}
spec: {mode: rpl_semi_sync}
status:
  observedGeneration: 1
  ready: false
  source: orders-0
  message: "orders-2: its state is unknown: the server does not accept connections"
  topology:
    orders-0: {role: Source, ready: true, status: Healthy, position: "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-4821"}
    orders-1: {role: Replica, ready: true, status: Healthy, lagSeconds: 0, position: "3e11fa47-71ca-11e1-9e33-c80aa9429562:1-4821"}
    orders-2: {role: None, ready: false, status: Unknown, problem: "its state is unknown: the server does not accept connections"}
  conditions:
  - {type: TopologyReady, status: "False", reason: SyncTopologyWaiting, message: "orders-2: its state is unknown: the server does not accept connections", lastTransitionTime: "2026-03-01T11:58:00Z"}
  waitingFor:
    predicate: "orders-2 is reachable"
    unblock: "bring the server back. If you no longer need it, remove it from its UnitSet or topology"
    since: "2026-03-01T11:58:00Z"
---
apiVersion: v1
kind: Service
metadata:
  name: orders-readwrite
  namespace: shop
  ownerReferences: [{kind: MysqlReplication, name: orders, uid: topology-uid}]
spec: {type: ClusterIP, clusterIP: 10.80.0.11, ports: [{port: 3306}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-readwrite-x, labels: {kubernetes.io/service-name: orders-readwrite}}
endpoints: [{targetRef: {name: orders-0}}]
---
apiVersion: v1
kind: Service
metadata:
  name: orders-readonly
  namespace: shop
  ownerReferences: [{kind: MysqlReplication, name: orders, uid: topology-uid}]
spec: {type: ClusterIP, clusterIP: 10.80.0.12, ports: [{port: 3306}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-readonly-x, labels: {kubernetes.io/service-name: orders-readonly}}
endpoints: [{targetRef: {name: orders-1}}]
