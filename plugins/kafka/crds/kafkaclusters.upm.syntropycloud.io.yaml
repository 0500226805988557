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
              description: What the runtime observed. Written by it alone.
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
                        description: "Why, as one sentence."
                        type: string
                      observedGeneration:
                        description: Generation of the spec that it speaks of.
                        format: int64
                        type: integer
                      reason:
                        description: "Why, as one word."
                        type: string
                      status:
                        description: "True, False or Unknown."
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        type: string
                      type:
                        description: What it is about.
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
                  description: Grows with each promotion; a node of an older epoch takes no writes.
                  format: int64
                  type: integer
                facts:
                  additionalProperties:
                    type: string
                  description: What else the runtime remembers between observations.
                  type: object
                intent:
                  description: "What is under way, if it takes several steps."
                  properties:
                    began:
                      description: When it was begun.
                      format: date-time
                      type: string
                    deadline:
                      description: When it is abandoned and writes are restored.
                      format: date-time
                      type: string
                    epoch:
                      description: Epoch that it works at.
                      format: int64
                      type: integer
                    kind:
                      description: What it is.
                      type: string
                    notes:
                      additionalProperties:
                        type: string
                      description: What was learned on the way.
                      type: object
                    target:
                      description: Node that it is about.
                      type: string
                  type: object
                message:
                  description: "What is missing, or that all is well, as one sentence."
                  type: string
                observedGeneration:
                  description: Generation of the spec that this status speaks of.
                  format: int64
                  type: integer
                readonlyService:
                  description: Service that leads to the nodes serving reads.
                  type: string
                readwriteService:
                  description: Service that leads to the node taking writes.
                  type: string
                ready:
                  description: Whether everything is as the spec wants it.
                  type: boolean
                source:
                  description: Node that was last observed as the one taking writes.
                  type: string
                topology:
                  additionalProperties:
                    properties:
                      host:
                        description: DNS name or address.
                        type: string
                      lagSeconds:
                        description: "How far it is behind, in seconds."
                        format: int64
                        type: integer
                      port:
                        description: Port for clients.
                        format: int32
                        type: integer
                      position:
                        description: "How far it has come, as the engine writes it."
                        type: string
                      problem:
                        description: "What is wrong, as one sentence."
                        type: string
                      ready:
                        description: Whether it does what the spec wants of it.
                        type: boolean
                      role:
                        description: "As observed: ActiveController, Voter, Observer, Broker or None."
                        type: string
                      status:
                        description: "Healthy, Failed or Unknown."
                        type: string
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  description: "The nodes by name, as observed."
                  type: object
                waitingFor:
                  description: "What is awaited, if anything is."
                  properties:
                    deadline:
                      description: When something else is decided.
                      format: date-time
                      type: string
                    predicate:
                      description: What is awaited.
                      type: string
                    since:
                      description: Since when.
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
