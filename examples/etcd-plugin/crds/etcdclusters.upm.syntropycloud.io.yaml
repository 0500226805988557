apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdclusters.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: EtcdCluster
    listKind: EtcdClusterList
    plural: etcdclusters
    shortNames:
      - etcd
    singular: etcdcluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: READY
          type: boolean
        - jsonPath: .status.source
          name: LEADER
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
                members:
                  description: Who belongs to the cluster.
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
                serviceType:
                  default: ClusterIP
                  description: Type of the Services.
                  pattern: ^(?:ClusterIP|NodePort|LoadBalancer)$
                  type: string
                yielding:
                  description: Member that another takes the lead from; it is about to go.
                  type: string
              required:
                - members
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
                        description: "As observed: Leader, Follower, Learner or None."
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
