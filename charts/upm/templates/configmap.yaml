apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "upm.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
data:
  image-overrides.json: {{ .Values.imageOverrides | toJson | quote }}
  default-versions.json: {{ .Values.defaultVersions | default dict | toJson | quote }}
  plugins.json: {{ include "upm.pluginSettings" . | quote }}
