name: upgrade-engine
title: Upgrade an engine
description: Takes a backup, verifies it with a test restore, and then rolls out another engine version with the primary last.
summary: Upgrade ${parameters.name} to ${parameters.version}
parameters:
  type: object
  required: [cluster, project, name, version]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    project: {type: string, title: Project, x-picker: project}
    name: {type: string, title: Database, x-picker: database}
    version: {type: string, title: Version, description: The new version of the engine.}
    backup:
      type: string
      title: Backup
      description: A verified backup gets a test restore. With auto, it gets one if the engine supports that.
      enum: [auto, verified, unverified, none]
      default: auto
    store:
      type: string
      title: Backup store
      description: Defaults to that of the scheduled backups, or the only one in the project.
      x-picker: backupStore
      x-advanced: true
    image:
      type: string
      title: Image
      description: An image with that version, for a database that has its own image.
      x-advanced: true
steps:
  - name: check
    kind: check
    title: Check the database
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/rollout
    require:
      - {at: /done, equals: true, message: "An upgrade starts only when the database matches its spec. ${value.message}"}
      - {at: /held, equals: false, message: "The upgrade would not reach all units. ${value.message}"}
      - {at: /version, notEquals: "${parameters.version}", message: "${parameters.name} has version ${value.version} already."}
  - name: backups
    kind: check
    title: Check for test restores
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/backups
    require: [{at: /verifiable, exists: true}]
  - name: verified-backup
    kind: apply
    title: Take a backup with a test restore
    when:
      - {value: "${parameters.backup}", in: [auto, verified]}
      - anyOf: [{value: "${parameters.backup}", equals: verified}, {value: "${steps.backups.value.verifiable}", equals: true}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/backups
    body: {store: "${parameters.store}", verify: true}
    remains: The backup ${steps.verified-backup.created.name} is kept.
  - name: verified
    kind: await
    title: Wait for the backup and its test restore
    when:
      - {value: "${parameters.backup}", in: [auto, verified]}
      - anyOf: [{value: "${parameters.backup}", equals: verified}, {value: "${steps.backups.value.verifiable}", equals: true}]
    effectOf: verified-backup
    timeout: 24h
  - name: backup
    kind: apply
    title: Take a backup without a test restore
    when:
      - {value: "${parameters.backup}", in: [auto, unverified]}
      - anyOf: [{value: "${parameters.backup}", equals: unverified}, {value: "${steps.backups.value.verifiable}", equals: false}]
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/backups
    body: {store: "${parameters.store}"}
    remains: The backup ${steps.backup.created.name} is kept.
  - name: backed-up
    kind: await
    title: Wait for the backup
    when:
      - {value: "${parameters.backup}", in: [auto, unverified]}
      - anyOf: [{value: "${parameters.backup}", equals: unverified}, {value: "${steps.backups.value.verifiable}", equals: false}]
    effectOf: backup
    timeout: 24h
  - name: upgrade
    kind: apply
    title: Change the version
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/operations
    body:
      operation: upgrade
      # The run has taken its own backup by now, or was asked to take none.
      parameters: {version: "${parameters.version}", image: "${parameters.image}", withoutBackup: true}
    remains: >-
      The rolling update continues without this run, and stops at a failed check or at a unit that can't start. To go back, if the engine allows it, open
      ${parameters.name} of cluster ${parameters.cluster} in the console, and choose the operation Upgrade with the version ${steps.check.value.version}.
  - name: upgraded
    kind: await
    title: Wait until every unit runs the new version
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/rollout
    until:
      - {at: /done, equals: true}
      - {at: /held, equals: false}
    failIf:
      - {at: /failed, equals: true, message: "${value.message}"}
      - {at: /version, equals: "${steps.check.value.version}", message: "The version of ${parameters.name} is ${value.version} again."}
    progress: ${value.message}
    timeout: 12h
