# Generated from io.upm.api.Recovery; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: recoveries.platform.upm.syntropycloud.io
spec:
  group: platform.upm.syntropycloud.io
  names:
    kind: Recovery
    plural: recoveries
    singular: recovery
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.unitSet
      name: UNITSET
      priority: 0
      type: string
    - jsonPath: .spec.database
      name: DATABASE
      priority: 0
      type: string
    - jsonPath: .spec.table
      name: TABLE
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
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
              backup:
                description: Backup in the same namespace that ended before the target.
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9][-a-z0-9.]*$"
                type: string
              database:
                description: "Name of the database, or of what the engine has instead, such as a topic."
                maxLength: 256
                minLength: 1
                type: string
              history:
                description: "The set's own backup folder, if another set took the backup before a switchover."
                maxLength: 1024
                minLength: 1
                type: string
              inspect:
                description: "Waits in the phase Inspecting after the restore, so that you can query the temporary set. Then a later spec.until moves it forward, and false loads the data."
                type: boolean
              schemas:
                description: "Schemas to recover with their tables, views, sequences, functions and types."
                items:
                  type: string
                maxItems: 1000
                type: array
              skipMissing:
                description: "Skips the tables and schemas that didn't exist at the target, and names them in the result."
                type: boolean
              snapshot:
                description: "Snapshot between the backup and the target, from which the temporary set starts if it can."
                maxLength: 63
                minLength: 1
                type: string
              source:
                description: "Instead of backup: the location of one in the set's BackupStore."
                maxLength: 1024
                minLength: 1
                type: string
              store:
                description: BackupStore of the set. It also holds the temporary dump.
                maxLength: 253
                minLength: 1
                type: string
              table:
                description: "Name of the table, optionally with its schema. By default the whole database is recovered."
                maxLength: 512
                minLength: 1
                type: string
              tables:
                description: "Instead of table: the names of several."
                items:
                  type: string
                maxItems: 1000
                type: array
              unitSet:
                description: UnitSet in the same namespace that gets the data. It needs spec.backup.
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9][-a-z0-9]*$"
                type: string
              until:
                description: "Target of the point-in-time recovery: a time with its zone, or a position in the engine's log."
                maxLength: 256
                minLength: 1
                type: string
              version:
                description: Engine version of the backup. Defaults to the set's version.
                maxLength: 63
                minLength: 1
                type: string
            required:
            - database
            - store
            - unitSet
            - until
            type: object
            x-kubernetes-validations:
            - message: "only spec.until and spec.inspect can be changed: create another Recovery"
              rule: self.unitSet == oldSelf.unitSet && self.database == oldSelf.database && self.store == oldSelf.store && has(self.table) == has(oldSelf.table) && (!has(self.table) || self.table == oldSelf.table) && has(self.tables) == has(oldSelf.tables) && (!has(self.tables) || self.tables == oldSelf.tables) && has(self.schemas) == has(oldSelf.schemas) && (!has(self.schemas) || self.schemas == oldSelf.schemas) && has(self.skipMissing) == has(oldSelf.skipMissing) && (!has(self.skipMissing) || self.skipMissing == oldSelf.skipMissing) && has(self.backup) == has(oldSelf.backup) && (!has(self.backup) || self.backup == oldSelf.backup) && has(self.source) == has(oldSelf.source) && (!has(self.source) || self.source == oldSelf.source) && has(self.history) == has(oldSelf.history) && (!has(self.history) || self.history == oldSelf.history) && has(self.version) == has(oldSelf.version) && (!has(self.version) || self.version == oldSelf.version)
            - message: set exactly one of spec.backup and spec.source
              rule: has(self.backup) != has(self.source)
          status:
            properties:
              conditions:
                description: "Complete or Failed, once the recovery has ended. CleanedUp: false if something temporary remains."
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
              dump:
                description: The exported dump. It is deleted after the load.
                properties:
                  digest:
                    description: "Digest of its manifest, which the load verifies."
                    type: string
                  diskBytes:
                    description: Disk space of its tables with their indexes.
                    type: integer
                  location:
                    description: Location of the dump.
                    type: string
                type: object
              failure:
                description: Why the recovery has failed.
                type: string
              inspection:
                description: "What the temporary set shows, with spec.inspect."
                properties:
                  expires:
                    description: "When the Recovery ends without a load, unless its spec changes."
                    type: string
                  observedGeneration:
                    description: Generation of the spec that was last applied or refused.
                    type: integer
                  refusal:
                    description: Why that generation was refused.
                    type: string
                  until:
                    description: Target up to which the logs are replayed.
                    type: string
                type: object
              message:
                description: "The current step, or the outcome once the recovery has ended."
                type: string
              phase:
                description: "Pending, Checking, Archiving, Restoring, Exporting, Loading, CleaningUp, and then Succeeded or Failed. With spec.inspect, Inspecting and Replaying come before Exporting."
                enum:
                - Archiving
                - Checking
                - CleaningUp
                - Exporting
                - Failed
                - Inspecting
                - Loading
                - Pending
                - Replaying
                - Restoring
                - Succeeded
                type: string
              recovered:
                description: What was recovered. The data can be used as soon as this is present.
                properties:
                  database:
                    description: Database that has the data now.
                    type: string
                  notes:
                    description: "What could not be restored, and why."
                    items:
                      type: string
                    type: array
                  rows:
                    description: Number of their rows.
                    type: integer
                  tableCount:
                    description: Number of recovered tables.
                    type: integer
                  tables:
                    description: "The 500 largest of them, with their new names."
                    items:
                      properties:
                        name:
                          description: Name of the table.
                          type: string
                        rows:
                          description: Number of its rows.
                          type: integer
                      type: object
                    type: array
                type: object
              since:
                description: When this phase began.
                type: string
              temporarySet:
                description: UnitSet that the backup is restored into. It is deleted after the export.
                type: string
            required:
            - message
            - phase
            - since
            type: object
        type: object
        x-kubernetes-validations:
        - message: spec is required
          rule: has(self.spec)
        - message: spec.until and spec.inspect can be changed only in the phase Inspecting
          rule: has(oldSelf.status) && oldSelf.status.phase == 'Inspecting' || self.spec.until == oldSelf.spec.until && (has(self.spec.inspect) && self.spec.inspect) == (has(oldSelf.spec.inspect) && oldSelf.spec.inspect)
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
