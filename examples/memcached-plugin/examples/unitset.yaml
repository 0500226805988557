apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: first
spec:
  type: memcached
  units: 2
