apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "upm.name" . }}
  labels: {{- include "upm.labels" . | nindent 4 }}
rules:
  # UPM's own resources, including those that plugins declare.
  - apiGroups: [upm.syntropycloud.io, platform.upm.syntropycloud.io]
    resources: ["*"]
    verbs: [get, list, watch, create, patch, update, delete]
  # Plugins install their CRDs. The runtime never deletes one, because that would delete all its objects.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [""]
    resources: [pods, services, configmaps, persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, update, delete]
  # Keeps the error of a Pod that is rolled back.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Resizes the CPU and memory of running Pods.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  {{- if eq .Values.agentImage.changes "InPlace" }}
  # Upgrades the agent while the database keeps running.
  - apiGroups: [""]
    resources: [pods/ephemeralcontainers]
    verbs: [patch]
  {{- end }}
  # Distinguishes a lost node from a lost connection, and reads what volumes support.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
  # Takes snapshots for Backups and Clones, if these CRDs are installed. A VolumeSnapshotContent passes one to another namespace.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots, volumesnapshotcontents]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshotclasses]
    verbs: [list]
  # Writes <unit>-agent-tls and watches those Secrets by label. Writes generated passwords, certificates and connection Secrets.
  # Reads the Secrets that UnitSets and topologies name. RBAC can't select
  # by label or by names unknown in advance, so this covers all Secrets. The runtime never deletes one.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, patch, update, delete]
  # Creates one for each UnitSet with several units, and reads those of users.
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  # The policy of a UnitSet. The default one yields to the namespace's other policies, so those are watched.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch, create, patch, delete]
  # The objects that a Project creates. They are never deleted, because a namespace's contents outlive its Project. A terminating
  # namespace is updated when its last unit has stopped, and one with a protected UnitSet is labelled.
  - apiGroups: [""]
    resources: [namespaces, serviceaccounts]
    verbs: [get, list, watch, create, patch]
  # A Project's new service account may create Secrets in its namespace. Kubernetes lets nobody grant more than they have.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles, rolebindings]
    verbs: [create]
  # For spec.certificateProfile and spec.podMonitor of a UnitSet, and spec.ca of a Project, if these CRDs are installed.
  - apiGroups: [cert-manager.io]
    resources: [issuers, certificates]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors]
    verbs: [get, list, watch, create, patch, delete]
  # Reads why the volume of a Clone can't be provisioned.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  # Checks who requests a plan.
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  # Lists the plugins' topology kinds in a role of the hub. Kubernetes lets nobody grant more than they have.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [upm-hub-topologies]
    verbs: [get, patch]
  {{- if .Values.webhook.enabled }}
  # Writes the CA bundle into the webhook configuration.
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [{{ include "upm.name" . }}]
    verbs: [get, patch]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
{{- /* With watchNamespaces, the role above is bound only in those. A binding's role is immutable, so its name changes too. */}}
{{- $clusterWide := printf "%s%s" (include "upm.name" .) (empty .Values.watchNamespaces | ternary "" "-cluster") }}
metadata:
  name: {{ $clusterWide }}
  labels: {{- include "upm.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $clusterWide }}
subjects:
  - kind: ServiceAccount
    name: {{ include "upm.name" . }}
    namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "upm.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update, patch]
  # The copies of installed plugins.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, create, patch, delete]
  # The certificate authority, upm-ca.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [upm-ca]
    verbs: [get, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "upm.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "upm.name" . }}
subjects:
  - kind: ServiceAccount
    name: {{ include "upm.name" . }}
    namespace: {{ .Release.Namespace }}
