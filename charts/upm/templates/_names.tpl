{{/* The name doesn't depend on the release: the CRDs and the webhook are cluster-scoped, so a cluster has only one UPM. */}}
{{- define "upm.name" -}}
upm-runtime
{{- end -}}

{{- define "upm.selector" -}}
app.kubernetes.io/name: upm-runtime
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* A version as a label value: at most 63 characters, no "+", and a letter or digit at the end. */}}
{{- define "upm.labelValue" -}}
{{ . | replace "+" "_" | trunc 63 | trimAll "-_." | quote }}
{{- end -}}

{{- define "upm.labels" -}}
{{ include "upm.selector" . }}
app.kubernetes.io/version: {{ include "upm.labelValue" .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "upm.labelValue" (printf "%s-%s" .Chart.Name .Chart.Version) }}
{{- end -}}

{{/* The nodes that can run the runtime's image. */}}
{{- define "upm.nodeSelector" -}}
{{- $nodes := dict "kubernetes.io/os" "linux" }}
{{- with .Values.architecture }}
{{- $_ := set $nodes "kubernetes.io/arch" . }}
{{- end }}
{{- merge .Values.nodeSelector $nodes | toYaml }}
{{- end -}}

{{- define "upm.hub.selector" -}}
app.kubernetes.io/name: upm-hub
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "upm.hub.labels" -}}
{{ include "upm.hub.selector" . }}
app.kubernetes.io/version: {{ include "upm.labelValue" .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "upm.labelValue" (printf "%s-%s" .Chart.Name .Chart.Version) }}
{{- end -}}

{{/* The hub's public URL without a trailing slash, or nothing. */}}
{{- define "upm.hub.url" -}}
{{- with .Values.hub -}}
{{- if .url -}}
{{ trimSuffix "/" .url }}
{{- else if .ingress.enabled -}}
{{ ternary "https" "http" .ingress.tls.enabled }}://{{ .ingress.host }}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The kind of the hub's store: sqlite or mysql. */}}
{{- define "upm.hub.store" -}}
{{- with .Values.hub -}}
{{ .store | default (ternary "mysql" "sqlite" (gt (int .replicas) 1)) }}
{{- end -}}
{{- end -}}

{{/* They differ from the hub's, so that its Service never selects a Pod of its MySQL, and they don't change with an upgrade. */}}
{{- define "upm.hub.storeLabels" -}}
app.kubernetes.io/part-of: upm-hub
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{/* The annotations of objects with the hub's data, which outlive the release. */}}
{{- define "upm.hub.keep" -}}
helm.sh/resource-policy: keep
argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end -}}

{{- /* The runtime's own namespace has its CA, and may have the hub's store. */}}
{{- define "upm.watchedNamespaces" -}}
{{ append .Values.watchNamespaces .Release.Namespace | uniq | sortAlpha | join "," }}
{{- end }}

{{- define "upm.webhookScope" -}}
{{- if .Values.watchNamespaces }}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: In, values: {{ include "upm.watchedNamespaces" . | splitList "," | toJson }}}
{{- end }}
{{- end }}
