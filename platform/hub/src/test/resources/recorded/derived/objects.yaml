# These objects were not recorded. They were written after recorded ones, for states that are costly to produce.
---
# Two nodes. They have room for no Pod, so that the scheduler ignores them.
apiVersion: v1
kind: Node
metadata: {name: upm-n1, labels: {kubernetes.io/hostname: upm-n1, topology.kubernetes.io/zone: zone-a}}
spec: {}
status: {capacity: {cpu: '8', memory: 32Gi, pods: '0'}, allocatable: {cpu: '8', memory: 32Gi, pods: '0'}, nodeInfo: {architecture: amd64, kubeletVersion: v1.34.3},
  conditions: [{type: Ready, status: 'True', reason: KubeletReady, lastHeartbeatTime: '2026-12-29T02:20:00Z', lastTransitionTime: '2026-12-28T09:12:40Z'}]}
---
apiVersion: v1
kind: Node
metadata: {name: upm-n2, labels: {kubernetes.io/hostname: upm-n2, topology.kubernetes.io/zone: zone-b}}
spec: {taints: [{key: dedicated, value: databases, effect: NoSchedule}]}
status: {capacity: {cpu: '8', memory: 32Gi, pods: '0'}, allocatable: {cpu: '8', memory: 32Gi, pods: '0'}, nodeInfo: {architecture: amd64, kubeletVersion: v1.34.3},
  conditions: [{type: Ready, status: 'True', reason: KubeletReady, lastHeartbeatTime: '2026-12-29T02:20:00Z', lastTransitionTime: '2026-12-28T09:12:40Z'}]}
---
# An empty project.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Project
metadata: {name: sandbox}
spec: {}
status: {namespace: sandbox, observedGeneration: 1, conditions: [{type: Ready, status: 'True', reason: Ready, message: namespace sandbox is
        ready, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
# An action that runs, and one that failed with markup in its message.
apiVersion: upm.syntropycloud.io/v1alpha1
kind: GrpcCall
metadata: {name: orders-2-logical-backup-x7k2p, namespace: shop}
spec: {type: postgresql, action: logical-backup, targetUnit: orders-2, store: s3, parameters: {database: shop}}
status: {phase: Running, attempt: 1, observedGeneration: 1, plugin: 0.2.0, startTime: '2026-12-29T02:18:10Z', message: dumping database shop,
  progress: {done: 1803886264, total: 4294967296, percent: 42, perSecond: 16398966, secondsLeft: 152}, log: [dumping table public.customers,
    dumping table public.order_items]}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: GrpcCall
metadata: {name: orders-1-rebuild-indexes-m4q8z, namespace: shop}
spec: {type: postgresql, action: rebuild-indexes, targetUnit: orders-1}
status: {phase: Failed, result: Failed, attempt: 1, observedGeneration: 1, plugin: 0.2.0, startTime: '2026-12-29T02:17:20Z', completionTime: '2026-12-29T02:17:31Z',
  message: could not create unique index "<img src=x onerror=alert(1)> & <b>bold</b>", log: [rebuilding the indexes of public.customers,
    'ERROR: could not create unique index "<img src=x onerror=alert(1)> & <b>bold</b>"'], conditions: [{type: Failed, status: 'True',
      reason: Failed, message: could not create unique index "<img src=x onerror=alert(1)> & <b>bold</b>", lastTransitionTime: '2026-12-29T02:17:31Z',
      observedGeneration: 1}]}
---
# A set that Argo CD manages.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: catalog, namespace: shop, managedFields: [{manager: argocd-controller}]}
spec: {type: redis, disposable: true, version: 7.0.15, units: 1, storageSize: 5Gi, resources: {limits: {memory: 512Mi}}, topology: {mode: replication}}
status: {coverage: {exemption: Disposable, schedule: None},
  state: Ready, units: 1, readyUnits: 1, primary: catalog-0, version: 7.0.15, pluginId: redis, observedGeneration: 1, conditions: [{
      type: Ready, status: 'True', reason: AllReady, message: all 1 units are ready, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1},
    {type: Progressing, status: 'False', reason: Done, message: all units match the spec, lastTransitionTime: '2026-12-28T09:12:40Z',
      observedGeneration: 1}, {type: Valid, status: 'True', reason: Valid, message: the spec is valid, lastTransitionTime: '2026-12-28T09:12:40Z',
      observedGeneration: 1}]}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: RedisReplication
metadata: {name: catalog, namespace: shop, ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: catalog, controller: true}]}
spec: {source: {name: catalog-0, host: catalog-0.catalog-headless-svc.shop.svc, port: 6379}, secret: {name: catalog-secret, redis: admin}}
status: {ready: true, epoch: 1, source: catalog-0, message: all servers are healthy, observedGeneration: 1, readwriteService: catalog-readwrite,
  topology: {catalog-0: {role: Source, ready: true, status: Healthy}}, conditions: [{type: TopologyReady, status: 'True', reason: SyncTopologySucceed,
      message: all servers are healthy, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata: {name: catalog-0, namespace: shop, labels: {unit-operator/unitset.name: catalog, unit-operator/unit.name: catalog-0, unit-operator/unit.sn: '0'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: catalog, controller: true}]}
spec: {mode: replication, startup: true, template: {spec: {containers: [{name: redis, image: 'upm.local/redis:7.0.15'}]}}}
status: {phase: Ready, processState: running, role: source, nodeName: upm-n1, observedGeneration: 1, agent: {plugin: 0.2.0, version: 0.2.0},
  persistentVolumeClaim: [{name: catalog-0-data, phase: Bound, capacity: {storage: 5Gi}}], conditions: [{type: Ready, status: 'True',
      reason: Serving, message: the engine is serving clients, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: v1
kind: Pod
metadata: {name: catalog-0, namespace: shop, labels: {unit-operator/unitset.name: catalog, unit-operator/unit.name: catalog-0, unit-operator/unit.sn: '0'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: Unit, name: catalog-0, controller: true}]}
spec: {nodeName: upm-n1, containers: [{name: redis, image: 'upm.local/redis:7.0.15'}]}
status: {phase: Running, podIP: 10.80.130.2, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: catalog-readwrite, namespace: shop, ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha1, kind: RedisReplication, name: catalog,
      controller: true}]}
spec: {ports: [{port: 6379}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: catalog-readwrite, namespace: shop, labels: {kubernetes.io/service-name: catalog-readwrite}, ownerReferences: [{apiVersion: v1,
      kind: Service, name: catalog-readwrite, controller: true}]}
addressType: IPv4
endpoints: [{addresses: [10.80.130.2], targetRef: {kind: Pod, name: catalog-0}}]
---
# An installed plugin with two versions, and a set of its engine.
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Plugin
metadata: {name: etcd}
spec: {version: 1.0.0, source: 'oci://registry.example.com/upm/etcd'}
status: {version: 1.0.0, digest: 'sha256:5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e', unitSets: 1, observedGeneration: 1,
  versions: [{version: 1.0.0, digest: 'sha256:5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e5f0c9a1e', phase: Active, engine: etcd,
      engineVersions: ['3.6'], source: 'oci://registry.example.com/upm/etcd', signedBy: platform-team, tck: passed, unitSets: 1}, {
      version: 0.9.0, digest: 'sha256:b27d40c3b27d40c3b27d40c3b27d40c3b27d40c3b27d40c3b27d40c3b27d40c3', phase: Verified, engine: etcd,
      engineVersions: ['3.6'], source: 'oci://registry.example.com/upm/etcd', signedBy: platform-team, tck: passed, unitSets: 0}], conditions: [
    {type: Ready, status: 'True', reason: Active, message: version 1.0.0 is active, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1},
    {type: Serving, status: 'True', reason: Active, message: version 1.0.0 is active, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: registry, namespace: analytics}
spec: {type: etcd, version: 3.6.5, units: 3, storageSize: 2Gi, resources: {limits: {memory: 512Mi}}, topology: {mode: cluster}}
status: {state: Ready, units: 3, readyUnits: 3, primary: registry-0, version: 3.6.5, pluginId: etcd, observedGeneration: 1, conditions: [{type: Ready,
      status: 'True', reason: AllReady, message: all 3 units are ready, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1},
    {type: Progressing, status: 'False', reason: Done, message: all units match the spec, lastTransitionTime: '2026-12-28T09:12:40Z',
      observedGeneration: 1}, {type: Valid, status: 'True', reason: Valid, message: the spec is valid, lastTransitionTime: '2026-12-28T09:12:40Z',
      observedGeneration: 1}]}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: EtcdCluster
metadata: {name: registry, namespace: analytics, ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: registry,
      controller: true}]}
spec: {members: [{name: registry-0, host: registry-0.registry-headless-svc.analytics.svc, port: 2379}, {name: registry-1, host: registry-1.registry-headless-svc.analytics.svc,
      port: 2379}, {name: registry-2, host: registry-2.registry-headless-svc.analytics.svc, port: 2379}]}
status: {ready: true, epoch: 1, source: registry-0, message: all servers are healthy, observedGeneration: 1, readwriteService: registry-readwrite,
  topology: {registry-0: {role: Leader, ready: true, status: Healthy}, registry-1: {role: Follower, ready: true, status: Healthy}, registry-2: {
      role: Follower, ready: true, status: Healthy}}, conditions: [{type: TopologyReady, status: 'True', reason: SyncTopologySucceed,
      message: all servers are healthy, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata: {name: registry-0, namespace: analytics, labels: {unit-operator/unitset.name: registry, unit-operator/unit.name: registry-0, unit-operator/unit.sn: '0'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: registry, controller: true}]}
spec: {mode: cluster, startup: true, template: {spec: {containers: [{name: etcd, image: 'upm.local/etcd:3.6.5'}]}}}
status: {phase: Ready, processState: running, role: leader, nodeName: upm-n1, observedGeneration: 1, agent: {plugin: 1.0.0, version: 0.2.0},
  persistentVolumeClaim: [{name: registry-0-data, phase: Bound, capacity: {storage: 2Gi}}], conditions: [{type: Ready, status: 'True',
      reason: Serving, message: the engine is serving clients, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: v1
kind: Pod
metadata: {name: registry-0, namespace: analytics, labels: {unit-operator/unitset.name: registry, unit-operator/unit.name: registry-0, unit-operator/unit.sn: '0'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: Unit, name: registry-0, controller: true}]}
spec: {nodeName: upm-n1, containers: [{name: etcd, image: 'upm.local/etcd:3.6.5'}]}
status: {phase: Running, podIP: 10.80.131.2, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata: {name: registry-1, namespace: analytics, labels: {unit-operator/unitset.name: registry, unit-operator/unit.name: registry-1, unit-operator/unit.sn: '1'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: registry, controller: true}]}
spec: {mode: cluster, startup: true, template: {spec: {containers: [{name: etcd, image: 'upm.local/etcd:3.6.5'}]}}}
status: {phase: Ready, processState: running, role: follower, nodeName: upm-n2, observedGeneration: 1, agent: {plugin: 1.0.0, version: 0.2.0},
  persistentVolumeClaim: [{name: registry-1-data, phase: Bound, capacity: {storage: 2Gi}}], conditions: [{type: Ready, status: 'True',
      reason: Serving, message: the engine is serving clients, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: v1
kind: Pod
metadata: {name: registry-1, namespace: analytics, labels: {unit-operator/unitset.name: registry, unit-operator/unit.name: registry-1, unit-operator/unit.sn: '1'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: Unit, name: registry-1, controller: true}]}
spec: {nodeName: upm-n2, containers: [{name: etcd, image: 'upm.local/etcd:3.6.5'}]}
status: {phase: Running, podIP: 10.80.131.3, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata: {name: registry-2, namespace: analytics, labels: {unit-operator/unitset.name: registry, unit-operator/unit.name: registry-2, unit-operator/unit.sn: '2'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: registry, controller: true}]}
spec: {mode: cluster, startup: true, template: {spec: {containers: [{name: etcd, image: 'upm.local/etcd:3.6.5'}]}}}
status: {phase: Ready, processState: running, role: follower, nodeName: upm-n1, observedGeneration: 1, agent: {plugin: 1.0.0, version: 0.2.0},
  persistentVolumeClaim: [{name: registry-2-data, phase: Bound, capacity: {storage: 2Gi}}], conditions: [{type: Ready, status: 'True',
      reason: Serving, message: the engine is serving clients, lastTransitionTime: '2026-12-28T09:12:40Z', observedGeneration: 1}]}
---
apiVersion: v1
kind: Pod
metadata: {name: registry-2, namespace: analytics, labels: {unit-operator/unitset.name: registry, unit-operator/unit.name: registry-2, unit-operator/unit.sn: '2'},
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: Unit, name: registry-2, controller: true}]}
spec: {nodeName: upm-n1, containers: [{name: etcd, image: 'upm.local/etcd:3.6.5'}]}
status: {phase: Running, podIP: 10.80.131.4, conditions: [{type: Ready, status: 'True'}]}
---
apiVersion: v1
kind: Service
metadata: {name: registry-readwrite, namespace: analytics, ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha1, kind: EtcdCluster, name: registry,
      controller: true}]}
spec: {ports: [{port: 2379}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: registry-readwrite, namespace: analytics, labels: {kubernetes.io/service-name: registry-readwrite}, ownerReferences: [{apiVersion: v1,
      kind: Service, name: registry-readwrite, controller: true}]}
addressType: IPv4
endpoints: [{addresses: [10.80.131.2], targetRef: {kind: Pod, name: registry-0}}]
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: GrpcCall
metadata: {name: orders-1-accidents-b7w2c, namespace: shop, ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: Unit, name: orders-1}]}
spec: {type: postgresql, action: list-accidents, targetUnit: orders-1, store: s3}
status:
  phase: Succeeded
  result: Success
  observedGeneration: 1
  completionTime: '2026-12-29T02:19:55Z'
  values:
    notes: The oldest logs don't have the names of tables.
    accidents: "2026-12-29T02:19:50.123456Z\tDROP_TABLE\tshop\tpublic\titems\t912\txid:912\n\
      2026-12-29T02:18:30Z\tTRUNCATE\tshop\tpublic\t<b>${cart}\t870\txid:870\n\
      2026-12-29T02:18:29Z\tDROP_DATABASE\tblog\t\t\t869\txid:869\n\
      2026-12-29T02:17:26Z\tDROP_SCHEMA\tshop\tcrm\t\t842\txid:842\n\
      2026-12-29T02:17:26Z\tDROP_TABLE\tshop\tcrm\tleads\t842\txid:842\t\t310\n\
      2026-12-29T02:17:25Z\tDROP_COLUMN\tshop\tpublic\tusers\t841\txid:841\temail\t20000\n\
      2026-12-29T02:17:24Z\tUPDATE\tshop\tpublic\tprices\t840\txid:840\t\t12500\n\
      2026-12-29T02:16:50Z\tRESTORE_POINT\t\t\t\t0/830\txid:830\tbefore-v42\t0\n\
      2026-12-29T02:16:20Z\tDROP_TABLE\tshop\t\t\t801\txid:801"
---
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Recovery
metadata: {name: orders-done, namespace: shop}
spec: {unitSet: orders, store: s3, backup: orders-before-migration, until: '2026-12-29T02:18:00Z', database: shop, table: prices}
status: {since: '2026-12-29T02:19:00Z', phase: Succeeded, message: The table was recovered., recovered: {database: shop, tableCount: 1, rows: 12500,
    tables: [{name: public.prices_recovered, rows: 12500}], notes: ['A foreign key was not validated, because the key "tea" is missing.',
      'To put the earlier values back, run: UPDATE public.prices SET amount = old.amount FROM public.prices_recovered AS old;']}}
---
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Recovery
metadata: {name: orders-failed, namespace: shop}
spec: {unitSet: orders, store: s3, backup: orders-before-migration, until: '2026-12-29T02:18:00Z', database: shop, table: itmes}
status: {since: '2026-12-29T02:19:00Z', phase: Failed, message: The recovery has failed., failure: Database shop had no table itmes.}
---
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Recovery
metadata: {name: orders-running, namespace: shop}
spec: {unitSet: orders, store: s3, backup: orders-before-migration, until: '2026-12-29T02:18:00Z', database: wiki}
status: {since: '2026-12-29T02:19:00Z', phase: Restoring, message: The backup is being restored.}
---
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Recovery
metadata: {name: orders-inspected, namespace: shop}
spec: {unitSet: orders, store: s3, backup: orders-before-migration, until: '2026-12-29T02:18:00Z', database: crm, inspect: true}
status: {since: '2026-12-29T02:19:00Z', phase: Inspecting, message: The temporary server is ready., temporarySet: recovery-1,
  inspection: {until: '2026-12-29T02:18:00Z', expires: '2026-12-30T02:19:00Z', observedGeneration: 1}}
---
# An online upgrade after its rehearsal. Its copy is left out, so that the lists of databases are as recorded.
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Upgrade
metadata: {name: reports, namespace: shop}
spec: {unitSet: reports, version: '18.6', stage: Prepare}
status: {since: '2026-12-29T02:19:00Z', phase: Following, message: reports takes the writes. reports-next follows with a lag of 40 ms., observedGeneration: 1,
  writer: reports, reversible: true, fromVersion: '17.10', replication: {state: Following, lagMillis: 40, checkedAt: '2026-12-29T02:19:00Z'}}
---
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Upgrade
metadata: {name: reports-rehearsal, namespace: shop}
spec: {unitSet: reports, version: '18.6', stage: Rehearse}
status: {since: '2026-12-29T02:10:00Z', phase: Succeeded, message: The rehearsal has passed., observedGeneration: 1, writer: reports, fromVersion: '17.10',
  conversionSeconds: 95, notes: [Two indexes are rebuilt.], obstacles: [Table public.visits has no primary key.]}
---
# A masked clone, and an unmasked one whose refresh has failed. Their sets are left out too.
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Clone
metadata: {name: orders-masked, namespace: shop}
spec: {unitSet: orders, mask: "UPDATE customers SET email = id || '@example.com';", expiresAfter: 3d, refreshSchedule: '@daily', allowedNamespaces: [sandbox]}
status: {phase: Ready, message: 'It has the masked data of orders as of 2026-12-29T02:05:00Z.', observedGeneration: 1, nextRefreshTime: '2026-12-30T00:00:00Z',
  binding: {name: orders-masked-admin-connection}, data: {method: Snapshot, time: '2026-12-29T02:05:00Z', masked: true, version: '17.10'}}
---
apiVersion: platform.upm.syntropycloud.io/v1alpha1
kind: Clone
metadata: {name: orders-qa, namespace: shop}
spec: {unitSet: orders, via: Bucket}
status: {phase: Ready, message: 'The refresh has failed, and the clone has kept its data. The volume is full.', observedGeneration: 1,
  binding: {name: orders-qa-admin-connection}, data: {method: Bucket, time: '2026-12-28T20:00:00Z', masked: false, version: '17.10',
    note: 'It is restored from the bucket, because spec.via is Bucket. That takes longer as the data grow.'},
  conditions: [{type: Copied, status: 'False', reason: Failed, message: The volume is full., lastTransitionTime: '2026-12-29T02:10:00Z'}]}
---
# A user whose UnitSet was deleted.
apiVersion: upm.syntropycloud.io/v1alpha1
kind: DatabaseUser
metadata: {name: retired-app, namespace: shop}
spec: {unitSet: retired}
