name: delete-database
title: Delete a database
description: Deletes a database. Its backups are kept.
summary: Delete ${parameters.name} in ${parameters.cluster}
parameters:
  type: object
  required: [cluster, project, name]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    project: {type: string, title: Project, x-picker: project}
    name: {type: string, title: Database, x-picker: database}
    deleteVolumes: {type: boolean, title: Delete its volumes, description: All data in them are lost., default: false}
steps:
  - name: delete
    kind: apply
    title: Delete the database
    method: DELETE
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}
    query:
      deleteVolumes: ${parameters.deleteVolumes}
    remains: The deletion of ${parameters.name} in ${parameters.cluster} is not undone.
  - name: deleted
    kind: await
    title: Wait until it is gone
    effectOf: delete
