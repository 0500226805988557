name: move-database
title: Move a database
description: >-
  Moves a database with its users and passwords to another cluster or project, through the bucket of its backups.
  It serves until a standby in the target takes over. One that can't have a standby is unavailable while the target restores.
  The source is kept, hibernated.
summary: Move ${parameters.name} from ${parameters.cluster} to ${parameters.targetCluster}
parameters:
  type: object
  required: [cluster, project, name, targetCluster]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    project: {type: string, title: Project, x-picker: project}
    name: {type: string, title: Database, x-picker: database}
    targetCluster: {type: string, title: Target cluster, x-picker: cluster}
    targetProject:
      type: string
      title: Target project
      description: Defaults to the name of the source's project.
      x-picker: project
      x-cluster: targetCluster
    targetStore:
      type: string
      title: Backup store in the target
      description: It must have the source's bucket and encryption key. Defaults to the only store with that bucket.
      x-picker: backupStore
      x-cluster: targetCluster
      x-project: targetProject
      x-advanced: true
    storageClass:
      type: string
      title: Storage class in the target
      description: Defaults to the source's.
      x-advanced: true
    method:
      type: string
      title: Method
      description: With auto, the target restores only if the database can't have a standby there.
      enum: [auto, standby, restore]
      default: auto
      x-advanced: true
steps:
  - name: check
    kind: check
    title: Check the source and the target
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move-check
    query:
      targetCluster: ${parameters.targetCluster}
      targetProject: ${parameters.targetProject}
      targetStore: ${parameters.targetStore}
      storageClass: ${parameters.storageClass}
      method: ${parameters.method}
  - name: ready
    kind: await
    title: Wait until the source matches its spec
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/rollout
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 30m
  # It is not one of the first checks, because a backup that ages must not change the approved plan.
  - name: seed
    kind: check
    title: Check whether a new backup is needed
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move-check
    query:
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
      method: ${steps.check.value.method}
  - name: backup
    kind: apply
    title: Take a backup
    when:
      - anyOf:
          - {value: "${steps.seed.value.needsBackup}", equals: true}
          - {value: "${steps.check.value.method}", equals: restore}
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body: {phase: back-up, method: "${steps.check.value.method}"}
    remains: The backup that this run has started is kept.
  - name: backed-up
    kind: await
    title: Wait for the backup
    when: [{value: "${steps.backup.created.name}", exists: true}]
    effectOf: backup
    timeout: 24h

  # The method restore, for a database that can't have a standby.
  - name: test
    kind: apply
    title: Start a test restore in the target
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: POST
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves
    body:
      sourceCluster: ${parameters.cluster}
      sourceProject: ${parameters.project}
      name: ${parameters.name}
      backup: ${steps.backup.created.name}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
      testName: move-test-${run.number}
    effect: {action: move.test, object: "${parameters.name}"}
    remains: >-
      ${parameters.name} still serves in ${parameters.cluster}.
      The temporary database move-test-${run.number} may exist in ${steps.check.value.targetCluster}/${steps.check.value.targetProject}. To delete it, run:
      upm ticket create delete-database --set cluster=${steps.check.value.targetCluster} --set project=${steps.check.value.targetProject}
      --set name=move-test-${run.number} --set deleteVolumes=true
    remainsUntil: delete-test
  - name: tested
    kind: await
    title: Wait for the test restore
    when: [{value: "${steps.check.value.method}", equals: restore}]
    get: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${steps.test.created.name}
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
  - name: delete-test
    kind: apply
    title: Delete the test restore
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: DELETE
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${steps.test.created.name}
    effect: {action: move.delete-test, object: "${parameters.name}"}
  - name: test-deleted
    kind: await
    title: Wait until its resources are free
    when: [{value: "${steps.check.value.method}", equals: restore}]
    effectOf: delete-test
  - name: settled
    kind: await
    title: Wait until all units of the source are ready
    when: [{value: "${steps.check.value.method}", equals: restore}]
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/rollout
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 30m
  - name: begin
    kind: apply
    title: Check again, and mark the source
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body:
      phase: begin
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
    remains: >-
      ${parameters.name} in ${parameters.cluster} has all data, and may be stopped. Unless ${parameters.name} exists in
      ${steps.check.value.targetCluster}/${steps.check.value.targetProject}, you can resume service on the source. Add --emergency and
      --reason if that can't wait for an approval:
      upm ticket create start-database --set cluster=${parameters.cluster} --set project=${parameters.project}
      --set name=${parameters.name}
    remainsUntil: create
  # Its downtime starts here.
  - name: stop-replicas
    kind: apply
    title: Stop the replicas
    when: [{value: "${steps.check.value.method}", equals: restore}, {value: "${steps.check.value.units}", atLeast: 2}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body:
      phase: stop-replicas
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
      backup: ${steps.backup.created.name}
    effect: {action: move.stop-replicas}
  - name: replicas-stopped
    kind: await
    title: Wait until the replicas have stopped
    when: [{value: "${steps.check.value.method}", equals: restore}]
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    until: [{at: /unstoppedUnits, atMost: 1}]
    progress: The replicas are shutting down.
    timeout: 10m
  - name: stop-primary
    kind: apply
    title: Stop the primary
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body:
      phase: stop-primary
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
      backup: ${steps.backup.created.name}
    effect: {action: move.stop-primary}
  - name: stopped
    kind: await
    title: Wait until the primary has stopped
    when: [{value: "${steps.check.value.method}", equals: restore}]
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    until: [{at: /unstoppedUnits, atMost: 0}]
    progress: The primary is shutting down.
    timeout: 10m
  - name: finish-archive
    kind: apply
    title: Archive the last logs
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body:
      phase: finish-archive
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
      backup: ${steps.backup.created.name}
    effect: {action: move.finish-archive}
  - name: archived
    kind: await
    title: Wait until every commit is archived
    when: [{value: "${steps.check.value.method}", equals: restore}]
    effectOf: finish-archive
    timeout: 30m
  - name: hibernate
    kind: apply
    title: Hibernate the source
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body:
      phase: hibernate
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
      backup: ${steps.backup.created.name}
    effect: {action: move.hibernate, replacesPods: true}
  - name: create
    kind: apply
    title: Create the database in the target
    when: [{value: "${steps.check.value.method}", equals: restore}]
    method: POST
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves
    body:
      sourceCluster: ${parameters.cluster}
      sourceProject: ${parameters.project}
      name: ${parameters.name}
      backup: ${steps.backup.created.name}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
      deferSafeguards: true
    effect: {action: move.create, object: "${parameters.name}"}
    remains: >-
      ${parameters.name} in ${steps.check.value.targetCluster}/${steps.check.value.targetProject} accepts writes as soon as its restore ends, even
      without this run. If it is ready, use it, and give it the source's deletionProtection and finalBackup. Otherwise first delete it with "upm ticket create delete-database --set cluster=${steps.check.value.targetCluster} --set project=${steps.check.value.targetProject}
      --set name=${parameters.name} --set deleteVolumes=true", and only then start the hibernated source with
      "upm ticket create start-database --set cluster=${parameters.cluster} --set project=${parameters.project}
      --set name=${parameters.name}".
  - name: restored
    kind: await
    title: Wait until the target has every commit
    when: [{value: "${steps.check.value.method}", equals: restore}]
    get: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${parameters.name}
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
  - name: protect-restored
    kind: apply
    title: Protect the target against deletion, like the source
    when: [{value: "${steps.check.value.method}", equals: restore}, {value: "${steps.check.value.safeguards}", exists: true}]
    method: PATCH
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/unitsets/${parameters.name}
    body: {spec: "${steps.check.value.safeguards}"}
    effect: {action: unitset.change}

  # The method standby. The source serves until both sets are patched.
  - name: create-standby
    kind: apply
    title: Create a standby in the target
    when: [{value: "${steps.check.value.method}", equals: standby}]
    method: POST
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves
    body:
      method: standby
      sourceCluster: ${parameters.cluster}
      sourceProject: ${parameters.project}
      name: ${parameters.name}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
      deferSafeguards: true
    remains: >-
      ${parameters.name} still serves in ${parameters.cluster}/${parameters.project}, and has a read-only standby in ${steps.check.value.targetCluster}/${steps.check.value.targetProject}.
      A new move continues with that standby. To delete it, run:
      upm ticket create delete-database --set cluster=${steps.check.value.targetCluster} --set project=${steps.check.value.targetProject}
      --set name=${parameters.name} --set deleteVolumes=true
    remainsUntil: promote
  - name: following
    kind: await
    title: Wait until the standby follows the source
    when: [{value: "${steps.check.value.method}", equals: standby}]
    get: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/unitsets/${parameters.name}/rollout
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
  - name: source-ready
    kind: await
    title: Wait until all units of the source are ready
    when: [{value: "${steps.check.value.method}", equals: standby}]
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/rollout
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 30m
  - name: copy-changes
    kind: apply
    title: Check again, and copy new users and databases
    when: [{value: "${steps.check.value.method}", equals: standby}]
    method: POST
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves
    body:
      method: standby
      sourceCluster: ${parameters.cluster}
      sourceProject: ${parameters.project}
      name: ${parameters.name}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
    effect: {action: move.create, object: "${parameters.name}"}
  - name: protect-standby
    kind: apply
    title: Protect the target against deletion, like the source
    when: [{value: "${steps.check.value.method}", equals: standby}, {value: "${steps.check.value.safeguards}", exists: true}]
    method: PATCH
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/unitsets/${parameters.name}
    body: {spec: "${steps.check.value.safeguards}"}
    effect: {action: unitset.change}
    remains: >-
      Before you delete the standby, send {"spec":{"deletionProtection":null,"finalBackup":null}} to
      PATCH /api/v1/clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/unitsets/${parameters.name}
    remainsUntil: promote
  - name: demote
    kind: apply
    title: Ask the source to hand over
    when: [{value: "${steps.check.value.method}", equals: standby}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/switchover
    body:
      role: standby
      peerCluster: ${steps.check.value.targetCluster}
      peerProject: ${steps.check.value.targetProject}
    effect: {action: switchover.demote}
    remains: >-
      The source has spec.standbyOf, which has no effect alone. Before you request a new move, send {"spec":{"standbyOf":null}} to
      PATCH /api/v1/clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}
    remainsUntil: promote
  - name: promote
    kind: apply
    title: Ask the standby to take over
    when: [{value: "${steps.check.value.method}", equals: standby}]
    method: POST
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/unitsets/${parameters.name}/switchover
    body:
      role: source
      peerCluster: ${parameters.cluster}
      peerProject: ${parameters.project}
    effect: {action: switchover.promote}
    remains: >-
      Once ${parameters.name} in ${steps.check.value.targetCluster}/${steps.check.value.targetProject} has no spec.standbyOf, it takes over even without this run.
      Don't delete or stop either database before that has ended. The page of either one shows which is the primary.
      Then point the applications at the target, and hibernate or delete the source in ${parameters.cluster}/${parameters.project}.
  - name: switched
    kind: await
    title: Wait for the switchover
    when: [{value: "${steps.check.value.method}", equals: standby}]
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/switchover
    query:
      peerCluster: ${steps.check.value.targetCluster}
      peerProject: ${steps.check.value.targetProject}
    until: [{at: /promoted, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
  - name: promoted
    kind: notify
    title: Report the switchover
    when: [{value: "${steps.check.value.method}", equals: standby}]
    message: ${parameters.name} in ${steps.check.value.targetCluster}/${steps.check.value.targetProject} is the primary now. The source accepts no more writes.
  - name: arrived
    kind: await
    title: Wait for the target, its databases and its users
    when: [{value: "${steps.check.value.method}", equals: standby}]
    get: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${parameters.name}
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 1h
  - name: retire
    kind: apply
    title: Hibernate the old source
    when: [{value: "${steps.check.value.method}", equals: standby}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body:
      phase: retire
      targetCluster: ${steps.check.value.targetCluster}
      targetProject: ${steps.check.value.targetProject}
    effect: {action: move.retire, replacesPods: true}
  - name: retired
    kind: await
    title: Wait until it has shut down
    when: [{value: "${steps.check.value.method}", equals: standby}]
    effectOf: retire

  - name: moved
    kind: notify
    title: Report the move
    message: >-
      ${parameters.name} now serves in ${steps.check.value.targetCluster}/${steps.check.value.targetProject}. Point its applications there.
      The source in ${parameters.cluster} is hibernated. Keep it at least until the target has its first backup.
