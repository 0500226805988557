# The runtime's image. There is no public one yet: `./upm up` builds and sets it.
image:
  reference: upm.local/upm-runtime:0.1.0
  pullPolicy: IfNotPresent

# Image with the agent, which an init container copies into each database Pod.
agentImage:
  reference: upm.local/upm-agent:0.1.0
  # How Pods that are there get another one. InPlace: an ephemeral container of the new image puts it beside the running one, which makes
  # way; no Pod is replaced and no database restarted. WithPod: when the Pod is replaced for another reason.
  changes: InPlace

imagePullSecrets: []

# The only architecture that the images above, or those of your engines, are for, as nodes name it: amd64 or arm64. In a cluster with
# other nodes, too, the runtime and new Pods of databases then keep to these; what a UnitSet says about kubernetes.io/arch itself holds.
architecture: ""

# Images of engines in place of their plugins' own, by engine and version, such as for a private registry:
#   imageOverrides:
#     ENGINE:
#       "1.2.3": registry.example.com/engine:1.2.3
#       1.x: registry.example.com/engine:{version}
imageOverrides: {}

# Plugins that are installed as objects of kind Plugin.
plugins:
  # What is asked of every plugin's signature; a Plugin's own signaturePolicy can only ask for more.
  # Required: by one of trustedKeys. IfPresent: one that is there must be right, as soon as a key is trusted. None.
  signaturePolicy: IfPresent
  # What is asked of the TCK reports of plugins that are installed; those of the runtime's image are its builder's business.
  # IfPresent: one that is there must prove what the plugin can do. Required: and there must be one.
  tckPolicy: IfPresent
  # Public keys in PEM, Ed25519 or ECDSA with P-256:
  #   trustedKeys:
  #     - name: us
  #       publicKey: |
  #         -----BEGIN PUBLIC KEY-----
  trustedKeys: []
  # Certificates in PEM of authorities whose servers plugins may come from, beside those that Java trusts.
  authorities: ""
  # Registries, as host:port, that are asked without TLS.
  unencryptedRegistries: []
  cache:
    # Where fetched plugins are kept. By default it goes with the Pod, which fetches them again when it is replaced; a claim (with
    # ReadWriteMany where replicas run on several nodes) keeps them, so that the source need not be there then.
    existingClaim: ""
    sizeLimit: 1Gi

# What `upm assemble` wrote, set with --set-file lock=upm.lock: exactly those plugins serve, and none that the image brings along.
lock: ""

# One is at work, the others stand by.
replicas: 2

# How long after the leader's node is lost another one takes over. The leader pauses when the API server hasn't answered for four fifths of
# it, and restarts after twice as long: raise it where the API server is often that slow.
leaseSeconds: 5

resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 512Mi

webhook:
  # Refuses bad objects at once. Without it the same sentences stand in their conditions.
  enabled: true
  # Ignore: while the runtime is away, objects are accepted, and judged by the runtime when it is back; the sentence stands in
  # their conditions then, and nothing is changed for a bad one. So databases can be scaled, paused and deleted at any time.
  # Fail: they are refused meanwhile, deletion excepted.
  failurePolicy: Ignore
  # Where the runtime listens. Firewalls of managed control planes often let only some ports through to nodes, such as 10250.
  port: 8443

# Where the control plane reaches nodes only, and no Pods (EKS with an overlay network). Ports are then the nodes' own.
hostNetwork: false

# How plugins are fetched from outside.
proxy:
  # With a port: http://proxy.example.com:3128
  url: ""
  # Hosts, domains (.example.com) and networks (10.0.0.0/8) that are reached without; those of the cluster are anyway.
  except: []

podDisruptionBudget:
  enabled: true

metrics:
  # Where the runtime's metrics and health are told.
  port: 8080
  # Annotations of the metrics Service.
  annotations: {}
  # What follows needs the resource kinds of the Prometheus operator; labels are what your Prometheus selects by.
  # Metrics of the runtime.
  serviceMonitor: {enabled: false, interval: 30s, labels: {}}
  # Metrics of the agents beside all databases, in all namespaces.
  podMonitor: {enabled: false, interval: 30s, labels: {}}
  # Alerts.
  rules: {enabled: false, labels: {}}
  # A ConfigMap that Grafana's sidecar finds by its label.
  dashboard: {enabled: false, labels: {grafana_dashboard: "1"}}

nodeSelector: {}
tolerations: []
affinity: {}
podAnnotations: {}
