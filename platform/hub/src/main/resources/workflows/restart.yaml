name: restart
title: Restart a database
description: Restarts all units one by one with the primary last, or one unit.
summary: Restart ${parameters.unit ?? parameters.name}.
parameters:
  type: object
  required: [cluster, project, name]
  properties:
    cluster: {type: string, x-picker: cluster}
    project: {type: string, x-picker: project}
    name: {type: string, title: Database, x-picker: database}
    unit: {type: string, description: "Only this unit, such as orders-1. Defaults to all units."}
    force: {type: boolean, x-advanced: true, description: "Restarts one unit even if others are unavailable, or its cluster needs it."}
steps:
  - name: restart
    kind: apply
    title: Start the restart
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/operations
    body:
      operation: restart
      parameters:
        unit: ${parameters.unit}
        force: ${parameters.force}
  - name: restarted
    kind: await
    title: Wait until the units have restarted
    effectOf: restart
    timeout: 2h
    remains: The operator continues to restart ${parameters.unit ?? parameters.name}. The status of ${parameters.name} shows what it is waiting for.
