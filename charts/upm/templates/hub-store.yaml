{{- if (.Values.hub).enabled }}
{{- $hub := .Values.hub }}
{{- $mysql := eq (include "upm.hub.store" .) "mysql" }}
{{- $key := lookup "v1" "Secret" .Release.Namespace "upm-hub-key" }}
{{- if and (not $mysql) (gt (int $hub.replicas) 1) }}
{{- fail "hub.store is sqlite, which allows only one replica. Set hub.replicas to 1, or hub.store to mysql." }}
{{- end }}
{{- if and $mysql (not $hub.mysql) }}
{{- fail "hub: the chart's default values are missing. Upgrade with --reset-then-reuse-values instead of --reuse-values." }}
{{- end }}
{{- $running := lookup "apps/v1" "Deployment" .Release.Namespace "upm-hub" | toJson }}
{{- if and (not $mysql) (not $hub.store) (or $key (contains "UPM_HUB_MYSQL_HOST" $running)) }}
{{- fail "hub.replicas is 1, but the hub's data are in MySQL. Set hub.store to mysql to keep using them, or to sqlite to use another store." }}
{{- end }}
{{- if and $mysql (contains "UPM_HUB_DATA" $running) (not (contains "upm-hub-store" $running)) }}
{{- fail "hub: the installed hub is from an older chart. Upgrade the release with hub.replicas=1 first, and raise it in a second upgrade." }}
{{- end }}
# When hub.replicas is raised, Kubernetes also scales the previous ReplicaSet. Its new Pods can't start without the key below, so
# there is never a second one on the SQLite file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: upm-hub-store-kind
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
data:
  store: {{ include "upm.hub.store" . }}
  {{- if not $mysql }}
  sqliteDirectory: /var/lib/upm-hub
  {{- end }}
{{- if $mysql }}
{{- if not $hub.mysql.encryptionKeySecret }}
---
apiVersion: v1
kind: Secret
metadata:
  name: upm-hub-key
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
  annotations: {{- include "upm.hub.keep" . | nindent 4 }}
# A tool that renders the chart without a cluster generates a new key each time. It must fail rather than replace this one.
immutable: true
data:
  key: {{ dig "data" "key" (randAlphaNum 43 | b64enc) $key }}
{{- end }}
---
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata:
  name: upm-hub-store
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.storeLabels" . | nindent 4 }}
  annotations: {{- include "upm.hub.keep" . | nindent 4 }}
spec:
  type: mysql
  {{- with $hub.mysql.version }}
  version: {{ . | quote }}
  {{- end }}
  units: 3
  # A commit is acknowledged only when a replica has it too, and failover is automatic.
  topology:
    mode: rpl_semi_sync
  {{- with $hub.mysql.storageClassName }}
  storageClassName: {{ . | quote }}
  {{- end }}
  storageSize: {{ $hub.mysql.size }}
  resources: {{- toYaml $hub.mysql.resources | nindent 4 }}
  podAntiAffinityPreset: soft
  parameters:
    require_tls: true
    max_connections: 100
  {{- with $hub.mysql.backupStore }}
  backup:
    store: {{ . | quote }}
  {{- end }}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Database
metadata:
  name: upm-hub-store
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.storeLabels" . | nindent 4 }}
  annotations: {{- include "upm.hub.keep" . | nindent 4 }}
spec:
  unitSet: upm-hub-store
  name: upm_hub
  options:
    characterSet: utf8mb4
    collation: utf8mb4_0900_bin
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: DatabaseUser
metadata:
  name: upm-hub-store
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.storeLabels" . | nindent 4 }}
  annotations: {{- include "upm.hub.keep" . | nindent 4 }}
spec:
  unitSet: upm-hub-store
  name: upm_hub
  grants:
    - database: upm_hub
      privileges: [ALL]
---
# The hub doesn't start on an empty MySQL while this PVC exists.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: upm-hub-store
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    resourceNames: [{{ $hub.persistence.existingClaim | default "upm-hub" | quote }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: upm-hub-store
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: upm-hub-store
subjects:
  - kind: ServiceAccount
    name: upm-hub
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
