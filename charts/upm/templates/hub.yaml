{{- if (.Values.hub).enabled }}
{{- $hub := .Values.hub }}
{{- if not (and $hub.persistence $hub.service $hub.oidc $hub.serviceMonitor) }}
{{- fail "hub: the chart's default values are missing. Upgrade with --reset-then-reuse-values instead of --reuse-values." }}
{{- end }}
{{- if and $hub.ingress.enabled (not $hub.ingress.host) }}
{{- fail "hub.ingress.host is empty. Set it to the hub's host name, such as upm.example.com." }}
{{- end }}
{{- $url := include "upm.hub.url" . }}
{{- if and $hub.oidc.issuer (not $hub.oidc.clientId) }}
{{- fail "hub.oidc.clientId is empty. Set it to the id of the hub's client at the provider in hub.oidc.issuer." }}
{{- end }}
{{- if and $hub.oidc.issuer (not $url) }}
{{- fail "hub.oidc needs the hub's public URL, to which the provider redirects. Set hub.url or enable hub.ingress." }}
{{- end }}
{{- $clientSecret := and $hub.oidc.issuer $hub.oidc.clientSecret.secretName }}
{{- $mysql := eq (include "upm.hub.store" .) "mysql" }}
{{- $replicas := int ($hub.replicas | default 1) }}
{{- $ca := and $hub.oidc.issuer $hub.oidc.ca.secretName }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: upm-hub
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
spec:
  replicas: {{ $replicas }}
  strategy:
    {{- if $mysql }}
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
    {{- else }}
    # The store is one SQLite file, which only one Pod may open.
    type: Recreate
    {{- end }}
  selector:
    matchLabels: {{- include "upm.hub.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "upm.hub.labels" . | nindent 8 }}
      {{- with $hub.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: upm-hub
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ ternary 45 15 $mysql }}
      # Without this policy, each start makes the store's files readable by the group again.
      securityContext: {{- include "upm.podSecurityContext" (dict "root" $ "fields" (dict "fsGroup" 65532 "fsGroupChangePolicy" "OnRootMismatch")) | nindent 8 }}
      containers:
        - name: hub
          image: {{ $hub.image.reference }}
          imagePullPolicy: {{ $hub.image.pullPolicy }}
          env:
            - name: UPM_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            {{- if $mysql }}
            - name: UPM_HUB_MYSQL_HOST
              value: upm-hub-store-readwrite.{{ .Release.Namespace }}.svc
            - name: UPM_HUB_MYSQL_PASSWORD_FILE
              value: /var/run/secrets/upm/store/password
            - name: UPM_HUB_MYSQL_CA_FILE
              value: /var/run/secrets/upm/store/ca.crt
            - name: UPM_HUB_KEY_FILE
              value: /var/run/secrets/upm/key/key
            - name: UPM_HUB_SQLITE_CLAIM
              value: {{ $hub.persistence.existingClaim | default "upm-hub" | quote }}
            {{- else }}
            - name: UPM_HUB_DATA
              valueFrom:
                configMapKeyRef:
                  name: upm-hub-store-kind
                  key: sqliteDirectory
            {{- end }}
            - name: UPM_HUB_CLUSTER_NAME
              value: {{ $hub.clusterName | quote }}
            - name: UPM_PLAN_SERVICE
              value: {{ .Release.Namespace }}/{{ include "upm.name" . }}-plan:443
            - name: UPM_PLAN_TOKEN_FILE
              value: /var/run/secrets/upm/plan/token
            - name: UPM_HUB_TRUSTED_PROXIES
              {{- if kindIs "invalid" $hub.trustedProxies }}
              value: {{ ternary "1" "0" $hub.ingress.enabled | quote }}
              {{- else }}
              value: {{ $hub.trustedProxies | quote }}
              {{- end }}
            {{- with $url }}
            - name: UPM_HUB_URL
              value: {{ . | quote }}
            {{- end }}
            {{- with $hub.prometheusUrl }}
            - name: UPM_HUB_PROMETHEUS_URL
              value: {{ . | quote }}
            {{- end }}
            {{- if $hub.oidc.issuer }}
            {{- with $hub.oidc }}
            {{- $settings := dict "ISSUER" .issuer "CLIENT_ID" .clientId "NAME" .name "SCOPES" (join " " .scopes) "USER_CLAIM" .userClaim "GROUPS_CLAIM" .groupsClaim }}
            {{- range $name, $value := $settings }}
            {{- if $value }}
            - name: UPM_HUB_OIDC_{{ $name }}
              value: {{ $value | quote }}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- end }}
            {{- if $clientSecret }}
            - name: UPM_HUB_OIDC_CLIENT_SECRET_FILE
              value: /var/run/secrets/upm/oidc-client/secret
            {{- end }}
            {{- if $ca }}
            - name: UPM_HUB_OIDC_CA_FILE
              value: /var/run/secrets/upm/oidc-ca/ca.crt
            {{- end }}
            {{- with ($hub.proxy).url }}
            - name: HTTPS_PROXY
              value: {{ . | quote }}
            - name: HTTP_PROXY
              value: {{ . | quote }}
            - name: NO_PROXY
              value: {{ concat (list ".svc" ".cluster.local") ($hub.proxy.except | default list) | join "," | quote }}
            {{- end }}
            {{- with $hub.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: http
              containerPort: 8080
            - name: admin
              containerPort: 8081
          securityContext: {{- include "upm.containerSecurityContext" $ | nindent 12 }}
          {{- if and $mysql (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}
          # The Service and the Ingress stop sending requests before the hub stops.
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          {{- end }}
          startupProbe:
            httpGet:
              path: /healthz
              port: admin
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /healthz
              port: admin
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: admin
            periodSeconds: 2
            # There may be no other replica, and a slow hub is better than none.
            timeoutSeconds: 10
            failureThreshold: 6
          resources: {{- toYaml $hub.resources | nindent 12 }}
          volumeMounts:
            {{- if $mysql }}
            - name: store
              mountPath: /var/run/secrets/upm/store
              readOnly: true
            - name: key
              mountPath: /var/run/secrets/upm/key
              readOnly: true
            {{- else }}
            - name: data
              mountPath: /var/lib/upm-hub
            {{- end }}
            - name: tmp
              mountPath: /tmp
            - name: plan-token
              mountPath: /var/run/secrets/upm/plan
              readOnly: true
            {{- if $clientSecret }}
            - name: oidc-client
              mountPath: /var/run/secrets/upm/oidc-client
              readOnly: true
            {{- end }}
            {{- if $ca }}
            - name: oidc-ca
              mountPath: /var/run/secrets/upm/oidc-ca
              readOnly: true
            {{- end }}
      volumes:
        {{- if $mysql }}
        # The runtime creates this Secret once MySQL runs. Until then the hub waits, and logs why.
        - name: store
          secret:
            secretName: upm-hub-store-connection
            optional: true
            defaultMode: 288 # 0440
        - name: key
          secret:
            secretName: {{ ($hub.mysql).encryptionKeySecret | default "upm-hub-key" }}
            defaultMode: 288 # 0440
        {{- else }}
        - name: data
          {{- if $hub.persistence.enabled }}
          persistentVolumeClaim:
            claimName: {{ $hub.persistence.existingClaim | default "upm-hub" }}
          {{- else }}
          emptyDir: {}
          {{- end }}
        {{- end }}
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        # Only the runtime accepts this token; the API server doesn't.
        - name: plan-token
          projected:
            sources:
              - serviceAccountToken:
                  audience: upm-plan
                  expirationSeconds: 3600
                  path: token
        {{- if $clientSecret }}
        - name: oidc-client
          secret:
            secretName: {{ $clientSecret }}
            defaultMode: 288 # 0440
            items:
              - key: {{ $hub.oidc.clientSecret.key | quote }}
                path: secret
        {{- end }}
        {{- if $ca }}
        - name: oidc-ca
          secret:
            secretName: {{ $ca }}
            items:
              - key: {{ $hub.oidc.ca.key | quote }}
                path: ca.crt
        {{- end }}
      {{- $nodes := dict "kubernetes.io/os" "linux" }}
      {{- with .Values.architecture }}
      {{- $_ := set $nodes "kubernetes.io/arch" . }}
      {{- end }}
      nodeSelector: {{- merge (dict) $hub.nodeSelector $nodes | toYaml | nindent 8 }}
      {{- with $hub.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- $affinity := deepCopy ($hub.affinity | default dict) }}
      {{- if and $mysql (not $affinity.podAntiAffinity) }}
      {{- $hubs := dict "matchLabels" (include "upm.hub.selector" . | fromYaml) }}
      {{- $term := dict "weight" 100 "podAffinityTerm" (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $hubs) }}
      {{- $_ := set $affinity "podAntiAffinity" (dict "preferredDuringSchedulingIgnoredDuringExecution" (list $term)) }}
      {{- end }}
      {{- with $affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- if and (gt $replicas 1) .Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: upm-hub
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "upm.hub.selector" . | nindent 6 }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: upm-hub
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
  {{- with $hub.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $hub.service.type }}
  selector: {{- include "upm.hub.selector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ $hub.service.port }}
      targetPort: http
      appProtocol: http
      {{- if and $hub.service.nodePort (ne $hub.service.type "ClusterIP") }}
      nodePort: {{ $hub.service.nodePort }}
      {{- end }}
---
# A Service of its own, so that a load balancer in front of the console doesn't publish the metrics.
apiVersion: v1
kind: Service
metadata:
  name: upm-hub-metrics
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
spec:
  selector: {{- include "upm.hub.selector" . | nindent 4 }}
  ports:
    - name: metrics
      port: 8081
      targetPort: admin
      appProtocol: http
{{- if and (not $mysql) $hub.persistence.enabled (not $hub.persistence.existingClaim) }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: upm-hub
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
  annotations: {{- include "upm.hub.keep" . | nindent 4 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $hub.persistence.storageClassName }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests:
      storage: {{ $hub.persistence.size }}
{{- end }}
{{- if $hub.ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: upm-hub
  namespace: {{ .Release.Namespace }}
  labels: {{- include "upm.hub.labels" . | nindent 4 }}
  {{- with $hub.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $hub.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- if $hub.ingress.tls.enabled }}
  tls:
    - hosts: [{{ $hub.ingress.host | quote }}]
      {{- with $hub.ingress.tls.secretName }}
      secretName: {{ . | quote }}
      {{- end }}
  {{- end }}
  rules:
    - host: {{ $hub.ingress.host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: upm-hub
                port:
                  name: http
{{- end }}
{{- if $hub.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: upm-hub
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "upm.hub.labels" . | nindent 4 }}
    {{- with $hub.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "upm.hub.selector" . | nindent 6 }}
  namespaceSelector:
    matchNames: [{{ .Release.Namespace }}]
  endpoints:
    - port: metrics
      interval: {{ $hub.serviceMonitor.interval }}
{{- end }}
{{- end }}
