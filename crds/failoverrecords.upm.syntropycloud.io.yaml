# Generated from io.upm.api.FailoverRecord; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: failoverrecords.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: FailoverRecord
    plural: failoverrecords
    shortNames:
    - fr
    singular: failoverrecord
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.topology
      name: TOPOLOGY
      priority: 0
      type: string
    - jsonPath: .spec.epoch
      name: EPOCH
      priority: 0
      type: integer
    - jsonPath: .spec.intent
      name: INTENT
      priority: 0
      type: string
    - jsonPath: .spec.from
      name: FROM
      priority: 0
      type: string
    - jsonPath: .spec.to
      name: TO
      priority: 0
      type: string
    - jsonPath: .spec.result
      name: RESULT
      priority: 0
      type: string
    - jsonPath: .spec.millis
      name: MILLIS
      priority: 0
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - jsonPath: .spec.message
      name: MESSAGE
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              before:
                additionalProperties:
                  properties:
                    answered:
                      description: Whether the node was reachable.
                      type: boolean
                    lagSeconds:
                      description: Replication lag in seconds.
                      type: integer
                    position:
                      description: "Replication position, in the engine's notation."
                      type: string
                    problem:
                      description: "Problem of the node, if any."
                      type: string
                    role:
                      description: Role of the node.
                      type: string
                  type: object
                description: "State of each node at the time of the decision, by name."
                type: object
              began:
                description: When UPM decided to start the operation.
                type: string
              ended:
                description: When a node was observed to accept writes again.
                type: string
              epoch:
                description: Epoch of the topology. It is unique among the records of one topology object.
                type: integer
              from:
                description: The previous primary.
                type: string
              intent:
                description: "Type of the operation as the plugin names it, such as switchover."
                type: string
              kind:
                description: Kind of the topology object.
                type: string
              lastSeen:
                description: When the previous primary was last observed to accept writes.
                type: string
              loss:
                description: "Possible data loss, as reported by the plugin."
                type: string
              message:
                description: "The current step, or the outcome once the operation has ended."
                type: string
              millis:
                description: Milliseconds between began and ended.
                type: integer
              notes:
                additionalProperties:
                  type: string
                description: "Notes from the plugin, such as replication positions and the ranking of candidates."
                type: object
              phases:
                description: Phases in order.
                items:
                  properties:
                    millis:
                      description: "Duration in milliseconds, including the observations between the steps."
                      type: integer
                    name:
                      description: "Kind of the steps, or wait."
                      type: string
                  type: object
                type: array
              reason:
                description: Why the operation was started.
                type: string
              result:
                description: "UnderWay, Done or Abandoned. After Abandoned, the previous primary accepts writes again."
                enum:
                - Abandoned
                - Done
                - UnderWay
                type: string
              steps:
                description: Steps in order.
                items:
                  properties:
                    after:
                      description: "When the step ended, in milliseconds after the operation began."
                      type: integer
                    failure:
                      description: Why the step failed.
                      type: string
                    kind:
                      description: "Kind of the step, or wait or remember."
                      type: string
                    millis:
                      description: Duration of the step in milliseconds.
                      type: integer
                    node:
                      description: Node that the step ran on.
                      type: string
                    reason:
                      description: "Reason for the step, or what it waited for."
                      type: string
                    times:
                      description: "Number of consecutive repetitions, if more than one."
                      type: integer
                  type: object
                type: array
              to:
                description: The new or intended primary.
                type: string
              topology:
                description: "Name of the topology object, in the same namespace."
                type: string
            type: object
          status:
            type: object
        type: object
        required:
        - spec
    served: true
    storage: true
