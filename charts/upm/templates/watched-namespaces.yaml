{{- if .Values.watchNamespaces }}
{{- $namespaces := include "upm.watchedNamespaces" . | splitList "," }}
# What the runtime needs outside its namespaces. It can read no Secret or ConfigMap there, and create no Pod. rbac.yaml has the reasons.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "upm.name" . }}-cluster
  labels: {{- include "upm.labels" . | nindent 4 }}
rules:
  - {apiGroups: [upm.syntropycloud.io, platform.upm.syntropycloud.io], resources: ["*"], verbs: [get, list, watch, create, patch, update, delete]}
  - {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch, create, patch]}
  - {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [persistentvolumes], verbs: [get]}
  - {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch]}
  - {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshotclasses], verbs: [list]}
  - {apiGroups: [events.k8s.io], resources: [events], verbs: [create, patch]}
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [upm-hub-topologies], verbs: [get, patch]}
  {{- if .Values.webhook.enabled }}
  - {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], resourceNames: [{{ include "upm.name" . }}], verbs: [get, patch]}
  {{- end }}
  # One watch for each of these kinds selects UPM's objects by label.
  - {apiGroups: [""], resources: [pods, services], verbs: [list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [cert-manager.io], resources: [issuers, certificates], verbs: [list, watch]}
  - {apiGroups: [monitoring.coreos.com], resources: [podmonitors], verbs: [list, watch]}
{{- range $namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "upm.name" $ }}-databases
  namespace: {{ . | quote }}
  labels: {{- include "upm.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "upm.name" $ }}
subjects:
  - kind: ServiceAccount
    name: {{ include "upm.name" $ }}
    namespace: {{ $.Release.Namespace }}
{{- end }}
{{- if semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
---
# Nothing would reconcile such an object, so it would never get a status that says why.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upm-watched-namespaces
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        resources: [unitsets, units, projects]
        operations: [CREATE]
  validations:
    - expression: "request.resource.resource != 'projects'"
      message: UPM was installed with watchNamespaces, so it manages no Projects. Create the namespace, and add it to that value of the chart.
    - expression: {{ printf "request.?namespace.orValue('') in %s" (toJson $namespaces) | quote }}
      message: UPM manages only the namespaces {{ join ", " $namespaces }}. Use one of them, or add this one to the chart's value watchNamespaces.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: upm-watched-namespaces
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  policyName: upm-watched-namespaces
  validationActions: [Deny]
{{- end }}
{{- end }}
