name: switch-over-to-standby
title: Switch over to a standby
description: >-
  Makes a standby in another cluster or project the primary, and its source a standby of it. No logged write is lost.
summary: Switch ${parameters.name} over from ${parameters.cluster}/${parameters.project} to ${steps.check.value.cluster}/${steps.check.value.project}
parameters:
  type: object
  required: [cluster, project, name, targetCluster]
  properties:
    cluster: {type: string, title: Cluster, x-picker: cluster}
    project: {type: string, title: Project, x-picker: project}
    name: {type: string, title: Database, description: The one that accepts writes now., x-picker: database}
    targetCluster: {type: string, title: Cluster of the standby, x-picker: cluster}
    targetProject:
      type: string
      title: Project of the standby
      description: Defaults to the name of the source's project.
      x-picker: project
      x-cluster: targetCluster
    targetName:
      type: string
      title: Standby
      description: Defaults to the source's name.
      x-picker: database
      x-cluster: targetCluster
      x-project: targetProject
    address:
      type: string
      title: Address for streaming
      description: HOST or HOST:PORT at which the old source reaches the new primary. Without it, it follows through the bucket.
steps:
  - name: check
    kind: check
    title: Check the source and the standby
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/switchover-check
    query:
      peerCluster: ${parameters.targetCluster}
      peerProject: ${parameters.targetProject}
      peerName: ${parameters.targetName}
  - name: demote
    kind: apply
    title: Ask the source to hand over
    method: POST
    path: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/switchover
    body:
      role: standby
      peerCluster: ${steps.check.value.cluster}
      peerProject: ${steps.check.value.project}
      peerName: ${steps.check.value.name}
      address: ${parameters.address}
    remains: >-
      ${parameters.cluster}/${parameters.project}/${parameters.name} has spec.standbyOf, but accepts writes for as long as the standby has that field too.
      To finish the switchover, request a new one. To give it up, send {"spec":{"standbyOf":null}} to
      PATCH /api/v1/clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}
    remainsUntil: promote
  - name: promote
    kind: apply
    title: Ask the standby to take over
    method: POST
    path: /clusters/${steps.check.value.cluster}/projects/${steps.check.value.project}/unitsets/${steps.check.value.name}/switchover
    body:
      role: source
      peerCluster: ${parameters.cluster}
      peerProject: ${parameters.project}
      peerName: ${parameters.name}
    remains: >-
      Once ${steps.check.value.cluster}/${steps.check.value.project}/${steps.check.value.name} has no spec.standbyOf, it takes over even without this run.
      Don't delete or stop either database before that has ended. The page of either one shows which is the primary, and what it waits for.
      While the source still accepts writes, removing its spec.standbyOf cancels the switchover.
    remainsUntil: switched
  - name: switched
    kind: await
    title: Wait for the switchover
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/switchover
    query:
      peerCluster: ${steps.check.value.cluster}
      peerProject: ${steps.check.value.project}
      peerName: ${steps.check.value.name}
    until: [{at: /promoted, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 6h
  - name: promoted
    kind: notify
    title: Report the switchover
    message: ${steps.check.value.cluster}/${steps.check.value.project}/${steps.check.value.name} is the primary now. Point its applications there.
  - name: following
    kind: await
    title: Wait until both are ready in their new roles
    get: /clusters/${parameters.cluster}/projects/${parameters.project}/unitsets/${parameters.name}/switchover
    query:
      peerCluster: ${steps.check.value.cluster}
      peerProject: ${steps.check.value.project}
      peerName: ${steps.check.value.name}
    until: [{at: /done, equals: true}]
    failIf: [{at: /failed, equals: true, message: "${value.message}"}]
    progress: ${value.message}
    timeout: 30m
    remains: >-
      ${steps.check.value.cluster}/${steps.check.value.project}/${steps.check.value.name} is the primary, so its applications must connect there.
      ${parameters.cluster}/${parameters.project}/${parameters.name} is read-only, and may not be following yet. Its page says why.
