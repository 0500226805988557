{{- if or (.Values.hub).enabled (.Values.link).enabled }}
{{- /*
The five roles of the hub's users. Kubernetes aggregates each from the ClusterRoles that have its label, so none of the five has
"rules" here: a Helm upgrade would overwrite them.
*/}}
{{- range list "viewer" "operator" "developer" "owner" "admin" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-{{ . }}
  labels: {{- include "upm.hub.labels" $ | nindent 4 }}
aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        hub.upm.syntropycloud.io/aggregate-to-{{ . }}: "true"
---
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-rules-view
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    hub.upm.syntropycloud.io/aggregate-to-viewer: "true"
    hub.upm.syntropycloud.io/aggregate-to-operator: "true"
    hub.upm.syntropycloud.io/aggregate-to-developer: "true"
    hub.upm.syntropycloud.io/aggregate-to-owner: "true"
    hub.upm.syntropycloud.io/aggregate-to-admin: "true"
rules:
  # Plugins, Projects and nodes are cluster-scoped, so only a ClusterRoleBinding grants them.
  - apiGroups: [upm.syntropycloud.io]
    resources: ["*"]
    verbs: [get, list, watch]
  - apiGroups: [platform.upm.syntropycloud.io]
    resources: [recoveries, upgrades, clones]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [pods, pods/log, services, events, persistentvolumeclaims, nodes]
    verbs: [get, list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-rules-operate
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    hub.upm.syntropycloud.io/aggregate-to-operator: "true"
    hub.upm.syntropycloud.io/aggregate-to-owner: "true"
    hub.upm.syntropycloud.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [upm.syntropycloud.io]
    resources: [grpccalls, backups, backupschedules]
    verbs: [create, patch, delete]
---
# The runtime writes the rules of this role, for the topology kinds of the installed plugins. It has no "rules" here, so that a Helm
# upgrade keeps them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-topologies
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    hub.upm.syntropycloud.io/aggregate-to-operator: "true"
    hub.upm.syntropycloud.io/aggregate-to-owner: "true"
    hub.upm.syntropycloud.io/aggregate-to-admin: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-rules-develop
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    hub.upm.syntropycloud.io/aggregate-to-developer: "true"
    hub.upm.syntropycloud.io/aggregate-to-owner: "true"
    hub.upm.syntropycloud.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [upm.syntropycloud.io]
    resources: [databases, databaseusers]
    verbs: [create, patch, update, delete]
  # Reveals passwords. RBAC can't select Secrets by label, so this covers every Secret of the project whose name is known.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-rules-own
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    hub.upm.syntropycloud.io/aggregate-to-owner: "true"
    hub.upm.syntropycloud.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [upm.syntropycloud.io]
    resources: [unitsets, units, backupstores]
    verbs: [create, patch, update, delete]
  - apiGroups: [platform.upm.syntropycloud.io]
    resources: [recoveries, upgrades, clones]
    verbs: [create, patch, delete]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, patch, delete]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-rules-administer
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    hub.upm.syntropycloud.io/aggregate-to-admin: "true"
rules:
  # Without the verb "bind", Kubernetes lets nobody grant more than they have.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings, clusterrolebindings]
    verbs: [get, list, watch, create, patch, update, delete]
  - apiGroups: [upm.syntropycloud.io]
    resources: [projects, plugins]
    verbs: [create, patch, update, delete]
  # The hub's users and audit log. These resources exist only in RBAC rules.
  - apiGroups: [hub.upm.syntropycloud.io]
    resources: ["*"]
    verbs: ["*"]
---
# What every user needs in order to fill in a form.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: upm-hub-catalog
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
rules:
  - apiGroups: [upm.syntropycloud.io]
    resources: [engines]
    verbs: [get, list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: upm-hub-catalog
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: upm-hub-catalog
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: upm:users
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: upm-hub-administrators
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: upm-hub-admin
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: upm:administrators
{{- /* The hub and the link have the same gateway, so they need the same rights, except for their Secrets. */}}
{{- range $name, $values := dict "upm-hub" .Values.hub "upm-link" .Values.link }}
{{- if ($values).enabled }}
{{- $labels := include (printf "upm.%s.labels" (trimPrefix "upm-" $name)) $ }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
---
# What the process itself may do. It makes every change as the signed-in user.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
rules:
  # RBAC can't restrict this to the prefix "upm:", so whoever can run a Pod in this namespace can act as any user.
  - apiGroups: [""]
    resources: [users, groups]
    verbs: [impersonate]
  # The number of the approved ticket that a request belongs to.
  - apiGroups: [authentication.k8s.io]
    resources: [userextras/upm.syntropycloud.io/ticket]
    verbs: [impersonate]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  - apiGroups: [upm.syntropycloud.io]
    resources: ["*"]
    verbs: [list, watch]
  # Reads the metrics of the agents.
  - apiGroups: [""]
    resources: [pods/proxy]
    verbs: [get]
  # Its UID identifies the cluster, so that none joins the hub twice.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
  # The runtime checks this before it computes a plan.
  - apiGroups: [upm.syntropycloud.io]
    resources: [plans]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ $.Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
rules:
  # Asks the runtime for plans. The name is matched as it stands in the request's path.
  - apiGroups: [""]
    resources: [services/proxy]
    resourceNames: ["https:{{ include "upm.name" $ }}-plan:443"]
    verbs: [create]
  {{- if eq $name "upm-hub" }}
  # The digests of the one-time login link and of a declared join token.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [upm-hub-login, upm-hub-join]
    verbs: [get]
  {{- else }}
  # The hub's URL, the join token and the link's key.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [upm-link]
    verbs: [get, patch]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- $labels | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
