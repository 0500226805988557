# Generated from io.upm.api.BackupStore; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backupstores.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: BackupStore
    plural: backupstores
    singular: backupstore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.bucket
      name: BUCKET
      priority: 0
      type: string
    - jsonPath: .spec.prefix
      name: PREFIX
      priority: 0
      type: string
    - jsonPath: .spec.endpoint
      name: ENDPOINT
      priority: 0
      type: string
    - jsonPath: .spec.encryption
      name: ENCRYPTION
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Writable\")].status"
      name: WRITABLE
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Readable\")].status"
      name: READABLE
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Deletable\")].status"
      name: DELETABLE
      priority: 0
      type: string
    - jsonPath: ".status.conditions[?(@.type==\"Versioned\")].status"
      name: VERSIONED
      priority: 0
      type: string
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
              asOf:
                description: "A time such as 2026-11-22T14:00:00Z. Makes this store a read-only view of a versioned S3 bucket as it was then, to restore backups that were deleted or overwritten later."
                maxLength: 40
                minLength: 1
                type: string
              bucket:
                description: "Name of the bucket, which must exist."
                maxLength: 255
                minLength: 1
                type: string
              compression:
                description: "zstd (the default), gzip or none."
                maxLength: 16
                type: string
              encryption:
                description: "AES256 or none; required in a new store. AES256 encrypts data before it leaves the Pod, with the Secret's encryptionKey."
                maxLength: 16
                type: string
              endpoint:
                description: URL of the object store. Defaults to Amazon S3.
                maxLength: 512
                type: string
              kmsKey:
                description: "KMS key with which the object store encrypts new objects. For Azure, the name of an encryption scope."
                maxLength: 2048
                minLength: 1
                type: string
              metadataServer:
                description: "For GKE Workload Identity: metadata.google.internal."
                maxLength: 253
                minLength: 1
                type: string
              prefix:
                description: Folder in the bucket. A set's backups are in <prefix>/<namespace>/<unitset>/.
                maxLength: 255
                type: string
              provider:
                description: "s3 (the default) or azure. For Azure Blob Storage, bucket is the container, and the Secret's accessKey and secretKey are the storage account's name and key."
                maxLength: 16
                minLength: 1
                type: string
              proxy:
                description: URL of the HTTP proxy through which Pods reach the object store.
                maxLength: 512
                minLength: 1
                type: string
              region:
                description: Region of the bucket. Detected for Amazon S3; otherwise defaults to us-east-1.
                maxLength: 63
                type: string
              requireAuthentication:
                description: "Refuses backups, archived logs and standby records that the encryption key doesn't authenticate, such as those of UPM 0.3.0. Needs encryption. Defaults to true for a store that was created with AES256 under a UPM later than 0.4.0."
                type: boolean
              secretRef:
                description: "Secret in the same namespace with the keys accessKey and secretKey and, if needed, sessionToken, ca.crt for a private CA, and encryptionKey. Without an access key, the Pod's role is used."
                properties:
                  name:
                    description: Name of the Secret. The action's parameters determine which keys are read.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              serviceAccountName:
                description: "Service account that may access the bucket. Sets that back up to this store or are restored from it run with it, unless they name their own."
                maxLength: 253
                minLength: 1
                pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                type: string
              storageClass:
                description: "Storage class of new backups and logs, such as STANDARD_IA. For Azure, the access tier, such as Cool."
                maxLength: 63
                minLength: 1
                type: string
            required:
            - bucket
            type: object
            x-kubernetes-validations:
            - fieldPath: .bucket
              message: "use the bucket's name in lower case, such as backups, without s3:// and without a folder, which goes into prefix"
              rule: "self.bucket.matches('^[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]$')"
            - fieldPath: .prefix
              message: "use a folder such as production/databases, with letters, digits and the characters _ . / = + @ -"
              rule: "!has(self.prefix) || self.prefix.matches('^[A-Za-z0-9_./=+@-]*$')"
            - fieldPath: .endpoint
              message: "use a URL such as https://s3.example.com, or omit it for Amazon S3"
              rule: "!has(self.endpoint) || self.endpoint.trim().matches('^((?i)https?://[^ /][^ ]*)?$')"
            - fieldPath: .compression
              message: "use zstd, gzip or none"
              rule: "!has(self.compression) || self.compression.lowerAscii() in ['zstd', 'gzip', 'none']"
            - fieldPath: .encryption
              message: use AES256 or none
              rule: "!has(self.encryption) || self.encryption.lowerAscii() in ['aes256', 'none']"
            - fieldPath: .secretRef
              message: encryption needs a Secret with the key encryptionKey
              rule: '!has(self.encryption) || self.encryption.lowerAscii() != ''aes256'' || has(self.secretRef)'
            - fieldPath: .provider
              message: use s3 or azure
              rule: "!has(self.provider) || self.provider.trim().lowerAscii() in ['s3', 'azure']"
            - fieldPath: .endpoint
              message: "Azure needs the storage account's URL, such as https://ACCOUNT.blob.core.windows.net"
              rule: '!has(self.provider) || self.provider.trim().lowerAscii() != ''azure'' || has(self.endpoint)'
            - fieldPath: .proxy
              message: "use a URL without a password, such as http://proxy.example.com:3128"
              rule: "!has(self.proxy) || self.proxy.trim().matches('^(?i)https?://[a-z0-9.-]+(:([1-5]?[0-9]{1,4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?/?$')"
            - fieldPath: .storageClass
              message: "use a class whose objects can be read at once, such as STANDARD_IA, GLACIER_IR or Cool"
              rule: '!has(self.storageClass) || !self.storageClass.trim().matches(''^(?i)(glacier|(deep.)?archive)$'')'
            - fieldPath: .requireAuthentication
              message: "set encryption to AES256, because the encryption key authenticates the records"
              rule: '!has(self.requireAuthentication) || !self.requireAuthentication || (has(self.encryption) && self.encryption.lowerAscii() == ''aes256'')'
            - fieldPath: .asOf
              message: "use a time with its zone, such as 2026-11-22T14:00:00Z or 2026-11-22T15:00:00+01:00"
              rule: "!has(self.asOf) || (self.asOf.matches('^[0-9-]{10}T[0-9:]{8}([.][0-9]{1,9})?(Z|[+-][0-9:]{5})$') && timestamp(self.asOf).getFullYear() > 0)"
            - fieldPath: .asOf
              message: "this needs an S3 object store; for Azure, bring the blobs back with its own tools"
              rule: '!has(self.asOf) || !has(self.provider) || self.provider.trim().lowerAscii() != ''azure'''
            - fieldPath: .asOf
              message: "it can't be added or removed, so create a second BackupStore for the same bucket"
              rule: has(self.asOf) == has(oldSelf.asOf)
            - fieldPath: .encryption
              message: "set it to AES256, which needs an encryptionKey in the store's Secret, or to none for backups that any reader of the bucket can read"
              optionalOldSelf: true
              rule: has(self.encryption) || type(oldSelf) != optional_type || dyn(oldSelf).hasValue()
            - fieldPath: .encryption
              message: "it can't be removed, so set it to AES256 or none"
              rule: has(self.encryption) || !has(oldSelf.encryption)
          status:
            properties:
              conditions:
                description: "Writable, Readable and Deletable: whether a unit of a set with scheduled backups in this store can do that, and why not. Overwritable, LifecycleSafe, Versioned and Locked: the bucket's rules. Encrypted and Authenticated: how new backups are protected, and whether restores demand that. KeySaved: whether all encryption keys are recorded as saved outside the cluster."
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
            type: object
        type: object
        required:
        - spec
    served: true
    storage: true
    subresources:
      status: {}
