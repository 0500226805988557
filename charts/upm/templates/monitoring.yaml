{{- if .Values.metrics.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "upm.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "upm.labels" . | nindent 4 }}
    {{- with .Values.metrics.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "upm.selector" . | nindent 6 }}
  namespaceSelector:
    matchNames: [{{ .Release.Namespace }}]
  endpoints:
    - port: metrics
      interval: {{ .Values.metrics.serviceMonitor.interval }}
---
{{- end }}
{{- if .Values.metrics.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "upm.name" . }}-agents
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "upm.labels" . | nindent 4 }}
    {{- with .Values.metrics.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchExpressions:
      - {key: unit-operator/unit.name, operator: Exists}
  namespaceSelector:
    any: true
  podMetricsEndpoints:
    - port: upm-http
      interval: {{ .Values.metrics.podMonitor.interval }}
      relabelings:
        - {sourceLabels: [__meta_kubernetes_pod_label_unit_operator_unitset_name], targetLabel: unitset}
        - {sourceLabels: [__meta_kubernetes_pod_name], targetLabel: unit}
---
{{- end }}
{{- if .Values.metrics.dashboard.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "upm.name" . }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "upm.labels" . | nindent 4 }}
    {{- with .Values.metrics.dashboard.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  {{- range $path, $file := .Files.Glob "dashboards/*.json" }}
  {{ base $path }}: |-
    {{- $file | toString | nindent 4 }}
  {{- end }}
---
{{- end }}
{{- if .Values.metrics.rules.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "upm.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "upm.labels" . | nindent 4 }}
    {{- with .Values.metrics.rules.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    {{- $rules := .Files.Get "dashboards/rules.yaml" }}
    {{- with .Values.metrics.rules.manualUrl }}
    {{- $link := printf "${0}\n${1}runbook_url: \"%s/${2}.html${3}\"" (trimSuffix "/" .) }}
    {{- $rules = regexReplaceAll `( +)runbook: "docs/(.+)\.md(.*)"` $rules $link | replace "/README.html" "/index.html" }}
    {{- end }}
    {{- $rules | nindent 4 }}
{{- end }}
