# Generated from io.upm.api.DatabaseUser; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databaseusers.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: DatabaseUser
    plural: databaseusers
    shortNames:
    - dbu
    singular: databaseuser
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.unitSet
      name: UNITSET
      priority: 0
      type: string
    - jsonPath: .status.name
      name: USER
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
              database:
                description: Database in the user's connection Secret. Defaults to that of the first grant.
                maxLength: 253
                minLength: 1
                type: string
              deletionPolicy:
                description: "What happens when this object is deleted: Retain (the default) keeps the user, and Delete drops it."
                enum:
                - Delete
                - Retain
                type: string
              grants:
                description: All database privileges of the user. Privileges that are not listed are revoked.
                items:
                  properties:
                    database:
                      description: Name of the database in the engine. It may be created later.
                      maxLength: 253
                      minLength: 1
                      type: string
                    privileges:
                      description: "Privileges in that database, by their names in the engine."
                      items:
                        type: string
                      minItems: 1
                      type: array
                  required:
                  - database
                  - privileges
                  type: object
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - database
              host:
                description: "Address or network that the user may connect from, in the engine's notation. Defaults to any address."
                maxLength: 255
                minLength: 1
                type: string
              name:
                description: Name of the user in the engine. Defaults to the name of this object.
                maxLength: 253
                minLength: 1
                type: string
              options:
                additionalProperties:
                  type: string
                description: "Engine-specific settings by name, such as ACL rules. The engine's page lists them."
                type: object
              secretRef:
                description: "Secret key that holds the user's password. Without it, UPM generates one in the Secret <name>-password."
                properties:
                  key:
                    description: Key in the Secret whose value is the password.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of a Secret in the same namespace.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - key
                - name
                type: object
              unitSet:
                description: "Name of the UnitSet that hosts the user, in the same namespace."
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
        - message: "spec.unitSet, spec.name and spec.host can't be changed: create another DatabaseUser"
          rule: "self.spec.unitSet == oldSelf.spec.unitSet && (has(self.spec.name) ? self.spec.name : self.metadata.name) == (has(oldSelf.spec.name) ? oldSelf.spec.name : self.metadata.name) && (has(self.spec.host) ? self.spec.host : '') == (has(oldSelf.spec.host) ? oldSelf.spec.host : '')"
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
