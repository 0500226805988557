{{/* The security context of a Pod. Takes the root context and, optionally, further fields that need a fixed user. */}}
{{- define "upm.podSecurityContext" -}}
runAsNonRoot: true
{{- /* OpenShift assigns its own user ids, and rejects others. */}}
{{- if not (.root.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
runAsUser: 65532
runAsGroup: 65532
{{- with .fields }}
{{ toYaml . }}
{{- end }}
{{- end }}
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{- define "upm.containerSecurityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}
