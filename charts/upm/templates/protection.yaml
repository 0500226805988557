{{- if and (or (.Values.hub).enabled (.Values.link).enabled) (semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version) }}
{{- /*
In a protected project, the API server refuses changes that don't come from an approved ticket. The runtime copies the Project's label to
its namespace. The policies have no parameters and call nothing, so no missing object or outage can make them refuse a controller.

"contents" guards the objects in the namespace. "label" guards the Project and the namespace themselves: only an objectSelector also
matches the old object, from which a request removes the label.
*/}}
{{- $exempt := (.Values.protectedProjects).exemptGroups | default list | toJson }}
{{- /* "helm upgrade --reuse-values" brings no new defaults from values.yaml. */}}
{{- $exemptUsers := dig "exemptUsers" (list "eks:vpc-resource-controller" "eks:fargate-scheduler" "eks:node-manager") (.Values.protectedProjects | default dict) | toJson }}
{{- range $part := list "contents" "label" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upm-protected-project-{{ $part }}
  labels: {{- include "upm.labels" $ | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{ eq $part "contents" | ternary "namespaceSelector" "objectSelector" }}:
      matchLabels:
        upm.syntropycloud.io/protected: "true"
    resourceRules:
      {{- if eq $part "contents" }}
      - apiGroups: ["*"]
        apiVersions: ["*"]
        resources: ["*/*"]
        operations: ["*"]
        scope: Namespaced
      {{- else }}
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        resources: [projects]
        operations: [UPDATE, DELETE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces, namespaces/status, namespaces/finalize]
        operations: [UPDATE, DELETE]
      {{- end }}
  # If one condition is false, the policy is skipped, even if another one has an error.
  matchConditions:
    - name: not-a-service-account-node-or-controller
      expression: "!request.userInfo.username.startsWith('system:')"
    - name: not-exempt
      expression: {{ printf "!request.userInfo.?groups.orValue([]).exists(group, group in %s)" $exempt | quote }}
    - name: not-an-exempt-user
      expression: {{ printf "!(request.userInfo.username in %s)" $exemptUsers | quote }}
    - name: not-a-dry-run
      expression: "!request.?dryRun.orValue(false)"
    {{- if eq $part "contents" }}
    # An eviction stays possible, so that a node can be drained.
    - name: by-a-hub-user-or-of-a-database
      expression: >-
        request.userInfo.username.startsWith('upm:')
        || request.resource.group in ['upm.syntropycloud.io', 'platform.upm.syntropycloud.io']
        || request.resource.group == ''
        && request.resource.resource in ['pods', 'persistentvolumeclaims', 'secrets']
        && request.operation != 'CREATE'
        && request.?subResource.orValue('') != 'portforward'
    # A search only reads. Other fields could send the store's keys elsewhere, or pass for a call of the runtime.
    - name: not-a-search-for-accidents
      expression: >-
        !(request.operation == 'CREATE'
        && request.resource.group == 'upm.syntropycloud.io'
        && request.resource.resource == 'grpccalls'
        && object.spec.action == 'list-accidents'
        && object.metadata.name.startsWith(object.spec.targetUnit + '-acc')
        && !has(object.metadata.labels) && !has(object.metadata.ownerReferences) && !has(object.metadata.finalizers)
        && !has(object.spec.secretRef) && !has(object.spec.stopEngine)
        && (!has(object.spec.parameters) || object.spec.parameters.all(key, key in ['database', 'table', 'transaction'])))
    {{- else }}
    - name: was-protected
      expression: "oldObject.metadata.?labels[?'upm.syntropycloud.io/protected'].orValue('') == 'true'"
    - name: of-the-project-or-ends-the-protection
      expression: >-
        request.resource.resource == 'projects'
        || request.operation == 'DELETE'
        || object.metadata.?labels[?'upm.syntropycloud.io/protected'].orValue('') != 'true'
    {{- end }}
  variables:
    - name: project
      expression: {{ eq $part "contents" | ternary "request.namespace" "oldObject.metadata.name" }}
  validations:
    - expression: >-
        request.userInfo.username.startsWith('upm:')
        && ('upm:approved:' + variables.project) in request.userInfo.?groups.orValue([])
        && request.userInfo.?extra[?'upm.syntropycloud.io/ticket'].hasValue()
      reason: Forbidden
      messageExpression: >-
        'Project ' + variables.project + ' is protected, so this change needs an approved ticket.'
        + ' Request it in the UPM hub, with its console, its REST API or the command upm ticket.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: upm-protected-project-{{ $part }}
  labels: {{- include "upm.labels" $ | nindent 4 }}
spec:
  policyName: upm-protected-project-{{ $part }}
  validationActions: [Deny]
{{- end }}
{{- end }}
