# Generated from io.upm.api.Database; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: Database
    plural: databases
    shortNames:
    - db
    singular: database
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.unitSet
      name: UNITSET
      priority: 0
      type: string
    - jsonPath: .status.name
      name: DATABASE
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: READY
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: REASON
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - jsonPath: .spec.deletionPolicy
      name: POLICY
      priority: 1
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      name: MESSAGE
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              deletionPolicy:
                description: "What happens when this object is deleted: Retain (the default) keeps the database, and Delete drops it with all its data."
                enum:
                - Delete
                - Retain
                type: string
              name:
                description: Name of the database in the engine. Defaults to the name of this object.
                maxLength: 253
                minLength: 1
                type: string
              options:
                additionalProperties:
                  type: string
                description: "Engine-specific settings of the database, by name. Omitted settings use the engine's defaults."
                type: object
              owner:
                description: "Name of a user that owns the database. UPM creates it as the DatabaseUser <name>-owner, with a generated password and a connection Secret."
                maxLength: 253
                minLength: 1
                type: string
              unitSet:
                description: "Name of the UnitSet that hosts the database, in the same namespace."
                maxLength: 63
                minLength: 1
                type: string
            required:
            - unitSet
            type: object
          status:
            properties:
              applied:
                description: What was last applied to the engine.
                properties:
                  hash:
                    description: Hash of the applied spec.
                    type: string
                  message:
                    description: Summary of what was done.
                    type: string
                  plugin:
                    description: Version of the plugin that applied it.
                    type: string
                  secretVersion:
                    description: Version of the Secret that the password is from.
                    type: string
                  time:
                    description: When it was applied.
                    type: string
                  unit:
                    description: Unit that it was applied to.
                    type: string
                  values:
                    additionalProperties:
                      type: string
                    description: "State in the engine, by name."
                    type: object
                type: object
              binding:
                description: "The connection Secret of the user, or of the database's owner."
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              call:
                description: GrpcCall that is in progress or has failed.
                type: string
              conditions:
                description: "Ready: the engine matches the spec."
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      description: When the status changed last.
                    message:
                      type: string
                      description: "Why, as a sentence; says what to do when something has to be done."
                    observedGeneration:
                      type: integer
                      description: Generation of the spec that the condition is about.
                    reason:
                      type: string
                      description: "Why, as one word."
                    status:
                      type: string
                      description: "True, False or Unknown."
                    type:
                      type: string
                      description: What the condition is about.
                  type: object
                type: array
              formerPasswordUntil:
                description: Until when the previous password also remains valid. Absent if it is no longer valid.
                type: string
              name:
                description: Name in the engine.
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              units:
                description: "State on each unit, for engines that are provisioned unit by unit. Absent if replication distributes the change."
                items:
                  properties:
                    applied:
                      description: What was last applied to this unit.
                      properties:
                        hash:
                          description: Hash of the applied spec.
                          type: string
                        message:
                          description: Summary of what was done.
                          type: string
                        plugin:
                          description: Version of the plugin that applied it.
                          type: string
                        secretVersion:
                          description: Version of the Secret that the password is from.
                          type: string
                        time:
                          description: When it was applied.
                          type: string
                        unit:
                          description: Unit that it was applied to.
                          type: string
                        values:
                          additionalProperties:
                            type: string
                          description: "State in the engine, by name."
                          type: object
                      type: object
                    call:
                      description: GrpcCall that is in progress or has failed.
                      type: string
                    engineSince:
                      description: Start time of the engine when this was applied. The unit is checked again after each start.
                      type: string
                    formerPasswordUntil:
                      description: Until when this unit also accepts the previous password.
                      type: string
                    unit:
                      description: Name of the unit.
                      type: string
                  type: object
                type: array
              waitingFor:
                description: What the object is waiting for.
                properties:
                  predicate:
                    description: The state that UPM is waiting for.
                    type: string
                  since:
                    description: When the wait began.
                    type: string
                  unblock:
                    description: What you can do to end the wait. Absent if no action is needed.
                    type: string
                type: object
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must not be longer than 63 characters: it is used as a label value"
          rule: size(self.metadata.name) <= 63
        - message: "spec.unitSet and spec.name can't be changed: create another Database"
          rule: "self.spec.unitSet == oldSelf.spec.unitSet && (has(self.spec.name) ? self.spec.name : self.metadata.name) == (has(oldSelf.spec.name) ? oldSelf.spec.name : self.metadata.name)"
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
