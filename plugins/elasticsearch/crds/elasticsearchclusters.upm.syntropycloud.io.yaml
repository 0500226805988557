apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: elasticsearchclusters.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: ElasticsearchCluster
    listKind: ElasticsearchClusterList
    plural: elasticsearchclusters
    shortNames:
      - esc
    singular: elasticsearchcluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - jsonPath: .status.ready
          name: READY
          type: boolean
        - jsonPath: .spec.joins
          name: JOINS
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
                  description: The name of the recovery from a lost quorum that status proposes. You may set it.
                  type: string
                allowUnavailableShards:
                  default: false
                  description: Lets a rollout restart a node although shards or the quorum become unavailable meanwhile. You may set it.
                  type: boolean
                drain:
                  default: false
                  description: "Moves all shards and votes to the cluster's other UnitSets, so that this one can be deleted. You may set it."
                  type: boolean
                joins:
                  description: "The ElasticsearchCluster whose cluster these nodes join, as ES_CLUSTER names it."
                  pattern: "^(?:[a-z]([-a-z0-9]{0,61}[a-z0-9])?)$"
                  type: string
                leaving:
                  description: The Units that are removed once they have no shard and no vote.
                  items:
                    properties:
                      host:
                        description: The DNS name or address.
                        minLength: 1
                        type: string
                      name:
                        description: "The name of the Unit, and of its node."
                        minLength: 1
                        type: string
                      port:
                        description: The HTTP port.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      zone:
                        description: "The zone of the Pod's node, or none. It is missing while the Pod is not scheduled."
                        pattern: "^(?:[A-Za-z0-9._-]+)$"
                        type: string
                    required:
                      - host
                      - name
                      - port
                    type: object
                  type: array
                members:
                  description: The Units that stay.
                  items:
                    properties:
                      host:
                        description: The DNS name or address.
                        minLength: 1
                        type: string
                      name:
                        description: "The name of the Unit, and of its node."
                        minLength: 1
                        type: string
                      port:
                        description: The HTTP port.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      zone:
                        description: "The zone of the Pod's node, or none. It is missing while the Pod is not scheduled."
                        pattern: "^(?:[A-Za-z0-9._-]+)$"
                        type: string
                    required:
                      - host
                      - name
                      - port
                    type: object
                  minItems: 1
                  type: array
                restarting:
                  description: The Unit that is about to be restarted or removed.
                  type: string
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
                unitSet:
                  description: The name of the UnitSet.
                  pattern: "^(?:[a-z]([-a-z0-9]{0,61}[a-z0-9])?)$"
                  type: string
              required:
                - members
                - unitSet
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
                        description: "As observed: Master, MasterEligible, Member or None."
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
