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
                      description: Whether it answered.
                      type: boolean
                    lagSeconds:
                      description: Seconds that it was behind.
                      type: integer
                    position:
                      description: "How far it was, as the engine writes it."
                      type: string
                    problem:
                      description: What was wrong.
                      type: string
                    role:
                      description: Its role.
                      type: string
                  type: object
                description: "State of the nodes at the decision, by name."
                type: object
              began:
                description: When the decision was made.
                type: string
              ended:
                description: When a node was seen to take writes again.
                type: string
              epoch:
                description: Epoch of the topology; no two records of an object have the same.
                type: integer
              from:
                description: Node that took writes before.
                type: string
              intent:
                description: "Kind of the change, as the plugin names it, such as switchover."
                type: string
              kind:
                description: Kind of the topology object.
                type: string
              lastSeen:
                description: When the former node was last seen to take writes.
                type: string
              loss:
                description: "What may be lost, as the plugin says."
                type: string
              message:
                description: What is being done; at the end what came of it.
                type: string
              millis:
                description: Milliseconds between the two.
                type: integer
              notes:
                additionalProperties:
                  type: string
                description: "Notes of the plugin, such as positions and a ranking."
                type: object
              phases:
                description: Phases in order.
                items:
                  properties:
                    millis:
                      description: "Duration in milliseconds, with the observations in between."
                      type: integer
                    name:
                      description: "Kind of the steps, or wait."
                      type: string
                  type: object
                type: array
              reason:
                description: Why.
                type: string
              result:
                description: "UnderWay, Done, or Abandoned: the former node takes writes again."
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
                      description: "When it ended, in milliseconds after the beginning."
                      type: integer
                    failure:
                      description: Why it failed.
                      type: string
                    kind:
                      description: "Kind of the step, or wait or remember."
                      type: string
                    millis:
                      description: "How long it took, in milliseconds."
                      type: integer
                    node:
                      description: Node that it was done on.
                      type: string
                    reason:
                      description: "Why, or what was awaited."
                      type: string
                    times:
                      description: "How many times it was done in a row, if more than once."
                      type: integer
                  type: object
                type: array
              to:
                description: "Node that takes them, or was to take them."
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
