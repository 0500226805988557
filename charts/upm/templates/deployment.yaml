apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "upm.name" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{- include "upm.selector" . | nindent 6 }}
  strategy:
    rollingUpdate:
      {{- if .Values.hostNetwork }}
      # With hostNetwork, two Pods can't use the same port on one node.
      maxUnavailable: 1
      maxSurge: 0
      {{- else }}
      maxUnavailable: 0
      maxSurge: 1
      {{- end }}
  template:
    metadata:
      labels: {{- include "upm.labels" . | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: runtime
        upm.syntropycloud.io/image-overrides: {{ .Values.imageOverrides | toJson | sha256sum }}
        upm.syntropycloud.io/default-versions: {{ .Values.defaultVersions | default dict | toJson | sha256sum }}
        upm.syntropycloud.io/plugin-settings: {{ include "upm.pluginSettings" . | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "upm.name" . }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . | quote }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- if .Values.hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      securityContext: {{- include "upm.podSecurityContext" (dict "root" $ "fields" (dict "fsGroup" 65532)) | nindent 8 }}
      containers:
        - name: runtime
          image: {{ .Values.image.reference }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: UPM_AGENT_IMAGE
              value: {{ .Values.agentImage.reference }}
            - name: UPM_AGENT_CHANGES
              value: {{ .Values.agentImage.changes }}
            {{- with .Values.architecture }}
            - name: UPM_ARCHITECTURE
              value: {{ . }}
            {{- end }}
            {{- if .Values.watchNamespaces }}
            - name: UPM_WATCH_NAMESPACES
              value: {{ include "upm.watchedNamespaces" . | quote }}
            {{- end }}
            {{- $bundled := (.Values.lock | default "{}" | fromJson).bundled }}
            - name: UPM_PLUGIN_DIRECTORY
              # With a lock file, the plugins in the image are ignored unless it names them.
              value: {{ ternary "/opt/upm/none" "/opt/upm/plugins" (and (not (empty .Values.lock)) (empty $bundled)) }}
            {{- with $bundled }}
            - name: UPM_BUNDLED_PLUGINS
              value: {{ join "," . | quote }}
            {{- end }}
            - name: UPM_WORK_DIRECTORY
              value: /tmp/upm
            - name: UPM_PLUGIN_CACHE
              value: /var/cache/upm/plugins
            - name: UPM_PLUGIN_SETTINGS
              value: /etc/upm/plugins.json
            - name: UPM_IMAGE_OVERRIDES
              value: /etc/upm/image-overrides.json
            - name: UPM_LEASE_SECONDS
              value: {{ .Values.leaseSeconds | default 5 | quote }}
            - name: UPM_METRICS_PORT
              value: {{ .Values.metrics.port | default 8080 | quote }}
            - name: UPM_WEBHOOK_PORT
              value: {{ .Values.webhook.port | default 8443 | quote }}
            {{- with .Values.proxy }}
            {{- if .url }}
            - name: HTTPS_PROXY
              value: {{ .url | quote }}
            - name: HTTP_PROXY
              value: {{ .url | quote }}
            - name: NO_PROXY
              value: {{ printf "%s,%s" "$(KUBERNETES_SERVICE_HOST),localhost,127.0.0.1,.svc" (join "," .except) | trimSuffix "," | quote }}
            {{- end }}
            {{- end }}
          ports:
            - name: metrics
              containerPort: {{ .Values.metrics.port | default 8080 }}
            - name: webhook
              containerPort: {{ .Values.webhook.port | default 8443 }}
          securityContext: {{- include "upm.containerSecurityContext" $ | nindent 12 }}
          # A starting runtime loads plugins and fills caches, and must not be killed for being slow.
          startupProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 1
            failureThreshold: 600
          livenessProbe:
            httpGet:
              path: /healthz
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            periodSeconds: 2
            timeoutSeconds: 2
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: plugin-cache
              mountPath: /var/cache/upm/plugins
            - name: config
              mountPath: /etc/upm
              readOnly: true
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 512Mi
        - name: plugin-cache
          {{- if .Values.plugins.cache.existingClaim }}
          persistentVolumeClaim:
            claimName: {{ .Values.plugins.cache.existingClaim }}
          {{- else }}
          emptyDir:
            sizeLimit: {{ .Values.plugins.cache.sizeLimit }}
          {{- end }}
        - name: config
          configMap:
            name: {{ include "upm.name" . }}
      nodeSelector: {{- include "upm.nodeSelector" . | nindent 8 }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "upm.selector" . | nindent 20 }}
        {{- end }}
