{{- if .Values.lock }}
{{- $lock := .Values.lock | fromJson }}
{{- if not (has (toString $lock.lockVersion) (list "1" "2")) }}
{{- fail "lock: not a upm.lock that this chart understands; set it with --set-file lock=upm.lock, from upm assemble of this version" }}
{{- end }}
{{- range $lock.plugins }}
---
apiVersion: upm.syntropycloud.io/v1alpha1
kind: Plugin
metadata:
  name: {{ .id }}
  labels: {{- include "upm.labels" $ | nindent 4 }}
spec:
  source: {{ .source | quote }}
  version: {{ .version | quote }}
  digest: {{ .digest | quote }}
  {{- with .pullSecret }}
  pullSecret: {{ . | quote }}
  {{- end }}
{{- end }}
{{- end }}
