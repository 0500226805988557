{{/* The runtime's trust settings as JSON: those of the values, plus those of the lock file. The stricter policy applies. */}}
{{- define "upm.pluginSettings" -}}
{{- $settings := omit .Values.plugins "cache" }}
{{- $trust := (.Values.lock | default "{}" | fromJson).trust | default dict }}
{{- range $name := list "signaturePolicy" "tckPolicy" }}
{{- with get $trust $name }}
{{- if or (eq . "Required") (eq (get $settings $name) "None") }}
{{- $_ := set $settings $name . }}
{{- end }}
{{- end }}
{{- end }}
{{- range $key := $trust.trustedKeys }}
{{- range $settings.trustedKeys }}
{{- if and (eq .name $key.name) (ne (nospace .publicKey) (nospace $key.publicKey)) }}
{{- fail (printf "plugins.trustedKeys and the lock file have different keys named %q; rename one of them" .name) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $name := list "trustedKeys" "unencryptedRegistries" }}
{{- with get $trust $name }}
{{- $_ := set $settings $name (concat (get $settings $name | default list) . | uniq) }}
{{- end }}
{{- end }}
{{- with $trust.authorities }}
{{- $_ := set $settings "authorities" (list ($settings.authorities | default "" | trim) . | compact | join "\n") }}
{{- end }}
{{- if not $settings.signaturePolicy }}
{{- $_ := unset $settings "signaturePolicy" }}
{{- end }}
{{- toJson $settings }}
{{- end }}
