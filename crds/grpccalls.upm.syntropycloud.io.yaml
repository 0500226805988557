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
                description: "Action, as the engine's reference page names it."
                maxLength: 63
                minLength: 1
                type: string
              cancel:
                description: "true cancels the call, if its action can be cancelled."
                type: boolean
              deadlineSeconds:
                description: "Deadline in seconds after its creation, waiting included; none when not given. An action that can't be cancelled runs to its end."
                minimum: 1.0
                type: integer
              parameters:
                description: "Parameters of the action, as the engine's reference page lists them. No secrets: those are for secretRef."
                x-kubernetes-preserve-unknown-fields: true
              retries:
                description: How many more attempts follow a temporary failure; 0 when not given.
                maximum: 10.0
                minimum: 0.0
                type: integer
              secretRef:
                description: Secret in the same namespace with passwords and keys for the action.
                properties:
                  name:
                    description: Name of the Secret. The action's parameters say which keys it reads.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              stopEngine:
                description: "true stops the running database if the action needs that, after all other checks, and starts it again at the end. Without it such a call waits until the database is stopped."
                type: boolean
              targetUnit:
                description: "Name of the Unit, in the same namespace."
                maxLength: 63
                minLength: 1
                type: string
              ttlSecondsAfterFinished:
                description: Deletes this object so many seconds after its end; it stays when not given.
                minimum: 0.0
                type: integer
              type:
                description: "Engine of the Unit, whose plugin has the action."
                maxLength: 63
                minLength: 1
                type: string
            required:
            - action
            - targetUnit
            - type
            type: object
            x-kubernetes-validations:
            - message: "spec.targetUnit, spec.type and spec.action can't be changed: make another GrpcCall"
              rule: self.targetUnit == oldSelf.targetUnit && self.type == oldSelf.type && self.action == oldSelf.action
            - fieldPath: .cancel
              message: "spec.cancel can't be taken back: make another GrpcCall"
              rule: '!(has(oldSelf.cancel) && oldSelf.cancel) || (has(self.cancel) && self.cancel)'
          status:
            properties:
              attempt:
                description: "Which attempt this is about, from 1."
                type: integer
              completionTime:
                description: When it ended.
                type: string
              conditions:
                description: "Complete: it succeeded. Failed: it failed or was cancelled, and isn't tried again."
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
                description: The last lines of its log.
                items:
                  type: string
                type: array
              message:
                description: "What is being done; at the end the result, or why it failed."
                type: string
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
              operationId:
                description: "Id of this attempt at the agent, which runs no id twice."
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
              result:
                description: Success or Failed; missing before the end.
                enum:
                - Failed
                - Success
                type: string
              startTime:
                description: When it began.
                type: string
              values:
                additionalProperties:
                  type: string
                description: Results by name.
                type: object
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
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
