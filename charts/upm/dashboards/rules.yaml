# The alert groups. templates/monitoring.yaml wraps them in a PrometheusRule.
- name: upm-runtime
  rules:
    - alert: UpmRuntimeAbsent
      expr: 'absent(upm_leader)'
      for: 5m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#the-runtime"
        summary: "The UPM runtime is down"
        description: "No upm-runtime Pod reports metrics. Databases keep running, but UPM makes no changes, failovers or status updates."
    - alert: UpmNoLeader
      expr: 'max(upm_leader) == 0'
      for: 5m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#the-runtime"
        summary: "The UPM runtime has no leader"
        description: "upm-runtime is running, but no Pod holds the lease. Run kubectl -n upm-system get lease upm-runtime."
    - alert: UpmReconcileErrors
      expr: 'sum by (kind) (rate(upm_reconcile_seconds_count{outcome="error"}[10m])) > 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#the-runtime"
        summary: "Reconciling {{ $labels.kind }} fails"
        description: "The runtime keeps retrying. Check the log of upm-runtime."
    - alert: UpmUnitSetsNotReady
      expr: 'max(upm_unitsets{ready="false"}) > 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "{{ $value }} UnitSets aren't ready"
        description: "upm get sets --all-namespaces shows which and why."
    - alert: UpmAgentsSilent
      expr: 'max(upm_agents{state="silent"}) > 0'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "{{ $value }} agents are unreachable"
        description: "Their databases may still be running. Check the condition AgentConnected of the Units."
    - alert: UpmBackupTooOld
      expr: 'time() - max by (schedule_namespace, schedule) (upm_backup_due_timestamp_seconds) > 2 * 3600'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-backup-is-overdue"
        summary: "The last good backup of {{ $labels.schedule_namespace }}/{{ $labels.schedule }} is too old"
        description: "The next backup is more than two hours overdue. kubectl -n {{ $labels.schedule_namespace }} describe backupschedule {{ $labels.schedule }} says why."
    - alert: UpmSetHasNoBackup
      expr: 'max by (set_namespace, set) (upm_backup_coverage{state="Unprotected"}) > 0'
      for: 2h
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/coverage.md#sets-without-backups"
        summary: "{{ $labels.set_namespace }}/{{ $labels.set }} has no backup"
        description: "Set spec.backup, or spec.disposable if losing its data is acceptable. For details, run: upm coverage {{ $labels.set }} -n {{ $labels.set_namespace }}"
    - alert: UpmBackupsNotScheduled
      expr: 'max by (set_namespace, set) (upm_backup_coverage{state="AtRisk", reason=~"NotScheduled|ScheduleSuspended"}) > 0'
      for: 2h
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/coverage.md#sets-without-backups"
        summary: "{{ $labels.set_namespace }}/{{ $labels.set }} gets no new backups"
        description: "Its schedule is missing or suspended. For details, run: upm coverage {{ $labels.set }} -n {{ $labels.set_namespace }}"
    - alert: UpmStandbyLagging
      expr: 'max by (set_namespace, set) (upm_standby_lag_seconds) > 300'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/standby.md#troubleshooting"
        summary: "The standby {{ $labels.set_namespace }}/{{ $labels.set }} is more than five minutes behind its source"
        description: "A promotion would lose the newer commits. Check the source, and run: upm status {{ $labels.set }} -n {{ $labels.set_namespace }}"
    - alert: UpmUnsafeDefaults
      expr: 'max by (set_namespace, set) (upm_unsafe_default) > 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/defaults.md"
        summary: "{{ $labels.set_namespace }}/{{ $labels.set }} keeps an unsafe default of an older version"
        description: "Adopt the safe value, or write the old one into the spec. To see the risk, run: upm status {{ $labels.set }} -n {{ $labels.set_namespace }}"
    - alert: UpmBackupFolderShared
      expr: 'max by (set_namespace, set) (upm_backup_folder_shared) > 0'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/backup-folder.md"
        summary: "{{ $labels.set_namespace }}/{{ $labels.set }} has the same backup folder as a set in another cluster"
        description: "A copy gets no backups, and its logs fill its volumes. A replacement applies no retention until it takes the folder over. To see what to do, run: upm status {{ $labels.set }} -n {{ $labels.set_namespace }}"
    - alert: UpmBackupsUnprotected
      expr: 'max by (object_namespace, kind, name) (upm_backup_unprotected) > 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/backup-authentication.md#existing-stores"
        summary: "{{ $labels.kind }} {{ $labels.object_namespace }}/{{ $labels.name }} doesn't encrypt or authenticate backups, and its spec doesn't say so"
        description: "Its conditions name the field to set: kubectl -n {{ $labels.object_namespace }} describe {{ $labels.kind }} {{ $labels.name }}"
    - alert: UpmStandbyRecordRefused
      expr: 'max by (set_namespace, set) (upm_standby_record_refused) > 0'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/standby.md#authentication"
        summary: "{{ $labels.set_namespace }}/{{ $labels.set }} ignores a record in its bucket"
        description: "A standby lacks the encryption key, or the bucket's access key has leaked. The condition Standby names the record: kubectl -n {{ $labels.set_namespace }} describe unitset {{ $labels.set }}"
    - alert: UpmRuntimeCertificateExpires
      expr: 'min by (certificate) (upm_certificate_expiry_timestamp_seconds) - time() < 7 * 86400'
      for: 1h
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/tls.md#a-certificate-expires"
        summary: "The certificate {{ $labels.certificate }} expires within a week"
        description: "Its automatic renewal is overdue. Check the log of upm-runtime."
- name: upm-units
  rules:
    - alert: UpmEngineDown
      expr: 'upm_engine_up == 0'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "The engine of {{ $labels.pod }} is not running"
        description: "If it wasn't stopped on purpose, run upm logs {{ $labels.pod }} --tail 50."
    - alert: UpmEngineNotReady
      expr: 'upm_engine_up == 1 and upm_engine_ready == 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "The engine of {{ $labels.pod }} is running but not ready"
        description: "upm status unit/{{ $labels.pod }} says why."
    - alert: UpmEngineRestarts
      expr: 'delta(upm_engine_starts[30m]) > 3'
      for: 0m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "The engine of {{ $labels.pod }} was started {{ $value }} times within half an hour"
        description: "upm logs {{ $labels.pod }} shows the engine's log."
    - alert: UpmReplicationLag
      expr: 'upm_replication_lag_seconds > 60'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-replica-lags-or-doesnt-replicate"
        summary: "{{ $labels.pod }} is {{ $value }} s behind"
        description: "The replica lacks resources, or is applying a long transaction."
    - alert: UpmConfigRefused
      expr: 'upm_config_refused == 1'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/configuration.md#parameters"
        summary: "{{ $labels.pod }} refused its configuration"
        description: "The last good one stays in force; the condition ConfigApplied of the Unit says why."
    - alert: UpmVolumeFills
      expr: 'upm_volume_available_bytes / upm_volume_size_bytes < 0.1'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/storage.md#a-full-volume"
        summary: "The volume {{ $labels.volume }} of {{ $labels.pod }} has {{ $value | humanizePercentage }} left"
        description: "Raise its size in spec.storages, or find out what is using the space."
    - alert: UpmVolumeFull
      expr: 'upm_volume_available_bytes / upm_volume_size_bytes < 0.03'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/storage.md#a-full-volume"
        summary: "The volume {{ $labels.volume }} of {{ $labels.pod }} is full"
        description: "The engine is about to stop or refuse writes. Raise its size in spec.storages."
    - alert: UpmEngineMetricsUnreadable
      expr: 'upm_engine_scrape_success == 0'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/monitoring.md#engine-metrics"
        summary: "The engine's own metrics of {{ $labels.pod }} can't be read"
        description: "Alerts that depend on them can't fire. upm logs {{ $labels.pod }} --of agent says why."
    - alert: UpmAgentCertificateExpires
      expr: 'upm_agent_certificate_expiry_timestamp_seconds - time() < 7 * 86400'
      for: 1h
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/tls.md#a-certificate-expires"
        summary: "The certificate of the agent in {{ $labels.pod }} expires within a week"
        description: "The runtime renews it after two thirds of its lifetime. Check that the runtime is running."
    - alert: UpmEngineCertificateExpires
      expr: 'upm_engine_certificate_expiry_timestamp_seconds{certificate="server"} - time() < 7 * 86400'
      for: 1h
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/tls.md#a-certificate-expires"
        summary: "The engine's certificate in {{ $labels.pod }} expires within a week"
        description: "If UPM issued it, check that the runtime is running. Otherwise renew the Secret of the volume {{ $labels.volume }}."
    - alert: UpmEngineCaExpires
      expr: 'upm_engine_certificate_expiry_timestamp_seconds{certificate="ca"} - time() < 30 * 86400'
      for: 1h
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/tls.md#a-certificate-expires"
        summary: "The CA of the engine's certificate in {{ $labels.pod }} expires within 30 days"
        description: "Clients that verify the server will refuse it. Rotate the CA, and give them the new ca.crt."
- name: upm-mysql
  rules:
    - alert: UpmMysqlConnectionsRunOut
      expr: 'mysql_threads_connected / mysql_max_connections > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#connections-run-out"
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its connections"
        description: "Reduce the applications' connections, or raise spec.parameters.max_connections, which takes memory."
    - alert: UpmMysqlConnectionsRefused
      expr: 'increase(mysql_connection_errors_total{error="max_connections"}[5m]) > 0'
      for: 0m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#connections-run-out"
        summary: "{{ $labels.pod }} refuses clients: too many connections"
        description: "Reduce the applications' connections, or raise spec.parameters.max_connections, which takes memory."
    - alert: UpmMysqlReplicationStopped
      expr: '(mysql_replica_io_running == 0 or mysql_replica_sql_running == 0) and on (namespace, pod) mysql_read_only == 1'
      for: 5m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-replica-lags-or-doesnt-replicate"
        summary: "{{ $labels.pod }} is not replicating"
        description: "upm status unit/{{ $labels.pod }} says why; see also mysql_replica_io_error_code and mysql_replica_sql_error_code."
    - alert: UpmMysqlCommitsWait
      expr: 'min_over_time(mysql_semi_sync_source_wait_sessions[1m]) > 0'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-replica-lags-or-doesnt-replicate"
        summary: "{{ $value }} commits on {{ $labels.pod }} wait for a replica"
        description: "No replica acknowledges them, so clients are blocked. Check that a replica is connected: upm status unit/{{ $labels.pod }}."
    - alert: UpmMysqlBufferPoolTooSmall
      expr: 'rate(mysql_innodb_buffer_pool_reads_total[10m]) / rate(mysql_innodb_buffer_pool_read_requests_total[10m]) > 0.05 and rate(mysql_innodb_buffer_pool_reads_total[10m]) > 100'
      for: 30m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/scale.md#cpu-and-memory"
        summary: "{{ $labels.pod }} reads {{ $value | humanizePercentage }} of the pages that it needs from disk"
        description: "The working set doesn't fit into the buffer pool. Add memory in spec.resources, or improve the indexes."
    - alert: UpmMysqlRedoFills
      expr: 'mysql_innodb_checkpoint_age_bytes / mysql_innodb_redo_capacity_bytes > 0.8'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/configuration.md#parameters"
        summary: "The redo log of {{ $labels.pod }} is {{ $value | humanizePercentage }} in use"
        description: "Flushing doesn't keep up, and writes begin to wait: raise innodb_redo_log_capacity or innodb_io_capacity."
    - alert: UpmMysqlRowLocks
      expr: 'mysql_innodb_row_lock_current_waits > 10'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/activity.md"
        summary: "{{ $value }} statements on {{ $labels.pod }} wait for row locks"
        description: "Look for the transaction that holds them: SELECT * FROM sys.innodb_lock_waits."
    - alert: UpmMysqlHistoryGrows
      expr: 'mysql_innodb_history_list_length > 1e6'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/activity.md"
        summary: "The InnoDB history list of {{ $labels.pod }} has {{ $value | humanize }} entries"
        description: "A long-running transaction blocks purge. To find it: SELECT * FROM information_schema.innodb_trx ORDER BY trx_started."
- name: upm-redis
  rules:
    - alert: UpmRedisMemoryRunsOut
      expr: 'redis_memory_used_bytes / (redis_memory_limit_bytes > 0) > 0.95'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/scale.md#cpu-and-memory"
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its memory for data"
        description: "At the limit it refuses writes or evicts keys, depending on maxmemory-policy. Add memory in spec.resources."
    - alert: UpmRedisConnectionsRunOut
      expr: 'redis_clients / redis_max_clients > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#connections-run-out"
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its connections"
        description: "Reduce the applications' connections, or raise spec.parameters.maxclients."
    - alert: UpmRedisConnectionsRefused
      expr: 'increase(redis_rejected_connections_total[5m]) > 0'
      for: 0m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#connections-run-out"
        summary: "{{ $labels.pod }} refuses clients: too many connections"
        description: "Reduce the applications' connections, or raise spec.parameters.maxclients."
    - alert: UpmRedisReplicationStopped
      expr: 'redis_source_link == 0'
      for: 5m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-replica-lags-or-doesnt-replicate"
        summary: "{{ $labels.pod }} is not connected to its source"
        description: "upm topology shows what UPM is waiting for, and upm logs {{ $labels.pod }} shows the connection attempts."
    - alert: UpmRedisAllDataAgain
      expr: 'increase(redis_replica_syncs_total{kind="full"}[1h]) > 5'
      for: 0m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/configuration.md#parameters"
        summary: "{{ $labels.pod }} served {{ $value | humanize }} full resynchronizations within an hour"
        description: "The replication backlog is too small for replicas that disconnect briefly. Raise spec.parameters.repl-backlog-size."
    - alert: UpmRedisWritesNotKept
      expr: 'redis_append_only == 1 and redis_append_only_succeeded == 0'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/storage.md#a-full-volume"
        summary: "{{ $labels.pod }} can't write its append-only file"
        description: "It refuses writes until that works again. Check whether its volume is full. upm logs {{ $labels.pod }} says why."
    - alert: UpmRedisSnapshotFails
      expr: 'redis_last_snapshot_succeeded == 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/redis/README.md#backup-and-restore"
        summary: "The last snapshot of {{ $labels.pod }} failed"
        description: "Backups and full resynchronizations need a snapshot. Check the free disk space, and the memory for copy-on-write."
- name: upm-zookeeper
  rules:
    - alert: UpmZookeeperHasNoLeader
      expr: 'zookeeper_serving == 0'
      for: 2m
      labels: {severity: critical}
      annotations:
        runbook: "docs/zookeeper/README.md#failures"
        summary: "{{ $labels.pod }} has no leader, and refuses clients"
        description: "upm status says which members are missing."
    - alert: UpmZookeeperMemberIsMissing
      expr: 'zookeeper_synced_followers + 1 < zookeeper_voters'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/zookeeper/README.md#failures"
        summary: "Not all voters follow {{ $labels.pod }}"
        description: "The ensemble now tolerates fewer failures. upm status says which member is missing."
    - alert: UpmZookeeperElectsOften
      expr: 'increase(zookeeper_elections_total[1h]) > 20'
      for: 0m
      labels: {severity: warning}
      annotations:
        runbook: "docs/zookeeper/README.md#parameters"
        summary: "{{ $labels.pod }} started {{ $value | humanize }} leader elections within an hour"
        description: "Check its disk latency and CPU, or raise spec.parameters.sync_limit. For a large data set, raise init_limit."
    - alert: UpmZookeeperVolumeIsSlow
      expr: 'rate(zookeeper_fsync_seconds_total[5m]) / rate(zookeeper_fsyncs_total[5m]) > 0.1'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/zookeeper/README.md#memory-and-disk-space"
        summary: "An fsync takes {{ $value | humanizeDuration }} on {{ $labels.pod }}"
        description: "Every write waits for an fsync. Use a faster storage class."
    - alert: UpmZookeeperRequestsWait
      expr: 'zookeeper_outstanding_requests > 100'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/scale.md#cpu-and-memory"
        summary: "{{ $value | humanize }} requests are queued on {{ $labels.pod }}"
        description: "The server is overloaded. Add CPU in spec.resources, or use a faster volume."
    - alert: UpmZookeeperDataDiffer
      expr: 'increase(zookeeper_digest_mismatches_total[10m]) > 0'
      for: 0m
      labels: {severity: critical}
      annotations:
        runbook: "docs/zookeeper/README.md#failures"
        summary: "The data of {{ $labels.pod }} differ from the leader's"
        description: "If no other member is affected, delete its PVC and its Pod. It then resynchronizes from the leader."
    - alert: UpmZookeeperFilesRunOut
      expr: 'zookeeper_open_files / zookeeper_max_open_files > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/zookeeper/README.md#parameters"
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its file descriptors"
        description: "Reduce the applications' connections, or lower spec.parameters.max_client_cnxns."
- name: upm-kafka
  rules:
    - alert: UpmKafkaPartitionsAreOffline
      expr: 'kafka_offline_partitions > 0 and kafka_active_controller == 1'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/kafka/recovery.md"
        summary: "{{ $value }} partitions of {{ $labels.unitset }} have no leader"
        description: "Bring back the brokers that have their replicas. upm status says which are missing."
    - alert: UpmKafkaRefusesWrites
      expr: 'kafka_under_min_isr_partitions > 0'
      for: 2m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "{{ $value }} partitions on {{ $labels.pod }} have fewer in-sync replicas than min.insync.replicas"
        description: "They refuse writes with acks=all: upm status says which brokers are missing or behind."
    - alert: UpmKafkaCopiesAreBehind
      expr: 'kafka_under_replicated_partitions > 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#a-unitset-doesnt-become-ready"
        summary: "{{ $value }} partitions on {{ $labels.pod }} are under-replicated"
        description: "Rolling restarts wait until they are in sync. upm status says which broker is behind."
    - alert: UpmKafkaHasNoController
      expr: 'sum by (namespace, unitset) (kafka_active_controller) == 0'
      for: 2m
      labels: {severity: critical}
      annotations:
        runbook: "docs/kafka/recovery.md"
        summary: "{{ $labels.unitset }} has no active controller"
        description: "No broker is replaced and no topic changes until a majority of the controllers runs: see upm status."
    - alert: UpmKafkaElectsOften
      expr: 'max by (namespace, unitset) (changes(kafka_controller_epoch[1h])) > 10'
      for: 0m
      labels: {severity: warning}
      annotations:
        runbook: "docs/kafka/README.md#failover"
        summary: "The controllers of {{ $labels.unitset }} held {{ $value }} elections within an hour"
        description: "Check their disk latency and CPU, or raise spec.parameters.controller_quorum_fetch_timeout_ms."
    - alert: UpmKafkaVolumeIsOffline
      expr: 'kafka_offline_volumes > 0'
      for: 0m
      labels: {severity: critical}
      annotations:
        runbook: "docs/kafka/README.md#volumes"
        summary: "{{ $labels.pod }} has an offline log directory"
        description: "If the volume is full, raise its size in spec.storages. Then delete the Pod."
    - alert: UpmKafkaConsumersFallBehind
      expr: 'min_over_time(kafka_consumer_group_lag_records[30m]) > 10000 and deriv(kafka_consumer_group_lag_records[30m]) > 0'
      for: 30m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/activity.md"
        summary: "Group {{ $labels.group }} is {{ $value | humanize }} records behind in {{ $labels.topic }}, and the lag is growing"
        description: "Start or add consumers before the retention deletes what they have not read."
    - alert: UpmKafkaCertificateExpires
      expr: 'kafka_certificate_expiry_timestamp_seconds - time() < 7 * 86400'
      for: 1h
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/tls.md#a-certificate-expires"
        summary: "The certificate of {{ $labels.pod }} expires within a week"
        description: "Renew it in its Secret. The broker loads it without a restart."
    - alert: UpmKafkaFilesRunOut
      expr: 'kafka_open_files / kafka_max_open_files > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/kafka/changes.md#scaling"
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its file descriptors"
        description: "Add brokers, or increase the topics' segment size."
    - alert: UpmKafkaArchivingFails
      expr: 'kafka_archive_lag_seconds > 300'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/kafka/backup.md#gaps"
        summary: "The archive of {{ $labels.pod }} is {{ $value | humanizeDuration }} behind"
        description: "Records that retention or compaction removes meanwhile can't be restored. upm status shows the cause."
    - alert: UpmKafkaArchiveHasAGap
      expr: 'kafka_archive_restorable == 0'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/kafka/backup.md#gaps"
        summary: "The archive of {{ $labels.pod }}'s cluster has a gap since its last backup"
        description: "Take a backup with upm backup. upm status shows the times that can't be restored."
- name: upm-postgresql
  rules:
    - alert: UpmPostgresqlTransactionIdsRunOut
      expr: 'postgresql_transaction_id_age > 1e9 or postgresql_multixact_id_age > 1e9'
      for: 10m
      labels: {severity: critical}
      annotations:
        runbook: "docs/postgresql/README.md#health-warnings"
        summary: "Database {{ $labels.database }} on {{ $labels.pod }} has used half of its transaction ids"
        description: "It refuses writes when all are used, to prevent wraparound. End old transactions, drop unused replication slots, then run VACUUM in it."
    - alert: UpmPostgresqlTransactionIsOld
      expr: 'postgresql_longest_transaction_seconds > 3600 or postgresql_oldest_prepared_seconds > 3600'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/postgresql/README.md#health-warnings"
        summary: "A transaction on {{ $labels.pod }} has been open for {{ $value | humanizeDuration }}"
        description: "VACUUM can't remove dead rows while it is open. upm status says how to end it; spec.parameters.idle_in_transaction_session_timeout prevents forgotten ones."
    - alert: UpmPostgresqlSlotHasNoReader
      expr: 'postgresql_slot_active == 0 and postgresql_slot_kept_bytes > 2^30 or postgresql_slot_active == 0 and postgresql_slot_kept_bytes > postgresql_slot_safe_bytes'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/postgresql/README.md#health-warnings"
        summary: "The replication slot {{ $labels.slot }} on {{ $labels.pod }} is inactive"
        description: "WAL is kept for it up to max_slot_wal_keep_size. Start its consumer, or drop the slot with pg_drop_replication_slot."
    - alert: UpmPostgresqlSlotIsLost
      expr: 'postgresql_slot_lost == 1'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/postgresql/README.md#health-warnings"
        summary: "The replication slot {{ $labels.slot }} on {{ $labels.pod }} has lost required WAL"
        description: "Its consumer must be reinitialized. Drop the slot with pg_drop_replication_slot. UPM re-clones its own standbys automatically."
    - alert: UpmPostgresqlTablesAreBloated
      expr: 'postgresql_table_bloat_bytes > 2^30 and postgresql_table_bloat_bytes > postgresql_table_bytes / 2'
      for: 1h
      labels: {severity: warning}
      annotations:
        runbook: "docs/postgresql/README.md#health-warnings"
        summary: "{{ $value | humanize1024 }}B in the tables of {{ $labels.database }} on {{ $labels.pod }} are bloat"
        description: "upm status names the worst table. Lower spec.parameters.autovacuum_vacuum_scale_factor; VACUUM FULL reclaims the space, but locks the table."
    - alert: UpmPostgresqlConnectionsRunOut
      expr: 'sum without (state) (postgresql_sessions) / postgresql_max_connections > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/troubleshooting.md#connections-run-out"
        summary: "{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its connections"
        description: "Reduce the applications' connections, or raise spec.parameters.max_connections."
    - alert: UpmPostgresqlPagesAreDamaged
      expr: 'increase(postgresql_checksum_failures_total[10m]) > 0'
      for: 0m
      labels: {severity: critical}
      annotations:
        runbook: "docs/postgresql/README.md#health-warnings"
        summary: "{{ $labels.pod }} has read damaged pages in {{ $labels.database }}"
        description: "Its log names them. Re-clone the unit from another one, or restore a backup."
    - alert: UpmPostgresqlArchivingFails
      expr: 'postgresql_archive_pending_seconds > 300'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/postgresql/backup.md#archive-warnings"
        summary: "WAL on {{ $labels.pod }} has waited {{ $value | humanizeDuration }} to be archived"
        description: "It fills the volume, and no backup has it. upm status shows the object store's error."
    - alert: UpmPostgresqlArchiveHasAGap
      expr: 'postgresql_archive_restorable == 0'
      for: 30m
      labels: {severity: warning}
      annotations:
        runbook: "docs/postgresql/backup.md#archive-warnings"
        summary: "The current state of {{ $labels.pod }} can't be restored from its archive"
        description: "Take a physical-backup. upm status says what is missing."
- name: upm-elasticsearch
  rules:
    - alert: UpmElasticsearchHasNoMaster
      expr: 'elasticsearch_has_master == 0'
      for: 2m
      labels: {severity: critical}
      annotations:
        runbook: "docs/elasticsearch/README.md#failures"
        summary: "{{ $labels.pod }} has no elected master"
        description: "Run upm status to see which master-eligible units are missing."
    - alert: UpmElasticsearchIsRed
      expr: 'max by (namespace, unitset) (elasticsearch_cluster_health_status{color="red"}) == 1'
      for: 2m
      labels: {severity: critical}
      annotations:
        runbook: "docs/elasticsearch/README.md#lost-shards"
        summary: "The cluster of {{ $labels.unitset }} has an unassigned primary shard"
        description: "upm status names the shard and the reason."
    - alert: UpmElasticsearchIsYellow
      expr: 'max by (namespace, unitset) (elasticsearch_cluster_health_status{color="yellow"}) == 1 and on (namespace, unitset) elasticsearch_cluster_nodes{kind="data"} > 1'
      for: 30m
      labels: {severity: warning}
      annotations:
        runbook: "docs/elasticsearch/README.md#health"
        summary: "The cluster of {{ $labels.unitset }} has unassigned replicas"
        description: "upm status names a shard and the reason."
    - alert: UpmElasticsearchDiskWatermark
      expr: 'elasticsearch_disk_watermark_exceeded{watermark="low"} == 1'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/storage.md#expand-a-volume"
        summary: "{{ $labels.pod }} is above the low disk watermark"
        description: "Increase the size in spec.storages, add units, or delete indices."
    - alert: UpmElasticsearchIndicesAreReadOnly
      expr: 'max by (namespace, unitset) (elasticsearch_read_only_indices) > 0'
      for: 1m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/storage.md#expand-a-volume"
        summary: "A full disk blocks writes in the cluster of {{ $labels.unitset }}"
        description: "Add disk space. The server lifts the block below the high watermark."
    - alert: UpmElasticsearchHeapPressure
      expr: 'elasticsearch_heap_bytes{kind="old"} / ignoring (kind) elasticsearch_heap_bytes{kind="max"} > 0.85'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/scale.md#cpu-and-memory"
        summary: "The heap of {{ $labels.pod }} is nearly full"
        description: "Raise spec.resources.limits.memory, or reduce the number of shards."
    - alert: UpmElasticsearchRejectsRequests
      expr: 'rate(elasticsearch_thread_pool_rejections_total[5m]) > 0'
      for: 10m
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/scale.md#cpu-and-memory"
        summary: "{{ $labels.pod }} rejects {{ $labels.pool }} requests"
        description: "Add units or CPU, or send fewer concurrent requests."
    - alert: UpmElasticsearchCertificateExpires
      expr: 'elasticsearch_certificate_expiry_timestamp_seconds - time() < 14 * 86400'
      for: 1h
      labels: {severity: warning}
      annotations:
        runbook: "docs/operate/tls.md#a-certificate-expires"
        summary: "The {{ $labels.layer }} certificate of {{ $labels.pod }} expires within 14 days"
        description: "Renew your own certificate. If UPM issued it, upm status says why the renewal fails."
- name: upm-proxies
  rules:
    - alert: UpmPgbouncerClientsWait
      expr: 'max by (namespace, pod, pool) (pgbouncer_longest_wait_seconds) > 5'
      for: 2m
      labels: {severity: warning}
      annotations:
        runbook: "docs/proxies/pgbouncer.md"
        summary: "Clients of {{ $labels.pod }} wait for a server connection"
        description: "Check the database with upm status. If it is healthy, raise default_pool_size."
    - alert: UpmPgbouncerClientLimit
      expr: 'sum by (namespace, pod, pool) (pgbouncer_client_connections) / on (namespace, pod, pool) pgbouncer_max_client_connections > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/proxies/pgbouncer.md"
        summary: "{{ $labels.pod }} is near its limit of clients"
        description: "Raise max_client_conn or spec.proxy.units."
    - alert: UpmProxysqlHasNoServer
      expr: 'increase(proxysql_server_timeouts_total[2m]) > 0'
      for: 2m
      labels: {severity: critical}
      annotations:
        runbook: "docs/operate/troubleshooting.md#the-primary-is-down-and-there-is-no-failover"
        summary: "Statements on {{ $labels.pod }} time out without a server"
        description: "Check the database and its ProxysqlSync with upm status."
    - alert: UpmProxysqlClientLimit
      expr: 'proxysql_client_connections / proxysql_max_client_connections > 0.9'
      for: 5m
      labels: {severity: warning}
      annotations:
        runbook: "docs/proxies/proxysql.md"
        summary: "{{ $labels.pod }} is near its limit of clients"
        description: "Raise mysql-max_connections or spec.proxy.units."
