# Generated from io.upm.api.Plugin; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: plugins.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: Plugin
    plural: plugins
    shortNames:
    - upmplugin
    singular: plugin
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.version
      name: VERSION
      priority: 0
      type: string
    - jsonPath: .spec.version
      name: WANTED
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type=='Ready')].status"
      name: READY
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
      name: REASON
      priority: 0
      type: string
    - jsonPath: .status.unitSets
      name: UNITSETS
      priority: 0
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - jsonPath: .spec.source
      name: SOURCE
      priority: 1
      type: string
    - jsonPath: .status.digest
      name: DIGEST
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              digest:
                description: "SHA-256 of the zip, as sha256:<64 hexadecimal digits>. Other content is refused. Without it, the digest of the first download counts."
                pattern: "^sha256:[0-9a-f]{64}$"
                type: string
              images:
                additionalProperties:
                  type: string
                description: "Images to use instead of the plugin's own, by engine version, such as 8.4.2, or by series, such as 8.4; {version} in an image stands for the version. They apply to Pods that are created or changed later; none is replaced for them."
                type: object
              pullSecret:
                description: "Secret of type kubernetes.io/dockerconfigjson in the runtime's namespace, with the source's password; oci:// and https:// only."
                maxLength: 253
                minLength: 1
                type: string
              rollout:
                description: "How a new version is rolled out, and what happens if it fails."
                properties:
                  automaticRollback:
                    description: Whether the former version returns by itself if calls of a new one fail within an hour; true when not given.
                    type: boolean
                  errorBudget:
                    description: Percentage of its calls that may fail meanwhile; 1 when not given. With more it is rolled back.
                    maximum: 100.0
                    minimum: 0.0
                    type: integer
                  pause:
                    description: "How long a new version serves only those, such as 30m; 10m when not given. Then it serves all."
                    maxLength: 7
                    minLength: 2
                    type: string
                  percent:
                    description: "Share of UnitSets that a new version serves first, chosen by their names."
                    maximum: 99.0
                    minimum: 1.0
                    type: integer
                  selector:
                    additionalProperties:
                      type: string
                    description: Labels of the UnitSets that a new version serves first.
                    type: object
                type: object
                x-kubernetes-validations:
                - message: "spec.rollout.percent and spec.rollout.selector both say which UnitSets are first: give one of them"
                  rule: '!(has(self.percent) && has(self.selector))'
                - message: "spec.rollout.pause and spec.rollout.errorBudget are about UnitSets that are first: say with percent or selector which are"
                  rule: has(self.percent) || has(self.selector) || !(has(self.pause) || has(self.errorBudget))
                - fieldPath: .pause
                  message: "spec.rollout.pause must be a whole number of seconds, minutes or hours, such as 90s, 30m or 2h"
                  rule: "!has(self.pause) || self.pause.matches('^[1-9][0-9]{0,5}[smh]$')"
              signaturePolicy:
                description: "Whether the zip must be signed with a key that the runtime trusts: Required, IfPresent (only an existing signature is checked) or None. The runtime's own policy applies when not given, or when it is stricter."
                enum:
                - IfPresent
                - None
                - Required
                type: string
              source:
                description: "Where the plugin's zip comes from: oci://<registry>/<repository>, with the version as the tag unless another tag or a digest follows; https://<host>/<path>; or file:///<path>, in the runtime's container. {version} stands for the version. It is read once for each version."
                maxLength: 1024
                minLength: 1
                type: string
              suspend:
                description: "true fetches nothing, and keeps the version that serves."
                type: boolean
              version:
                description: "Version to serve, such as 1.1.0. An older one than now rolls back."
                maxLength: 80
                minLength: 5
                pattern: "^[0-9]+\\.[0-9]+\\.[0-9]+([-+][0-9A-Za-z.+-]{1,64})?$"
                type: string
            required:
            - source
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .source
              message: "spec.source must begin with oci://, https:// or file:///, followed by where the plugin is"
              rule: "self.source.matches('^(oci://[^/]+/.+|https://[^/]+/.+|file:///.+)$')"
            - fieldPath: .pullSecret
              message: "spec.pullSecret is for oci:// and https:// only: a file asks for no password"
              rule: '!has(self.pullSecret) || !self.source.startsWith(''file://'')'
          status:
            properties:
              conditions:
                description: "Ready: the version that the spec wants serves. Serving: a version of the plugin serves. Healthy: its calls succeed."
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
              digest:
                description: SHA-256 of its zip.
                type: string
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
              rollout:
                description: Result of the last rollout; missing for a version that served before.
                properties:
                  digest:
                    description: SHA-256 of its zip.
                    type: string
                  generation:
                    description: Generation of the spec that wanted it.
                    type: integer
                  phase:
                    description: "Canary: serves some UnitSets first. Promoted: serves all that follow the plugin. RolledBack: failed; the one before it serves, and it isn't tried again until the spec changes."
                    enum:
                    - Canary
                    - Promoted
                    - RolledBack
                    type: string
                  reason:
                    description: Why it was rolled back.
                    type: string
                  since:
                    description: When that phase began.
                    type: string
                  unitSets:
                    description: UnitSets that it serves while it is a Canary.
                    type: integer
                  version:
                    description: Version that is or was rolled out.
                    type: string
                type: object
              unitSets:
                description: UnitSets that versions of this plugin serve.
                type: integer
              version:
                description: Version that serves; not there before the first one.
                type: string
              versions:
                description: "Cached versions: first the one that serves, then those that UnitSets name, or that can be restored without their source."
                items:
                  properties:
                    apiRange:
                      description: SPI versions that it works with.
                      type: string
                    digest:
                      description: SHA-256 of its zip.
                      type: string
                    engine:
                      description: Engine that it serves.
                      type: string
                    engineVersions:
                      description: Series of the engine that it serves.
                      items:
                        type: string
                      type: array
                    heldBy:
                      description: "For a Leaked version: how to find out what keeps it in memory."
                      type: string
                    inFlight:
                      description: Calls that are inside it while it drains.
                      type: integer
                    phase:
                      description: "Resolved: known, but its zip isn't here. Verified: its zip has passed all checks. Active: takes calls. Draining: takes no new calls. Unloaded: its class loader is closed. Reclaimed: nothing of it is left in memory. Leaked: something still refers to it."
                      enum:
                      - Active
                      - Draining
                      - Leaked
                      - Reclaimed
                      - Resolved
                      - Unloaded
                      - Verified
                      type: string
                    signedBy:
                      description: Name of the trusted key that its signature is of.
                      type: string
                    source:
                      description: Where it came from.
                      type: string
                    tck:
                      description: "What the TCK proved when it was built, or why that isn't known."
                      type: string
                    trouble:
                      description: "Misbehaviour that the runtime contains, such as calls that don't end, or too much log output."
                      type: string
                    unitSets:
                      description: UnitSets that it serves.
                      type: integer
                    version:
                      description: Version of the plugin.
                      type: string
                  type: object
                type: array
              waitingFor:
                description: What is awaited; not there while nothing is.
                properties:
                  predicate:
                    description: What is awaited.
                    type: string
                  since:
                    description: Since when it is awaited.
                    type: string
                  unblock:
                    description: What you can do; missing when there is nothing to do.
                    type: string
                type: object
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must be the plugin's id: a lower-case letter, then lower-case letters, digits and dashes, at most 63 in all"
          rule: "self.metadata.name.matches('^[a-z][a-z0-9-]{0,62}$')"
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
