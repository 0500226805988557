# Generated from io.upm.api.Unit; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: units.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: Unit
    plural: units
    shortNames:
    - un
    singular: unit
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: PHASE
      priority: 0
      type: string
    - jsonPath: .status.processState
      name: PROCESS STATE
      priority: 0
      type: string
    - jsonPath: .status.role
      name: ROLE
      priority: 0
      type: string
    - jsonPath: .status.nodeName
      name: NODE NAME
      priority: 0
      type: string
    - jsonPath: .status.nodeReady
      name: NODE READY
      priority: 0
      type: string
    - jsonPath: .status.hostIP
      name: HOST IP
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    name: v1alpha2
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              checkedUnit:
                description: "Only in the temporary Unit of an upgrade check: the unit whose configuration it renders, without starting an engine."
                properties:
                  cpuMillis:
                    description: "Its CPU limit after the upgrade, in millicores. It is 0 without a limit."
                    type: integer
                  memoryBytes:
                    description: "Its memory limit after the upgrade, in bytes. It is 0 without a limit."
                    type: integer
                  peers:
                    description: All units of its set.
                    items:
                      properties:
                        host:
                          description: Its DNS name.
                          type: string
                        name:
                          description: Name of the Unit.
                          type: string
                        ordinal:
                          description: Its ordinal.
                          type: integer
                      required:
                      - host
                      - name
                      type: object
                    type: array
                  set:
                    description: Name of its UnitSet.
                    type: string
                  unit:
                    description: The unit itself.
                    properties:
                      host:
                        description: Its DNS name.
                        type: string
                      name:
                        description: Name of the Unit.
                        type: string
                      ordinal:
                        description: Its ordinal.
                        type: integer
                    required:
                    - host
                    - name
                    type: object
                  version:
                    description: Engine version that the unit has now.
                    type: string
                required:
                - set
                - unit
                - version
                type: object
              configTemplateName:
                description: "ConfigMap with engine parameters for several units. Each key is a parameter's name, or the engine's type with a YAML map of parameters. It is ignored while it doesn't exist."
                type: string
              configValueName:
                description: "ConfigMap with engine parameters for this unit, in the same format. They override those of configTemplateName."
                type: string
              failedPodRecoveryPolicy:
                description: What happens to a terminated Pod. By default it is replaced after 10 s.
                properties:
                  enabled:
                    default: true
                    description: "If false, a terminated Pod is kept until you delete it, so that you can examine it."
                    type: boolean
                  reconcileThreshold:
                    description: "How long a terminated Pod is kept before it is replaced, in multiples of 10 s. Defaults to 1."
                    minimum: 1.0
                    type: integer
                type: object
              failedTemplate:
                description: Why UPM has rolled this unit back to its previous template. It stays until the UnitSet's spec changes.
                properties:
                  cause:
                    description: Why it failed.
                    type: string
                  dataVersion:
                    description: This Unit's status.dataVersion when it was rolled back.
                    type: string
                  inputs:
                    description: Hash of the template and the parameters that failed.
                    type: string
                  restart:
                    description: "The set's annotation upm.io/restartedAt at that time, which shows whether a retry has failed too."
                    type: string
                  unit:
                    description: The unit whose start failed.
                    type: string
                  version:
                    description: Engine version that failed.
                    type: string
                required:
                - cause
                - inputs
                - unit
                - version
                type: object
              hibernate:
                description: "If true, the engine is shut down and the Pod is deleted. The volumes are kept."
                type: boolean
              maintenance:
                default: false
                description: "If true, UPM doesn't create, change or replace the Pod, and sends it no configuration or plugin. The annotation unit-operator/maintenance: \"true\" does the same, also on a UnitSet."
                type: boolean
              mode:
                description: Replication or cluster mode that the engine is configured for. Defaults to the environment variable ARCH_MODE of its container.
                maxLength: 63
                type: string
              parameters:
                additionalProperties:
                  x-kubernetes-preserve-unknown-fields: true
                description: Engine parameters by name. They override those of configValueName.
                type: object
              podUpdatePolicy:
                default: Automatic
                description: "Automatic: the Pod is replaced when the template changes. OnDelete: it is replaced only when you delete it."
                enum:
                - Automatic
                - OnDelete
                type: string
              restoreFrom:
                description: Backup that is restored to an empty data volume before the engine's first start. A volume that has data is never overwritten.
                properties:
                  action:
                    description: "Restore action, as listed on the engine's reference page. Defaults to the engine's only restore action, or else to restore."
                    maxLength: 63
                    minLength: 1
                    type: string
                  backup:
                    description: "Backup in the same namespace, which provides the location, parameters and Secret. It is read when the action starts."
                    maxLength: 63
                    minLength: 1
                    type: string
                  parameters:
                    description: "Parameters of the action, such as the backup's location. With backup, they extend or override the Backup's parameters. Put secrets in secretRef instead."
                    x-kubernetes-preserve-unknown-fields: true
                  secretRef:
                    description: Secret in the same namespace with the credentials of the object store. Defaults to the Backup's Secret.
                    properties:
                      name:
                        description: Name of the Secret. The action's parameters determine which keys are read.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  snapshot:
                    description: "Backup with the action volume-snapshot, from which the data volume is created. With a backup or a source and the parameter until, it replaces the download if it can."
                    maxLength: 253
                    minLength: 1
                    type: string
                  store:
                    description: "BackupStore in the same namespace, which provides the endpoint and the Secret. Defaults to the Backup's store."
                    maxLength: 253
                    minLength: 1
                    type: string
                type: object
              revisedDefaults:
                description: "The plugin's revised defaults that the UnitSet was created with or has adopted. UPM records their values here, so that no other version of the plugin changes them."
                items:
                  properties:
                    name:
                      description: "Name of the default, as in the annotation upm.io/adopt-defaults."
                      type: string
                    parameters:
                      additionalProperties:
                        type: string
                      description: Its parameters by name.
                      type: object
                  required:
                  - name
                  type: object
                type: array
              sharedConfigName:
                description: "ConfigMap with settings shared by several sets. Its key <type>_ports is a JSON list of {name, containerPort} that overrides the engine's port numbers."
                type: string
              standbyOf:
                description: Copy of the UnitSet's spec.standbyOf. Change it there.
                properties:
                  address:
                    description: "HOST or HOST:PORT of the source's read-write Service. With it, the units stream from the source, and use the bucket only while that fails."
                    maxLength: 260
                    minLength: 1
                    type: string
                  delay:
                    description: "How far the standby stays behind, such as 30m or 1d, and at most 7d. It can't be combined with address."
                    maxLength: 16
                    minLength: 1
                    type: string
                  detach:
                    description: "If true, the standby becomes an independent writable set, which changes nothing for the source. It stays that when the field is removed. False makes it a standby again, and moves its data aside."
                    type: boolean
                  hold:
                    description: "If true, the standby applies no more logs. This overrides delay and until."
                    type: boolean
                  source:
                    description: "Folder of the source's backups: s3://BUCKET/PREFIX/NAMESPACE/NAME. It is accessed with the endpoint and the Secret of spec.backup.store."
                    maxLength: 800
                    minLength: 1
                    type: string
                  until:
                    description: "The standby applies the commits up to this time, and stays there, for example 2027-01-02T15:04:05Z. Once the time is past, it overrides delay."
                    maxLength: 48
                    minLength: 1
                    type: string
                required:
                - source
                type: object
              startup:
                default: true
                description: "Whether the engine runs. If false, the engine is stopped, and the Pod, its agent and its volumes are kept."
                type: boolean
              storagePolicy:
                description: Copy of the UnitSet's spec.storagePolicy. Change it there. It has no effect without a UnitSet.
                properties:
                  allowReplacement:
                    description: "If true, a replicated set with at least three units can get smaller volumes or another storage class. UPM deletes the PVCs of one replica at a time, and re-clones it."
                    type: boolean
                  growUpTo:
                    description: "If set, each volume grows by itself up to this size, such as 500Gi. Its storage class must allow expansion."
                    maxLength: 32
                    minLength: 1
                    type: string
                  minFreePercent:
                    description: A volume grows when less than this percentage of it is free. Defaults to 20.
                    maximum: 75.0
                    minimum: 5.0
                    type: integer
                  stepPercent:
                    description: "By which percentage a volume grows at a time. Defaults to 25, doubled for each expansion in the last 24 hours, up to 200."
                    maximum: 100.0
                    minimum: 10.0
                    type: integer
                type: object
              template:
                description: "Pod template. The annotation kubectl.kubernetes.io/default-container names the engine's container, which defaults to the first one. UPM adds the agent to it."
                properties:
                  metadata:
                    description: Labels and annotations of the Pod.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: Annotations of the Pod.
                        type: object
                      labels:
                        additionalProperties:
                          type: string
                        description: Labels of the Pod.
                        type: object
                    type: object
                  spec:
                    description: "Spec of the Pod, as Kubernetes defines it."
                    properties:
                      activeDeadlineSeconds:
                        type: integer
                        description: "See: kubectl explain pod.spec.activeDeadlineSeconds"
                      affinity:
                        properties:
                          nodeAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    preference:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchExpressions.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchExpressions.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchExpressions.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchExpressions"
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchFields.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchFields.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchFields.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference.matchFields"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.preference"
                                    weight:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution.weight"
                                  type: object
                                type: array
                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution"
                              requiredDuringSchedulingIgnoredDuringExecution:
                                properties:
                                  nodeSelectorTerms:
                                    items:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchExpressions.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchExpressions.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchExpressions.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchExpressions"
                                        matchFields:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchFields.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchFields.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchFields.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.matchFields"
                                      type: object
                                    type: array
                                    description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
                                type: object
                                description: "See: kubectl explain pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution"
                            type: object
                            description: "See: kubectl explain pod.spec.affinity.nodeAffinity"
                          podAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions.key"
                                                  operator:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions.operator"
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions.values"
                                                type: object
                                              type: array
                                              description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions"
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                              description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchLabels"
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector"
                                        matchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.matchLabelKeys"
                                        mismatchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.mismatchLabelKeys"
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions.key"
                                                  operator:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions.operator"
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions.values"
                                                type: object
                                              type: array
                                              description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions"
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                              description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchLabels"
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector"
                                        namespaces:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaces"
                                        topologyKey:
                                          type: string
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.topologyKey"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm"
                                    weight:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution.weight"
                                  type: object
                                type: array
                                description: "See: kubectl explain pod.spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution"
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions"
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchLabels"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector"
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.matchLabelKeys"
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.mismatchLabelKeys"
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions"
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchLabels"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector"
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaces"
                                    topologyKey:
                                      type: string
                                      description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.topologyKey"
                                  type: object
                                type: array
                                description: "See: kubectl explain pod.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution"
                            type: object
                            description: "See: kubectl explain pod.spec.affinity.podAffinity"
                          podAntiAffinity:
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    podAffinityTerm:
                                      properties:
                                        labelSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions.key"
                                                  operator:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions.operator"
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions.values"
                                                type: object
                                              type: array
                                              description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchExpressions"
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                              description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector.matchLabels"
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.labelSelector"
                                        matchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.matchLabelKeys"
                                        mismatchLabelKeys:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.mismatchLabelKeys"
                                        namespaceSelector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions.key"
                                                  operator:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions.operator"
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions.values"
                                                type: object
                                              type: array
                                              description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchExpressions"
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                              description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector.matchLabels"
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaceSelector"
                                        namespaces:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.namespaces"
                                        topologyKey:
                                          type: string
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.topologyKey"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm"
                                    weight:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.weight"
                                  type: object
                                type: array
                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution"
                              requiredDuringSchedulingIgnoredDuringExecution:
                                items:
                                  properties:
                                    labelSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchExpressions"
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector.matchLabels"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.labelSelector"
                                    matchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.matchLabelKeys"
                                    mismatchLabelKeys:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.mismatchLabelKeys"
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions.key"
                                              operator:
                                                type: string
                                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions.operator"
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions.values"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchExpressions"
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                          description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector.matchLabels"
                                      type: object
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector"
                                    namespaces:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.namespaces"
                                    topologyKey:
                                      type: string
                                      description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.topologyKey"
                                  type: object
                                type: array
                                description: "See: kubectl explain pod.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution"
                            type: object
                            description: "See: kubectl explain pod.spec.affinity.podAntiAffinity"
                        type: object
                        description: "See: kubectl explain pod.spec.affinity"
                      automountServiceAccountToken:
                        type: boolean
                        description: "See: kubectl explain pod.spec.automountServiceAccountToken"
                      containers:
                        items:
                          properties:
                            args:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.containers.args"
                            command:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.containers.command"
                            env:
                              items:
                                properties:
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.env.name"
                                  value:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.env.value"
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.configMapKeyRef.key"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.configMapKeyRef.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.configMapKeyRef.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.containers.env.valueFrom.configMapKeyRef"
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.fieldRef.apiVersion"
                                          fieldPath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.fieldRef.fieldPath"
                                        type: object
                                        description: "See: kubectl explain pod.spec.containers.env.valueFrom.fieldRef"
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.fileKeyRef.key"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.fileKeyRef.optional"
                                          path:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.fileKeyRef.path"
                                          volumeName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.fileKeyRef.volumeName"
                                        type: object
                                        description: "See: kubectl explain pod.spec.containers.env.valueFrom.fileKeyRef"
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.resourceFieldRef.containerName"
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            x-kubernetes-int-or-string: true
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.resourceFieldRef.divisor"
                                          resource:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.resourceFieldRef.resource"
                                        type: object
                                        description: "See: kubectl explain pod.spec.containers.env.valueFrom.resourceFieldRef"
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.secretKeyRef.key"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.secretKeyRef.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.containers.env.valueFrom.secretKeyRef.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.containers.env.valueFrom.secretKeyRef"
                                    type: object
                                    description: "See: kubectl explain pod.spec.containers.env.valueFrom"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.env"
                            envFrom:
                              items:
                                properties:
                                  configMapRef:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.containers.envFrom.configMapRef.name"
                                      optional:
                                        type: boolean
                                        description: "See: kubectl explain pod.spec.containers.envFrom.configMapRef.optional"
                                    type: object
                                    description: "See: kubectl explain pod.spec.containers.envFrom.configMapRef"
                                  prefix:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.envFrom.prefix"
                                  secretRef:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.containers.envFrom.secretRef.name"
                                      optional:
                                        type: boolean
                                        description: "See: kubectl explain pod.spec.containers.envFrom.secretRef.optional"
                                    type: object
                                    description: "See: kubectl explain pod.spec.containers.envFrom.secretRef"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.envFrom"
                            image:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.image"
                            imagePullPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.imagePullPolicy"
                            lifecycle:
                              properties:
                                postStart:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.exec.command"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.exec"
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.host"
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.httpHeaders.name"
                                              value:
                                                type: string
                                                description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.httpHeaders.value"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.httpHeaders"
                                        path:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.path"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.port"
                                        protocol:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.protocol"
                                        scheme:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet.scheme"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.httpGet"
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.sleep.seconds"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.sleep"
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.tcpSocket.host"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.tcpSocket.port"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.postStart.tcpSocket"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.lifecycle.postStart"
                                preStop:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.exec.command"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.exec"
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.host"
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.httpHeaders.name"
                                              value:
                                                type: string
                                                description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.httpHeaders.value"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.httpHeaders"
                                        path:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.path"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.port"
                                        protocol:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.protocol"
                                        scheme:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet.scheme"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.httpGet"
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.sleep.seconds"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.sleep"
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.tcpSocket.host"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.tcpSocket.port"
                                      type: object
                                      description: "See: kubectl explain pod.spec.containers.lifecycle.preStop.tcpSocket"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.lifecycle.preStop"
                                stopSignal:
                                  type: string
                                  description: "See: kubectl explain pod.spec.containers.lifecycle.stopSignal"
                              type: object
                              description: "See: kubectl explain pod.spec.containers.lifecycle"
                            livenessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.containers.livenessProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.livenessProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.containers.livenessProbe"
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.name"
                            ports:
                              items:
                                properties:
                                  containerPort:
                                    type: integer
                                    description: "See: kubectl explain pod.spec.containers.ports.containerPort"
                                  hostIP:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.ports.hostIP"
                                  hostPort:
                                    type: integer
                                    description: "See: kubectl explain pod.spec.containers.ports.hostPort"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.ports.name"
                                  protocol:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.ports.protocol"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.ports"
                            readinessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.containers.readinessProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.readinessProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.containers.readinessProbe"
                            resizePolicy:
                              items:
                                properties:
                                  resourceName:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.resizePolicy.resourceName"
                                  restartPolicy:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.resizePolicy.restartPolicy"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.resizePolicy"
                            resources:
                              properties:
                                claims:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.containers.resources.claims.name"
                                      request:
                                        type: string
                                        description: "See: kubectl explain pod.spec.containers.resources.claims.request"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.containers.resources.claims"
                                limits:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.resources.limits"
                                requests:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.resources.requests"
                              type: object
                              description: "See: kubectl explain pod.spec.containers.resources"
                            restartPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.restartPolicy"
                            restartPolicyRules:
                              items:
                                properties:
                                  action:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.restartPolicyRules.action"
                                  exitCodes:
                                    properties:
                                      operator:
                                        type: string
                                        description: "See: kubectl explain pod.spec.containers.restartPolicyRules.exitCodes.operator"
                                      values:
                                        items:
                                          type: integer
                                        type: array
                                        description: "See: kubectl explain pod.spec.containers.restartPolicyRules.exitCodes.values"
                                    type: object
                                    description: "See: kubectl explain pod.spec.containers.restartPolicyRules.exitCodes"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.restartPolicyRules"
                            securityContext:
                              properties:
                                allowPrivilegeEscalation:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.containers.securityContext.allowPrivilegeEscalation"
                                appArmorProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.appArmorProfile.localhostProfile"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.appArmorProfile.type"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.securityContext.appArmorProfile"
                                capabilities:
                                  properties:
                                    add:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.securityContext.capabilities.add"
                                    drop:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.securityContext.capabilities.drop"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.securityContext.capabilities"
                                privileged:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.containers.securityContext.privileged"
                                procMount:
                                  type: string
                                  description: "See: kubectl explain pod.spec.containers.securityContext.procMount"
                                readOnlyRootFilesystem:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.containers.securityContext.readOnlyRootFilesystem"
                                runAsGroup:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.securityContext.runAsGroup"
                                runAsNonRoot:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.containers.securityContext.runAsNonRoot"
                                runAsUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.securityContext.runAsUser"
                                seLinuxOptions:
                                  properties:
                                    level:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.seLinuxOptions.level"
                                    role:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.seLinuxOptions.role"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.seLinuxOptions.type"
                                    user:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.seLinuxOptions.user"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.securityContext.seLinuxOptions"
                                seccompProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.seccompProfile.localhostProfile"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.seccompProfile.type"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.securityContext.seccompProfile"
                                windowsOptions:
                                  properties:
                                    gmsaCredentialSpec:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.windowsOptions.gmsaCredentialSpec"
                                    gmsaCredentialSpecName:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.windowsOptions.gmsaCredentialSpecName"
                                    hostProcess:
                                      type: boolean
                                      description: "See: kubectl explain pod.spec.containers.securityContext.windowsOptions.hostProcess"
                                    runAsUserName:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.securityContext.windowsOptions.runAsUserName"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.securityContext.windowsOptions"
                              type: object
                              description: "See: kubectl explain pod.spec.containers.securityContext"
                            startupProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.containers.startupProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.containers.startupProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.containers.startupProbe"
                            stdin:
                              type: boolean
                              description: "See: kubectl explain pod.spec.containers.stdin"
                            stdinOnce:
                              type: boolean
                              description: "See: kubectl explain pod.spec.containers.stdinOnce"
                            terminationMessagePath:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.terminationMessagePath"
                            terminationMessagePolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.terminationMessagePolicy"
                            tty:
                              type: boolean
                              description: "See: kubectl explain pod.spec.containers.tty"
                            volumeDevices:
                              items:
                                properties:
                                  devicePath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeDevices.devicePath"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeDevices.name"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.volumeDevices"
                            volumeMounts:
                              items:
                                properties:
                                  bindMountOptions:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.bindMountOptions"
                                  mountPath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.mountPath"
                                  mountPropagation:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.mountPropagation"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.name"
                                  readOnly:
                                    type: boolean
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.readOnly"
                                  recursiveReadOnly:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.recursiveReadOnly"
                                  subPath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.subPath"
                                  subPathExpr:
                                    type: string
                                    description: "See: kubectl explain pod.spec.containers.volumeMounts.subPathExpr"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.containers.volumeMounts"
                            workingDir:
                              type: string
                              description: "See: kubectl explain pod.spec.containers.workingDir"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.containers"
                      dnsConfig:
                        properties:
                          nameservers:
                            items:
                              type: string
                            type: array
                            description: "See: kubectl explain pod.spec.dnsConfig.nameservers"
                          options:
                            items:
                              properties:
                                name:
                                  type: string
                                  description: "See: kubectl explain pod.spec.dnsConfig.options.name"
                                value:
                                  type: string
                                  description: "See: kubectl explain pod.spec.dnsConfig.options.value"
                              type: object
                            type: array
                            description: "See: kubectl explain pod.spec.dnsConfig.options"
                          searches:
                            items:
                              type: string
                            type: array
                            description: "See: kubectl explain pod.spec.dnsConfig.searches"
                        type: object
                        description: "See: kubectl explain pod.spec.dnsConfig"
                      dnsPolicy:
                        type: string
                        description: "See: kubectl explain pod.spec.dnsPolicy"
                      enableServiceLinks:
                        type: boolean
                        description: "See: kubectl explain pod.spec.enableServiceLinks"
                      ephemeralContainers:
                        items:
                          properties:
                            args:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.args"
                            command:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.command"
                            env:
                              items:
                                properties:
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.env.name"
                                  value:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.env.value"
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.configMapKeyRef.key"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.configMapKeyRef.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.configMapKeyRef.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.configMapKeyRef"
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fieldRef.apiVersion"
                                          fieldPath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fieldRef.fieldPath"
                                        type: object
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fieldRef"
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fileKeyRef.key"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fileKeyRef.optional"
                                          path:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fileKeyRef.path"
                                          volumeName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fileKeyRef.volumeName"
                                        type: object
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.fileKeyRef"
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.resourceFieldRef.containerName"
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            x-kubernetes-int-or-string: true
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.resourceFieldRef.divisor"
                                          resource:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.resourceFieldRef.resource"
                                        type: object
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.resourceFieldRef"
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.secretKeyRef.key"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.secretKeyRef.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.secretKeyRef.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom.secretKeyRef"
                                    type: object
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.env.valueFrom"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.env"
                            envFrom:
                              items:
                                properties:
                                  configMapRef:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.configMapRef.name"
                                      optional:
                                        type: boolean
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.configMapRef.optional"
                                    type: object
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.configMapRef"
                                  prefix:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.prefix"
                                  secretRef:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.secretRef.name"
                                      optional:
                                        type: boolean
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.secretRef.optional"
                                    type: object
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom.secretRef"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.envFrom"
                            image:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.image"
                            imagePullPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.imagePullPolicy"
                            lifecycle:
                              properties:
                                postStart:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.exec.command"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.exec"
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.host"
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.httpHeaders.name"
                                              value:
                                                type: string
                                                description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.httpHeaders.value"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.httpHeaders"
                                        path:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.path"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.port"
                                        protocol:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.protocol"
                                        scheme:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet.scheme"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.httpGet"
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.sleep.seconds"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.sleep"
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.tcpSocket.host"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.tcpSocket.port"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart.tcpSocket"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.postStart"
                                preStop:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.exec.command"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.exec"
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.host"
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.httpHeaders.name"
                                              value:
                                                type: string
                                                description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.httpHeaders.value"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.httpHeaders"
                                        path:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.path"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.port"
                                        protocol:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.protocol"
                                        scheme:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet.scheme"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.httpGet"
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.sleep.seconds"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.sleep"
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.tcpSocket.host"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.tcpSocket.port"
                                      type: object
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop.tcpSocket"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.preStop"
                                stopSignal:
                                  type: string
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle.stopSignal"
                              type: object
                              description: "See: kubectl explain pod.spec.ephemeralContainers.lifecycle"
                            livenessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.ephemeralContainers.livenessProbe"
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.name"
                            ports:
                              items:
                                properties:
                                  containerPort:
                                    type: integer
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.ports.containerPort"
                                  hostIP:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.ports.hostIP"
                                  hostPort:
                                    type: integer
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.ports.hostPort"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.ports.name"
                                  protocol:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.ports.protocol"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.ports"
                            readinessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.ephemeralContainers.readinessProbe"
                            resizePolicy:
                              items:
                                properties:
                                  resourceName:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.resizePolicy.resourceName"
                                  restartPolicy:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.resizePolicy.restartPolicy"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.resizePolicy"
                            resources:
                              properties:
                                claims:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.resources.claims.name"
                                      request:
                                        type: string
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.resources.claims.request"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.resources.claims"
                                limits:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.resources.limits"
                                requests:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.resources.requests"
                              type: object
                              description: "See: kubectl explain pod.spec.ephemeralContainers.resources"
                            restartPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.restartPolicy"
                            restartPolicyRules:
                              items:
                                properties:
                                  action:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.restartPolicyRules.action"
                                  exitCodes:
                                    properties:
                                      operator:
                                        type: string
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.restartPolicyRules.exitCodes.operator"
                                      values:
                                        items:
                                          type: integer
                                        type: array
                                        description: "See: kubectl explain pod.spec.ephemeralContainers.restartPolicyRules.exitCodes.values"
                                    type: object
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.restartPolicyRules.exitCodes"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.restartPolicyRules"
                            securityContext:
                              properties:
                                allowPrivilegeEscalation:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.allowPrivilegeEscalation"
                                appArmorProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.appArmorProfile.localhostProfile"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.appArmorProfile.type"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.appArmorProfile"
                                capabilities:
                                  properties:
                                    add:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.capabilities.add"
                                    drop:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.capabilities.drop"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.capabilities"
                                privileged:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.privileged"
                                procMount:
                                  type: string
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.procMount"
                                readOnlyRootFilesystem:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.readOnlyRootFilesystem"
                                runAsGroup:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.runAsGroup"
                                runAsNonRoot:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.runAsNonRoot"
                                runAsUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.runAsUser"
                                seLinuxOptions:
                                  properties:
                                    level:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seLinuxOptions.level"
                                    role:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seLinuxOptions.role"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seLinuxOptions.type"
                                    user:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seLinuxOptions.user"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seLinuxOptions"
                                seccompProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seccompProfile.localhostProfile"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seccompProfile.type"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.seccompProfile"
                                windowsOptions:
                                  properties:
                                    gmsaCredentialSpec:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.windowsOptions.gmsaCredentialSpec"
                                    gmsaCredentialSpecName:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.windowsOptions.gmsaCredentialSpecName"
                                    hostProcess:
                                      type: boolean
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.windowsOptions.hostProcess"
                                    runAsUserName:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.windowsOptions.runAsUserName"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext.windowsOptions"
                              type: object
                              description: "See: kubectl explain pod.spec.ephemeralContainers.securityContext"
                            startupProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.ephemeralContainers.startupProbe"
                            stdin:
                              type: boolean
                              description: "See: kubectl explain pod.spec.ephemeralContainers.stdin"
                            stdinOnce:
                              type: boolean
                              description: "See: kubectl explain pod.spec.ephemeralContainers.stdinOnce"
                            targetContainerName:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.targetContainerName"
                            terminationMessagePath:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.terminationMessagePath"
                            terminationMessagePolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.terminationMessagePolicy"
                            tty:
                              type: boolean
                              description: "See: kubectl explain pod.spec.ephemeralContainers.tty"
                            volumeDevices:
                              items:
                                properties:
                                  devicePath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeDevices.devicePath"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeDevices.name"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.volumeDevices"
                            volumeMounts:
                              items:
                                properties:
                                  bindMountOptions:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.bindMountOptions"
                                  mountPath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.mountPath"
                                  mountPropagation:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.mountPropagation"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.name"
                                  readOnly:
                                    type: boolean
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.readOnly"
                                  recursiveReadOnly:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.recursiveReadOnly"
                                  subPath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.subPath"
                                  subPathExpr:
                                    type: string
                                    description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts.subPathExpr"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.ephemeralContainers.volumeMounts"
                            workingDir:
                              type: string
                              description: "See: kubectl explain pod.spec.ephemeralContainers.workingDir"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.ephemeralContainers"
                      evictionResponders:
                        items:
                          properties:
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.evictionResponders.name"
                            priority:
                              type: integer
                              description: "See: kubectl explain pod.spec.evictionResponders.priority"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.evictionResponders"
                      hostAliases:
                        items:
                          properties:
                            hostnames:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.hostAliases.hostnames"
                            ip:
                              type: string
                              description: "See: kubectl explain pod.spec.hostAliases.ip"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.hostAliases"
                      hostIPC:
                        type: boolean
                        description: "See: kubectl explain pod.spec.hostIPC"
                      hostNetwork:
                        type: boolean
                        description: "See: kubectl explain pod.spec.hostNetwork"
                      hostPID:
                        type: boolean
                        description: "See: kubectl explain pod.spec.hostPID"
                      hostUsers:
                        type: boolean
                        description: "See: kubectl explain pod.spec.hostUsers"
                      hostname:
                        type: string
                        description: "See: kubectl explain pod.spec.hostname"
                      hostnameOverride:
                        type: string
                        description: "See: kubectl explain pod.spec.hostnameOverride"
                      imagePullSecrets:
                        items:
                          properties:
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.imagePullSecrets.name"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.imagePullSecrets"
                      initContainers:
                        items:
                          properties:
                            args:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.args"
                            command:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.command"
                            env:
                              items:
                                properties:
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.env.name"
                                  value:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.env.value"
                                  valueFrom:
                                    properties:
                                      configMapKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.configMapKeyRef.key"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.configMapKeyRef.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.configMapKeyRef.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.configMapKeyRef"
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fieldRef.apiVersion"
                                          fieldPath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fieldRef.fieldPath"
                                        type: object
                                        description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fieldRef"
                                      fileKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fileKeyRef.key"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fileKeyRef.optional"
                                          path:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fileKeyRef.path"
                                          volumeName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fileKeyRef.volumeName"
                                        type: object
                                        description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.fileKeyRef"
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.resourceFieldRef.containerName"
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            x-kubernetes-int-or-string: true
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.resourceFieldRef.divisor"
                                          resource:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.resourceFieldRef.resource"
                                        type: object
                                        description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.resourceFieldRef"
                                      secretKeyRef:
                                        properties:
                                          key:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.secretKeyRef.key"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.secretKeyRef.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.secretKeyRef.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.initContainers.env.valueFrom.secretKeyRef"
                                    type: object
                                    description: "See: kubectl explain pod.spec.initContainers.env.valueFrom"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.env"
                            envFrom:
                              items:
                                properties:
                                  configMapRef:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.initContainers.envFrom.configMapRef.name"
                                      optional:
                                        type: boolean
                                        description: "See: kubectl explain pod.spec.initContainers.envFrom.configMapRef.optional"
                                    type: object
                                    description: "See: kubectl explain pod.spec.initContainers.envFrom.configMapRef"
                                  prefix:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.envFrom.prefix"
                                  secretRef:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.initContainers.envFrom.secretRef.name"
                                      optional:
                                        type: boolean
                                        description: "See: kubectl explain pod.spec.initContainers.envFrom.secretRef.optional"
                                    type: object
                                    description: "See: kubectl explain pod.spec.initContainers.envFrom.secretRef"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.envFrom"
                            image:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.image"
                            imagePullPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.imagePullPolicy"
                            lifecycle:
                              properties:
                                postStart:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.exec.command"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.exec"
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.host"
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.httpHeaders.name"
                                              value:
                                                type: string
                                                description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.httpHeaders.value"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.httpHeaders"
                                        path:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.path"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.port"
                                        protocol:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.protocol"
                                        scheme:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet.scheme"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.httpGet"
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.sleep.seconds"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.sleep"
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.tcpSocket.host"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.tcpSocket.port"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart.tcpSocket"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.lifecycle.postStart"
                                preStop:
                                  properties:
                                    exec:
                                      properties:
                                        command:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.exec.command"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.exec"
                                    httpGet:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.host"
                                        httpHeaders:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.httpHeaders.name"
                                              value:
                                                type: string
                                                description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.httpHeaders.value"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.httpHeaders"
                                        path:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.path"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.port"
                                        protocol:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.protocol"
                                        scheme:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet.scheme"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.httpGet"
                                    sleep:
                                      properties:
                                        seconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.sleep.seconds"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.sleep"
                                    tcpSocket:
                                      properties:
                                        host:
                                          type: string
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.tcpSocket.host"
                                        port:
                                          anyOf:
                                          - type: integer
                                          - type: string
                                          x-kubernetes-int-or-string: true
                                          description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.tcpSocket.port"
                                      type: object
                                      description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop.tcpSocket"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.lifecycle.preStop"
                                stopSignal:
                                  type: string
                                  description: "See: kubectl explain pod.spec.initContainers.lifecycle.stopSignal"
                              type: object
                              description: "See: kubectl explain pod.spec.initContainers.lifecycle"
                            livenessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.initContainers.livenessProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.livenessProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.initContainers.livenessProbe"
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.name"
                            ports:
                              items:
                                properties:
                                  containerPort:
                                    type: integer
                                    description: "See: kubectl explain pod.spec.initContainers.ports.containerPort"
                                  hostIP:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.ports.hostIP"
                                  hostPort:
                                    type: integer
                                    description: "See: kubectl explain pod.spec.initContainers.ports.hostPort"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.ports.name"
                                  protocol:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.ports.protocol"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.ports"
                            readinessProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.initContainers.readinessProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.readinessProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.initContainers.readinessProbe"
                            resizePolicy:
                              items:
                                properties:
                                  resourceName:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.resizePolicy.resourceName"
                                  restartPolicy:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.resizePolicy.restartPolicy"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.resizePolicy"
                            resources:
                              properties:
                                claims:
                                  items:
                                    properties:
                                      name:
                                        type: string
                                        description: "See: kubectl explain pod.spec.initContainers.resources.claims.name"
                                      request:
                                        type: string
                                        description: "See: kubectl explain pod.spec.initContainers.resources.claims.request"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.initContainers.resources.claims"
                                limits:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.resources.limits"
                                requests:
                                  additionalProperties:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    x-kubernetes-int-or-string: true
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.resources.requests"
                              type: object
                              description: "See: kubectl explain pod.spec.initContainers.resources"
                            restartPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.restartPolicy"
                            restartPolicyRules:
                              items:
                                properties:
                                  action:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.restartPolicyRules.action"
                                  exitCodes:
                                    properties:
                                      operator:
                                        type: string
                                        description: "See: kubectl explain pod.spec.initContainers.restartPolicyRules.exitCodes.operator"
                                      values:
                                        items:
                                          type: integer
                                        type: array
                                        description: "See: kubectl explain pod.spec.initContainers.restartPolicyRules.exitCodes.values"
                                    type: object
                                    description: "See: kubectl explain pod.spec.initContainers.restartPolicyRules.exitCodes"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.restartPolicyRules"
                            securityContext:
                              properties:
                                allowPrivilegeEscalation:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.allowPrivilegeEscalation"
                                appArmorProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.appArmorProfile.localhostProfile"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.appArmorProfile.type"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.appArmorProfile"
                                capabilities:
                                  properties:
                                    add:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.capabilities.add"
                                    drop:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.capabilities.drop"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.capabilities"
                                privileged:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.privileged"
                                procMount:
                                  type: string
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.procMount"
                                readOnlyRootFilesystem:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.readOnlyRootFilesystem"
                                runAsGroup:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.runAsGroup"
                                runAsNonRoot:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.runAsNonRoot"
                                runAsUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.runAsUser"
                                seLinuxOptions:
                                  properties:
                                    level:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.seLinuxOptions.level"
                                    role:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.seLinuxOptions.role"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.seLinuxOptions.type"
                                    user:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.seLinuxOptions.user"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.seLinuxOptions"
                                seccompProfile:
                                  properties:
                                    localhostProfile:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.seccompProfile.localhostProfile"
                                    type:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.seccompProfile.type"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.seccompProfile"
                                windowsOptions:
                                  properties:
                                    gmsaCredentialSpec:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.windowsOptions.gmsaCredentialSpec"
                                    gmsaCredentialSpecName:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.windowsOptions.gmsaCredentialSpecName"
                                    hostProcess:
                                      type: boolean
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.windowsOptions.hostProcess"
                                    runAsUserName:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.securityContext.windowsOptions.runAsUserName"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.securityContext.windowsOptions"
                              type: object
                              description: "See: kubectl explain pod.spec.initContainers.securityContext"
                            startupProbe:
                              properties:
                                exec:
                                  properties:
                                    command:
                                      items:
                                        type: string
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.exec.command"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.exec"
                                failureThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.failureThreshold"
                                grpc:
                                  properties:
                                    mode:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.grpc.mode"
                                    port:
                                      type: integer
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.grpc.port"
                                    service:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.grpc.service"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.grpc"
                                httpGet:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.host"
                                    httpHeaders:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.httpHeaders.name"
                                          value:
                                            type: string
                                            description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.httpHeaders.value"
                                        type: object
                                      type: array
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.httpHeaders"
                                    path:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.path"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.port"
                                    protocol:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.protocol"
                                    scheme:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet.scheme"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.httpGet"
                                initialDelaySeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.initialDelaySeconds"
                                periodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.periodSeconds"
                                successThreshold:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.successThreshold"
                                tcpSocket:
                                  properties:
                                    host:
                                      type: string
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.tcpSocket.host"
                                    port:
                                      anyOf:
                                      - type: integer
                                      - type: string
                                      x-kubernetes-int-or-string: true
                                      description: "See: kubectl explain pod.spec.initContainers.startupProbe.tcpSocket.port"
                                  type: object
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.tcpSocket"
                                terminationGracePeriodSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.terminationGracePeriodSeconds"
                                timeoutSeconds:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.initContainers.startupProbe.timeoutSeconds"
                              type: object
                              description: "See: kubectl explain pod.spec.initContainers.startupProbe"
                            stdin:
                              type: boolean
                              description: "See: kubectl explain pod.spec.initContainers.stdin"
                            stdinOnce:
                              type: boolean
                              description: "See: kubectl explain pod.spec.initContainers.stdinOnce"
                            terminationMessagePath:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.terminationMessagePath"
                            terminationMessagePolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.terminationMessagePolicy"
                            tty:
                              type: boolean
                              description: "See: kubectl explain pod.spec.initContainers.tty"
                            volumeDevices:
                              items:
                                properties:
                                  devicePath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeDevices.devicePath"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeDevices.name"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.volumeDevices"
                            volumeMounts:
                              items:
                                properties:
                                  bindMountOptions:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.bindMountOptions"
                                  mountPath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.mountPath"
                                  mountPropagation:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.mountPropagation"
                                  name:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.name"
                                  readOnly:
                                    type: boolean
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.readOnly"
                                  recursiveReadOnly:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.recursiveReadOnly"
                                  subPath:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.subPath"
                                  subPathExpr:
                                    type: string
                                    description: "See: kubectl explain pod.spec.initContainers.volumeMounts.subPathExpr"
                                type: object
                              type: array
                              description: "See: kubectl explain pod.spec.initContainers.volumeMounts"
                            workingDir:
                              type: string
                              description: "See: kubectl explain pod.spec.initContainers.workingDir"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.initContainers"
                      nodeName:
                        type: string
                        description: "See: kubectl explain pod.spec.nodeName"
                      nodeSelector:
                        additionalProperties:
                          type: string
                        type: object
                        description: "See: kubectl explain pod.spec.nodeSelector"
                      os:
                        properties:
                          name:
                            type: string
                            description: "See: kubectl explain pod.spec.os.name"
                        type: object
                        description: "See: kubectl explain pod.spec.os"
                      overhead:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        type: object
                        description: "See: kubectl explain pod.spec.overhead"
                      preemptionPolicy:
                        type: string
                        description: "See: kubectl explain pod.spec.preemptionPolicy"
                      priority:
                        type: integer
                        description: "See: kubectl explain pod.spec.priority"
                      priorityClassName:
                        type: string
                        description: "See: kubectl explain pod.spec.priorityClassName"
                      readinessGates:
                        items:
                          properties:
                            conditionType:
                              type: string
                              description: "See: kubectl explain pod.spec.readinessGates.conditionType"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.readinessGates"
                      resourceClaims:
                        items:
                          properties:
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.resourceClaims.name"
                            resourceClaimName:
                              type: string
                              description: "See: kubectl explain pod.spec.resourceClaims.resourceClaimName"
                            resourceClaimTemplateName:
                              type: string
                              description: "See: kubectl explain pod.spec.resourceClaims.resourceClaimTemplateName"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.resourceClaims"
                      resources:
                        properties:
                          claims:
                            items:
                              properties:
                                name:
                                  type: string
                                  description: "See: kubectl explain pod.spec.resources.claims.name"
                                request:
                                  type: string
                                  description: "See: kubectl explain pod.spec.resources.claims.request"
                              type: object
                            type: array
                            description: "See: kubectl explain pod.spec.resources.claims"
                          limits:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            type: object
                            description: "See: kubectl explain pod.spec.resources.limits"
                          requests:
                            additionalProperties:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            type: object
                            description: "See: kubectl explain pod.spec.resources.requests"
                        type: object
                        description: "See: kubectl explain pod.spec.resources"
                      restartPolicy:
                        type: string
                        description: "See: kubectl explain pod.spec.restartPolicy"
                      runtimeClassName:
                        type: string
                        description: "See: kubectl explain pod.spec.runtimeClassName"
                      schedulerName:
                        type: string
                        description: "See: kubectl explain pod.spec.schedulerName"
                      schedulingGates:
                        items:
                          properties:
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.schedulingGates.name"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.schedulingGates"
                      schedulingGroup:
                        properties:
                          podGroupName:
                            type: string
                            description: "See: kubectl explain pod.spec.schedulingGroup.podGroupName"
                        type: object
                        description: "See: kubectl explain pod.spec.schedulingGroup"
                      securityContext:
                        properties:
                          appArmorProfile:
                            properties:
                              localhostProfile:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.appArmorProfile.localhostProfile"
                              type:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.appArmorProfile.type"
                            type: object
                            description: "See: kubectl explain pod.spec.securityContext.appArmorProfile"
                          fsGroup:
                            type: integer
                            description: "See: kubectl explain pod.spec.securityContext.fsGroup"
                          fsGroupChangePolicy:
                            type: string
                            description: "See: kubectl explain pod.spec.securityContext.fsGroupChangePolicy"
                          runAsGroup:
                            type: integer
                            description: "See: kubectl explain pod.spec.securityContext.runAsGroup"
                          runAsNonRoot:
                            type: boolean
                            description: "See: kubectl explain pod.spec.securityContext.runAsNonRoot"
                          runAsUser:
                            type: integer
                            description: "See: kubectl explain pod.spec.securityContext.runAsUser"
                          seLinuxChangePolicy:
                            type: string
                            description: "See: kubectl explain pod.spec.securityContext.seLinuxChangePolicy"
                          seLinuxOptions:
                            properties:
                              level:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.seLinuxOptions.level"
                              role:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.seLinuxOptions.role"
                              type:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.seLinuxOptions.type"
                              user:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.seLinuxOptions.user"
                            type: object
                            description: "See: kubectl explain pod.spec.securityContext.seLinuxOptions"
                          seccompProfile:
                            properties:
                              localhostProfile:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.seccompProfile.localhostProfile"
                              type:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.seccompProfile.type"
                            type: object
                            description: "See: kubectl explain pod.spec.securityContext.seccompProfile"
                          supplementalGroups:
                            items:
                              type: integer
                            type: array
                            description: "See: kubectl explain pod.spec.securityContext.supplementalGroups"
                          supplementalGroupsPolicy:
                            type: string
                            description: "See: kubectl explain pod.spec.securityContext.supplementalGroupsPolicy"
                          sysctls:
                            items:
                              properties:
                                name:
                                  type: string
                                  description: "See: kubectl explain pod.spec.securityContext.sysctls.name"
                                value:
                                  type: string
                                  description: "See: kubectl explain pod.spec.securityContext.sysctls.value"
                              type: object
                            type: array
                            description: "See: kubectl explain pod.spec.securityContext.sysctls"
                          windowsOptions:
                            properties:
                              gmsaCredentialSpec:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.windowsOptions.gmsaCredentialSpec"
                              gmsaCredentialSpecName:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.windowsOptions.gmsaCredentialSpecName"
                              hostProcess:
                                type: boolean
                                description: "See: kubectl explain pod.spec.securityContext.windowsOptions.hostProcess"
                              runAsUserName:
                                type: string
                                description: "See: kubectl explain pod.spec.securityContext.windowsOptions.runAsUserName"
                            type: object
                            description: "See: kubectl explain pod.spec.securityContext.windowsOptions"
                        type: object
                        description: "See: kubectl explain pod.spec.securityContext"
                      serviceAccount:
                        type: string
                        description: "See: kubectl explain pod.spec.serviceAccount"
                      serviceAccountName:
                        type: string
                        description: "See: kubectl explain pod.spec.serviceAccountName"
                      setHostnameAsFQDN:
                        type: boolean
                        description: "See: kubectl explain pod.spec.setHostnameAsFQDN"
                      shareProcessNamespace:
                        type: boolean
                        description: "See: kubectl explain pod.spec.shareProcessNamespace"
                      subdomain:
                        type: string
                        description: "See: kubectl explain pod.spec.subdomain"
                      terminationGracePeriodSeconds:
                        type: integer
                        description: "See: kubectl explain pod.spec.terminationGracePeriodSeconds"
                      tolerations:
                        items:
                          properties:
                            effect:
                              type: string
                              description: "See: kubectl explain pod.spec.tolerations.effect"
                            key:
                              type: string
                              description: "See: kubectl explain pod.spec.tolerations.key"
                            operator:
                              type: string
                              description: "See: kubectl explain pod.spec.tolerations.operator"
                            tolerationSeconds:
                              type: integer
                              description: "See: kubectl explain pod.spec.tolerations.tolerationSeconds"
                            value:
                              type: string
                              description: "See: kubectl explain pod.spec.tolerations.value"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.tolerations"
                      topologySpreadConstraints:
                        items:
                          properties:
                            labelSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain pod.spec.topologySpreadConstraints.labelSelector.matchExpressions.key"
                                      operator:
                                        type: string
                                        description: "See: kubectl explain pod.spec.topologySpreadConstraints.labelSelector.matchExpressions.operator"
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        description: "See: kubectl explain pod.spec.topologySpreadConstraints.labelSelector.matchExpressions.values"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.topologySpreadConstraints.labelSelector.matchExpressions"
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain pod.spec.topologySpreadConstraints.labelSelector.matchLabels"
                              type: object
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.labelSelector"
                            matchLabelKeys:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.matchLabelKeys"
                            maxSkew:
                              type: integer
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.maxSkew"
                            minDomains:
                              type: integer
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.minDomains"
                            nodeAffinityPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.nodeAffinityPolicy"
                            nodeTaintsPolicy:
                              type: string
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.nodeTaintsPolicy"
                            topologyKey:
                              type: string
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.topologyKey"
                            whenUnsatisfiable:
                              type: string
                              description: "See: kubectl explain pod.spec.topologySpreadConstraints.whenUnsatisfiable"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.topologySpreadConstraints"
                      volumes:
                        items:
                          properties:
                            awsElasticBlockStore:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.awsElasticBlockStore.fsType"
                                partition:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.awsElasticBlockStore.partition"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.awsElasticBlockStore.readOnly"
                                volumeID:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.awsElasticBlockStore.volumeID"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.awsElasticBlockStore"
                            azureDisk:
                              properties:
                                cachingMode:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureDisk.cachingMode"
                                diskName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureDisk.diskName"
                                diskURI:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureDisk.diskURI"
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureDisk.fsType"
                                kind:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureDisk.kind"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.azureDisk.readOnly"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.azureDisk"
                            azureFile:
                              properties:
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.azureFile.readOnly"
                                secretName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureFile.secretName"
                                shareName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.azureFile.shareName"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.azureFile"
                            cephfs:
                              properties:
                                monitors:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.cephfs.monitors"
                                path:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.cephfs.path"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.cephfs.readOnly"
                                secretFile:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.cephfs.secretFile"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.cephfs.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.cephfs.secretRef"
                                user:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.cephfs.user"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.cephfs"
                            cinder:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.cinder.fsType"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.cinder.readOnly"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.cinder.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.cinder.secretRef"
                                volumeID:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.cinder.volumeID"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.cinder"
                            configMap:
                              properties:
                                defaultMode:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.configMap.defaultMode"
                                defaultUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.configMap.defaultUser"
                                items:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain pod.spec.volumes.configMap.items.key"
                                      mode:
                                        type: integer
                                        description: "See: kubectl explain pod.spec.volumes.configMap.items.mode"
                                      path:
                                        type: string
                                        description: "See: kubectl explain pod.spec.volumes.configMap.items.path"
                                      user:
                                        type: integer
                                        description: "See: kubectl explain pod.spec.volumes.configMap.items.user"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.configMap.items"
                                name:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.configMap.name"
                                optional:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.configMap.optional"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.configMap"
                            csi:
                              properties:
                                driver:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.csi.driver"
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.csi.fsType"
                                nodePublishSecretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.csi.nodePublishSecretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.csi.nodePublishSecretRef"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.csi.readOnly"
                                volumeAttributes:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.csi.volumeAttributes"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.csi"
                            downwardAPI:
                              properties:
                                defaultMode:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.downwardAPI.defaultMode"
                                defaultUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.downwardAPI.defaultUser"
                                items:
                                  items:
                                    properties:
                                      fieldRef:
                                        properties:
                                          apiVersion:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.fieldRef.apiVersion"
                                          fieldPath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.fieldRef.fieldPath"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.fieldRef"
                                      mode:
                                        type: integer
                                        description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.mode"
                                      path:
                                        type: string
                                        description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.path"
                                      resourceFieldRef:
                                        properties:
                                          containerName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.resourceFieldRef.containerName"
                                          divisor:
                                            anyOf:
                                            - type: integer
                                            - type: string
                                            x-kubernetes-int-or-string: true
                                            description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.resourceFieldRef.divisor"
                                          resource:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.resourceFieldRef.resource"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.resourceFieldRef"
                                      user:
                                        type: integer
                                        description: "See: kubectl explain pod.spec.volumes.downwardAPI.items.user"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.downwardAPI.items"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.downwardAPI"
                            emptyDir:
                              properties:
                                medium:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.emptyDir.medium"
                                mode:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.emptyDir.mode"
                                sizeLimit:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  x-kubernetes-int-or-string: true
                                  description: "See: kubectl explain pod.spec.volumes.emptyDir.sizeLimit"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.emptyDir"
                            ephemeral:
                              properties:
                                volumeClaimTemplate:
                                  properties:
                                    metadata:
                                      properties:
                                        annotations:
                                          additionalProperties:
                                            type: string
                                          type: object
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.annotations"
                                        creationTimestamp:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.creationTimestamp"
                                        deletionGracePeriodSeconds:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.deletionGracePeriodSeconds"
                                        deletionTimestamp:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.deletionTimestamp"
                                        finalizers:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.finalizers"
                                        generateName:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.generateName"
                                        generation:
                                          type: integer
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.generation"
                                        labels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.labels"
                                        managedFields:
                                          items:
                                            properties:
                                              apiVersion:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.apiVersion"
                                              fieldsType:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.fieldsType"
                                              fieldsV1:
                                                type: object
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.fieldsV1"
                                              manager:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.manager"
                                              operation:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.operation"
                                              subresource:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.subresource"
                                              time:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields.time"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.managedFields"
                                        name:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.name"
                                        namespace:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.namespace"
                                        ownerReferences:
                                          items:
                                            properties:
                                              apiVersion:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences.apiVersion"
                                              blockOwnerDeletion:
                                                type: boolean
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences.blockOwnerDeletion"
                                              controller:
                                                type: boolean
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences.controller"
                                              kind:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences.kind"
                                              name:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences.name"
                                              uid:
                                                type: string
                                                description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences.uid"
                                            type: object
                                          type: array
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.ownerReferences"
                                        resourceVersion:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.resourceVersion"
                                        selfLink:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.selfLink"
                                        uid:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata.uid"
                                      type: object
                                      description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.metadata"
                                    spec:
                                      properties:
                                        accessModes:
                                          items:
                                            type: string
                                          type: array
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.accessModes"
                                        dataSource:
                                          properties:
                                            apiGroup:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSource.apiGroup"
                                            kind:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSource.kind"
                                            name:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSource.name"
                                          type: object
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSource"
                                        dataSourceRef:
                                          properties:
                                            apiGroup:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSourceRef.apiGroup"
                                            kind:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSourceRef.kind"
                                            name:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSourceRef.name"
                                            namespace:
                                              type: string
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSourceRef.namespace"
                                          type: object
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.dataSourceRef"
                                        resources:
                                          properties:
                                            limits:
                                              additionalProperties:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                x-kubernetes-int-or-string: true
                                              type: object
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.resources.limits"
                                            requests:
                                              additionalProperties:
                                                anyOf:
                                                - type: integer
                                                - type: string
                                                x-kubernetes-int-or-string: true
                                              type: object
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.resources.requests"
                                          type: object
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.resources"
                                        selector:
                                          properties:
                                            matchExpressions:
                                              items:
                                                properties:
                                                  key:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.selector.matchExpressions.key"
                                                  operator:
                                                    type: string
                                                    description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.selector.matchExpressions.operator"
                                                  values:
                                                    items:
                                                      type: string
                                                    type: array
                                                    description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.selector.matchExpressions.values"
                                                type: object
                                              type: array
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.selector.matchExpressions"
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              type: object
                                              description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.selector.matchLabels"
                                          type: object
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.selector"
                                        storageClassName:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.storageClassName"
                                        volumeAttributesClassName:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.volumeAttributesClassName"
                                        volumeMode:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.volumeMode"
                                        volumeName:
                                          type: string
                                          description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec.volumeName"
                                      type: object
                                      description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate.spec"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.ephemeral.volumeClaimTemplate"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.ephemeral"
                            fc:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.fc.fsType"
                                lun:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.fc.lun"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.fc.readOnly"
                                targetWWNs:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.fc.targetWWNs"
                                wwids:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.fc.wwids"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.fc"
                            flexVolume:
                              properties:
                                driver:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.flexVolume.driver"
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.flexVolume.fsType"
                                options:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.flexVolume.options"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.flexVolume.readOnly"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.flexVolume.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.flexVolume.secretRef"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.flexVolume"
                            flocker:
                              properties:
                                datasetName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.flocker.datasetName"
                                datasetUUID:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.flocker.datasetUUID"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.flocker"
                            gcePersistentDisk:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.gcePersistentDisk.fsType"
                                partition:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.gcePersistentDisk.partition"
                                pdName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.gcePersistentDisk.pdName"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.gcePersistentDisk.readOnly"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.gcePersistentDisk"
                            gitRepo:
                              properties:
                                directory:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.gitRepo.directory"
                                repository:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.gitRepo.repository"
                                revision:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.gitRepo.revision"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.gitRepo"
                            glusterfs:
                              properties:
                                endpoints:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.glusterfs.endpoints"
                                path:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.glusterfs.path"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.glusterfs.readOnly"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.glusterfs"
                            hostPath:
                              properties:
                                path:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.hostPath.path"
                                type:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.hostPath.type"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.hostPath"
                            image:
                              properties:
                                pullPolicy:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.image.pullPolicy"
                                reference:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.image.reference"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.image"
                            iscsi:
                              properties:
                                chapAuthDiscovery:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.chapAuthDiscovery"
                                chapAuthSession:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.chapAuthSession"
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.fsType"
                                initiatorName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.initiatorName"
                                iqn:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.iqn"
                                iscsiInterface:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.iscsiInterface"
                                lun:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.lun"
                                portals:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.portals"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.readOnly"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.iscsi.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.secretRef"
                                targetPortal:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.iscsi.targetPortal"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.iscsi"
                            name:
                              type: string
                              description: "See: kubectl explain pod.spec.volumes.name"
                            nfs:
                              properties:
                                path:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.nfs.path"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.nfs.readOnly"
                                server:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.nfs.server"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.nfs"
                            persistentVolumeClaim:
                              properties:
                                claimName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.persistentVolumeClaim.claimName"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.persistentVolumeClaim.readOnly"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.persistentVolumeClaim"
                            photonPersistentDisk:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.photonPersistentDisk.fsType"
                                pdID:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.photonPersistentDisk.pdID"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.photonPersistentDisk"
                            portworxVolume:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.portworxVolume.fsType"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.portworxVolume.readOnly"
                                volumeID:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.portworxVolume.volumeID"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.portworxVolume"
                            projected:
                              properties:
                                defaultMode:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.projected.defaultMode"
                                defaultUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.projected.defaultUser"
                                sources:
                                  items:
                                    properties:
                                      clusterTrustBundle:
                                        properties:
                                          labelSelector:
                                            properties:
                                              matchExpressions:
                                                items:
                                                  properties:
                                                    key:
                                                      type: string
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.labelSelector.matchExpressions.key"
                                                    operator:
                                                      type: string
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.labelSelector.matchExpressions.operator"
                                                    values:
                                                      items:
                                                        type: string
                                                      type: array
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.labelSelector.matchExpressions.values"
                                                  type: object
                                                type: array
                                                description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.labelSelector.matchExpressions"
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                type: object
                                                description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.labelSelector.matchLabels"
                                            type: object
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.labelSelector"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.optional"
                                          path:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.path"
                                          signerName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.signerName"
                                          user:
                                            type: integer
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle.user"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.projected.sources.clusterTrustBundle"
                                      configMap:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.items.key"
                                                mode:
                                                  type: integer
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.items.mode"
                                                path:
                                                  type: string
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.items.path"
                                                user:
                                                  type: integer
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.items.user"
                                              type: object
                                            type: array
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.items"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.projected.sources.configMap"
                                      downwardAPI:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                fieldRef:
                                                  properties:
                                                    apiVersion:
                                                      type: string
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.fieldRef.apiVersion"
                                                    fieldPath:
                                                      type: string
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.fieldRef.fieldPath"
                                                  type: object
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.fieldRef"
                                                mode:
                                                  type: integer
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.mode"
                                                path:
                                                  type: string
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.path"
                                                resourceFieldRef:
                                                  properties:
                                                    containerName:
                                                      type: string
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.resourceFieldRef.containerName"
                                                    divisor:
                                                      anyOf:
                                                      - type: integer
                                                      - type: string
                                                      x-kubernetes-int-or-string: true
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.resourceFieldRef.divisor"
                                                    resource:
                                                      type: string
                                                      description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.resourceFieldRef.resource"
                                                  type: object
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.resourceFieldRef"
                                                user:
                                                  type: integer
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items.user"
                                              type: object
                                            type: array
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI.items"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.projected.sources.downwardAPI"
                                      podCertificate:
                                        properties:
                                          certificateChainPath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.certificateChainPath"
                                          credentialBundlePath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.credentialBundlePath"
                                          keyPath:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.keyPath"
                                          keyType:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.keyType"
                                          maxExpirationSeconds:
                                            type: integer
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.maxExpirationSeconds"
                                          signerName:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.signerName"
                                          user:
                                            type: integer
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.user"
                                          userAnnotations:
                                            additionalProperties:
                                              type: string
                                            type: object
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate.userAnnotations"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.projected.sources.podCertificate"
                                      secret:
                                        properties:
                                          items:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.items.key"
                                                mode:
                                                  type: integer
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.items.mode"
                                                path:
                                                  type: string
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.items.path"
                                                user:
                                                  type: integer
                                                  description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.items.user"
                                              type: object
                                            type: array
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.items"
                                          name:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.name"
                                          optional:
                                            type: boolean
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.secret.optional"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.projected.sources.secret"
                                      serviceAccountToken:
                                        properties:
                                          audience:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.serviceAccountToken.audience"
                                          expirationSeconds:
                                            type: integer
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.serviceAccountToken.expirationSeconds"
                                          path:
                                            type: string
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.serviceAccountToken.path"
                                          user:
                                            type: integer
                                            description: "See: kubectl explain pod.spec.volumes.projected.sources.serviceAccountToken.user"
                                        type: object
                                        description: "See: kubectl explain pod.spec.volumes.projected.sources.serviceAccountToken"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.projected.sources"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.projected"
                            quobyte:
                              properties:
                                group:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.quobyte.group"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.quobyte.readOnly"
                                registry:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.quobyte.registry"
                                tenant:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.quobyte.tenant"
                                user:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.quobyte.user"
                                volume:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.quobyte.volume"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.quobyte"
                            rbd:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.rbd.fsType"
                                image:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.rbd.image"
                                keyring:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.rbd.keyring"
                                monitors:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.rbd.monitors"
                                pool:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.rbd.pool"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.rbd.readOnly"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.rbd.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.rbd.secretRef"
                                user:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.rbd.user"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.rbd"
                            scaleIO:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.fsType"
                                gateway:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.gateway"
                                protectionDomain:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.protectionDomain"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.readOnly"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.scaleIO.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.secretRef"
                                sslEnabled:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.sslEnabled"
                                storageMode:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.storageMode"
                                storagePool:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.storagePool"
                                system:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.system"
                                volumeName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.scaleIO.volumeName"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.scaleIO"
                            secret:
                              properties:
                                defaultMode:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.secret.defaultMode"
                                defaultUser:
                                  type: integer
                                  description: "See: kubectl explain pod.spec.volumes.secret.defaultUser"
                                items:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain pod.spec.volumes.secret.items.key"
                                      mode:
                                        type: integer
                                        description: "See: kubectl explain pod.spec.volumes.secret.items.mode"
                                      path:
                                        type: string
                                        description: "See: kubectl explain pod.spec.volumes.secret.items.path"
                                      user:
                                        type: integer
                                        description: "See: kubectl explain pod.spec.volumes.secret.items.user"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain pod.spec.volumes.secret.items"
                                optional:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.secret.optional"
                                secretName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.secret.secretName"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.secret"
                            storageos:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.storageos.fsType"
                                readOnly:
                                  type: boolean
                                  description: "See: kubectl explain pod.spec.volumes.storageos.readOnly"
                                secretRef:
                                  properties:
                                    name:
                                      type: string
                                      description: "See: kubectl explain pod.spec.volumes.storageos.secretRef.name"
                                  type: object
                                  description: "See: kubectl explain pod.spec.volumes.storageos.secretRef"
                                volumeName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.storageos.volumeName"
                                volumeNamespace:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.storageos.volumeNamespace"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.storageos"
                            vsphereVolume:
                              properties:
                                fsType:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.vsphereVolume.fsType"
                                storagePolicyID:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.vsphereVolume.storagePolicyID"
                                storagePolicyName:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.vsphereVolume.storagePolicyName"
                                volumePath:
                                  type: string
                                  description: "See: kubectl explain pod.spec.volumes.vsphereVolume.volumePath"
                              type: object
                              description: "See: kubectl explain pod.spec.volumes.vsphereVolume"
                          type: object
                        type: array
                        description: "See: kubectl explain pod.spec.volumes"
                    type: object
                  name:
                    description: Former place of metadata.name.
                    type: string
                  labels:
                    description: Former place of metadata.labels.
                    type: object
                    additionalProperties:
                      type: string
                  annotations:
                    description: Former place of metadata.annotations.
                    type: object
                    additionalProperties:
                      type: string
                required:
                - spec
                type: object
              unbindNode:
                default: false
                description: "If false, a new Pod runs on the same node as the previous one. If true, it may run on any node."
                type: boolean
              volumeClaimRetention:
                default: Retain
                description: "When the PVCs are deleted. Retain: never. Unit: with this Unit. UnitSet: with the UnitSet that owns it."
                enum:
                - Retain
                - Unit
                - UnitSet
                type: string
              volumeClaimTemplates:
                description: "PVCs to create, named <unit>-<name>."
                items:
                  properties:
                    metadata:
                      description: "Name, labels and annotations."
                      properties:
                        annotations:
                          additionalProperties:
                            type: string
                          description: Annotations of the PVC.
                          type: object
                        labels:
                          additionalProperties:
                            type: string
                          description: Labels of the PVC.
                          type: object
                        name:
                          description: Name of the volume. The PVC is named <unit>-<name>.
                          maxLength: 63
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    spec:
                      description: "Spec of the PVC, as Kubernetes defines it."
                      properties:
                        accessModes:
                          items:
                            type: string
                          type: array
                          description: "See: kubectl explain persistentvolumeclaim.spec.accessModes"
                        dataSource:
                          properties:
                            apiGroup:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSource.apiGroup"
                            kind:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSource.kind"
                            name:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSource.name"
                          type: object
                          description: "See: kubectl explain persistentvolumeclaim.spec.dataSource"
                        dataSourceRef:
                          properties:
                            apiGroup:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSourceRef.apiGroup"
                            kind:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSourceRef.kind"
                            name:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSourceRef.name"
                            namespace:
                              type: string
                              description: "See: kubectl explain persistentvolumeclaim.spec.dataSourceRef.namespace"
                          type: object
                          description: "See: kubectl explain persistentvolumeclaim.spec.dataSourceRef"
                        resources:
                          properties:
                            limits:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                x-kubernetes-int-or-string: true
                              type: object
                              description: "See: kubectl explain persistentvolumeclaim.spec.resources.limits"
                            requests:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                x-kubernetes-int-or-string: true
                              type: object
                              description: "See: kubectl explain persistentvolumeclaim.spec.resources.requests"
                          type: object
                          description: "See: kubectl explain persistentvolumeclaim.spec.resources"
                        selector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                    description: "See: kubectl explain persistentvolumeclaim.spec.selector.matchExpressions.key"
                                  operator:
                                    type: string
                                    description: "See: kubectl explain persistentvolumeclaim.spec.selector.matchExpressions.operator"
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain persistentvolumeclaim.spec.selector.matchExpressions.values"
                                type: object
                              type: array
                              description: "See: kubectl explain persistentvolumeclaim.spec.selector.matchExpressions"
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                              description: "See: kubectl explain persistentvolumeclaim.spec.selector.matchLabels"
                          type: object
                          description: "See: kubectl explain persistentvolumeclaim.spec.selector"
                        storageClassName:
                          type: string
                          description: "See: kubectl explain persistentvolumeclaim.spec.storageClassName"
                        volumeAttributesClassName:
                          type: string
                          description: "See: kubectl explain persistentvolumeclaim.spec.volumeAttributesClassName"
                        volumeMode:
                          type: string
                          description: "See: kubectl explain persistentvolumeclaim.spec.volumeMode"
                        volumeName:
                          type: string
                          description: "See: kubectl explain persistentvolumeclaim.spec.volumeName"
                      type: object
                    name:
                      description: Former place of metadata.name.
                      type: string
                    labels:
                      description: Former place of metadata.labels.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Former place of metadata.annotations.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                  - spec
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .metadata
                    message: metadata.name is required
                    rule: has(self.metadata) || has(self.name)
                maxItems: 16
                type: array
            required:
            - template
            type: object
            x-kubernetes-validations:
            - fieldPath: .volumeClaimTemplates
              message: "spec.volumeClaimTemplates.metadata.name: each name must be unique"
              rule: "!has(self.volumeClaimTemplates) || self.volumeClaimTemplates.all(s, !has(s.metadata) || self.volumeClaimTemplates.exists_one(o, has(o.metadata) && o.metadata.name == s.metadata.name))"
          status:
            properties:
              agent:
                description: The agent in the Pod.
                properties:
                  image:
                    description: Image of the agent.
                    type: string
                  plugin:
                    description: Version of the plugin in use.
                    type: string
                  spi:
                    description: "Version of the agent's SPI. An agent of 0.4.0 has 0.1.4, and omits it."
                    type: string
                  version:
                    description: Version of the agent.
                    type: string
                type: object
              conditions:
                description: "Ready: the engine serves clients. EngineRunning: its process is running. AgentConnected: its agent is connected. PluginAvailable: the runtime has a plugin for it. ConfigApplied: its configuration is in effect. CredentialsApplied: the engine accepts the passwords of a changed Secret. Updated: the Pod matches the template. StartFailed: only present while a new template fails to start."
                items:
                  properties:
                    lastTransitionTime:
                      type: string
                      description: When the status changed last.
                    message:
                      type: string
                      description: "Why, as a sentence; says what to do when something has to be done."
                    observedGeneration:
                      type: integer
                      description: Generation of the spec that the condition is about.
                    reason:
                      type: string
                      description: "Why, as one word."
                    status:
                      type: string
                      description: "True, False or Unknown."
                    type:
                      type: string
                      description: What the condition is about.
                  type: object
                type: array
              configSyncStatus:
                description: Whether the engine's configuration matches the spec.
                properties:
                  drifted:
                    description: "Parameters that were changed in the running engine, outside of UPM."
                    items:
                      type: string
                    type: array
                  effective:
                    additionalProperties:
                      type: string
                    description: "Running values of the parameters in pendingRestart and drifted, where the agent knows them."
                    type: object
                  lastTransitionTime:
                    description: When the status last changed.
                    type: string
                  pendingRestart:
                    description: Parameters whose new values take effect at the next restart.
                    items:
                      type: string
                    type: array
                  status:
                    description: "True, False or Unknown."
                    type: string
                type: object
              dataClaim:
                description: "Identifies the unit's data: the UID of its PVC, plus a counter if data loss was accepted on that PVC before. Absent if the unit's topology handles lost volumes. While it is set, the unit starts on an empty volume only if another unit has its data, or if you accept the data loss."
                type: string
              dataVersion:
                description: "The oldest version that can open the unit's data, if its plugin reports that. An older spec.version is refused, unless the unit can be re-cloned."
                type: string
              engineStarts:
                description: Number of engine starts since its container started.
                type: integer
              failureCause:
                description: "Machine-readable cause why the engine isn't running. EngineKilled: it got SIGKILL, usually for lack of memory. VolumeAccessDenied: its user can't write to the data volume. StartRefused: its configuration or its data were refused. LimitRangeTooLow: the namespace's default limits are below the engine's minimum. StorageClassMissing: a PVC has no existing StorageClass. Absent for other causes."
                type: string
              hostIP:
                description: Address of that node.
                type: string
              logArchive:
                description: "The set's archived logs, if this unit archives them as the primary, or did so last. The UnitSet has the resulting recovery window in status.coverage.window."
                properties:
                  gaps:
                    description: The periods whose logs are missing.
                    items:
                      properties:
                        from:
                          description: When it began.
                          type: string
                        until:
                          description: When it ended. Absent while it lasts.
                          type: string
                      type: object
                    type: array
                  lastObserved:
                    description: "Present once the unit has stopped reporting, as when it is down or hibernated. The other fields were last true at this time."
                    type: string
                  oldestBackup:
                    description: The oldest usable backup in the bucket. Absent if the primary has not checked the backups.
                    properties:
                      inherited:
                        description: "Whether another set may have taken it, such as the source of a promoted standby."
                        type: boolean
                      primaryElsewhere:
                        description: The periods since then in which another set was the primary.
                        items:
                          properties:
                            from:
                              description: When it began.
                              type: string
                            until:
                              description: When it ended. Absent while it lasts.
                              type: string
                          type: object
                        type: array
                      time:
                        description: The time that it restores. Absent if the bucket has no backup.
                        type: string
                    type: object
                  reportedSince:
                    description: Since when the unit reports on the archive. Absent once it has stopped.
                    type: string
                  state:
                    description: "Current: archiving keeps up. Failing: the archive has stopped growing. Unknown: the primary couldn't check it."
                    type: string
                  until:
                    description: Where a failing archive ends. Absent if it doesn't continue the newest backup.
                    type: string
                type: object
              minimumMemory:
                description: "Memory limit that the unit's data needs, if its plugin reports that. A lower limit in the UnitSet is refused."
                type: string
              nodeName:
                description: "Node that the Pod runs on, or last ran on."
                type: string
              nodeReady:
                description: "Ready condition of that node: True, False or Unknown."
                type: string
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              persistentVolumeClaim:
                description: The unit's PVCs.
                items:
                  properties:
                    accessModes:
                      description: Access modes.
                      items:
                        type: string
                      type: array
                    capacity:
                      description: Capacity of the volume.
                      properties:
                        storage:
                          anyOf:
                          - type: integer
                          - type: string
                          description: Size of the volume.
                          x-kubernetes-int-or-string: true
                      type: object
                    creationTime:
                      description: When the PVC was created.
                      type: string
                    name:
                      description: Name of the PVC.
                      type: string
                    neededSize:
                      description: "Size that the volume should grow to, while it has less free space than the storage policy asks for."
                      type: string
                    phase:
                      description: "Pending, Bound or Lost, or Terminating while the PVC is being deleted."
                      type: string
                    volumeName:
                      description: Name of the volume that it is bound to.
                      type: string
                  type: object
                type: array
              phase:
                description: "Pending: the Pod is not running yet. Running: the Pod is running. Ready: the engine serves clients. Succeeded, Failed: the Pod has terminated. Unknown: its node or agent is unreachable."
                enum:
                - Failed
                - Pending
                - Ready
                - Running
                - Succeeded
                - Unknown
                type: string
              podIPs:
                description: Addresses of the Pod.
                items:
                  properties:
                    ip:
                      description: IPv4 or IPv6 address.
                      type: string
                  type: object
                type: array
              preparedFor:
                description: "Version that the unit's data was prepared for, for engines that need this step before an upgrade."
                type: string
              processState:
                description: "State of the engine's process as reported by its agent: waiting, initializing, starting, running, stopping, stopped, crashed or blocked. It is unknown while the agent is unreachable."
                type: string
              role:
                description: Role as reported by the engine.
                type: string
              runningVersion:
                description: "Version that the server itself reports. With a custom image, it may differ from the declared one. Absent without a Pod."
                type: string
              waitingFor:
                description: What the unit is waiting for. Absent if it is not waiting.
                properties:
                  predicate:
                    description: The state that UPM is waiting for.
                    type: string
                  since:
                    description: When the wait began.
                    type: string
                  unblock:
                    description: What you can do to end the wait. Absent if no action is needed.
                    type: string
                type: object
              zone:
                description: "Zone of that node, by its label topology.kubernetes.io/zone."
                type: string
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must contain only lower-case letters, digits and dashes: it is a host name"
          rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
        - message: "metadata.name must not be longer than 63 characters: it is a host name"
          rule: size(self.metadata.name) <= 63
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
