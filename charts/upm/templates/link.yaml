{{- define "upm.link.selector" -}}
app.kubernetes.io/name: upm-link
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "upm.link.labels" -}}
{{ include "upm.labels" . | replace "name: upm-runtime" "name: upm-link" }}
{{- end -}}

{{- if (.Values.link).enabled }}
{{- $link := .Values.link }}
{{- if not (and $link.resources (.Values.hub).image) }}
{{- fail "link: the chart's default values are missing. Upgrade with --reset-then-reuse-values instead of --reuse-values." }}
{{- end }}
# Its service account and its rights are in hub-roles.yaml. "upm cluster join" writes its Secret.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: upm-link
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.link.labels" . | nindent 4 }}
spec:
  # The hub accepts one link for each cluster.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels: {{- include "upm.link.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "upm.link.labels" . | nindent 8 }}
      {{- with $link.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: upm-link
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext: {{- include "upm.podSecurityContext" (dict "root" $) | nindent 8 }}
      containers:
        - name: link
          image: {{ .Values.hub.image.reference }}
          imagePullPolicy: {{ .Values.hub.image.pullPolicy }}
          command: [/opt/java/bin/java, "@/opt/upm/link.args"]
          env:
            - name: UPM_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: UPM_PLAN_SERVICE
              value: {{ .Release.Namespace }}/{{ include "upm.name" . }}-plan:443
            - name: UPM_PLAN_TOKEN_FILE
              value: /var/run/secrets/upm/plan/token
            {{- with $link.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: health
              containerPort: 8081
          securityContext: {{- include "upm.containerSecurityContext" $ | nindent 12 }}
          startupProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources: {{- toYaml $link.resources | nindent 12 }}
          volumeMounts:
            - name: plan-token
              mountPath: /var/run/secrets/upm/plan
              readOnly: true
      volumes:
        # Only the runtime accepts this token; the API server doesn't.
        - name: plan-token
          projected:
            sources:
              - serviceAccountToken:
                  audience: upm-plan
                  expirationSeconds: 3600
                  path: token
      {{- $nodes := dict "kubernetes.io/os" "linux" }}
      {{- with .Values.architecture }}
      {{- $_ := set $nodes "kubernetes.io/arch" . }}
      {{- end }}
      nodeSelector: {{- merge (dict) $link.nodeSelector $nodes | toYaml | nindent 8 }}
      {{- with $link.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with $link.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
