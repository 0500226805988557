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
                description: "What happens when this object is deleted: Retain (the default) keeps the database, Delete drops it with all its data."
                enum:
                - Delete
                - Retain
                type: string
              name:
                description: Its name in the engine; that of this object when not given.
                maxLength: 253
                minLength: 1
                type: string
              options:
                additionalProperties:
                  type: string
                description: "Settings of the database by name, as the engine's plugin knows them; the engine's defaults when not given."
                type: object
              unitSet:
                description: "Name of the UnitSet that it is in, in the same namespace."
                maxLength: 63
                minLength: 1
                type: string
            required:
            - unitSet
            type: object
          status:
            properties:
              applied:
                description: What was applied to the engine last.
                properties:
                  hash:
                    description: Hash of what was declared.
                    type: string
                  message:
                    description: One sentence about what was done.
                    type: string
                  plugin:
                    description: Version of the plugin that did it.
                    type: string
                  secretVersion:
                    description: Version of the Secret that the password is from.
                    type: string
                  time:
                    description: When.
                    type: string
                  unit:
                    description: Unit that it was applied to.
                    type: string
                  values:
                    additionalProperties:
                      type: string
                    description: State in the engine by name.
                    type: object
                type: object
              call:
                description: "GrpcCall that is under way for it, or failed."
                type: string
              conditions:
                description: "Ready: the engine has it as declared."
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
                description: Until when the former password is valid too; missing when it isn't.
                type: string
              name:
                description: Its name in the engine.
                type: string
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
              units:
                description: "What each unit was given, where each has its own; not there where the others get it by replication."
                items:
                  properties:
                    applied:
                      description: What it was given last.
                      properties:
                        hash:
                          description: Hash of what was declared.
                          type: string
                        message:
                          description: One sentence about what was done.
                          type: string
                        plugin:
                          description: Version of the plugin that did it.
                          type: string
                        secretVersion:
                          description: Version of the Secret that the password is from.
                          type: string
                        time:
                          description: When.
                          type: string
                        unit:
                          description: Unit that it was applied to.
                          type: string
                        values:
                          additionalProperties:
                            type: string
                          description: State in the engine by name.
                          type: object
                      type: object
                    call:
                      description: "GrpcCall that is under way for it, or failed."
                      type: string
                    engineSince:
                      description: "Since when its engine ran when it was given this: it is looked at again after each start."
                      type: string
                    formerPasswordUntil:
                      description: "Until when it takes the password before the present one, too."
                      type: string
                    unit:
                      description: Name of the unit.
                      type: string
                  type: object
                type: array
              waitingFor:
                description: What it waits for.
                properties:
                  predicate:
                    description: What is awaited.
                    type: string
                  since:
                    description: Since when it is awaited.
                    type: string
                  unblock:
                    description: What you can do; missing when there is nothing to do.
                    type: string
                type: object
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must not be longer than 63 characters: it is the value of a label"
          rule: size(self.metadata.name) <= 63
        - message: "spec.unitSet and spec.name can't be changed: make another Database"
          rule: "self.spec.unitSet == oldSelf.spec.unitSet && (has(self.spec.name) ? self.spec.name : self.metadata.name) == (has(oldSelf.spec.name) ? oldSelf.spec.name : self.metadata.name)"
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
