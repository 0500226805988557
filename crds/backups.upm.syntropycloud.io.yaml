# Generated from io.upm.api.Backup; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: Backup
    plural: backups
    shortNames:
    - bu
    singular: backup
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.unitSet
      name: UNITSET
      priority: 0
      type: string
    - jsonPath: .status.unit
      name: UNIT
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .status.storedBytes
      name: BYTES
      priority: 0
      type: integer
    - jsonPath: .status.completionTime
      name: COMPLETED
      priority: 0
      type: date
    - jsonPath: ".status.conditions[?(@.type==\"Verified\")].status"
      name: VERIFIED
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - jsonPath: .status.location
      name: LOCATION
      priority: 1
      type: string
    - jsonPath: .status.message
      name: MESSAGE
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              action:
                description: "Action that makes the backup, as the engine's reference page names it."
                maxLength: 63
                minLength: 1
                type: string
              deadlineSeconds:
                description: "Deadline in seconds after its creation, waiting included; none when not given. An action that can't be cancelled runs to its end."
                minimum: 1.0
                type: integer
              discard:
                description: "true removes the stored backup, and then this object. A running backup is cancelled."
                type: boolean
              parameters:
                description: "Parameters of the action, as the engine's reference page lists them. No secrets: those are for secretRef."
                x-kubernetes-preserve-unknown-fields: true
              retries:
                description: How many more attempts follow a temporary failure; 0 when not given.
                maximum: 10.0
                minimum: 0.0
                type: integer
              secretRef:
                description: "Secret in the same namespace with the keys of the store, for making and removing the backup."
                properties:
                  name:
                    description: Name of the Secret. The action's parameters say which keys it reads.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              type:
                description: Engine whose plugin has the action.
                maxLength: 63
                minLength: 1
                type: string
              unit:
                description: "Name of the Unit, in the same namespace, instead of a UnitSet."
                maxLength: 63
                minLength: 1
                type: string
              unitSet:
                description: "Name of the UnitSet, in the same namespace. One of its ready Units makes the backup, the source only if there is no other."
                maxLength: 63
                minLength: 1
                type: string
              verify:
                description: "Restores the finished backup into a temporary UnitSet and checks its data. {} uses the sizes of the original UnitSet."
                properties:
                  resources:
                    description: CPU and memory for the trial; those of the original UnitSet when not given.
                    properties:
                      limits:
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                        description: "Upper limits, such as cpu: \"2\" and memory: 4Gi."
                        type: object
                      requests:
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                        description: What is reserved on the node.
                        type: object
                    type: object
                  storages:
                    description: Volumes with another size than those of the original UnitSet.
                    items:
                      properties:
                        name:
                          description: "Name of the volume, such as data."
                          maxLength: 63
                          minLength: 1
                          type: string
                        size:
                          description: "Size, such as 10Gi."
                          maxLength: 32
                          minLength: 1
                          type: string
                      required:
                      - name
                      - size
                      type: object
                    maxItems: 16
                    type: array
                  timeoutSeconds:
                    description: "Time limit of the trial in seconds; 21600, six hours, when not given."
                    minimum: 60.0
                    type: integer
                type: object
            required:
            - action
            - type
            type: object
            x-kubernetes-validations:
            - message: "exactly one of unitSet and unit must be given: what is to be backed up"
              rule: has(self.unitSet) != has(self.unit)
          status:
            properties:
              bytes:
                description: "Size of what was backed up, in bytes."
                type: integer
              call:
                description: GrpcCall that makes it.
                type: string
              completionTime:
                description: When it ended.
                type: string
              conditions:
                description: "Complete: the backup is stored. Failed: it failed or was cancelled, and isn't tried again. Verified: a trial restore succeeded, and the data are sound."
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
              engineVersion:
                description: Version of the engine.
                type: string
              location:
                description: Where it is.
                type: string
              message:
                description: "What is being done; at the end the result, or why it failed."
                type: string
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
              phase:
                description: "Pending, Running, Succeeded, Failed or Discarding."
                enum:
                - Discarding
                - Failed
                - Pending
                - Running
                - Succeeded
                type: string
              plugin:
                description: Version of the plugin that makes it.
                type: string
              progress:
                description: How far it is.
                properties:
                  done:
                    description: Bytes or items that are done.
                    type: integer
                  perSecond:
                    description: "Bytes or items a second, on average."
                    type: integer
                  percent:
                    description: Percent of the total.
                    type: integer
                  secondsLeft:
                    description: Seconds that are left if it goes on at that rate.
                    type: integer
                  total:
                    description: "Total of bytes or items, if known."
                    type: integer
                type: object
              startTime:
                description: When it began.
                type: string
              storedBytes:
                description: "Size of what is stored, in bytes."
                type: integer
              trial:
                description: The trial restore that spec.verify asks for.
                properties:
                  checked:
                    additionalProperties:
                      type: string
                    description: "What the check of the data found, by name."
                    type: object
                  completionTime:
                    description: When it ended and everything temporary was removed.
                    type: string
                  message:
                    description: "What is being done; at the end the result, or why it failed."
                    type: string
                  passed:
                    description: Whether the data were restored and are sound; missing until that is known.
                    type: boolean
                  phase:
                    description: "Pending, Starting, Restoring, Checking, Removing, Succeeded or Failed."
                    enum:
                    - Checking
                    - Failed
                    - Pending
                    - Removing
                    - Restoring
                    - Starting
                    - Succeeded
                    type: string
                  restoreSeconds:
                    description: "How long restoring it took, in seconds."
                    type: integer
                  startTime:
                    description: When it began.
                    type: string
                  unitSet:
                    description: Temporary UnitSet that it is restored into.
                    type: string
                type: object
              unit:
                description: Unit that makes it.
                type: string
              values:
                additionalProperties:
                  type: string
                description: "Further results of the action by name, such as the position in the engine's history."
                type: object
              volumesCreationTime:
                description: Since when the volumes of the UnitSet or Unit existed. Retention keeps the last backup from before that time.
                type: string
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
        - message: "spec.unitSet, spec.unit, spec.type and spec.action can't be changed: make another Backup"
          rule: "self.spec.type == oldSelf.spec.type && self.spec.action == oldSelf.spec.action && (has(self.spec.unitSet) ? self.spec.unitSet : '') == (has(oldSelf.spec.unitSet) ? oldSelf.spec.unitSet : '') && (has(self.spec.unit) ? self.spec.unit : '') == (has(oldSelf.spec.unit) ? oldSelf.spec.unit : '')"
        - message: "spec.discard can't be taken back: make another Backup"
          rule: '!(has(oldSelf.spec.discard) && oldSelf.spec.discard) || (has(self.spec.discard) && self.spec.discard)'
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
