{{/* The same whatever the release is called: resource kinds and webhook are the cluster's, so there is one UPM in it. */}}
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
