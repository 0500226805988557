# Generated from io.upm.api.Clone; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clones.platform.upm.syntropycloud.io
spec:
  group: platform.upm.syntropycloud.io
  names:
    kind: Clone
    plural: clones
    singular: clone
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.unitSet
      name: SOURCE
      priority: 0
      type: string
    - jsonPath: .spec.namespace
      name: SOURCE-NAMESPACE
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Copied\")].status"
      name: COPIED
      priority: 0
      type: string
    - jsonPath: .status.data.time
      name: DATA
      priority: 0
      type: string
    - jsonPath: .status.data.masked
      name: MASKED
      priority: 0
      type: boolean
    - jsonPath: .status.expiryTime
      name: EXPIRES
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
              allowedNamespaces:
                description: Namespaces whose Clones may copy this masked one.
                items:
                  type: string
                maxItems: 100
                type: array
              backup:
                description: "Backup of the source to start from, instead of a new snapshot."
                maxLength: 63
                minLength: 1
                type: string
              expiresAfter:
                description: "Time from its creation until its UnitSet and volumes are deleted, such as 3d. By default it doesn't expire."
                maxLength: 32
                minLength: 1
                type: string
              mask:
                description: SQL script that runs as the administrator before the first login. No value that it removes remains in the clone's files.
                maxLength: 60000
                minLength: 1
                type: string
              namespace:
                description: "Its namespace, if that is another one. The source must then be a masked clone that allows this namespace."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9][-a-z0-9]*$"
                type: string
              omit:
                description: "Kinds of data that the clone may lack, such as unlogged-rows."
                items:
                  type: string
                maxItems: 8
                type: array
              refresh:
                description: Each new value replaces the clone's data by a new copy.
                maxLength: 64
                minLength: 1
                type: string
              refreshSchedule:
                description: "When its data are replaced by a copy of the present, in cron format."
                maxLength: 200
                minLength: 1
                type: string
              resources:
                description: CPU and memory of its server. Defaults to the source's. A change takes effect with the next refresh.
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
              timeZone:
                description: "Time zone of the schedule, such as Europe/Berlin. Defaults to Etc/UTC."
                maxLength: 64
                minLength: 1
                type: string
              unitSet:
                description: UnitSet to copy. It may be another clone.
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9][-a-z0-9]*$"
                type: string
              until:
                description: "Time of the data, with its zone. It needs the source's archived logs. Defaults to the present."
                maxLength: 64
                minLength: 1
                type: string
              via:
                description: "Bucket restores from the source's backups, even if its volumes have snapshots. Snapshot fails without them. By default, snapshots are preferred."
                enum:
                - Bucket
                - Snapshot
                type: string
            required:
            - unitSet
            type: object
            x-kubernetes-validations:
            - message: "spec.unitSet and spec.namespace can't be changed: create another Clone"
              rule: self.unitSet == oldSelf.unitSet && has(self.__namespace__) == has(oldSelf.__namespace__) && (!has(self.__namespace__) || self.__namespace__ == oldSelf.__namespace__)
            - message: "spec.mask can be changed, but not added or removed: create another Clone"
              rule: has(self.mask) == has(oldSelf.mask)
            - message: "spec.allowedNamespaces needs spec.mask: only masked data leave their namespace"
              rule: has(self.mask) || !has(self.allowedNamespaces)
          status:
            properties:
              attempt:
                description: The current or last attempt to copy the source.
                properties:
                  data:
                    description: The copy that it makes.
                    properties:
                      masked:
                        description: "Whether a script has masked it, here or in the source."
                        type: boolean
                      method:
                        description: Snapshot or Bucket.
                        enum:
                        - Bucket
                        - Snapshot
                        type: string
                      note:
                        description: "Why the bucket was used, or why the data are not current."
                        type: string
                      time:
                        description: It has every commit of the original database up to this time.
                        type: string
                      version:
                        description: Version of the engine.
                        type: string
                    type: object
                  failure:
                    description: Why it has failed.
                    type: string
                  interruptions:
                    description: "How many attempts in a row were interrupted, and are repeated."
                    type: integer
                  number:
                    description: "It counts from 1, and is part of the names of temporary objects."
                    type: integer
                  request:
                    description: Hash of the fields of the spec that it copies by.
                    type: string
                  restoreFrom:
                    description: What its next restore starts from.
                    properties:
                      action:
                        description: "Restore action, as listed on the engine's reference page. Defaults to the engine's only restore action, or else to restore."
                        maxLength: 63
                        minLength: 1
                        type: string
                      backup:
                        description: "Backup in the same namespace, which provides the location, parameters and Secret. It is read when the action starts."
                        maxLength: 63
                        minLength: 1
                        type: string
                      parameters:
                        description: "Parameters of the action, such as the backup's location. With backup, they extend or override the Backup's parameters. Put secrets in secretRef instead."
                        x-kubernetes-preserve-unknown-fields: true
                      secretRef:
                        description: Secret in the same namespace with the credentials of the object store. Defaults to the Backup's Secret.
                        properties:
                          name:
                            description: Name of the Secret. The action's parameters determine which keys are read.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - name
                        type: object
                      snapshot:
                        description: "Backup with the action volume-snapshot, from which the data volume is created. With a backup or a source and the parameter until, it replaces the download if it can."
                        maxLength: 253
                        minLength: 1
                        type: string
                      store:
                        description: "BackupStore in the same namespace, which provides the endpoint and the Secret. Defaults to the Backup's store."
                        maxLength: 253
                        minLength: 1
                        type: string
                    type: object
                  scheduled:
                    description: "Whether the schedule has started it, so that it ignores until and backup."
                    type: boolean
                  since:
                    description: When that step began.
                    type: string
                  startTime:
                    description: When it began.
                    type: string
                  step:
                    description: Its current step.
                    enum:
                    - Cleanup
                    - Done
                    - Removal
                    - Restore
                    - RestoreInPlace
                    - Snapshots
                    - Source
                    - Staging
                    - Users
                    type: string
                type: object
              binding:
                description: The connection Secret of its administrator.
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              conditions:
                description: "Ready: it serves. Copied: the last attempt has succeeded. Expired: its data are deleted."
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
              data:
                description: The copy that the clone has.
                properties:
                  masked:
                    description: "Whether a script has masked it, here or in the source."
                    type: boolean
                  method:
                    description: Snapshot or Bucket.
                    enum:
                    - Bucket
                    - Snapshot
                    type: string
                  note:
                    description: "Why the bucket was used, or why the data are not current."
                    type: string
                  time:
                    description: It has every commit of the original database up to this time.
                    type: string
                  version:
                    description: Version of the engine.
                    type: string
                type: object
              expiryTime:
                description: When its UnitSet and volumes are deleted.
                type: string
              message:
                description: "The current step, or the result."
                type: string
              nextRefreshTime:
                description: When its schedule replaces its data.
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              phase:
                description: "Creating, Ready, Refreshing, Failed or Expired. A clone whose refresh has failed is Ready, with its previous data."
                enum:
                - Creating
                - Expired
                - Failed
                - Ready
                - Refreshing
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: spec is required
          rule: has(self.spec)
        - message: "metadata.name is also that of a UnitSet: use up to 50 lower-case letters, digits and dashes, starting with a letter"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]{0,48}[a-z0-9])?$')"
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
