# Generated from io.upm.api.EngineResource; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: engines.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: Engine
    plural: engines
    singular: engine
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.type
      name: TYPE
      priority: 0
      type: string
    - jsonPath: .spec.plugin.id
      name: PLUGIN
      priority: 0
      type: string
    - jsonPath: .spec.plugin.version
      name: VERSION
      priority: 0
      type: string
    - jsonPath: .spec.plugin.active
      name: ACTIVE
      priority: 0
      type: boolean
    - jsonPath: .spec.plugin.bundled
      name: BUNDLED
      priority: 0
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              actions:
                description: Actions that a GrpcCall can run.
                items:
                  properties:
                    cancellable:
                      description: Whether a running call can be cancelled.
                      type: boolean
                    description:
                      description: What the action does.
                      type: string
                    destructive:
                      description: Whether the action may lose data.
                      type: boolean
                    engineState:
                      description: "State that the engine must be in: running, stopped or any."
                      type: string
                    name:
                      description: Name of the action.
                      type: string
                    purpose:
                      description: "general, backup, restore, or internal for a step that only UPM runs."
                      type: string
                    schema:
                      description: JSON schema of the action's parameters.
                      x-kubernetes-preserve-unknown-fields: true
                  type: object
                type: array
              databases:
                description: Fields of a Database. Absent if the engine has no declared databases.
                properties:
                  grants:
                    description: Whether spec.grants is supported.
                    type: boolean
                  host:
                    description: Whether spec.host is supported.
                    type: boolean
                  options:
                    description: JSON schema of spec.options. Absent if there are no options.
                    x-kubernetes-preserve-unknown-fields: true
                  owner:
                    description: Whether spec.owner is supported.
                    type: boolean
                  privileges:
                    description: Privileges of a grant. Empty if the engine does not list them.
                    items:
                      type: string
                    type: array
                type: object
              defaults:
                description: "What a new UnitSet gets for omitted fields. Without defaults, the version is required."
                properties:
                  cpu:
                    description: "CPU request of a unit, as a quantity."
                    type: string
                  memory:
                    description: "Memory of a unit, as a quantity."
                    type: string
                  replicatedMode:
                    description: Mode of a UnitSet with several units.
                    type: string
                  singleUnitMode:
                    description: Mode of a UnitSet with one unit.
                    type: string
                  tls:
                    description: Whether TLS is enabled.
                    type: boolean
                  version:
                    description: Version of the engine.
                    type: string
                type: object
              displayName:
                description: Name of the engine as people write it.
                type: string
              editions:
                description: Editions other than the default one.
                items:
                  properties:
                    defaultVersion:
                      description: Version of a new UnitSet that names none.
                      type: string
                    displayName:
                      description: Name of the edition as people write it.
                      type: string
                    name:
                      description: The value of a UnitSet's spec.edition.
                      type: string
                    series:
                      description: Names of its release series.
                      items:
                        type: string
                      type: array
                  type: object
                type: array
              minimumMemory:
                description: "Minimum memory of a unit, as a quantity."
                type: string
              modes:
                description: Values of spec.topology.mode.
                items:
                  properties:
                    archivesLogs:
                      description: Whether the agents archive logs continuously.
                      type: boolean
                    backupAction:
                      description: Action of scheduled backups. Absent if spec.backup has no default for this mode.
                      type: string
                    description:
                      description: What the mode is for.
                      type: string
                    logAction:
                      description: Action that backs up logs.
                      type: string
                    minimumUnits:
                      description: Minimum number of units.
                      type: integer
                    name:
                      description: Name of the mode.
                      type: string
                    topologyKind:
                      description: Kind of the topology object that manages the units.
                      type: string
                  type: object
                type: array
              parameters:
                description: Known entries of spec.parameters.
                items:
                  properties:
                    allowed:
                      description: The allowed values as text.
                      type: string
                    defaultValue:
                      description: "The default value, or how it is derived."
                      type: string
                    description:
                      description: What the parameter does.
                      type: string
                    impact:
                      description: "How a change takes effect: dynamic, restart or immutable."
                      type: string
                    maximum:
                      description: Maximum value.
                      type: string
                    minimum:
                      description: Minimum value.
                      type: string
                    name:
                      description: Name of the parameter. A * stands for any text.
                      type: string
                    series:
                      description: Release series that have the parameter.
                      items:
                        type: string
                      type: array
                    since:
                      description: First engine version that has the parameter.
                      type: string
                    type:
                      description: "integer, size, decimal, boolean, enumeration, set or string."
                      type: string
                    unit:
                      description: Unit of a number without a suffix.
                      type: string
                    until:
                      description: First engine version that no longer has it.
                      type: string
                    values:
                      description: Values of an enumeration or a set.
                      items:
                        type: string
                      type: array
                  type: object
                type: array
              plugin:
                description: The plugin that provides the engine.
                properties:
                  active:
                    description: Whether UnitSets without a pinned version use it.
                    type: boolean
                  bundled:
                    description: Whether it is part of the runtime's image.
                    type: boolean
                  id:
                    description: Id of the plugin.
                    type: string
                  version:
                    description: Version of the plugin.
                    type: string
                type: object
              proxyFor:
                description: The engine that this one is a proxy for.
                type: string
              series:
                description: Supported release series.
                items:
                  properties:
                    name:
                      description: "Name of the series, such as 8.4."
                      type: string
                    since:
                      description: First version of the series.
                      type: string
                    until:
                      description: First version after the series.
                      type: string
                  type: object
                type: array
              topologies:
                description: Topology kinds of the plugin.
                items:
                  properties:
                    apiVersion:
                      description: Their group and version.
                      type: string
                    fencing:
                      description: Whether the spec can fence a unit.
                      type: boolean
                    kind:
                      description: Kind of the topology objects.
                      type: string
                    plural:
                      description: Their resource name.
                      type: string
                    promotion:
                      description: Whether the spec can request a forced promotion.
                      type: boolean
                    roles:
                      description: Roles that a unit can have.
                      items:
                        type: string
                      type: array
                    switchover:
                      description: Whether the spec can request a switchover.
                      type: boolean
                  type: object
                type: array
              traits:
                description: "Upgrade paths, system accounts, and the rules for a new set."
                properties:
                  accounts:
                    additionalProperties:
                      type: string
                    description: "Default user of each system account, by the variable that renames it."
                    type: object
                  backupActions:
                    additionalProperties:
                      type: string
                    description: "Action of a new set's scheduled backups, by mode."
                    type: object
                  capabilities:
                    additionalProperties:
                      items:
                        type: string
                      type: array
                    description: "Capabilities by mode: backups, logArchive, recovery, import, standby, activity, upgradeCheck, onlineUpgrade and snapshots. The empty key is for a set without a mode."
                    type: object
                  databaseName:
                    description: Names that a Database may have. Absent if any is allowed.
                    properties:
                      allowed:
                        description: The same in words.
                        type: string
                      pattern:
                        description: Regular expression of Java for the whole name.
                        type: string
                    type: object
                  databaseTerm:
                    description: The engine's word for what a Database declares.
                    type: string
                  fixedPasswords:
                    description: True if the plugin can't rotate passwords.
                    type: boolean
                  requiredSettings:
                    description: Environment variables that a set must have.
                    items:
                      properties:
                        description:
                          description: What its value means.
                          type: string
                        listedIn:
                          description: Field of the other set's topology object that must list this set's units. Empty if there is none.
                          type: string
                        mode:
                          description: Mode that requires it. Empty for an engine without modes.
                          type: string
                        relatedEngine:
                          description: Engine of the UnitSet that the value names. Empty if it names none.
                          type: string
                        relatedModes:
                          description: Modes that this other set may have. Empty if any is allowed.
                          items:
                            type: string
                          type: array
                        sharesAccounts:
                          description: Whether both sets use the same system accounts.
                          type: boolean
                        variable:
                          description: Name of the variable.
                          type: string
                      type: object
                    type: array
                  series:
                    additionalProperties:
                      properties:
                        since:
                          description: "First version of the series, with the edition's qualifier."
                          type: string
                        targets:
                          description: This series and the later ones of its edition.
                          items:
                            properties:
                              instead:
                                description: What is allowed instead of a direct upgrade. Empty if that is possible.
                                type: string
                              series:
                                description: Name of the series.
                                type: string
                            type: object
                          type: array
                      type: object
                    description: "Upgrade paths, by the name of the release series."
                    type: object
                  stateless:
                    description: "True if the engine has no accounts, topology or data, so that a new set needs no PVC."
                    type: boolean
                  userName:
                    description: Names that a DatabaseUser may have. Absent if any is allowed.
                    properties:
                      allowed:
                        description: The same in words.
                        type: string
                      pattern:
                        description: Regular expression of Java for the whole name.
                        type: string
                    type: object
                  verifiableBackups:
                    description: Backup actions that support a test restore.
                    items:
                      type: string
                    type: array
                type: object
              type:
                description: The value of a UnitSet's spec.type.
                type: string
              users:
                description: Fields of a DatabaseUser. Absent if the engine has no declared users.
                properties:
                  grants:
                    description: Whether spec.grants is supported.
                    type: boolean
                  host:
                    description: Whether spec.host is supported.
                    type: boolean
                  options:
                    description: JSON schema of spec.options. Absent if there are no options.
                    x-kubernetes-preserve-unknown-fields: true
                  owner:
                    description: Whether spec.owner is supported.
                    type: boolean
                  privileges:
                    description: Privileges of a grant. Empty if the engine does not list them.
                    items:
                      type: string
                    type: array
                type: object
            type: object
          status:
            type: object
        type: object
        required:
        - spec
    served: true
    storage: true
