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
                description: Action that takes the backup. The engine's reference page lists the actions.
                maxLength: 63
                minLength: 1
                type: string
              deadlineSeconds:
                description: "Deadline in seconds after creation, including time spent waiting. There is none by default. An action that can't be cancelled runs to completion."
                minimum: 1.0
                type: integer
              discard:
                description: "If true, the stored backup is deleted, and then this object. A running backup is cancelled."
                type: boolean
              parameters:
                description: "Parameters of the action, as listed on the engine's reference page. Put secrets in secretRef instead."
                x-kubernetes-preserve-unknown-fields: true
              retries:
                description: Number of retries after a temporary failure. Defaults to 0.
                maximum: 10.0
                minimum: 0.0
                type: integer
              secretRef:
                description: Secret in the same namespace with the credentials of the object store. It is used to write and to delete the backup.
                properties:
                  name:
                    description: Name of the Secret. The action's parameters determine which keys are read.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              store:
                description: "BackupStore in the same namespace, which provides the destination and the Secret. parameters and secretRef override it."
                maxLength: 253
                minLength: 1
                type: string
              type:
                description: Engine whose plugin provides the action.
                maxLength: 63
                minLength: 1
                type: string
              unit:
                description: "Name of the Unit, in the same namespace, instead of a UnitSet."
                maxLength: 63
                minLength: 1
                type: string
              unitSet:
                description: "Name of the UnitSet, in the same namespace. One of its ready Units takes the backup. The primary is used only if no other Unit is ready."
                maxLength: 63
                minLength: 1
                type: string
              verify:
                description: "Restores the finished backup into a temporary UnitSet and checks its data. {} uses the sizes of the original UnitSet."
                properties:
                  resources:
                    description: CPU and memory for the test restore. Defaults to those of the original UnitSet.
                    properties:
                      limits:
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                        description: "Upper limits, such as cpu: \"2\" and memory: 4Gi."
                        type: object
                      requests:
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                        description: Resources that are reserved on the node.
                        type: object
                    type: object
                  storages:
                    description: Volumes whose size differs from the original UnitSet.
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
                    description: Timeout of the test restore in seconds. By default it fails after six hours without progress.
                    minimum: 60.0
                    type: integer
                type: object
            required:
            - action
            - type
            type: object
            x-kubernetes-validations:
            - message: "exactly one of unitSet and unit must be set, to select what is backed up"
              rule: has(self.unitSet) != has(self.unit)
          status:
            properties:
              bytes:
                description: "Size of the backed-up data, in bytes."
                type: integer
              call:
                description: GrpcCall that takes the backup.
                type: string
              completionTime:
                description: When the backup ended.
                type: string
              conditions:
                description: "Complete: the backup is stored. Failed: it failed or was cancelled, and is not retried. Verified: a test restore succeeded, and the data passed its check."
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
                description: Where the backup is stored.
                type: string
              message:
                description: "The current step, or the result or cause of failure once the backup has ended."
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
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
                description: Version of the plugin that takes the backup.
                type: string
              progress:
                description: Progress of the backup.
                properties:
                  done:
                    description: Number of bytes or items processed.
                    type: integer
                  perSecond:
                    description: Average number of bytes or items per second.
                    type: integer
                  percent:
                    description: Percentage of the total that is processed.
                    type: integer
                  secondsLeft:
                    description: Estimated seconds remaining at that rate.
                    type: integer
                  total:
                    description: "Total number of bytes or items, if known."
                    type: integer
                type: object
              startTime:
                description: When the backup started.
                type: string
              storedBytes:
                description: "Size of the stored backup, in bytes."
                type: integer
              trial:
                description: The test restore that spec.verify requests.
                properties:
                  checked:
                    additionalProperties:
                      type: string
                    description: "Results of the data check, by name."
                    type: object
                  completionTime:
                    description: When it ended and all temporary objects were removed.
                    type: string
                  message:
                    description: "The current step, or the result or cause of failure once the test restore has ended."
                    type: string
                  passed:
                    description: Whether the data was restored and passed its check. Absent until that is known.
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
                    description: Seconds from the start of the restore until its unit was ready.
                    type: integer
                  startTime:
                    description: When the test restore started.
                    type: string
                  unitSet:
                    description: Temporary UnitSet that the backup is restored into.
                    type: string
                type: object
              unit:
                description: Unit that takes the backup.
                type: string
              values:
                additionalProperties:
                  type: string
                description: "Additional results of the action by name, such as the replication position."
                type: object
              volumesCreationTime:
                description: When the volumes of the UnitSet or Unit were created. Retention keeps the last backup from before that time.
                type: string
              waitingFor:
                description: What the backup is waiting for.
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
        - message: "spec.unitSet, spec.unit, spec.type and spec.action can't be changed: create another Backup"
          rule: "self.spec.type == oldSelf.spec.type && self.spec.action == oldSelf.spec.action && (has(self.spec.unitSet) ? self.spec.unitSet : '') == (has(oldSelf.spec.unitSet) ? oldSelf.spec.unitSet : '') && (has(self.spec.unit) ? self.spec.unit : '') == (has(oldSelf.spec.unit) ? oldSelf.spec.unit : '')"
        - message: "spec.discard can't be unset: create another Backup"
          rule: '!(has(oldSelf.spec.discard) && oldSelf.spec.discard) || (has(self.spec.discard) && self.spec.discard)'
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
