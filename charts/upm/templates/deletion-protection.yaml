{{- if semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
# These policies have no parameters and call nothing, so they also hold while the runtime is down.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upm-deletion-protection-sets
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [upm.syntropycloud.io]
        apiVersions: ["*"]
        resources: [unitsets]
        operations: [DELETE]
  validations:
    - expression: "!oldObject.?spec.?deletionProtection.orValue(false)"
      reason: Forbidden
      messageExpression: >-
        'UnitSet ' + oldObject.metadata.name + (oldObject.metadata.?labels[?'upm.io/upgrade'].hasValue()
        ? ' is the copy of an online upgrade, and may have the only current data. Finish or cancel that upgrade instead.'
        : ' has deletion protection. Set its spec.deletionProtection to false first.')
    - expression: "!oldObject.metadata.?annotations[?'upm.io/writes-moved-to'].hasValue() || has(namespaceObject.metadata.deletionTimestamp)"
      reason: Forbidden
      messageExpression: >-
        'UnitSet ' + oldObject.metadata.name + ' is in an online upgrade, and its clients still use its Services and Secrets. First run: upm upgrade '
        + oldObject.metadata.name + ' -n ' + oldObject.metadata.namespace + ' --finish'
    # The garbage collector would delete the Pods at once, whatever finalizers the set has.
    - expression: "!oldObject.?spec.?finalBackup.orValue(false) || request.?options.?propagationPolicy.orValue('') != 'Foreground'"
      reason: Forbidden
      messageExpression: >-
        'A foreground deletion would stop UnitSet ' + oldObject.metadata.name + ' before its final backup.'
        + ' Use --cascade=background, or in Argo CD the propagation policy background.'
    # A set that is being deleted can't be started any more. The deletion of a namespace takes no final backup.
    - expression: >-
        !oldObject.?spec.?finalBackup.orValue(false) || !oldObject.?spec.?hibernate.orValue(false) || has(namespaceObject.metadata.deletionTimestamp)
      reason: Forbidden
      messageExpression: >-
        'UnitSet ' + oldObject.metadata.name + ' is hibernated, and its final backup needs a running unit. First run: upm start '
        + oldObject.metadata.name + ' -n ' + oldObject.metadata.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upm-deletion-protection-data
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces, persistentvolumeclaims]
        operations: [DELETE]
  matchConditions:
    - name: labelled-by-the-runtime
      expression: "oldObject.metadata.?labels.orValue({}).exists(key, key.startsWith('deletion-protection.upm.io/'))"
    # They delete a PVC only if the set's spec asks for it, to replace a volume or to scale in.
    - name: not-by-the-runtime-or-the-garbage-collector
      expression: >-
        request.resource.resource == 'namespaces' || !(request.userInfo.username in [
        'system:serviceaccount:{{ .Release.Namespace }}:{{ include "upm.name" . }}',
        'system:serviceaccount:kube-system:generic-garbage-collector', 'system:kube-controller-manager'])
  variables:
    - name: isPvc
      expression: "request.resource.resource == 'persistentvolumeclaims'"
    - name: set
      expression: "oldObject.metadata.labels.filter(key, key.startsWith('deletion-protection.upm.io/'))[0].split('/')[1]"
  validations:
    - expression: "variables.isPvc && oldObject.metadata.?annotations[?'upm.io/allow-data-loss'].orValue('') == 'true'"
      reason: Forbidden
      messageExpression: >-
        'UnitSet ' + string(variables.set) + ' has deletion protection. Set its spec.deletionProtection to false first.'
        + (variables.isPvc ? ' To delete only this PVC, annotate it with upm.io/allow-data-loss=true.' : '')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: upm-deletion-protection-keys
  labels: {{- include "upm.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [namespaces, secrets]
        operations: [DELETE]
      - apiGroups: [""]
        apiVersions: [v1]
        resources: [secrets]
        operations: [UPDATE]
  matchConditions:
    - name: annotated-by-the-runtime
      expression: "oldObject.metadata.?annotations.orValue({}).exists(key, key.startsWith('unsaved-key.upm.io/'))"
    - name: loses-a-key
      expression: >-
        request.operation == 'DELETE' || oldObject.?data.orValue({}).exists(name, name.startsWith('encryptionKey')
        && !object.?data.orValue({}).exists(other, other.startsWith('encryptionKey') && object.data[other] == oldObject.data[name]))
  variables:
    - name: home
      expression: "request.resource.resource == 'namespaces' ? oldObject : dyn(namespaceObject)"
    - name: reason
      expression: "oldObject.metadata.annotations.filter(key, key.startsWith('unsaved-key.upm.io/'))[0]"
  validations:
    # A namespace whose deletion has begun can't be kept any more, and would never finish.
    - expression: >-
        has(variables.home.metadata.deletionTimestamp) || variables.home.metadata.?annotations[?'upm.io/allow-data-loss'].orValue('') == 'true'
      reason: Forbidden
      messageExpression: >-
        string(oldObject.metadata.annotations[variables.reason])
        + ' (If nobody needs the backups, run instead: kubectl annotate namespace ' + string(variables.home.metadata.name) + ' upm.io/allow-data-loss=true)'
{{- range list "sets" "data" "keys" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: upm-deletion-protection-{{ . }}
  labels: {{- include "upm.labels" $ | nindent 4 }}
spec:
  policyName: upm-deletion-protection-{{ . }}
  validationActions: [Deny]
{{- end }}
{{- end }}
