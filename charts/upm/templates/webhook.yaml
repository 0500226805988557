{{- if .Values.webhook.enabled }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ include "upm.name" . }}
  labels: {{- include "upm.labels" . | nindent 4 }}
webhooks:
  - name: validate.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: {{ .Values.webhook.failurePolicy }}
    timeoutSeconds: 5
    # The certificate is the runtime's own: it writes caBundle here when it starts.
    clientConfig:
      service:
        name: {{ include "upm.name" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /validate
        port: 443
    rules:
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: ["*"]
        scope: "*"
    # Whoever wants to get rid of an object, or of a finalizer, needs no runtime for it.
    matchConditions:
      - name: not-being-deleted
        expression: "!has(object.metadata.deletionTimestamp)"
      # What the runtime writes itself it has judged already.
      - name: not-by-the-runtime
        expression: request.userInfo.username != "system:serviceaccount:{{ .Release.Namespace }}:{{ include "upm.name" . }}"
  # Only warns: "kubectl scale" doesn't pass the webhook above.
  - name: scale.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 5
    clientConfig:
      service:
        name: {{ include "upm.name" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /validate
        port: 443
    rules:
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        operations: [UPDATE]
        resources: [unitsets/scale]
        scope: Namespaced
  # Before the unit that takes the writes is evicted, another one takes them. Any Pod is evicted at once while the runtime is away.
  - name: evict.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    sideEffects: NoneOnDryRun
    failurePolicy: Ignore
    timeoutSeconds: 10
    clientConfig:
      service:
        name: {{ include "upm.name" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /evict
        port: 443
    rules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods/eviction]
        scope: Namespaced
{{- end }}
