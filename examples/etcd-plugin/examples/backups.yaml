# A short manifest with a daily backup. It needs a BackupStore named backups.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: locks
spec:
  type: etcd
  units: 3
  storageSize: 2Gi
  backup:
    store: backups
