{{- /* The check of "upm preflight", which stops an upgrade before it changes anything. Its rights can't depend on the installed release. */}}
{{- define "upm.preflight.metadata" -}}
name: upm-preflight
labels: {{- include "upm.labels" .root | replace "name: upm-runtime" "name: upm-preflight" | nindent 2 }}
annotations:
  helm.sh/hook: pre-upgrade
  helm.sh/hook-weight: {{ .weight | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
{{- if not .Values.skipPreflight }}
apiVersion: v1
kind: ServiceAccount
metadata:
  namespace: {{ .Release.Namespace }}
  {{- include "upm.preflight.metadata" (dict "root" . "weight" 0) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  {{- include "upm.preflight.metadata" (dict "root" . "weight" 0) | nindent 2 }}
rules:
  - {apiGroups: [upm.syntropycloud.io], resources: [unitsets, units], verbs: [list]}
  - {apiGroups: [apps], resources: [deployments], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- include "upm.preflight.metadata" (dict "root" . "weight" 1) | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: upm-preflight}
subjects:
  - {kind: ServiceAccount, name: upm-preflight, namespace: {{ .Release.Namespace }}}
---
apiVersion: batch/v1
kind: Job
metadata:
  namespace: {{ .Release.Namespace }}
  {{- include "upm.preflight.metadata" (dict "root" . "weight" 2) | nindent 2 }}
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: upm-preflight
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      restartPolicy: Never
      serviceAccountName: upm-preflight
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      enableServiceLinks: false
      securityContext: {{- include "upm.podSecurityContext" (dict "root" $) | nindent 8 }}
      containers:
        - name: preflight
          image: {{ .Values.image.reference }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [preflight, /opt/upm/plugins]
          env:
            - {name: UPM_LOG_LEVEL, value: WARN}
          securityContext: {{- include "upm.containerSecurityContext" $ | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 512Mi
      nodeSelector: {{- include "upm.nodeSelector" . | nindent 8 }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with (.Values.affinity | default dict).nodeAffinity }}
      affinity:
        nodeAffinity: {{- toYaml . | nindent 10 }}
      {{- end }}
{{- end }}
