apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kafkaclusters.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: KafkaCluster
    listKind: KafkaClusterList
    plural: kafkaclusters
    shortNames:
      - kfc
    singular: kafkacluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: READY
          type: boolean
        - jsonPath: .spec.roles
          name: ROLES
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
                acceptDataLoss:
                  description: "Name of the recovery from lost volumes that you approve, as proposed in status.waitingFor. Data that only those volumes had is lost. You can edit this field."
                  type: string
                aesSecret:
                  description: "Location of the AES key, if the password is in the legacy encrypted format."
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
                leaving:
                  description: Units that are being removed. Each is kept until it has no partition replicas and is not a voter.
                  items:
                    properties:
                      host:
                        description: DNS name or address.
                        minLength: 1
                        type: string
                      name:
                        description: Name of the Unit.
                        minLength: 1
                        type: string
                      outside:
                        description: Address for clients outside Kubernetes.
                        properties:
                          host:
                            description: DNS name or address.
                            minLength: 1
                            type: string
                          port:
                            description: Port without TLS.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          tlsPort:
                            description: Port with TLS.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                        required:
                          - host
                          - port
                          - tlsPort
                        type: object
                      port:
                        description: Port for clients.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      unscheduled:
                        default: false
                        description: "Whether its Pod is not scheduled yet, so that zone and outside are unknown."
                        type: boolean
                      zone:
                        description: "Zone of its Kubernetes node, used as broker.rack."
                        pattern: "^(?:[A-Za-z0-9._-]*)$"
                        type: string
                    required:
                      - host
                      - name
                      - port
                    type: object
                  type: array
                members:
                  description: Units that are members of the cluster.
                  items:
                    properties:
                      host:
                        description: DNS name or address.
                        minLength: 1
                        type: string
                      name:
                        description: Name of the Unit.
                        minLength: 1
                        type: string
                      outside:
                        description: Address for clients outside Kubernetes.
                        properties:
                          host:
                            description: DNS name or address.
                            minLength: 1
                            type: string
                          port:
                            description: Port without TLS.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          tlsPort:
                            description: Port with TLS.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                        required:
                          - host
                          - port
                          - tlsPort
                        type: object
                      port:
                        description: Port for clients.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      unscheduled:
                        default: false
                        description: "Whether its Pod is not scheduled yet, so that zone and outside are unknown."
                        type: boolean
                      zone:
                        description: "Zone of its Kubernetes node, used as broker.rack."
                        pattern: "^(?:[A-Za-z0-9._-]*)$"
                        type: string
                    required:
                      - host
                      - name
                      - port
                    type: object
                  minItems: 1
                  type: array
                rebalance:
                  default: {}
                  description: Settings for partition reassignment. You can edit this field.
                  properties:
                    approved:
                      description: Name of the proposal that you approve.
                      type: string
                    leastReplicas:
                      default: 1
                      description: "Minimum replication factor of every partition, if there are enough brokers."
                      format: int32
                      maximum: 9
                      minimum: 1
                      type: integer
                    mibPerSecond:
                      default: 50
                      description: "Replication throttle, in MiB per second, for each broker that receives reassigned partitions."
                      format: int32
                      maximum: 100000
                      minimum: 1
                      type: integer
                    needsApproval:
                      default: false
                      description: "Whether reassignments are only proposed, in status.waitingFor, until you approve them."
                      type: boolean
                  type: object
                roles:
                  default: combined
                  description: "Mode of the Units: combined, controller or broker."
                  pattern: ^(?:combined|controller|broker)$
                  type: string
                secret:
                  description: Secret with the password of the nodes.
                  properties:
                    key:
                      description: Key of the password.
                      minLength: 1
                      type: string
                    name:
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                  required:
                    - key
                    - name
                  type: object
                service:
                  default: {}
                  description: The Services.
                  properties:
                    type:
                      default: ClusterIP
                      description: "ClusterIP, NodePort or LoadBalancer."
                      minLength: 1
                      type: string
                  type: object
                unguardedTopics:
                  description: "Topics that don't block a restart, and so may reject writes during it. You can edit this field."
                  items:
                    type: string
                  type: array
                upgradeHoldSeconds:
                  default: 3600
                  description: "Seconds that all nodes must run a new version before metadata.version is raised. After that, a downgrade is not possible. You can edit this field."
                  format: int32
                  minimum: 0
                  type: integer
              required:
                - members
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
                        description: "As observed: ActiveController, Voter, Observer, Broker or None."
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
