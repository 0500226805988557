name: move-database
title: Move a database
description: >-
  Moves a database with its users and passwords to another cluster or project, through the bucket of its backups.
  It is unavailable while the target restores. The source is kept, hibernated.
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

  # The source serves during these steps.
  - name: backup
    kind: apply
    title: Take a backup
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    body: {phase: back-up}
    remains: ${parameters.name} was not stopped, and still serves in ${parameters.cluster}. Its new backup is kept.
    remainsUntil: begin
  - name: backed-up
    kind: await
    title: Wait for the backup
    effectOf: backup
    timeout: 24h
  - name: test
    kind: apply
    title: Start a test restore in the target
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
      The temporary database move-test-${run.number} may exist in ${steps.check.value.targetCluster}/${steps.check.value.targetProject}. To delete it, run:
      upm ticket create delete-database --set cluster=${steps.check.value.targetCluster} --set project=${steps.check.value.targetProject}
      --set name=move-test-${run.number} --set deleteVolumes=true
    remainsUntil: delete-test
  - name: tested
    kind: await
    title: Wait for the test restore
    get: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${steps.test.created.name}
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
  - name: delete-test
    kind: apply
    title: Delete the test restore
    method: DELETE
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${steps.test.created.name}
    effect: {action: move.delete-test, object: "${parameters.name}"}
  - name: test-deleted
    kind: await
    title: Wait until its resources are free
    effectOf: delete-test
  - name: settled
    kind: await
    title: Wait until all units of the source are ready
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/rollout
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 30m
  - name: begin
    kind: apply
    title: Check again, and mark the source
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

  # The downtime starts here.
  - name: stop-replicas
    kind: apply
    title: Stop the replicas
    when: [{value: "${steps.check.value.units}", atLeast: 2}]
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
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    until: [{at: /unstoppedUnits, atMost: 1}]
    progress: The replicas are shutting down.
    timeout: 10m
  - name: stop-primary
    kind: apply
    title: Stop the primary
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
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/move
    until: [{at: /unstoppedUnits, atMost: 0}]
    progress: The primary is shutting down.
    timeout: 10m
  - name: finish-archive
    kind: apply
    title: Archive the last logs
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
    effectOf: finish-archive
    timeout: 30m
  - name: hibernate
    kind: apply
    title: Hibernate the source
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
    method: POST
    path: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves
    body:
      sourceCluster: ${parameters.cluster}
      sourceProject: ${parameters.project}
      name: ${parameters.name}
      backup: ${steps.backup.created.name}
      targetStore: ${steps.check.value.targetStore}
      storageClass: ${parameters.storageClass}
    effect: {action: move.create, object: "${parameters.name}"}
    remains: >-
      ${parameters.name} in ${steps.check.value.targetCluster}/${steps.check.value.targetProject} accepts writes as soon as its restore ends, even
      without this run. If it is ready, use it. Otherwise first delete it with "upm ticket create delete-database --set cluster=${steps.check.value.targetCluster} --set project=${steps.check.value.targetProject}
      --set name=${parameters.name} --set deleteVolumes=true", and only then start the hibernated source with
      "upm ticket create start-database --set cluster=${parameters.cluster} --set project=${parameters.project}
      --set name=${parameters.name}".
  - name: restored
    kind: await
    title: Wait until the target has every commit
    get: /clusters/${steps.check.value.targetCluster}/projects/${steps.check.value.targetProject}/moves/${parameters.name}
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 24h
  - name: moved
    kind: notify
    title: Report the move
    message: >-
      ${parameters.name} now serves in ${steps.check.value.targetCluster}/${steps.check.value.targetProject}. Point its applications there.
      The source in ${parameters.cluster} is hibernated. Delete it when you no longer need it.
