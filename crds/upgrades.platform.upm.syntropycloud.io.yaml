# Generated from io.upm.api.Upgrade; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: upgrades.platform.upm.syntropycloud.io
spec:
  group: platform.upm.syntropycloud.io
  names:
    kind: Upgrade
    plural: upgrades
    singular: upgrade
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.unitSet
      name: UNITSET
      priority: 0
      type: string
    - jsonPath: .spec.version
      name: VERSION
      priority: 0
      type: string
    - jsonPath: .spec.stage
      name: STAGE
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .status.writer
      name: WRITER
      priority: 0
      type: string
    - jsonPath: .status.reversible
      name: REVERSIBLE
      priority: 0
      type: boolean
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
              attempt:
                description: Raise it to repeat a move of the writes that has failed.
                type: integer
              image:
                description: "The future spec.image, if that changes."
                maxLength: 512
                minLength: 1
                type: string
              keep:
                description: Keeps the copy of a rehearsal until the Upgrade is deleted.
                type: boolean
              parameters:
                additionalProperties:
                  type: string
                description: Further parameters of the engine's action prepare-upgrade.
                maxProperties: 16
                type: object
              stage:
                description: "Rehearse upgrades only a copy. Prepare builds the new version beside the old one, and keeps it current. Cutover moves the writes to it, and Prepare moves them back. Finish upgrades the set itself."
                enum:
                - Cutover
                - Finish
                - Prepare
                - Rehearse
                type: string
              unitSet:
                description: UnitSet in the same namespace. It needs spec.backup.
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9][-a-z0-9]*$"
                type: string
              version:
                description: The future spec.version.
                maxLength: 63
                minLength: 1
                type: string
            required:
            - stage
            - unitSet
            - version
            type: object
            x-kubernetes-validations:
            - message: "spec.unitSet, spec.version and spec.image can't be changed: delete the Upgrade, and create another"
              rule: self.unitSet == oldSelf.unitSet && self.version == oldSelf.version && has(self.image) == has(oldSelf.image) && (!has(self.image) || self.image == oldSelf.image)
          status:
            properties:
              backup:
                description: Backup that the copy is restored from.
                type: string
              conditions:
                description: "Ready: the stage of the spec is reached. Complete or Failed, once the upgrade has ended."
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
              conversionSeconds:
                description: "How long the copy was unavailable for its upgrade, as the set would be in an offline one."
                type: integer
              epoch:
                description: Grows with each step. The servers refuse a call of an earlier one.
                type: integer
              failure:
                description: Why the upgrade has failed.
                type: string
              fromVersion:
                description: Version of the set when the upgrade began.
                type: string
              message:
                description: "What happens now, or the outcome."
                type: string
              notes:
                description: "What the upgrade of the copy has shown, such as the indexes that are rebuilt."
                items:
                  type: string
                type: array
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
              obstacles:
                description: What prevents an online upgrade. An offline one may still be possible.
                items:
                  type: string
                type: array
              pauseMillis:
                description: Length of the last pause of the writes.
                type: integer
              pausedAt:
                description: "When the writes were paused, while they are."
                type: string
              phase:
                description: The current step. The manual lists them.
                enum:
                - AwaitingVersion
                - Checking
                - CleaningUp
                - Converting
                - Detaching
                - Expanding
                - Failed
                - Fencing
                - Finishing
                - Following
                - Holding
                - Opening
                - Preparing
                - PreparingMove
                - Publishing
                - Rehearsed
                - Restoring
                - Succeeded
                - Verifying
                type: string
              position:
                description: The plugin's record of that position.
                type: string
              refusal:
                description: "Why the last attempt to move the writes has failed. To repeat it, raise spec.attempt."
                properties:
                  generation:
                    description: Generation of the spec that has asked for it.
                    type: integer
                  message:
                    description: The cause.
                    type: string
                  time:
                    description: When the attempt ended.
                    type: string
                type: object
              replication:
                description: How the other set follows the writer.
                properties:
                  checkedAt:
                    description: When it was observed.
                    type: string
                  lagMillis:
                    description: The lag. Absent if it is too large to measure.
                    type: integer
                  message:
                    description: What is wrong or in progress.
                    type: string
                  state:
                    description: "Following, Blocked by data that are not replicated, Copying, Stalled, or Unknown if it can't be observed."
                    enum:
                    - Blocked
                    - Copying
                    - Following
                    - Stalled
                    - Unknown
                    type: string
                type: object
              requiredParameters:
                additionalProperties:
                  type: string
                description: Values that the set's spec.parameters need before an online upgrade.
                type: object
              restoreTarget:
                description: Position in the log up to which the copy is restored.
                type: string
              reversible:
                description: "Whether the previous version has all writes, or can get them, so that they can return to it."
                type: boolean
              since:
                description: When this phase began.
                type: string
              snapshot:
                description: "Later snapshot from which the copy of a rehearsal starts, if it can."
                type: string
              writer:
                description: UnitSet that takes the writes. It is recorded before that set accepts them.
                type: string
            required:
            - message
            - phase
            - since
            - writer
            type: object
        type: object
        x-kubernetes-validations:
        - message: spec is required
          rule: has(self.spec)
        - message: "an online upgrade must have the name of its UnitSet, and a rehearsal another one"
          rule: '!has(self.spec) || (self.spec.stage == ''Rehearse'') != (self.metadata.name == self.spec.unitSet)'
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
