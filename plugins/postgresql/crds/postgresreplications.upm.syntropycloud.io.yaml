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
                  description: "Where the AES key lies, when the passwords are in the old encrypted format."
                  properties:
                    key:
                      default: AES_SECRET_KEY
                      description: Key in it.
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
                  description: When another server takes over from a primary that is lost.
                  properties:
                    automatic:
                      default: true
                      description: "Whether one does by itself, in mode rpl_sync, once it is proven that nothing acknowledged is lost and the old primary can acknowledge no more."
                      type: boolean
                    patienceSeconds:
                      default: 0
                      description: How long a primary that nobody hears may take to come back.
                      format: int32
                      maximum: 3600
                      minimum: 0
                      type: integer
                    synchronousStandbys:
                      default: 1
                      description: "How many standbys must have a commit before it is acknowledged, in mode rpl_sync; all, if there are fewer."
                      format: int32
                      maximum: 16
                      minimum: 1
                      type: integer
                  type: object
                mode:
                  default: rpl_async
                  description: "rpl_async; or rpl_sync, in which a commit is acknowledged when standbys have it too."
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
                      description: "Name, that of the Unit where there is one."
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
                  description: "Has a server take over at once; counts once, at the epoch that it names. Written by upm promote."
                  properties:
                    acceptDataLoss:
                      default: false
                      description: Whether commits may be lost that were acknowledged and that the server lacks.
                      type: boolean
                    epoch:
                      description: status.epoch at which this is meant; at any other it is nothing.
                      format: int64
                      minimum: 0
                      type: integer
                    to:
                      description: Name of the server that takes over.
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
                      description: "Key, and superuser, that replication is managed with."
                      minLength: 1
                      type: string
                    replication:
                      default: replication
                      description: "Key, and user, that standbys log in with."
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
                      description: "How far a standby may be behind and serve reads. Beyond that the read-only Service leaves it out until it is at most half as far behind, unless it is the last."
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
                  description: Servers that follow the primary.
                  items:
                    properties:
                      host:
                        description: DNS name or address.
                        minLength: 1
                        type: string
                      isolated:
                        default: false
                        description: "Taken out: it receives nothing, is not served to clients, and is never chosen."
                        type: boolean
                      name:
                        description: "Name, that of the Unit where there is one."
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
                        description: "As observed: Primary, Standby or None."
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
