# What the training run for the AOT cache reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: unitsets}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: UnitSet, plural: unitsets}, versions: [{name: v1alpha2}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: units}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: Unit, plural: units}, versions: [{name: v1alpha2}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: replications}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: Replication, plural: replications}, versions: [{name: v1alpha1}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: backups}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: Backup, plural: backups}, versions: [{name: v1alpha1}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: backupschedules}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: BackupSchedule, plural: backupschedules}, versions: [{name: v1alpha1}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: Database, plural: databases}, versions: [{name: v1alpha1}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databaseusers}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: DatabaseUser, plural: databaseusers}, versions: [{name: v1alpha1}]}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: grpccalls}
spec: {group: upm.syntropycloud.io, scope: Namespaced, names: {kind: GrpcCall, plural: grpccalls}, versions: [{name: v1alpha1}]}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: orders
  uid: orders
  managedFields: [{manager: upm, fieldsType: FieldsV1, fieldsV1: {"f:spec": {}}}]
spec:
  type: acme
  version: "1.0"
  units: 1
  topology: {mode: async}
  resources: {limits: {memory: 1Gi}}
status:
  observedGeneration: 1
  units: 1
  readyUnits: 1
  conditions: [{type: Ready, status: "True", reason: AllReady, message: ready, lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata:
  name: orders-0
  labels: {unit-operator/unitset.name: orders, unit-operator/unit.sn: "0"}
spec:
  template: {spec: {containers: [{name: acme, readinessProbe: {httpGet: {port: 1}}}]}}
status:
  observedGeneration: 1
  phase: Ready
  processState: running
  podIPs: [{ip: 192.0.2.1}]
  persistentVolumeClaim: [{name: orders-0-data, capacity: {storage: 1Gi}, phase: Bound}]
  agent: {version: 1.0.0, plugin: acme@1.0.0}
  conditions: [{type: Ready, status: "True", reason: Serving, message: ready, lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Replication
metadata: {name: orders}
spec: {mode: async}
status:
  observedGeneration: 1
  ready: true
  source: orders-0
  topology: {orders-0: {role: Source, ready: true, lagSeconds: 0}}
  conditions: [{type: Ready, status: "True", reason: AsWanted, message: ready, lastTransitionTime: "2026-01-01T00:00:00Z"}]
---
apiVersion: v1
kind: Pod
metadata: {name: orders-0}
spec: {containers: [{name: acme}]}
status: {phase: Running, containerStatuses: [{name: acme, restartCount: 0}]}
---
apiVersion: v1
kind: Service
metadata:
  name: orders-readwrite
  ownerReferences: [{kind: UnitSet, name: orders, uid: orders}]
spec: {type: ClusterIP, clusterIP: 192.0.2.2, ports: [{name: client, port: 1}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: orders-readwrite, labels: {kubernetes.io/service-name: orders-readwrite}}
endpoints: [{addresses: [192.0.2.1], conditions: {ready: true}, targetRef: {kind: Pod, name: orders-0}}]
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: BackupSchedule
metadata: {name: nightly}
spec: {schedule: "0 2 * * *", backup: {unitSet: orders, store: bucket}}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Backup
metadata: {name: nightly-1}
spec: {unitSet: orders, store: bucket}
status: {phase: Succeeded, unit: orders-0, storedBytes: 1, location: "s3://bucket/orders/1/", completionTime: "2026-01-01T00:00:00Z"}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Database
metadata: {name: shop}
spec: {unitSet: orders}
status:
  observedGeneration: 1
  conditions: [{type: Ready, status: "True", reason: Created, message: ready, lastTransitionTime: "2026-01-01T00:00:00Z"}]
