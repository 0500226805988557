# Generated from io.upm.api.Project; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: projects.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: Project
    plural: projects
    shortNames:
    - pj
    singular: project
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type=='Ready')].status"
      name: READY
      priority: 0
      type: string
    - jsonPath: .spec.ca.enabled
      name: CA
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
              ca:
                description: "Certificate authority of the namespace, which cert-manager makes."
                properties:
                  commonName:
                    description: Common name in its certificate.
                    maxLength: 64
                    minLength: 1
                    type: string
                  duration:
                    description: How long its certificate is valid; 87600h when not given.
                    maxLength: 32
                    pattern: "^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$"
                    type: string
                  enabled:
                    default: false
                    description: Whether there is an authority.
                    type: boolean
                  privateKey:
                    description: Key of the authority.
                    properties:
                      algorithm:
                        description: "RSA (the default), ECDSA or Ed25519."
                        enum:
                        - ECDSA
                        - Ed25519
                        - RSA
                        type: string
                      size:
                        description: Bits of the key; 2048 for RSA and 256 for ECDSA when not given.
                        maximum: 16384.0
                        minimum: 1.0
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .size
                      message: "size must be 2048, 3072 or 4096 for RSA, 256, 384 or 521 for ECDSA, and be left out for Ed25519"
                      rule: "!has(self.size) || (has(self.algorithm) && self.algorithm == 'ECDSA' ? self.size in [256, 384, 521] : has(self.algorithm) && self.algorithm == 'Ed25519' ? false : self.size in [2048, 3072, 4096])"
                  renewBefore:
                    description: How long before its end it is renewed; 2160h when not given.
                    maxLength: 32
                    pattern: "^([0-9]+(\\.[0-9]+)?(ms|s|m|h))+$"
                    type: string
                  secretName:
                    description: "Secret in the namespace for its certificate and key, for spec.certificateProfile.rootSecret of a UnitSet."
                    maxLength: 63
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .commonName
                  message: "spec.ca.commonName is missing: the name of the authority"
                  rule: '!self.enabled || has(self.commonName)'
                - fieldPath: .secretName
                  message: "spec.ca.secretName is missing: the Secret that its certificate and key go to"
                  rule: '!self.enabled || has(self.secretName)'
                - fieldPath: .secretName
                  message: "spec.ca.secretName must not be aes-secret-key: that Secret holds the Project's key"
                  rule: '!has(self.secretName) || self.secretName != ''aes-secret-key'''
            type: object
          status:
            properties:
              conditions:
                description: "Ready: everything is there."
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
              key:
                description: The key that was made for the namespace; never its value.
                properties:
                  namespaceUid:
                    description: UID of the namespace that it was created for. A lost key is created again only in a new namespace.
                    type: string
                  secretName:
                    description: Name of the Secret that holds it.
                    type: string
                type: object
              namespace:
                description: The namespace.
                type: string
              observedGeneration:
                description: Generation of the spec that this status is about.
                type: integer
              serviceAccount:
                description: Service account in the namespace.
                type: string
            type: object
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must hold lower-case letters, digits and dashes only: it is the name of a namespace"
          rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
        - message: "metadata.name must not be longer than 63 characters: it is the name of a namespace"
          rule: size(self.metadata.name) <= 63
        - message: "metadata.name must not begin with kube-: such namespaces are Kubernetes' own"
          rule: '!self.metadata.name.startsWith(''kube-'')'
    served: true
    storage: true
    subresources:
      status: {}
