{{- if .Values.webhook.enabled }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: {{ include "upm.name" . }}
  labels: {{- include "upm.labels" . | nindent 4 }}
webhooks:
  - name: validate.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    {{- include "upm.webhookScope" . }}
    sideEffects: None
    failurePolicy: {{ .Values.webhook.failurePolicy }}
    timeoutSeconds: 5
    # The runtime issues its own certificate, and writes caBundle here when it starts.
    clientConfig:
      service:
        name: {{ include "upm.name" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /validate
        port: 443
    rules:
      - apiGroups: [upm.syntropycloud.io, platform.upm.syntropycloud.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: ["*"]
        scope: "*"
    # Deleting an object or removing a finalizer must work without the runtime.
    matchConditions:
      - name: not-being-deleted
        expression: "!has(object.metadata.deletionTimestamp)"
      # The runtime has already validated what it writes itself.
      - name: not-by-the-runtime
        expression: request.userInfo.username != "system:serviceaccount:{{ .Release.Namespace }}:{{ include "upm.name" . }}"
      {{- if and (.Values.hub).enabled (eq (include "upm.hub.store" .) "mysql") (eq .Values.webhook.failurePolicy "Fail") }}
      # The chart applies these objects while the runtime may not run yet. It reports an invalid one in its conditions.
      - name: not-the-hubs-store
        expression: "!(request.?namespace.orValue('') == '{{ .Release.Namespace }}' && request.?name.orValue('') == 'upm-hub-store')"
      {{- end }}
  # "kubectl scale" bypasses the one above.
  - name: scale.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    {{- include "upm.webhookScope" . }}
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
  # Protects data that other UnitSets need. While the runtime is unavailable, every deletion is allowed.
  - name: delete.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    {{- include "upm.webhookScope" . }}
    sideEffects: None
    failurePolicy: Ignore
    timeoutSeconds: 10
    clientConfig:
      service:
        name: {{ include "upm.name" . }}-webhook
        namespace: {{ .Release.Namespace }}
        path: /validate
        port: 443
    rules:
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        operations: [DELETE]
        resources: [unitsets]
        scope: Namespaced
    matchConditions:
      - name: not-with-its-namespace
        expression: "!(request.userInfo.username in ['system:serviceaccount:kube-system:namespace-controller', 'system:kube-controller-manager'])"
  # Switches over before a primary is evicted. While the runtime is unavailable, every eviction is allowed at once.
  - name: evict.upm.syntropycloud.io
    admissionReviewVersions: [v1]
    {{- include "upm.webhookScope" . }}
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
