apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: redisreplications.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: RedisReplication
    listKind: RedisReplicationList
    plural: redisreplications
    shortNames:
      - rr
    singular: redisreplication
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: READY
          type: boolean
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
                monitor:
                  description: Runs a Sentinel in each server's Pod. The Sentinels perform failovers; UPM configures them and adopts the source that they promote.
                  properties:
                    downAfterMilliseconds:
                      default: 3000
                      description: Milliseconds without a reply from the source after which a Sentinel considers it down.
                      format: int32
                      maximum: 600000
                      minimum: 500
                      type: integer
                    name:
                      description: Master name that clients ask the Sentinels for.
                      minLength: 1
                      type: string
                    port:
                      default: 26379
                      description: Port of the Sentinels.
                      format: int32
                      maximum: 65535
                      minimum: 1
                      type: integer
                  required:
                    - name
                  type: object
                replica:
                  description: Replicas of the source.
                  items:
                    properties:
                      announceHost:
                        description: Host at which replicas connect to it when it is the source. Defaults to host.
                        type: string
                      announcePort:
                        description: Port at which replicas connect to it when it is the source. Defaults to port.
                        format: int32
                        type: integer
                      announceTlsPort:
                        description: Port of announceHost that leads to its TLS port. Defaults to that.
                        format: int32
                        type: integer
                      host:
                        description: DNS name or address.
                        minLength: 1
                        type: string
                      isolated:
                        default: false
                        description: "Isolates the server: it stays read-only, doesn't replicate, and gets no client traffic."
                        type: boolean
                      lost:
                        default: false
                        description: "Declares the server permanently lost. A failover no longer waits for it, and writes that only it has are lost. Requires isolated."
                        type: boolean
                      name:
                        description: "Name of the server. For a Unit, use the Unit's name."
                        minLength: 1
                        type: string
                      port:
                        description: Port for clients.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      scalingIn:
                        description: Set by UPM when it isolates the server for a scale-in. Reverting the scale-in ends the isolation.
                        type: boolean
                    required:
                      - host
                      - name
                      - port
                    type: object
                  type: array
                secret:
                  description: Secret with the password.
                  properties:
                    name:
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                    redis:
                      default: redis
                      description: "Key in the Secret, and name of the user that manages replication. If a server has no such user, UPM logs in with the password alone."
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
                sentinel:
                  description: "Names of Sentinels that are responsible for failover. UPM configures those that are Units of type redis-sentinel. With any others, it only observes and changes nothing."
                  items:
                    type: string
                  type: array
                service:
                  default: {}
                  description: The read-write and read-only Services.
                  properties:
                    type:
                      default: ClusterIP
                      description: "ClusterIP, NodePort or LoadBalancer."
                      minLength: 1
                      type: string
                  type: object
                source:
                  description: The preferred source.
                  properties:
                    announceHost:
                      description: Host at which replicas connect to it. Defaults to host.
                      type: string
                    announcePort:
                      description: Port at which replicas connect to it. Defaults to port.
                      format: int32
                      type: integer
                    announceTlsPort:
                      description: Port of announceHost that leads to its TLS port. Defaults to that.
                      format: int32
                      type: integer
                    host:
                      description: DNS name or address.
                      minLength: 1
                      type: string
                    name:
                      description: "Name of the server. For a Unit, use the Unit's name."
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
                        description: "As observed: Source, Replica or None."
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
