apiVersion: v1
kind: Service
metadata:
  name: orders-headless-svc
  namespace: shop
  labels: {}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: X, name: orders, uid: set-uid}]
spec: {type: ClusterIP, clusterIP: None, ports: [{name: sql, port: 3306}]}
---
apiVersion: v1
kind: Service
metadata:
  name: orders-readonly
  namespace: shop
  labels: {}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: X, name: orders, uid: topology-uid}]
spec: {type: NodePort, clusterIP: 10.80.0.12, ports: [{name: sql, port: 3306, nodePort: 30306}]}
---
apiVersion: v1
kind: Service
metadata:
  name: orders-readwrite
  namespace: shop
  labels: {}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: X, name: orders, uid: topology-uid}]
spec: {type: ClusterIP, clusterIP: 10.80.0.11, ports: [{name: sql, port: 3306}]}
---
apiVersion: v1
kind: Service
metadata:
  name: orders-1-svc
  namespace: shop
  labels: {unit-operator/unit.name: orders-1}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: X, name: orders, uid: unit-1}]
spec: {type: ClusterIP, clusterIP: 10.80.0.13, ports: [{name: sql, port: 3306}]}
---
apiVersion: v1
kind: Service
metadata:
  name: elsewhere
  namespace: shop
  labels: {}
  ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: X, name: orders, uid: other-uid}]
spec: {type: ClusterIP, clusterIP: 10.80.0.99, ports: [{name: sql, port: 3306}]}
