# Generated from io.upm.api.UnitSet; edit that.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: unitsets.upm.syntropycloud.io
spec:
  group: upm.syntropycloud.io
  names:
    kind: UnitSet
    plural: unitsets
    shortNames:
    - us
    singular: unitset
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.units
      name: EXPECTED
      priority: 0
      type: integer
    - jsonPath: .status.units
      name: CURRENT
      priority: 0
      type: integer
    - jsonPath: .status.readyUnits
      name: READY
      priority: 0
      type: integer
    - jsonPath: .spec.type
      name: TYPE
      priority: 0
      type: string
    - jsonPath: .status.version
      name: VERSION
      priority: 0
      type: string
    - jsonPath: .status.primary
      name: PRIMARY
      priority: 0
      type: string
    - jsonPath: .status.state
      name: STATE
      priority: 0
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
              backup:
                description: Takes scheduled backups and archives the logs. Removing this field or the UnitSet deletes no backup.
                properties:
                  action:
                    description: Action that takes the full backups. Defaults to the plugin's choice.
                    maxLength: 63
                    minLength: 1
                    type: string
                  allowStandbys:
                    description: "Which standbys may follow this set, and so fence it. Authenticated (the default) requires the key of an encrypted store. Any also accepts the records of a standby or source without encryption. None refuses all standbys."
                    maxLength: 32
                    minLength: 1
                    type: string
                  archiveLogs:
                    description: "Whether logs are archived for point-in-time recovery, if the engine supports that. Defaults to true. For some engines a change is rolled out unit by unit."
                    type: boolean
                  fullEvery:
                    description: "If set, scheduled backups are incremental, and a full one is taken at this interval, such as 7d."
                    maxLength: 16
                    minLength: 1
                    type: string
                  keepFor:
                    description: "How far back a restore can go, in hours, days or weeks, such as 30d. Older backups and logs are deleted. Defaults to 14d."
                    maxLength: 16
                    minLength: 1
                    type: string
                  logSchedule:
                    description: "For an engine that can do both: continuous, or when logs are archived in cron format. Defaults to continuous, and to every five minutes for a set that was created before UPM 0.3.0."
                    maxLength: 200
                    minLength: 1
                    type: string
                  schedule:
                    description: "When full backups start, in cron format. Defaults to once a day between 02:00 and 03:00. The first backup starts as soon as the set is ready."
                    maxLength: 200
                    minLength: 1
                    type: string
                  snapshots:
                    description: "Also takes snapshots of the data volume, from which restores start faster. Write {} for the defaults."
                    properties:
                      className:
                        description: VolumeSnapshotClass. Defaults to that of the volume's driver.
                        maxLength: 253
                        minLength: 1
                        type: string
                      keepFor:
                        description: "How long they are kept, in hours, days or weeks. Defaults to 1d."
                        maxLength: 16
                        minLength: 1
                        type: string
                      schedule:
                        description: "When snapshots are taken, in cron format. Defaults to once an hour."
                        maxLength: 200
                        minLength: 1
                        type: string
                      verify:
                        description: "If true, each snapshot gets a test restore."
                        type: boolean
                    type: object
                  store:
                    description: BackupStore in the same namespace.
                    maxLength: 253
                    minLength: 1
                    type: string
                  timeZone:
                    description: "Time zone of the schedule, such as Europe/Berlin. Defaults to Etc/UTC."
                    maxLength: 64
                    minLength: 1
                    type: string
                  verify:
                    description: "If true, each full backup gets a test restore."
                    type: boolean
                required:
                - store
                type: object
              certificateProfile:
                description: "A certificate for each unit, issued by cert-manager and mounted at /CERT_MOUNT. It can't be combined with certificateSecret."
                properties:
                  organizations:
                    description: Organizations of the certificates. They also appear in the annotation unit-operator/certificate.volume.certORG of Units and Pods.
                    items:
                      type: string
                    maxItems: 8
                    type: array
                  rootSecret:
                    description: "Name of a Secret in the same namespace with the issuing CA, as tls.crt and tls.key."
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - rootSecret
                type: object
              certificateSecret:
                description: Secret with the certificate that the engine presents to its clients.
                properties:
                  name:
                    description: "Name of a Secret in the same namespace, mounted read-only at /CERT_MOUNT."
                    maxLength: 253
                    minLength: 1
                    type: string
                  organization:
                    description: "Organization of the certificate, for the annotation unit-operator/certificate.volume.certORG of Units and Pods."
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              deletionProtection:
                description: "If true, the API server refuses to delete this set, its PVCs and its namespace."
                type: boolean
              disposable:
                description: "If true, losing the set's data is acceptable, so it gets no warning or alert for lacking backups. Nothing else changes."
                type: boolean
              edition:
                description: "Edition of the engine. Empty and \"community\" select the version's standard image. An edition that the plugin declares has its own versions and images. Any other value is appended to the image tag, as in 8.0.41-enterprise."
                maxLength: 40
                type: string
              emptyDir:
                description: Volumes that are empty in each new Pod.
                items:
                  properties:
                    mountPath:
                      description: Absolute path in the engine's container.
                      maxLength: 255
                      minLength: 2
                      pattern: ^/.*
                      type: string
                    name:
                      description: "Name of the volume, such as log."
                      maxLength: 63
                      minLength: 1
                      type: string
                    size:
                      description: "Size limit, such as 1Gi. There is none by default. The kubelet evicts a Pod that exceeds it."
                      maxLength: 32
                      minLength: 1
                      type: string
                  required:
                  - mountPath
                  - name
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              env:
                description: "Environment variables of the engine's container, also read by the plugin, such as ADM_USER. A change is rolled out unit by unit."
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
              externalService:
                description: "Service <unitset>-svc, which selects all ready units. Removing this field removes the Service."
                properties:
                  allocateLoadBalancerNodePorts:
                    description: Whether node ports are allocated for the load balancer. Defaults to true. Only with type LoadBalancer.
                    type: boolean
                  annotations:
                    additionalProperties:
                      type: string
                    description: "Annotations of the Service, for example for a load balancer."
                    type: object
                  externalTrafficPolicy:
                    description: "Cluster: any node forwards to any unit. Local: a node forwards to its own units only, which preserves the client's address. Only with type NodePort or LoadBalancer."
                    enum:
                    - Cluster
                    - Local
                    type: string
                  loadBalancerClass:
                    description: "Load balancer implementation to use. Only with type LoadBalancer, and can't be changed while the Service has that type."
                    maxLength: 317
                    minLength: 1
                    type: string
                  loadBalancerSourceRanges:
                    description: "Client networks that the load balancer allows, such as 10.0.0.0/8. Only with type LoadBalancer."
                    items:
                      type: string
                    maxItems: 64
                    type: array
                  type:
                    description: Type of the Service. Defaults to ClusterIP.
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "loadBalancerClass can't be changed while the type is LoadBalancer: remove the Service, then add it with another class"
                  rule: "!has(self.type) || self.type != 'LoadBalancer' || !has(oldSelf.type) || oldSelf.type != 'LoadBalancer' || (has(oldSelf.loadBalancerClass) ? oldSelf.loadBalancerClass : '') == (has(self.loadBalancerClass) ? self.loadBalancerClass : '')"
              extraContainers:
                description: Additional containers in each Pod. A unit is ready only while they are. A change is rolled out unit by unit.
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
                maxItems: 8
                type: array
              extraVolume:
                description: "Additional volumes, mounted into the engine's container."
                items:
                  properties:
                    volume:
                      description: "The volume, as in a Pod."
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
                    volumeMountPath:
                      description: Absolute path in the engine's container.
                      maxLength: 255
                      minLength: 2
                      pattern: ^/.*
                      type: string
                  required:
                  - volume
                  - volumeMountPath
                  type: object
                maxItems: 16
                type: array
              finalBackup:
                description: "If true, the set's deletion waits for a last backup to the store of spec.backup."
                type: boolean
              hibernate:
                description: "Shuts the database down and deletes its Pods, the primary last. Volumes, Secrets and Services are kept."
                type: boolean
              image:
                description: "Image of the engine, instead of the installation's. It must contain the engine in spec.version, and {version} stands for that. A change is rolled out unit by unit."
                maxLength: 512
                minLength: 1
                type: string
              imagePullSecrets:
                description: Secrets with credentials for the image registries.
                items:
                  properties:
                    name:
                      description: Name of a Secret in the same namespace.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              maintenanceWindow:
                description: "When changes may restart Pods. Without it, they are rolled out at once. Failover and healing never wait."
                properties:
                  duration:
                    description: "How long it stays open, such as 90m, 4h or 2d."
                    maxLength: 32
                    minLength: 1
                    type: string
                  schedule:
                    description: "When the window opens, as a cron schedule such as \"0 2 * * SUN\"."
                    maxLength: 200
                    minLength: 1
                    type: string
                  timeZone:
                    description: "Time zone of the schedule, such as Europe/Berlin. Defaults to UTC."
                    maxLength: 64
                    type: string
                required:
                - duration
                - schedule
                type: object
              minReadySeconds:
                description: Seconds that an updated unit must be ready before the next one is updated. Defaults to 0.
                maximum: 86400.0
                minimum: 0.0
                type: integer
              networkPolicy:
                description: "Creates a NetworkPolicy for the Pods. Write {} for the defaults. Removing this field removes it."
                properties:
                  clients:
                    description: "Who may connect to the engine's client ports, as in a NetworkPolicy's ingress rule. Defaults to all Pods of the set's namespace."
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.cidr"
                            except:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.except"
                          type: object
                          description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock"
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.key"
                                  operator:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.operator"
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.values"
                                type: object
                              type: array
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions"
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchLabels"
                          type: object
                          description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector"
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.key"
                                  operator:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.operator"
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.values"
                                type: object
                              type: array
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions"
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchLabels"
                          type: object
                          description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector"
                      type: object
                    maxItems: 32
                    type: array
                  monitoring:
                    description: Who may read the metrics. Defaults to all Pods of the cluster.
                    items:
                      properties:
                        ipBlock:
                          properties:
                            cidr:
                              type: string
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.cidr"
                            except:
                              items:
                                type: string
                              type: array
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.except"
                          type: object
                          description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock"
                        namespaceSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.key"
                                  operator:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.operator"
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.values"
                                type: object
                              type: array
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions"
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchLabels"
                          type: object
                          description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector"
                        podSelector:
                          properties:
                            matchExpressions:
                              items:
                                properties:
                                  key:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.key"
                                  operator:
                                    type: string
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.operator"
                                  values:
                                    items:
                                      type: string
                                    type: array
                                    description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.values"
                                type: object
                              type: array
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions"
                            matchLabels:
                              additionalProperties:
                                type: string
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchLabels"
                          type: object
                          description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector"
                      type: object
                    maxItems: 32
                    type: array
                type: object
              nodeAffinityPreset:
                description: Labels that a node must have; a node has to satisfy all entries.
                items:
                  properties:
                    key:
                      description: Key of the node label.
                      maxLength: 317
                      minLength: 1
                      type: string
                    values:
                      description: Allowed values.
                      items:
                        type: string
                      minItems: 1
                      type: array
                  required:
                  - key
                  - values
                  type: object
                type: array
              nodeSelector:
                additionalProperties:
                  type: string
                description: Labels that a node must have. A change is rolled out unit by unit.
                type: object
              parameters:
                additionalProperties:
                  x-kubernetes-preserve-unknown-fields: true
                description: "Engine parameters by name, such as max_connections: 500. Dynamic parameters are applied to the running engine. The others take effect at the next restart."
                type: object
              pause:
                default: false
                description: "Pauses all changes to this set's Units and Services. Terminated Pods are still replaced, and status is still updated."
                type: boolean
              persistentVolumeClaimRetentionPolicy:
                description: What happens to the PVCs when units are deleted.
                properties:
                  whenDeleted:
                    default: Retain
                    description: "What happens when the UnitSet is deleted: Retain keeps the PVCs and their data, and Delete deletes them."
                    enum:
                    - Delete
                    - Retain
                    type: string
                  whenScaled:
                    default: Retain
                    description: "What happens when a scale-in removes a unit: Retain keeps its PVCs for a later scale-out, and Delete deletes them once its Pod is gone."
                    enum:
                    - Delete
                    - Retain
                    type: string
                type: object
              plugin:
                description: The engine's plugin. Defaults to the newest version.
                properties:
                  version:
                    description: "Pins the plugin version for this set's units, such as 0.1.0. Defaults to the newest. Changing it replaces no Pod."
                    maxLength: 63
                    minLength: 1
                    type: string
                type: object
              podAntiAffinityPreset:
                description: Whether units of this set should (soft) or must (hard) run on different nodes.
                enum:
                - hard
                - soft
                type: string
              podMonitor:
                description: How Prometheus discovers the metrics of the units.
                properties:
                  enable:
                    default: false
                    description: "If true, UPM creates the PodMonitor <unitset>-exporter-podmon. This needs the Prometheus operator's CRDs."
                    type: boolean
                  endpoints:
                    description: Endpoints to scrape. Defaults to the agent's metrics.
                    items:
                      properties:
                        interval:
                          description: "Scrape interval, such as 30s. Defaults to Prometheus' global interval."
                          maxLength: 16
                          type: string
                        path:
                          description: Path of the metrics. Defaults to /metrics.
                          maxLength: 255
                          pattern: ^/.*
                          type: string
                        port:
                          description: "Name of the Pods' port: metrics (the default) for the agent's port, or one of the engine's ports."
                          maxLength: 63
                          type: string
                        relabelConfigs:
                          description: "Relabeling rules for the target, in order."
                          items:
                            properties:
                              action:
                                description: "Action of the rule, such as replace (the default), keep or drop."
                                maxLength: 16
                                type: string
                              regex:
                                description: Regular expression that their values must match. By default all values match.
                                maxLength: 1024
                                type: string
                              replacement:
                                description: Value of the target label. Defaults to the first group of regex.
                                maxLength: 1024
                                type: string
                              sourceLabels:
                                description: Labels whose values are matched.
                                items:
                                  type: string
                                maxItems: 16
                                type: array
                              targetLabel:
                                description: Label that gets the result.
                                maxLength: 253
                                type: string
                            type: object
                          maxItems: 32
                          type: array
                      type: object
                    maxItems: 8
                    type: array
                type: object
              priorityClassName:
                description: Priority class of the Pods. Defaults to the cluster's default class.
                maxLength: 253
                type: string
              proxy:
                description: "Puts a proxy in front of the database, as the UnitSet <unitset>-proxy. Write {} for the defaults. Removing this field removes the proxy."
                properties:
                  certificateSecret:
                    description: Secret with the certificate that the proxy presents to clients. Defaults to the database's.
                    properties:
                      name:
                        description: "Name of a Secret in the same namespace, mounted read-only at /CERT_MOUNT."
                        maxLength: 253
                        minLength: 1
                        type: string
                      organization:
                        description: "Organization of the certificate, for the annotation unit-operator/certificate.volume.certORG of Units and Pods."
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  parameters:
                    additionalProperties:
                      x-kubernetes-preserve-unknown-fields: true
                    description: The proxy's parameters by name.
                    type: object
                  resources:
                    description: CPU and memory of each proxy unit.
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        description: "Upper limits, such as cpu: \"2\" and memory: 4Gi."
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          x-kubernetes-int-or-string: true
                        description: Resources that are reserved on the node.
                        type: object
                    type: object
                  service:
                    description: "The Service <unitset>-proxy-svc, which applications connect to."
                    properties:
                      allocateLoadBalancerNodePorts:
                        description: Whether node ports are allocated for the load balancer. Defaults to true. Only with type LoadBalancer.
                        type: boolean
                      annotations:
                        additionalProperties:
                          type: string
                        description: "Annotations of the Service, for example for a load balancer."
                        type: object
                      externalTrafficPolicy:
                        description: "Cluster: any node forwards to any unit. Local: a node forwards to its own units only, which preserves the client's address. Only with type NodePort or LoadBalancer."
                        enum:
                        - Cluster
                        - Local
                        type: string
                      loadBalancerClass:
                        description: "Load balancer implementation to use. Only with type LoadBalancer, and can't be changed while the Service has that type."
                        maxLength: 317
                        minLength: 1
                        type: string
                      loadBalancerSourceRanges:
                        description: "Client networks that the load balancer allows, such as 10.0.0.0/8. Only with type LoadBalancer."
                        items:
                          type: string
                        maxItems: 64
                        type: array
                      type:
                        description: Type of the Service. Defaults to ClusterIP.
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: "loadBalancerClass can't be changed while the type is LoadBalancer: remove the Service, then add it with another class"
                      rule: "!has(self.type) || self.type != 'LoadBalancer' || !has(oldSelf.type) || oldSelf.type != 'LoadBalancer' || (has(oldSelf.loadBalancerClass) ? oldSelf.loadBalancerClass : '') == (has(self.loadBalancerClass) ? self.loadBalancerClass : '')"
                  type:
                    description: The proxy's engine. It is needed only if several installed plugins have a proxy for this database.
                    maxLength: 31
                    type: string
                  units:
                    description: Number of proxy units. Defaults to 2.
                    maximum: 99.0
                    minimum: 1.0
                    type: integer
                  version:
                    description: "The proxy's version, in quotes. Without it, a new proxy gets its plugin's default and keeps that."
                    maxLength: 63
                    minLength: 1
                    type: string
                type: object
              resizePolicy:
                description: Whether a change of CPU or memory restarts the engine's container. Kubernetes' default applies if this is omitted.
                items:
                  properties:
                    resourceName:
                      description: "The resource: cpu or memory."
                      enum:
                      - cpu
                      - memory
                      type: string
                    restartPolicy:
                      description: "NotRequired: the resource is changed while the container runs. RestartContainer: the container is restarted."
                      enum:
                      - NotRequired
                      - RestartContainer
                      type: string
                  required:
                  - resourceName
                  - restartPolicy
                  type: object
                maxItems: 2
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - resourceName
              resources:
                description: CPU and memory of the engine's container. Its configuration is sized from the limits. A change is rolled out unit by unit.
                properties:
                  limits:
                    additionalProperties:
                      x-kubernetes-preserve-unknown-fields: true
                    description: "Upper limits, such as cpu: \"2\" and memory: 4Gi."
                    type: object
                  requests:
                    additionalProperties:
                      x-kubernetes-preserve-unknown-fields: true
                    description: Resources that are reserved on the node.
                    type: object
                type: object
              restoreFrom:
                description: Backup that each unit restores to its empty data volume. A unit that has data is never overwritten.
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
              secret:
                description: "Secret with the passwords of the database accounts. Without it, UPM generates them in the Secret <unitset>-secret."
                properties:
                  cipher:
                    description: "Encryption key for encrypted passwords. Omit it if the values are plain passwords, or raw bytes that are encrypted with the key of the namespace's Project."
                    properties:
                      key:
                        description: Key in the Secret that holds the 32 characters of the AES-256 key.
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of a Secret in the same namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - key
                    - name
                    type: object
                  mountPath:
                    description: Absolute path in the engine's container where it is mounted. Defaults to /SECRET_MOUNT.
                    maxLength: 255
                    minLength: 2
                    pattern: ^/.*
                    type: string
                  name:
                    description: "Name of a Secret in the same namespace. Each key is a user name, and its value is the password."
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              serviceAccountName:
                description: "Service account of the Pods, for example one with a role for the backups' object store. Defaults to the namespace's default account. A change is rolled out unit by unit."
                maxLength: 253
                type: string
              sharedConfigName:
                description: "ConfigMap in the same namespace with settings shared by several sets. Its key <type>_ports is a JSON list of {name, containerPort} that overrides the engine's port numbers. If the ConfigMap doesn't exist, the engine's default ports are used."
                type: string
              standbyOf:
                description: "Makes the set a read-only standby of another set. For a switchover, remove it from the standby and add it to the source, in any order. One of these changes alone has no effect."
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
              storageClassName:
                description: Storage class of the volume that storageSize stands for. Defaults to the cluster's default class.
                maxLength: 253
                minLength: 1
                type: string
              storagePolicy:
                description: "Whether volumes grow by themselves, and whether they may be replaced."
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
              storageSize:
                description: "Size of each unit's data volume, such as 10Gi. It is short for an entry in storages."
                maxLength: 32
                minLength: 1
                type: string
              storages:
                description: "Persistent volumes. Each unit gets one PVC per entry, named <unit>-<name>."
                items:
                  properties:
                    mountPath:
                      description: "Absolute path in the engine's container. Defaults to /<NAME>_MOUNT, such as /DATA_MOUNT."
                      maxLength: 255
                      minLength: 2
                      pattern: ^/.*
                      type: string
                    name:
                      description: "Name of the volume, such as data or log; the engine's reference page lists them."
                      maxLength: 63
                      minLength: 1
                      type: string
                    size:
                      description: "Size, such as 10Gi. It can be increased if the storage class allows that, and decreased only with storagePolicy.allowReplacement."
                      maxLength: 32
                      minLength: 1
                      type: string
                    storageClassName:
                      description: "Storage class. Defaults to the cluster's default class. It can't be changed once a volume exists, except with storagePolicy.allowReplacement."
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                  - name
                  - size
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - name
              terminationGracePeriodSeconds:
                description: How long a Pod may take to shut down before it is killed. Defaults to 300. A change is rolled out unit by unit.
                maximum: 86400.0
                minimum: 60.0
                type: integer
              tls:
                description: "The certificate that UPM issues, unless certificateSecret or certificateProfile is set."
                properties:
                  enabled:
                    description: Whether UPM issues a certificate from the set's own CA. Defaults to true for a new set. A change is rolled out unit by unit.
                    type: boolean
                  hosts:
                    description: "Additional DNS names and IP addresses in the certificate, such as those of a load balancer."
                    items:
                      type: string
                    maxItems: 32
                    type: array
                type: object
              tolerations:
                description: Tolerations of the Pods. A change is rolled out unit by unit.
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
                maxItems: 32
                type: array
              topology:
                description: Replication or cluster that the units form.
                properties:
                  backend:
                    description: "For a UnitSet of proxies: the database behind them. UPM sets this field from the database's spec.proxy."
                    properties:
                      cipher:
                        description: "Encryption key of that password, if it is encrypted."
                        properties:
                          key:
                            description: Key in the Secret that holds the 32 characters of the AES-256 key.
                            maxLength: 253
                            minLength: 1
                            type: string
                          name:
                            description: Name of a Secret in the same namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        required:
                        - key
                        - name
                        type: object
                      name:
                        description: "Name of the database's topology object, in the same namespace."
                        maxLength: 63
                        minLength: 1
                        type: string
                      secret:
                        description: Secret with the password of the database's administrator.
                        maxLength: 253
                        minLength: 1
                        type: string
                      user:
                        description: "The administrator's user name, which is the key in that Secret."
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    - secret
                    - user
                    type: object
                  mode:
                    description: "Replication or cluster mode of the engine, such as rpl_semi_sync. The runtime creates and owns a topology object for it, with the UnitSet's name. Defaults to the engine's usual mode."
                    maxLength: 63
                    minLength: 1
                    type: string
                  service:
                    description: Services <unitset>-readwrite and <unitset>-readonly.
                    properties:
                      allocateLoadBalancerNodePorts:
                        description: Whether node ports are allocated for the load balancer. Defaults to true. Only with type LoadBalancer.
                        type: boolean
                      annotations:
                        additionalProperties:
                          type: string
                        description: "Annotations of the Service, for example for a load balancer."
                        type: object
                      externalTrafficPolicy:
                        description: "Cluster: any node forwards to any unit. Local: a node forwards to its own units only, which preserves the client's address. Only with type NodePort or LoadBalancer."
                        enum:
                        - Cluster
                        - Local
                        type: string
                      loadBalancerClass:
                        description: "Load balancer implementation to use. Only with type LoadBalancer, and can't be changed while the Service has that type."
                        maxLength: 317
                        minLength: 1
                        type: string
                      loadBalancerSourceRanges:
                        description: "Client networks that the load balancer allows, such as 10.0.0.0/8. Only with type LoadBalancer."
                        items:
                          type: string
                        maxItems: 64
                        type: array
                      type:
                        description: Type of the Service. Defaults to ClusterIP.
                        enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: "loadBalancerClass can't be changed while the type is LoadBalancer: remove the Service, then add it with another class"
                      rule: "!has(self.type) || self.type != 'LoadBalancer' || !has(oldSelf.type) || oldSelf.type != 'LoadBalancer' || (has(oldSelf.loadBalancerClass) ? oldSelf.loadBalancerClass : '') == (has(self.loadBalancerClass) ? self.loadBalancerClass : '')"
                type: object
              topologySpreadConstraints:
                description: "How the units are spread over zones, racks or nodes."
                items:
                  properties:
                    labelSelector:
                      description: Label selector for the Pods that are counted. Defaults to the Pods of this set.
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key:
                                type: string
                                description: "See: kubectl explain deployment.spec.selector.matchExpressions.key"
                              operator:
                                type: string
                                description: "See: kubectl explain deployment.spec.selector.matchExpressions.operator"
                              values:
                                items:
                                  type: string
                                type: array
                                description: "See: kubectl explain deployment.spec.selector.matchExpressions.values"
                            type: object
                          type: array
                          description: "See: kubectl explain deployment.spec.selector.matchExpressions"
                        matchLabels:
                          additionalProperties:
                            type: string
                          type: object
                          description: "See: kubectl explain deployment.spec.selector.matchLabels"
                      type: object
                    maxSkew:
                      description: Maximum difference in the number of units between two domains. 1 spreads them as evenly as possible.
                      maximum: 999.0
                      minimum: 1.0
                      type: integer
                    minDomains:
                      description: Minimum number of domains. Only with DoNotSchedule.
                      maximum: 999.0
                      minimum: 1.0
                      type: integer
                    topologyKey:
                      description: "Key of the node label whose values are the domains, such as topology.kubernetes.io/zone."
                      maxLength: 317
                      minLength: 1
                      type: string
                    whenUnsatisfiable:
                      description: "DoNotSchedule: a unit that would violate the constraint stays pending. ScheduleAnyway: it is placed where the skew is smallest."
                      enum:
                      - DoNotSchedule
                      - ScheduleAnyway
                      type: string
                  required:
                  - maxSkew
                  - topologyKey
                  - whenUnsatisfiable
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys:
                - topologyKey
                - whenUnsatisfiable
              type:
                description: "Database engine, as its plugin names it. It is also the name of the engine's container, and can't be changed."
                maxLength: 31
                minLength: 1
                type: string
              unitService:
                description: "One Service <unit>-svc for each unit, whether it is ready or not. Removing this field removes them."
                properties:
                  allocateLoadBalancerNodePorts:
                    description: Whether node ports are allocated for the load balancer. Defaults to true. Only with type LoadBalancer.
                    type: boolean
                  annotations:
                    additionalProperties:
                      type: string
                    description: "Annotations of the Service, for example for a load balancer."
                    type: object
                  externalTrafficPolicy:
                    description: "Cluster: any node forwards to any unit. Local: a node forwards to its own units only, which preserves the client's address. Only with type NodePort or LoadBalancer."
                    enum:
                    - Cluster
                    - Local
                    type: string
                  loadBalancerClass:
                    description: "Load balancer implementation to use. Only with type LoadBalancer, and can't be changed while the Service has that type."
                    maxLength: 317
                    minLength: 1
                    type: string
                  loadBalancerSourceRanges:
                    description: "Client networks that the load balancer allows, such as 10.0.0.0/8. Only with type LoadBalancer."
                    items:
                      type: string
                    maxItems: 64
                    type: array
                  type:
                    description: Type of the Service. Defaults to ClusterIP.
                    enum:
                    - ClusterIP
                    - LoadBalancer
                    - NodePort
                    type: string
                type: object
                x-kubernetes-validations:
                - message: "loadBalancerClass can't be changed while the type is LoadBalancer: remove the Service, then add it with another class"
                  rule: "!has(self.type) || self.type != 'LoadBalancer' || !has(oldSelf.type) || oldSelf.type != 'LoadBalancer' || (has(oldSelf.loadBalancerClass) ? oldSelf.loadBalancerClass : '') == (has(self.loadBalancerClass) ? self.loadBalancerClass : '')"
              units:
                description: "Number of units. Units are named <unitset>-0, <unitset>-1 and so on; those with the highest numbers are removed first."
                maximum: 999.0
                minimum: 1.0
                type: integer
                x-kubernetes-validations:
                - message: "a UnitSet needs at least one unit; to stop the database and keep its data, run: upm stop NAME"
                  rule: self >= 1
              updateStrategy:
                description: How changes are rolled out to running units.
                properties:
                  parameterRestart:
                    description: "What happens when changed parameters need a restart. OnRequest (the default): they wait for the next restart, and the Unit's condition ConfigApplied lists them. Automatic: UPM does a rolling restart."
                    enum:
                    - Automatic
                    - OnRequest
                    type: string
                  rollingUpdate:
                    description: Settings of RollingUpdate.
                    properties:
                      maxUnavailable:
                        description: Maximum number of units that may be unavailable at a time. Defaults to 1.
                        minimum: 1.0
                        type: integer
                      partition:
                        description: Units with a lower ordinal are not updated. 0 (the default) updates all.
                        minimum: 0.0
                        type: integer
                    type: object
                  type:
                    description: "RollingUpdate (the default): units are updated one by one, with the primary last, and the rollout halts at the first unit that doesn't become ready. OnDelete: a unit is updated when its Pod is deleted."
                    enum:
                    - OnDelete
                    - RollingUpdate
                    type: string
                type: object
              version:
                description: "Engine version, as a string in quotes, such as \"8.0.41\". A change is rolled out unit by unit. Without it, a new set gets its plugin's default and keeps that."
                maxLength: 63
                minLength: 1
                x-kubernetes-preserve-unknown-fields: true
              storage:
                description: Former name of storages.
                items:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  required:
                  - mountPath
                  - name
                  - size
                type: array
            required:
            - type
            - units
            type: object
            x-kubernetes-validations:
            - fieldPath: .type
              message: "spec.type can't be changed: create another UnitSet and move the data"
              messageExpression: "\"spec.type can't be changed from \" + oldSelf.type + \" to \" + self.type + \": create another UnitSet and move the data\""
              rule: self.type == oldSelf.type
            - fieldPath: .certificateProfile
              message: "set either certificateSecret or certificateProfile: both are mounted at /CERT_MOUNT"
              rule: '!has(self.certificateSecret) || !has(self.certificateProfile)'
            - fieldPath: .restoreFrom
              message: "spec.restoreFrom can only be set when the UnitSet is created: existing data is never overwritten"
              rule: '!has(self.restoreFrom) || has(oldSelf.restoreFrom)'
          status:
            properties:
              binding:
                description: The administrator's connection Secret.
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                type: object
              conditions:
                description: "Ready: all units and their topology are ready. Progressing: changes are being rolled out. Degraded: the set needs your attention. Valid: the spec can be applied. IndependentUnits: only present while several units run without a topology. EndOfLife: only present while the version gets no more fixes. UnsafeDefaults and OutdatedDefaults: only present while the set lacks defaults that a new one gets; the reason has their names. Standby: only present for a standby of another set, and for its source. SingleFailureDomain: only present while one node or zone has all units. SharedPodTemplates: only present while the set has or awaits some."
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
              coverage:
                description: "A summary of the set's backups, which upm coverage evaluates."
                properties:
                  backupDue:
                    description: When the next backup is or was due.
                    type: string
                  coveredBy:
                    description: "For a ClusterMember, the set whose backups include its data."
                    type: string
                  exemption:
                    description: "Why the set needs no backups of its own: Disposable, Temporary, Standby, NoData or ClusterMember."
                    type: string
                  failedBackup:
                    description: "The last Backup, if it has failed."
                    type: string
                  hibernatedSince:
                    description: Since when the set is hibernated.
                    type: string
                  lastBackup:
                    description: The last successful backup of all data of this database.
                    properties:
                      bytes:
                        description: "Size of the data in the last full backup, in bytes."
                        type: integer
                      name:
                        description: Name of the Backup.
                        type: string
                      time:
                        description: The time that it restores.
                        type: string
                    type: object
                  lastTestRestore:
                    description: The last test restore that has ended.
                    properties:
                      backup:
                        description: "Name of the tested Backup, which may have expired since."
                        type: string
                      passed:
                        description: Whether the data was restored and passed its check.
                        type: boolean
                      time:
                        description: When it ended.
                        type: string
                    type: object
                  logsDue:
                    description: When the next scheduled log backup is or was due.
                    type: string
                  measuredRestore:
                    description: The last restore whose duration was measured.
                    properties:
                      bytes:
                        description: "Size of the data at that time, in bytes. It is 0 if unknown."
                        type: integer
                      seconds:
                        description: Seconds from its start until the unit was ready.
                        type: integer
                      source:
                        description: "TestRestore, or Restore for the one that created this set."
                        type: string
                      time:
                        description: When it ended.
                        type: string
                    type: object
                  schedule:
                    description: "State of the backup schedules: Active, Suspended, Invalid, None, or Unsupported if the engine has no backups."
                    type: string
                  unitsWithoutBackup:
                    description: "Units that are independent servers, and whose data no backup has."
                    items:
                      type: string
                    type: array
                  window:
                    description: "The recovery window, if the set archives logs."
                    properties:
                      failing:
                        description: Whether the window has stopped growing.
                        type: boolean
                      from:
                        description: The first time.
                        type: string
                      gapCount:
                        description: Number of periods in it whose logs are missing.
                        type: integer
                      gaps:
                        description: "The last ten of those periods, oldest first."
                        items:
                          properties:
                            from:
                              description: The last restorable time before it.
                              type: string
                            until:
                              description: The first restorable time after it.
                              type: string
                          type: object
                        type: array
                      unknown:
                        description: Whether the current end of the archive is unknown.
                        type: boolean
                      until:
                        description: The last known time. Absent while archiving keeps up.
                        type: string
                    type: object
                type: object
              dataClaims:
                additionalProperties:
                  type: string
                description: "The status.dataClaim of each Unit. A Unit that is deleted and recreated gets it back, so that it doesn't start on an empty volume."
                type: object
              defaults:
                description: The values that UPM chose for fields that the spec omits.
                properties:
                  accessParameters:
                    additionalProperties:
                      type: string
                    description: "The parameters that limit the logins to the set that this one is a copy of, while spec.parameters omits them."
                    type: object
                  certificateSecret:
                    description: Secret with the certificate that UPM issues.
                    type: string
                  cpu:
                    description: CPU request while spec.resources is omitted.
                    type: string
                  emptyDir:
                    description: "Name of the data volume that is an emptyDir, because the engine keeps no data."
                    type: string
                  memory:
                    description: Memory request and limit while spec.resources is omitted.
                    type: string
                  mode:
                    description: Mode while spec.topology.mode is omitted.
                    type: string
                  networkPolicy:
                    description: "The policy of the set that this one is a copy of, while spec.networkPolicy is omitted."
                    properties:
                      clients:
                        description: "Who may connect to the engine's client ports, as in a NetworkPolicy's ingress rule. Defaults to all Pods of the set's namespace."
                        items:
                          properties:
                            ipBlock:
                              properties:
                                cidr:
                                  type: string
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.cidr"
                                except:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.except"
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock"
                            namespaceSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.key"
                                      operator:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.operator"
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.values"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions"
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchLabels"
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector"
                            podSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.key"
                                      operator:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.operator"
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.values"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions"
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchLabels"
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector"
                          type: object
                        maxItems: 32
                        type: array
                      monitoring:
                        description: Who may read the metrics. Defaults to all Pods of the cluster.
                        items:
                          properties:
                            ipBlock:
                              properties:
                                cidr:
                                  type: string
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.cidr"
                                except:
                                  items:
                                    type: string
                                  type: array
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock.except"
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.ipBlock"
                            namespaceSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.key"
                                      operator:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.operator"
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions.values"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchExpressions"
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector.matchLabels"
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.namespaceSelector"
                            podSelector:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.key"
                                      operator:
                                        type: string
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.operator"
                                      values:
                                        items:
                                          type: string
                                        type: array
                                        description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions.values"
                                    type: object
                                  type: array
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchExpressions"
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  type: object
                                  description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector.matchLabels"
                              type: object
                              description: "See: kubectl explain networkpolicy.spec.ingress.from.podSelector"
                          type: object
                        maxItems: 32
                        type: array
                    type: object
                  optIn:
                    additionalProperties:
                      type: boolean
                    description: "The defaults that a set has only on request, by name, and whether this one has them."
                    type: object
                  replicatedMode:
                    description: The value of mode once the set has several ready units.
                    type: string
                  requireTls:
                    description: Whether the variable SSL_MODE turns require_tls on while that parameter is omitted.
                    type: boolean
                  safety:
                    description: "Names of the defaults that can lock out a client, and that the set and its proxy have."
                    items:
                      type: string
                    type: array
                  secret:
                    description: Secret with the generated passwords while spec.secret is omitted.
                    type: string
                  serviceAccountName:
                    description: "Service account of the BackupStore, while spec.serviceAccountName is omitted."
                    type: string
                  sharedService:
                    description: Whether the units share a ClusterIP Service while spec.externalService is omitted.
                    type: boolean
                  singleUnitMode:
                    description: The value of mode while the set has one unit.
                    type: string
                  tls:
                    description: Whether UPM issues a certificate while spec.tls.enabled is omitted.
                    type: boolean
                  version:
                    description: Engine version while spec.version is omitted.
                    type: string
                  volume:
                    description: Name of the volume that spec.storageSize stands for.
                    type: string
                  volumeSizes:
                    additionalProperties:
                      type: string
                    description: "The sizes that volumes have grown to, by name. They apply while the spec has a smaller one."
                    type: object
                type: object
              externalService:
                description: The external Service.
                properties:
                  name:
                    description: Name of the Service.
                    type: string
                type: object
              inUpdate:
                description: "Units that are being updated, separated by commas, or \"false\" if there are none."
                type: string
              lackingDefaults:
                description: The defaults that the conditions UnsafeDefaults and OutdatedDefaults name.
                items:
                  properties:
                    adopted:
                      description: "Whether the set has adopted it, and it has yet to take effect."
                      type: boolean
                    message:
                      description: "The risk, and what the default changes."
                      type: string
                    name:
                      description: "Name of the default, as in the annotation upm.io/adopt-defaults."
                      type: string
                    takesEffectWith:
                      description: "What makes it take effect: Adoption, Restart or StopAndStart."
                      type: string
                    unsafe:
                      description: "Whether it prevents a wrong result, a loss or a leak."
                      type: boolean
                  type: object
                type: array
              observedGeneration:
                description: Generation of the spec that this status describes.
                type: integer
              pluginId:
                description: Id of the plugin that manages the set.
                type: string
              primary:
                description: "The primary, if the topology has one."
                type: string
              readyUnits:
                description: Number of units whose engine serves clients.
                type: integer
              selector:
                description: "Label selector of the Pods, for the scale subresource."
                type: string
              state:
                description: "Summary for people: Ready, Standby, Updating, Starting, NotReady, Degraded, Invalid, Paused, Stopped, Hibernating, Hibernated or Deleting. Programs should read the conditions."
                type: string
              unitImageSynced:
                description: Whether all units run the desired version.
                x-kubernetes-preserve-unknown-fields: true
              unitPVCSynced:
                description: Whether the PVCs are bound and have the desired size.
                x-kubernetes-preserve-unknown-fields: true
              unitResourceSynced:
                description: Whether all units have the desired CPU and memory.
                x-kubernetes-preserve-unknown-fields: true
              unitService:
                description: The Services of the units.
                properties:
                  name:
                    additionalProperties:
                      type: string
                    description: Name of each unit's Service.
                    type: object
                type: object
              units:
                description: Number of existing units.
                type: integer
              upgrade:
                description: The check and the backup that come before the units get the spec's version or image.
                properties:
                  backup:
                    description: The Backup that was taken before the upgrade.
                    type: string
                  checkedAt:
                    description: When the last check or backup ended.
                    type: string
                  image:
                    description: The target image.
                    type: string
                  inputs:
                    description: Hash of the Pod template and the parameters that are checked.
                    type: string
                  irreversible:
                    description: Whether the previous version can't open the data afterwards.
                    type: boolean
                  message:
                    description: "What is awaited, why it has failed, or what the check has noticed."
                    type: string
                  phase:
                    description: "Checking: the check runs. Failed: the check or the backup has failed. NeedsConsent: the upgrade is irreversible, and the set has no spec.backup. BackingUp: the backup before an irreversible upgrade runs. Passed: the rollout may go on."
                    enum:
                    - BackingUp
                    - Checking
                    - Failed
                    - NeedsConsent
                    - Passed
                    type: string
                  request:
                    description: The id in the annotation upm.io/check-upgrade that this answers.
                    type: string
                  version:
                    description: The target version.
                    type: string
                type: object
              upgradeCheck:
                description: The last check that the annotation upm.io/check-upgrade has requested.
                properties:
                  backup:
                    description: The Backup that was taken before the upgrade.
                    type: string
                  checkedAt:
                    description: When the last check or backup ended.
                    type: string
                  image:
                    description: The target image.
                    type: string
                  inputs:
                    description: Hash of the Pod template and the parameters that are checked.
                    type: string
                  irreversible:
                    description: Whether the previous version can't open the data afterwards.
                    type: boolean
                  message:
                    description: "What is awaited, why it has failed, or what the check has noticed."
                    type: string
                  phase:
                    description: "Checking: the check runs. Failed: the check or the backup has failed. NeedsConsent: the upgrade is irreversible, and the set has no spec.backup. BackingUp: the backup before an irreversible upgrade runs. Passed: the rollout may go on."
                    enum:
                    - BackingUp
                    - Checking
                    - Failed
                    - NeedsConsent
                    - Passed
                    type: string
                  request:
                    description: The id in the annotation upm.io/check-upgrade that this answers.
                    type: string
                  version:
                    description: The target version.
                    type: string
                type: object
              version:
                description: "Version that the servers report, or several during an upgrade. While none reports one, the desired version of the units."
                type: string
            type: object
            x-kubernetes-preserve-unknown-fields: true
            default:
              observedGeneration: -1
        type: object
        x-kubernetes-validations:
        - message: "metadata.name must start with a letter and contain only lower-case letters, digits and dashes: Service names are derived from it"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - message: "metadata.name must not be longer than 50 characters: names of at most 63 characters are derived from it"
          rule: size(self.metadata.name) <= 50
        - message: "storageClassName of a storage can't be changed: Kubernetes can't move a volume, unless spec.storagePolicy.allowReplacement lets UPM re-clone it"
          rule: "!has(oldSelf.status) || !has(oldSelf.status.readyUnits) || oldSelf.status.readyUnits == 0 || has(self.spec.storagePolicy) || !has(oldSelf.spec.storages) || !has(self.spec.storages) || self.spec.storages.all(s, !oldSelf.spec.storages.exists(o, o.name == s.name && (has(o.storageClassName) ? o.storageClassName : '') != (has(s.storageClassName) ? s.storageClassName : '')))"
        required:
        - spec
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.units
        statusReplicasPath: .status.units
      status: {}
