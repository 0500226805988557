apiVersion: v1
kind: Pod
metadata: {name: orders-1, namespace: shop, labels: {unit-operator/unitset.name: orders}}
status:
  containerStatuses: [{name: engine, restartCount: 3}]
