name: change-database
title: Change a database
description: Makes one change of the REST API, and waits until it has taken effect. The hub requests it when a change needs approval.
requestable: false
parameters:
  type: object
  required: [method, path]
  properties:
    method: {type: string, enum: [POST, PUT, PATCH, DELETE]}
    path: {type: string, description: The path below /api/v1., maxLength: 2000}
    query: {type: object, additionalProperties: {type: string}}
    body: {type: object}
steps:
  - name: change
    kind: apply
    title: Make the change
    method: ${parameters.method}
    path: ${parameters.path}
    query: ${parameters.query}
    body: ${parameters.body}
  - name: effect
    kind: await
    title: Wait until it has taken effect
    when: [{value: "${steps.change.takesTime}", equals: true}]
    effectOf: change
    timeout: 12h
    remains: The change to ${steps.change.object} was accepted, and this run doesn't undo it. It may have taken effect fully, partly or not at all, so check its status and events.
