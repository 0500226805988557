# Replication between MySQL servers that run outside Kubernetes. UPM sets it up and maintains it. The Service legacy-readwrite routes
# to the source, and legacy-readonly to the replicas.
#
# The servers need GTIDs (gtid_mode=ON, enforce_gtid_consistency=ON) and different values of server_id. Both users must exist on
# each of them: "replication" with REPLICATION SLAVE; "admin" with RELOAD, PROCESS, REPLICATION SLAVE, REPLICATION CLIENT,
# REPLICATION_SLAVE_ADMIN, SYSTEM_VARIABLES_ADMIN, CONNECTION_ADMIN, and SELECT on performance_schema.
#
# Put their passwords into the files admin and replication, without a final newline, and create the Secret:
#   kubectl create secret generic legacy-secret --from-file=admin --from-file=replication
apiVersion: upm.syntropycloud.io/v1alpha1
kind: MysqlReplication
metadata:
  name: legacy
spec:
  mode: rpl_async
  secret:
    name: legacy-secret
    mysql: admin
    replication: replication
  source: {name: db1, host: 192.0.2.11, port: 3306}
  replica:
    - {name: db2, host: 192.0.2.12, port: 3306}
  service: {type: ClusterIP}
