apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: proxysqlsyncs.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: ProxysqlSync
    listKind: ProxysqlSyncList
    plural: proxysqlsyncs
    shortNames:
      - ps
    singular: proxysqlsync
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: READY
          type: boolean
        - jsonPath: .spec.mysqlReplication
          name: DATABASE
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
                  description: "The AES key, if those passwords are encrypted."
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
                mysqlReplication:
                  description: "Name of the MysqlReplication or MysqlGroupReplication to follow, in the same namespace."
                  minLength: 1
                  type: string
                mysqlSecret:
                  description: Another Secret for the password of secret.mysql.
                  properties:
                    aesSecret:
                      description: "The AES key, if the password is encrypted."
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
                    name:
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
                proxysql:
                  description: "The proxies, each with the port of its admin interface."
                  items:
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
                  minItems: 1
                  type: array
                queryRules:
                  description: Query rules that every proxy gets.
                  items:
                    properties:
                      cacheTtl:
                        description: How many milliseconds the result is cached.
                        format: int32
                        type: integer
                      destinationHostgroup:
                        description: The hostgroup that runs the statement.
                        format: int32
                        type: integer
                      errorMsg:
                        description: Refuses the statement with this message.
                        type: string
                      matchDigest:
                        description: A regular expression for the statement without its values.
                        type: string
                      matchPattern:
                        description: A regular expression for the statement's text.
                        type: string
                      replacePattern:
                        description: Replaces what matchPattern has matched.
                        type: string
                      retries:
                        description: How often the statement is repeated if its server fails. Use it only for idempotent statements.
                        format: int32
                        type: integer
                      schemaname:
                        description: Matches only this default schema.
                        type: string
                      timeout:
                        description: The statement's timeout in milliseconds.
                        format: int32
                        type: integer
                      username:
                        description: Matches only this user.
                        type: string
                    type: object
                  maxItems: 1000
                  type: array
                routing:
                  default: {}
                  description: How statements reach MySQL.
                  properties:
                    drainSeconds:
                      default: 5
                      description: How long a switchover waits for running transactions.
                      format: int32
                      maximum: 8
                      minimum: 0
                      type: integer
                    readWriteSplit:
                      default: false
                      description: Whether plain SELECTs outside transactions go to the replicas. They may return stale data.
                      type: boolean
                    readerHostgroup:
                      default: 1
                      description: The hostgroup of the replicas. The primary is in it while no replica can serve.
                      format: int32
                      minimum: 0
                      type: integer
                    tls:
                      default: true
                      description: Whether connections to MySQL use TLS.
                      type: boolean
                    writerHostgroup:
                      default: 0
                      description: The hostgroup of the primary.
                      format: int32
                      minimum: 0
                      type: integer
                  type: object
                rule:
                  default: {}
                  description: Which MySQL users are copied.
                  properties:
                    filter:
                      description: Names of users that are not copied.
                      items:
                        type: string
                      type: array
                    pattern:
                      default: '%'
                      description: "The host of the accounts to copy, exactly as in mysql.user, or .* for all but localhost."
                      minLength: 1
                      type: string
                  type: object
                secret:
                  description: Secret with the passwords.
                  properties:
                    mysql:
                      default: mysql
                      description: Key and user that may read mysql.user.
                      minLength: 1
                      type: string
                    name:
                      description: Name of the Secret.
                      minLength: 1
                      type: string
                    proxysql:
                      default: proxysql
                      description: Key and user for ProxySQL's admin interface.
                      minLength: 1
                      type: string
                  required:
                    - name
                  type: object
              required:
                - mysqlReplication
                - proxysql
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
                        description: "As observed: Proxy or None."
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
