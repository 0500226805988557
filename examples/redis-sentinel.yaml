# Three Redis units, each with a Sentinel in its Pod. Clients ask the Sentinels (sessions-headless-svc:26379) for "sessions",
# with TLS and the CA in the Secret sessions-ca-cert.
# UPM generates the passwords in the Secret sessions-secret, with one key for each user.
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: sessions
spec:
  type: redis
  units: 3
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 512Mi}
  storages:
    - {name: data, mountPath: /DATA_MOUNT, size: 5Gi}
  topology:
    mode: sentinel
