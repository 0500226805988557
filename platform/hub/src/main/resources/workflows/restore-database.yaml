name: restore-database
title: Restore into a new database
description: Restores a backup, or a point in time, into a new database. The original is not changed.
summary: Restore ${parameters.name} into ${parameters.newName}
parameters:
  type: object
  required: [cluster, project, name, newName]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    project: {type: string, title: Project, x-picker: project}
    name: {type: string, title: Database, description: The database that was backed up. It may have been deleted., x-picker: database}
    newName: {type: string, title: New database}
    until:
      type: string
      title: Point in time
      description: A time with its zone, such as 2027-03-01T22:00:00Z. Without it and without a backup, the latest state is restored.
    backup: {type: string, title: Backup, description: Restores this backup. Later changes are restored only with a point in time., x-picker: backup, x-advanced: true}
    units: {type: integer, title: Units, description: Defaults to 1., minimum: 1, x-advanced: true}
    storageSize: {type: string, title: Storage size, description: Defaults to that of the original., x-advanced: true}
    continueBackups: {type: boolean, title: Schedule backups of the new database, x-advanced: true}
steps:
  - name: restore
    kind: apply
    title: Create the new database
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/restores
    body:
      name: ${parameters.newName}
      from: ${parameters.name}
      backup: ${parameters.backup}
      until: ${parameters.until}
      units: ${parameters.units}
      storageSize: ${parameters.storageSize}
      continueBackups: ${parameters.continueBackups}
    remains: >-
      The database ${parameters.newName} exists in ${parameters.cluster}, and a running restore continues. To remove it, run:
      upm ticket create delete-database --set cluster=${parameters.cluster} --set project=${parameters.project}
      --set name=${parameters.newName} --set deleteVolumes=true
  - name: restored
    kind: await
    title: Wait for the restore
    effectOf: restore
    timeout: 24h
