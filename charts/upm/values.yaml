# The runtime's image. There is no public one yet: `./upm up` builds and sets it.
image:
  reference: upm.local/upm-runtime:0.4.0
  pullPolicy: IfNotPresent

# Image with the agent, which an init container copies into each database Pod.
agentImage:
  reference: upm.local/upm-agent:0.4.0
  # How existing Pods get a new agent. InPlace: an ephemeral container installs it and the running agent restarts from it, so no Pod is
  # replaced and no database is restarted. WithPod: only when the Pod is replaced for another reason.
  changes: InPlace

imagePullSecrets: []

# Omits the Job that runs the check of `upm preflight` before an upgrade. Use it only if that Job can't run, and run the command instead.
skipPreflight: false

# Set this to amd64 or arm64 if the images above, or those of your engines, exist for only one architecture. The runtime and new
# database Pods are then scheduled only on such nodes. A UnitSet's own rule for kubernetes.io/arch takes precedence.
architecture: ""

# Overrides the plugins' default engine images, by engine and version, for example for a private registry:
#   imageOverrides:
#     ENGINE:
#       "1.2.3": registry.example.com/engine:1.2.3
#       1.x: registry.example.com/engine:{version}
imageOverrides: {}

# Replaces the plugins' default versions for new UnitSets and proxies. Existing ones keep their versions. Put each version in quotes:
#   defaultVersions:
#     ENGINE: "1.2.3"
#     ENGINE/EDITION: "2.10"
defaultVersions: {}

# Settings for plugins that are installed as Plugin objects.
plugins:
  # The signature policy for all plugins. A Plugin's own signaturePolicy can only be stricter. Required: one of trustedKeys must have
  # signed it. IfPresent: a signature must be valid if there is one and any key is trusted. None: signatures aren't checked.
  # Empty: once a key is trusted, a build needs a signature, unless it is installed already.
  signaturePolicy: ""
  # The policy for the TCK reports of installed plugins. It doesn't apply to plugins in the runtime's image. IfPresent: a report, if
  # there is one, must cover the plugin's features. Required: there must also be a report.
  tckPolicy: IfPresent
  # Public keys in PEM, Ed25519 or ECDSA with P-256:
  #   trustedKeys:
  #     - name: us
  #       publicKey: |
  #         -----BEGIN PUBLIC KEY-----
  trustedKeys: []
  # CA certificates in PEM for the servers that plugins are downloaded from, in addition to those that Java trusts.
  authorities: ""
  # Registries, as host:port, that are accessed without TLS.
  unencryptedRegistries: []
  cache:
    # The cache of downloaded plugins. By default it is lost with the Pod, and the next Pod reads their copies in ConfigMaps.
    # A PVC keeps them too. It needs ReadWriteMany if the replicas run on several nodes.
    existingClaim: ""
    sizeLimit: 1Gi

# The lock file from `upm assemble`; set it with --set-file lock=upm.lock. Only its plugins are loaded, and its trust settings are added to those above.
lock: ""

# One replica is the leader, and the others are standbys.
replicas: 2

# The duration of the leader's lease: how long a standby waits to take over when the leader's node is lost. The leader pauses when the
# API server hasn't answered for four fifths of it, and restarts after twice as long. Raise it if the API server is often that slow.
leaseSeconds: 5

resources:
  requests:
    # An idle runtime uses far less. On a busy node, this share decides how quickly a failover runs.
    cpu: 250m
    memory: 256Mi
  limits:
    memory: 512Mi

webhook:
  # Rejects invalid objects when they are applied. Without the webhook, the same messages appear in their conditions.
  enabled: true
  # What happens while the runtime is unavailable. Ignore: objects are accepted, so databases can be scaled, paused and deleted at any
  # time. The runtime validates them later; it reports an invalid one in its conditions and changes nothing for it. Fail: all changes
  # except deletions are rejected.
  failurePolicy: Ignore
  # The webhook's port. Firewalls of managed control planes often allow only some ports to the nodes, such as 10250.
  port: 8443

# Enable this if the control plane can reach nodes but not Pods (EKS with an overlay network). The runtime then uses the nodes' ports.
hostNetwork: false

# The HTTP proxy for plugin downloads.
proxy:
  # Include the port: http://proxy.example.com:3128
  url: ""
  # Hosts, domains (.example.com) and networks (10.0.0.0/8) that bypass the proxy. Addresses in the cluster always do.
  except: []

podDisruptionBudget:
  enabled: true

metrics:
  # The port of the runtime's metrics and health endpoints.
  port: 8080
  # Annotations of the metrics Service.
  annotations: {}
  # The monitors and rules need the CRDs of the Prometheus operator. Set labels to what your Prometheus selects.
  # Metrics of the runtime.
  serviceMonitor: {enabled: false, interval: 30s, labels: {}}
  # Metrics of the agents in all database Pods, in all namespaces.
  podMonitor: {enabled: false, interval: 30s, labels: {}}
  # Alerts. With the address of the manual's site in manualUrl, such as https://example.com/upm, each has a runbook_url.
  rules: {enabled: false, labels: {}, manualUrl: ""}
  # A ConfigMap that Grafana's sidecar finds by its label.
  dashboard: {enabled: false, labels: {grafana_dashboard: "1"}}

# If set, UPM manages only these namespaces and its own, and can read no Secret elsewhere. They must exist.
watchNamespaces: []

# Failover depends on the runtime, so give it at least the priority of the databases.
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
podAnnotations: {}

# Connects this cluster to a hub in another cluster. After enabling it, run "upm cluster join".
link:
  # Its service account may impersonate any user, like the hub's. It uses the image in hub.image.
  enabled: false
  resources:
    requests:
      cpu: 50m
      memory: 96Mi
    limits:
      memory: 192Mi
  # Further environment variables, such as HTTPS_PROXY.
  env: []
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}

# In a protected project, the API server refuses changes that don't come from an approved ticket of the hub. Service accounts are exempt.
protectedProjects:
  # Members of these Kubernetes groups are exempt too, so that they can work while the hub is down.
  exemptGroups: [system:masters, kubeadm:cluster-admins]
  # So are these users: controllers of a managed cluster whose names don't start with "system:".
  exemptUsers: [eks:vpc-resource-controller, eks:fargate-scheduler, eks:node-manager]

# The REST API and web console.
hub:
  # The hub needs a volume, and its service account may impersonate any user, so it is installed only on request.
  enabled: false
  image:
    reference: upm.local/upm-hub:0.4.0
    pullPolicy: IfNotPresent
  # The name of this cluster in the console and in the API's paths.
  clusterName: local
  # The address that users open, without a path: https://upm.example.com. The default is that of the Ingress. OIDC needs one.
  url: ""
  # The number of proxies in front of the hub that append to X-Forwarded-For. The default is 1 with the Ingress, and 0 without.
  trustedProxies: null
  # A Prometheus that scrapes the agents: http://prometheus.monitoring:9090. Without it, charts show at most the last 15 minutes.
  prometheusUrl: ""
  # With 2 or more, the hub's data are in a MySQL of three units that UPM runs. An existing hub then needs "upm hub migrate".
  replicas: 1
  # sqlite or mysql. The default is sqlite for one replica, and mysql for more.
  store: ""
  # The UnitSet upm-hub-store. It is kept when the release is uninstalled.
  mysql:
    # The default is the plugin's default version when the UnitSet is created.
    version: ""
    # The size and the storage class of each unit's volume.
    size: 5Gi
    storageClassName: ""
    resources:
      requests:
        cpu: 100m
        memory: 640Mi
      limits:
        memory: 1Gi
    # A BackupStore in the release's namespace, for daily backups and the binary logs.
    backupStore: ""
    # A Secret whose entry "key" has 32 to 128 random characters. By default Helm generates one, which Argo CD can't do.
    encryptionKeySecret: ""
  # The volume of the SQLite file with users, tokens and the audit log. The PVC is kept when the release is uninstalled.
  persistence:
    # false: all of that is lost with the Pod.
    enabled: true
    size: 1Gi
    # The default is the cluster's default storage class.
    storageClassName: ""
    existingClaim: ""
  service:
    type: ClusterIP
    port: 80
    # For the types NodePort and LoadBalancer. 0 lets Kubernetes choose.
    nodePort: 0
    annotations: {}
  ingress:
    enabled: false
    className: ""
    host: ""
    annotations: {}
    tls:
      enabled: true
      # The Secret with the certificate. Without one, the ingress controller uses its default certificate.
      secretName: ""
  # The HTTP proxy for webhooks and the OIDC provider. For one with a password, set HTTPS_PROXY from a Secret in env instead.
  proxy:
    # Include the port: http://proxy.example.com:3128
    url: ""
    # Hosts, domains (.example.com) and networks (10.0.0.0/8) that bypass the proxy. Names in .svc and .cluster.local always do.
    except: []
  # Further environment variables.
  env: []
  # Single sign-on with OpenID Connect. It is enabled when an issuer is set.
  oidc:
    issuer: ""
    clientId: ""
    # A Secret in the release's namespace. A public client has none.
    clientSecret: {secretName: "", key: clientSecret}
    # A Secret with the provider's CA certificates in PEM, if Java doesn't trust them.
    ca: {secretName: "", key: ca.crt}
    # The provider's name on the login page, the scopes, and the claims with the user's name and groups. Empty means the hub's default.
    name: ""
    scopes: []
    userClaim: ""
    groupsClaim: ""
  resources:
    requests:
      # Enough to answer on a busy node, which is when the console is needed.
      cpu: 200m
      memory: 256Mi
    limits:
      memory: 384Mi
  # Needs the CRDs of the Prometheus operator.
  serviceMonitor: {enabled: false, interval: 30s, labels: {}}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAnnotations: {}
