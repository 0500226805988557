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
