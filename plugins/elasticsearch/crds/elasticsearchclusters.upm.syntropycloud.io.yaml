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
                masterEligible:
                  description: "The master-eligible Units whose Pods are on a node, including those that are being removed."
                  items:
                    type: string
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
                        description: "As observed: Master, MasterEligible, Member or None."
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
