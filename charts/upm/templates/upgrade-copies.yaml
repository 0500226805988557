{{- if semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
# A change of only the copy would take effect at the cutover, and be lost at the finish.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upm-upgrade-copies
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchExpressions: [{key: upm.io/upgrade, operator: Exists}]
    resourceRules:
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        resources: [unitsets]
        operations: [UPDATE]
  matchConditions:
    - name: not-by-the-runtime
      expression: "request.userInfo.username != 'system:serviceaccount:{{ .Release.Namespace }}:{{ include "upm.name" . }}'"
    # The copy of a rehearsal is the user's to experiment with.
    - name: can-take-the-writes
      expression: "has(oldObject.spec.backup)"
  validations:
    # A switchover changes spec.topology.
    - expression: >-
        oldObject.spec.all(field, field == 'topology' || field in object.spec && object.spec[field] == oldObject.spec[field])
        && object.spec.all(field, field == 'topology' || field in oldObject.spec)
      reason: Forbidden
      messageExpression: >-
        'UnitSet ' + oldObject.metadata.name + ' is the copy of an online upgrade, and gets its spec from the set that is being upgraded.'
        + ' Change that one. If the Upgrade has ended, remove the label upm.io/upgrade first.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: upm-upgrade-copies
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  policyName: upm-upgrade-copies
  validationActions: [Deny]
{{- end }}
