name: start-database
title: Start a database
description: Starts a stopped or hibernated database. If it is the source of a move, that ends the move.
summary: Start ${parameters.name} in ${parameters.cluster}
parameters:
  type: object
  required: [cluster, project, name]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    project: {type: string, title: Project, x-picker: project}
    name: {type: string, title: Database, x-picker: database}
steps:
  - name: start
    kind: apply
    title: Start the units
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/operations
    body: {operation: start}
    remains: The operator continues to start ${parameters.name} in ${parameters.cluster}. Its status shows what it is waiting for.
  - name: started
    kind: await
    title: Wait until the units are ready
    effectOf: start
    timeout: 2h
