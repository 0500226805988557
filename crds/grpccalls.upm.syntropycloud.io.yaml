# Generated from io.upm.api.GrpcCall; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grpccalls.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: GrpcCall
    plural: grpccalls
    shortNames:
    - gc
    singular: grpccall
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.targetUnit
      name: UNIT
      priority: 0
      type: string
    - jsonPath: .spec.action
      name: ACTION
      priority: 0
      type: string
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .status.progress.percent
      name: PERCENT
      priority: 0
      type: integer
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
              action:
                description: Name of the action. The engine's reference page lists the actions.
                maxLength: 63
                minLength: 1
                type: string
              cancel:
                description: "If true, the call is cancelled, provided that its action can be cancelled."
                type: boolean
              deadlineSeconds:
                description: "Deadline in seconds after creation, including time spent waiting. There is none by default. An action that can't be cancelled runs to completion."
                minimum: 1.0
                type: integer
              parameters:
                description: "Parameters of the action, as listed on the engine's reference page. Put secrets in secretRef instead."
                x-kubernetes-preserve-unknown-fields: true
              retries:
                description: Number of retries after a temporary failure. Defaults to 0.
                maximum: 10.0
                minimum: 0.0
                type: integer
              secretRef:
                description: Secret in the same namespace with passwords and keys for the action.
                properties:
                  name:
                    description: Name of the Secret. The action's parameters determine which keys are read.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              stopEngine:
                description: "If true and the action needs a stopped database, UPM stops it after all other checks, and starts it again afterwards. Otherwise such a call waits until the database is stopped."
                type: boolean
              store:
                description: "BackupStore in the same namespace, which provides the Secret and the parameters of the object store. It is read when the action starts. parameters and secretRef override it."
                maxLength: 253
                minLength: 1
                type: string
              targetUnit:
                description: "Name of the Unit, in the same namespace."
                maxLength: 63
                minLength: 1
                type: string
              ttlSecondsAfterFinished:
                description: Deletes this object this many seconds after the call has ended. By default it is kept.
                minimum: 0.0
                type: integer
              type:
                description: Engine of the Unit. Its plugin provides the action.
                maxLength: 63
                minLength: 1
                type: string
            required:
            - action
            - targetUnit
            - type
            type: object
            x-kubernetes-validations:
            - message: "spec.targetUnit, spec.type and spec.action can't be changed: create another GrpcCall"
              rule: self.targetUnit == oldSelf.targetUnit && self.type == oldSelf.type && self.action == oldSelf.action
            - fieldPath: .cancel
              message: "spec.cancel can't be unset: create another GrpcCall"
              rule: '!(has(oldSelf.cancel) && oldSelf.cancel) || (has(self.cancel) && self.cancel)'
          status:
            properties:
              attempt:
                description: "Number of the current attempt, starting at 1."
                type: integer
              completionTime:
                description: When the call ended.
                type: string
              conditions:
                description: "Complete: the call succeeded. Failed: it failed or was cancelled, and is not retried."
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
              log:
                description: The last lines of the action's log.
                items:
                  type: string
                type: array
              message:
                description: "The current step, or the result or cause of failure once the call has ended."
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              operationId:
                description: Id of this attempt in the agent. The agent never runs the same id twice.
                type: string
              phase:
                description: "Pending, Running, Succeeded, Failed or Cancelled."
                enum:
                - Cancelled
                - Failed
                - Pending
                - Running
                - Succeeded
                type: string
              plugin:
                description: Version of the plugin that runs the attempt.
                type: string
              progress:
                description: Progress of the action.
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
              result:
                description: Success or Failed. Absent until the call has ended.
                enum:
                - Failed
                - Success
                type: string
              startTime:
                description: When the call started.
                type: string
              values:
                additionalProperties:
                  type: string
                description: Results by name.
                type: object
              waitingFor:
                description: What the call is waiting for.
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
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
