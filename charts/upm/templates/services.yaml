apiVersion: v1
kind: Service
metadata:
  name: {{ include "upm.name" . }}-metrics
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
  {{- with .Values.metrics.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector: {{- include "upm.selector" . | nindent 4 }}
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
      appProtocol: http
---
# Serves POST /plan for the hub. It shares the webhook's port, but exists without the webhook too.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "upm.name" . }}-plan
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  selector: {{- include "upm.selector" . | nindent 4 }}
  ports:
    - name: plan
      port: 443
      targetPort: webhook
      appProtocol: https
{{- if .Values.webhook.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "upm.name" . }}-webhook
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  selector: {{- include "upm.selector" . | nindent 4 }}
  ports:
    - name: webhook
      port: 443
      targetPort: webhook
      appProtocol: https
{{- end }}
