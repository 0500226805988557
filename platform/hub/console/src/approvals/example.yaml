name: back-up
title: Back up a database
description: Takes a backup, and waits until it has completed.
parameters:
  type: object
  required: [cluster, project, name]
  properties:
    cluster: { type: string, x-picker: cluster }
    project: { type: string, x-picker: project }
    name: { type: string, title: Database, x-picker: database }
steps:
  - name: backup
    kind: apply
    title: Take a backup
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/backups
    body: {}
  - name: backed-up
    kind: await
    title: Wait for the backup
    effectOf: backup
    timeout: 6h
