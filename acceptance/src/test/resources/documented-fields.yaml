# Together these objects have every field of unit-operator's documented UnitSets, Units and topologies.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: orders
  labels:
    upm.api/service-group.name: orders
    upm.api/service-group.type: mysql-sg
    upm.api/service.name: orders
    upm.io/owner: shop
    app.kubernetes.io/name: mysql
    app.kubernetes.io/instance: orders
    app.kubernetes.io/component: database
    app.kubernetes.io/managed-by: unit-operator
  annotations:
    unit-operator.io/backup-enabled: "true"
    unit-operator.io/monitoring-enabled: "true"
    unit-operator.io/maintenance-window: monday 1:00-3:00
    unit-operator.io/environment: test
spec:
  type: mysql
  version: "8.0.41"
  edition: community
  units: 3
  sharedConfigName: orders
  resources: {limits: {cpu: "2", memory: 4Gi}, requests: {cpu: "1", memory: 2Gi}}
  storages: [{name: data, mountPath: /DATA_MOUNT, size: 100Gi, storageClassName: standard}]
  secret: {name: orders, mountPath: /SECRET_MOUNT}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, partition: 0}}
  externalService: {type: LoadBalancer, annotations: {example.com/kind: network}}
  unitService: {type: ClusterIP, annotations: {example.com/internal: "true"}}
  certificateSecret: {name: orders-tls, organization: Shop}
  env:
    - {name: ARCH_MODE, value: rpl_semi_sync}
    - {name: ADM_USER, value: root}
    - {name: SSL_MODE, value: REQUIRED}
    - {name: SSL_CA, value: /tls/ca.crt}
    - {name: SSL_CERT, value: /tls/tls.crt}
    - {name: SSL_KEY, value: /tls/tls.key}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
# Several units need a mode, also if a topology object follows.
metadata: {name: stock, labels: {upm.api/service.arch.mode: rpl_sync}}
spec:
  type: postgresql
  version: "15.12"
  units: 3
  sharedConfigName: stock
  emptyDir: [{name: data, mountPath: /DATA_MOUNT, size: 10Gi}, {name: log, mountPath: /LOG_MOUNT, size: 5Gi}]
  secret: {name: stock, mountPath: /SECRET_MOUNT}
  env: [{name: ADM_USER, value: postgres}, {name: MON_USER, value: monitor}, {name: REPL_USER, value: replication}]
  nodeAffinityPreset: [{key: kubernetes.io/arch, values: [amd64]}]
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: front}
spec:
  type: proxysql
  version: "2.4.6"
  units: 1
  sharedConfigName: front
  storages: [{name: data, mountPath: /DATA_MOUNT, size: 10Gi, storageClassName: standard}]
  secret: {name: front, mountPath: /SECRET_MOUNT}
  externalService: {type: LoadBalancer}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata: {name: single-0}
spec:
  unbindNode: false
  startup: true
  sharedConfigName: single
  configTemplateName: single-template
  configValueName: single-values
  template:
    spec:
      containers:
        - name: mysql
          image: mysql:8.0.41
          ports: [{name: mysql, containerPort: 3306}]
          env: [{name: MYSQL_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: single, key: root}}}]
          volumeMounts: [{name: data, mountPath: /DATA_MOUNT}, {name: secret, mountPath: /SECRET_MOUNT}]
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: single-0-data}}
        - {name: secret, secret: {secretName: single}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}, storageClassName: standard}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: Unit
metadata: {name: other-0}
spec:
  startup: true
  template:
    spec:
      containers:
        - name: postgresql
          image: postgres:15.12
          ports: [{name: postgresql, containerPort: 5432}]
          env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: other, key: postgres}}}]
          volumeMounts: [{name: data, mountPath: /DATA_MOUNT}, {name: log, mountPath: /LOG_MOUNT}, {name: secret, mountPath: /SECRET_MOUNT}]
      volumes:
        - {name: data, persistentVolumeClaim: {claimName: other-0-data}}
        - {name: log, emptyDir: {sizeLimit: 5Gi}}
        - {name: secret, secret: {secretName: other}}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: MysqlReplication
metadata: {name: orders}
spec:
  mode: group_replication
  secret: {name: orders, mysql: replication, replication: replication}
  source: {name: orders-0, host: orders-0.orders-headless-svc, port: 3306}
  replica: [{name: orders-1, host: orders-1.orders-headless-svc, port: 3306}, {name: orders-2, host: orders-2.orders-headless-svc, port: 3306}]
  service: {type: LoadBalancer}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: PostgresReplication
metadata: {name: stock}
spec:
  mode: rpl_sync
  secret: {name: stock, postgres: postgres, replication: replication}
  primary: {name: stock-0, host: stock-0.stock-headless-svc, port: 5432}
  standby: [{name: stock-1, host: stock-1.stock-headless-svc, port: 5432}]
  service: {type: NodePort}
