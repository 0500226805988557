apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlreplications.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: MysqlReplication
    listKind: MysqlReplicationList
    plural: mysqlreplications
    shortNames:
      - mr
    singular: mysqlreplication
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
          name: SOURCE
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
                  description: "Reference to the AES key, if the passwords are in the legacy encrypted format."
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
                  description: When a replica takes over from a failed source.
                  properties:
                    automatic:
                      default: true
                      description: Whether failover is automatic in mode rpl_semi_sync. It starts only once it is proven that no acknowledged commit is lost and that the old source can't commit any more.
                      type: boolean
                    patienceSeconds:
                      default: 5
                      description: Grace period for a source whose process has ended to restart before a failover.
                      format: int32
                      maximum: 3600
                      minimum: 0
                      type: integer
                  type: object
                mode:
                  default: rpl_async
                  description: "rpl_async; rpl_semi_sync, in which a commit succeeds only once a replica has received it; or group_replication, which runs the source and replicas as a MysqlGroupReplication."
                  minLength: 1
                  type: string
                promotion:
                  description: "Requests an immediate promotion. It is used once, at the given epoch. Written by upm promote."
                  properties:
                    acceptDataLoss:
                      default: false
                      description: Whether acknowledged commits that the server lacks may be lost.
                      type: boolean
                    epoch:
                      description: The status.epoch for which this request is valid. It is ignored at any other epoch.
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
                replica:
                  description: Servers that replicate from the source.
                  items:
                    properties:
                      host:
                        description: DNS name or address.
                        minLength: 1
                        type: string
                      isolated:
                        default: false
                        description: "Takes the server out of service: it stays read-only, its replication is stopped, and it gets no client traffic."
                        type: boolean
                      name:
                        description: "Name of the server. For a Unit, the Unit's name."
                        minLength: 1
                        type: string
                      port:
                        description: Port of the classic protocol.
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
                secret:
                  description: Secret with the passwords.
                  properties:
                    mysql:
                      default: mysql
                      description: "User that UPM manages replication with, and its key in the Secret."
                      minLength: 1
                      type: string
                    name:
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                    replication:
                      default: replication
                      description: "User that replicas log in with, and its key in the Secret."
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
                      description: "Maximum replication lag for serving reads. A server with more lag is removed from the read-only Service until its lag is at most half of this, unless it is the last one."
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
                source:
                  description: The preferred source.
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
                      description: Port of the classic protocol.
                      format: int32
                      maximum: 65535
                      minimum: 1
                      type: integer
                  required:
                    - host
                    - name
                    - port
                  type: object
              required:
                - secret
                - source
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
                        description: "As observed: Source, Replica, Primary, Secondary or None."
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
