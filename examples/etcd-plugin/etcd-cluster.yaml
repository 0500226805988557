# The runtime creates this object from examples/unitset.yaml. Write one by hand for a cluster without a UnitSet.
apiVersion: upm.syntropycloud.io/v1alpha1
kind: EtcdCluster
metadata:
  name: registry
spec:
  members:
    - {name: registry-0, host: registry-0.registry-headless-svc.default.svc, port: 2379}
    - {name: registry-1, host: registry-1.registry-headless-svc.default.svc, port: 2379}
    - {name: registry-2, host: registry-2.registry-headless-svc.default.svc, port: 2379}
  serviceType: ClusterIP
