apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresreplications.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: PostgresReplication
    listKind: PostgresReplicationList
    plural: postgresreplications
    shortNames:
      - pr
    singular: postgresreplication
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: READY
          type: boolean
        - jsonPath: .spec.mode
          name: MODE
          type: string
        - jsonPath: .status.source
          name: PRIMARY
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: AGE
          type: date
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              properties:
                aesSecret:
                  description: "Location of the AES key, if the passwords are in the legacy encrypted format."
                  properties:
                    key:
                      default: AES_SECRET_KEY
                      description: Key in the Secret.
                      minLength: 1
                      type: string
                    name:
                      default: aes-secret-key
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                  type: object
                failover:
                  default: {}
                  description: When a standby replaces a failed primary.
                  properties:
                    automatic:
                      default: true
                      description: Whether failover is automatic in mode rpl_sync. It starts only when it is proven that no acknowledged commit is lost and that the old primary can't acknowledge any more.
                      type: boolean
                    patienceSeconds:
                      default: 0
                      description: How long to wait for an unreachable primary before a failover.
                      format: int32
                      maximum: 3600
                      minimum: 0
                      type: integer
                    synchronousStandbys:
                      default: 1
                      description: "How many standbys must have a commit before it is acknowledged, in mode rpl_sync. If there are fewer standbys, all must have it."
                      format: int32
                      maximum: 16
                      minimum: 1
                      type: integer
                  type: object
                mode:
                  default: rpl_async
                  description: "rpl_async, or rpl_sync, in which a commit is acknowledged only when standbys have it too."
                  minLength: 1
                  type: string
                primary:
                  description: The preferred primary.
                  properties:
                    host:
                      description: DNS name or address.
                      minLength: 1
                      type: string
                    name:
                      description: "Name of the server. For a Unit, the Unit's name."
                      minLength: 1
                      type: string
                    port:
                      description: Port for clients.
                      format: int32
                      maximum: 65535
                      minimum: 1
                      type: integer
                  required:
                    - host
                    - name
                    - port
                  type: object
                promotion:
                  description: "Requests the immediate promotion of a server. The request is used once, at the epoch that it names. Written by upm promote."
                  properties:
                    acceptDataLoss:
                      default: false
                      description: Whether acknowledged commits that the server lacks may be lost.
                      type: boolean
                    epoch:
                      description: The status.epoch for which the request is valid. At any other epoch it is ignored.
                      format: int64
                      minimum: 0
                      type: integer
                    to:
                      description: Name of the server to promote.
                      minLength: 1
                      type: string
                  required:
                    - epoch
                    - to
                  type: object
                secret:
                  description: Secret with the passwords.
                  properties:
                    name:
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                    postgres:
                      default: postgres
                      description: Secret key and name of the superuser that manages replication.
                      minLength: 1
                      type: string
                    replication:
                      default: replication
                      description: Secret key and name of the user that standbys log in as.
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
                service:
                  default: {}
                  description: The read-write and read-only Services.
                  properties:
                    maxLagSeconds:
                      default: 30
                      description: "Maximum replication lag of a standby that serves reads. Above it, the standby is removed from the read-only Service until its lag is at most half of this, unless it is the last one."
                      format: int32
                      maximum: 86400
                      minimum: 1
                      type: integer
                    type:
                      default: ClusterIP
                      description: "ClusterIP, NodePort or LoadBalancer."
                      minLength: 1
                      type: string
                  type: object
                standby:
                  description: The standbys of the primary.
                  items:
                    properties:
                      host:
                        description: DNS name or address.
                        minLength: 1
                        type: string
                      isolated:
                        default: false
                        description: "Whether the server is isolated: it receives no WAL, gets no client traffic, and is never promoted."
                        type: boolean
                      name:
                        description: "Name of the server. If it is a Unit, the Unit's name."
                        minLength: 1
                        type: string
                      port:
                        description: Port for clients.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                    required:
                      - host
                      - name
                      - port
                    type: object
                  type: array
              required:
                - primary
                - secret
              type: object
            status:
              description: The observed state. Only the runtime writes it.
              properties:
                conditions:
                  description: Conditions by type.
                  items:
                    properties:
                      lastTransitionTime:
                        description: When its status last changed.
                        format: date-time
                        type: string
                      message:
                        description: The reason as a sentence.
                        type: string
                      observedGeneration:
                        description: The generation of the spec that the condition describes.
                        format: int64
                        type: integer
                      reason:
                        description: The reason as one CamelCase word.
                        type: string
                      status:
                        description: "True, False or Unknown."
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        type: string
                      type:
                        description: The type of the condition.
                        type: string
                    required:
                      - type
                      - status
                    type: object
                  type: array
                  x-kubernetes-list-map-keys:
                    - type
                  x-kubernetes-list-type: map
                epoch:
                  description: Increases with each promotion. A node of an older epoch accepts no writes.
                  format: int64
                  type: integer
                facts:
                  additionalProperties:
                    type: string
                  description: Other state that the runtime persists between observations.
                  type: object
                intent:
                  description: The operation in progress that takes several steps.
                  properties:
                    began:
                      description: When the operation started.
                      format: date-time
                      type: string
                    deadline:
                      description: When the operation is aborted and writes are restored.
                      format: date-time
                      type: string
                    epoch:
                      description: The epoch at which the operation runs.
                      format: int64
                      type: integer
                    kind:
                      description: The kind of operation.
                      type: string
                    notes:
                      additionalProperties:
                        type: string
                      description: What was learned during the operation.
                      type: object
                    target:
                      description: The node that the operation is about.
                      type: string
                  type: object
                message:
                  description: One sentence that says what is wrong or that the topology is healthy.
                  type: string
                observedGeneration:
                  description: The generation of the spec that this status describes.
                  format: int64
                  type: integer
                readonlyService:
                  description: The Service that routes to the nodes that serve reads.
                  type: string
                readwriteService:
                  description: The Service that routes to the primary.
                  type: string
                ready:
                  description: Whether the topology matches its spec.
                  type: boolean
                source:
                  description: The node that was last observed as the primary.
                  type: string
                topology:
                  additionalProperties:
                    properties:
                      host:
                        description: DNS name or address.
                        type: string
                      lagSeconds:
                        description: Replication lag in seconds.
                        format: int64
                        type: integer
                      port:
                        description: Port for clients.
                        format: int32
                        type: integer
                      position:
                        description: Replication position in the engine's notation.
                        type: string
                      problem:
                        description: "What is wrong, as one sentence."
                        type: string
                      ready:
                        description: Whether the node is in the state that the spec asks for.
                        type: boolean
                      role:
                        description: "As observed: Primary, Standby or None."
                        type: string
                      status:
                        description: "Healthy, Failed or Unknown."
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  description: The observed state of each node by name.
                  type: object
                waitingFor:
                  description: What the topology is waiting for. Absent if it is not waiting.
                  properties:
                    deadline:
                      description: When the wait times out.
                      format: date-time
                      type: string
                    predicate:
                      description: The awaited state.
                      type: string
                    since:
                      description: When the wait started.
                      format: date-time
                      type: string
                    unblock:
                      description: What the user can do.
                      type: string
                  type: object
              type: object
          required:
            - spec
          type: object
      served: true
      storage: true
      subresources:
        status: {}
