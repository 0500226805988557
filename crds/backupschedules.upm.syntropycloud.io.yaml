# Generated from io.upm.api.BackupSchedule; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backupschedules.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: BackupSchedule
    plural: backupschedules
    shortNames:
    - bus
    singular: backupschedule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.schedule
      name: SCHEDULE
      priority: 0
      type: string
    - jsonPath: .spec.timeZone
      name: TIMEZONE
      priority: 0
      type: string
    - jsonPath: .spec.suspend
      name: SUSPEND
      priority: 0
      type: boolean
    - jsonPath: .status.lastScheduleTime
      name: LAST
      priority: 0
      type: date
    - jsonPath: .status.lastSuccessfulTime
      name: SUCCESS
      priority: 0
      type: date
    - jsonPath: .status.nextScheduleTime
      name: NEXT
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              backup:
                description: The backup to be made.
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
              concurrencyPolicy:
                description: "Whether a backup may begin while another runs: Forbid (the default) or Allow."
                enum:
                - Allow
                - Forbid
                type: string
              failedHistoryLimit:
                description: How many failed Backups are kept; 3 when not given.
                minimum: 0.0
                type: integer
              retention:
                description: How long backups are kept; for ever when not given.
                properties:
                  keepFor:
                    description: "How long each backup is kept, in hours, days or weeks, such as 14d."
                    pattern: "^[1-9][0-9]{0,4}[hdw]$"
                    type: string
                  keepLast:
                    description: How many of the last successful backups are kept.
                    maximum: 10000.0
                    minimum: 1.0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: "keepLast or keepFor must be given, or no retention at all"
                  rule: has(self.keepLast) || has(self.keepFor)
              schedule:
                description: "When backups begin, in cron's format: minute, hour, day of the month, month, day of the week; or @hourly, @daily, @weekly, @monthly or @yearly."
                maxLength: 200
                minLength: 6
                type: string
              startingDeadlineSeconds:
                description: "How many seconds late a missed backup may begin, as after a time without a runtime; no limit when not given. However many were missed, one is made."
                minimum: 1.0
                type: integer
              suspend:
                description: true begins no further backups. Existing ones stay.
                type: boolean
              timeZone:
                description: "Time zone of the schedule, such as Europe/Berlin; Etc/UTC when not given."
                maxLength: 64
                minLength: 1
                type: string
            required:
            - backup
            - schedule
            type: object
            x-kubernetes-validations:
            - fieldPath: .backup
              message: "backup.discard can't be given: it is for a Backup that is there"
              rule: '!has(self.backup.discard)'
          status:
            properties:
              active:
                description: Backups that are being made.
                items:
                  type: string
                type: array
              conditions:
                description: "Ready: backups begin when they are due, unless the schedule is suspended. LastBackupSucceeded: the last finished backup succeeded."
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
              kept:
                description: How many of its backups are there.
                type: integer
              lastScheduleTime:
                description: Scheduled time of the last backup that was begun.
                type: string
              lastSuccessfulBackup:
                description: Backup that succeeded last.
                type: string
              lastSuccessfulTime:
                description: When a backup succeeded last.
                type: string
              nextScheduleTime:
                description: When the next backup begins; missing while the schedule is suspended.
                type: string
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must not be longer than 50 characters: names of at most 63 characters are made from it"
          rule: size(self.metadata.name) <= 50
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
