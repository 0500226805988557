# Three Elasticsearch nodes with all roles, of which any one may fail.
# Clients connect to https://search-readwrite:9200 as the user elastic, and trust ca.crt of the Secret search-ca-cert.
# UPM generates the passwords in the Secret search-secret, with one key for each user.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: search
spec:
  type: elasticsearch
  version: "9.5.3"
  units: 3
  resources:
    requests: {cpu: 100m, memory: 1280Mi}
    limits: {memory: 1280Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 10Gi}
  topology:
    mode: cluster
  parameters:
    # Remove this where vm.max_map_count is at least 262144: searches are faster with mmap.
    node.store.allow_mmap: false
