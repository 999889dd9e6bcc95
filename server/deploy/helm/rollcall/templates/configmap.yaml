{{- $name := include "rollcall.name" . }}
{{- $settings := include "rollcall.settings" . | trim }}
{{- $peers := "" }}
{{- if eq (include "rollcall.mode" .) "shared" }}
{{- range include "rollcall.hosts" . | splitList " " }}{{ $peers = printf "%shttps://%s:8761\n" $peers . }}{{ end }}
---
apiVersion: v1
kind: ConfigMap
{{ include "rollcall.metadata" (dict "root" . "suffix" "-peers") }}
data:
  peers: |
    {{- trim $peers | nindent 4 }}
{{- end }}

{{- with include "rollcall.settingsConfigMap" . }}
---
# Helm does not delete the hook of an earlier revision, so the pods of that revision can still start.
apiVersion: v1
kind: ConfigMap
{{ include "rollcall.metadata" (dict "root" $ "name" . "labels" (dict "rollcall/settings-of" $name) "annotations" (dict "helm.sh/hook" "pre-install,pre-upgrade,pre-rollback")) }}
data:
  rollcall.yaml: |
    {{- $settings | nindent 4 }}
{{- end }}

{{- /* Keeps the installed file while a pod of an earlier chart may exist. With `helm template`, lookup finds nothing. */}}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $isRolling := lt (dig "status" "updatedReplicas" 0 $installed) (dig "status" "replicas" 0 $installed) }}
{{- if or $isRolling (dig "spec" "template" "metadata" "annotations" "checksum/settings" "" $installed) }}
{{- $settings = lookup "v1" "ConfigMap" .Release.Namespace $name | dig "data" "rollcall.yaml" $settings | trim }}
{{- end }}
{{- if $settings }}
---
# Only the pods of earlier charts mount this ConfigMap.
apiVersion: v1
kind: ConfigMap
{{ include "rollcall.metadata" (dict "root" .) }}
data:
  rollcall.yaml: |
    {{- $settings | nindent 4 }}
{{- with $peers }}
  peers: |
    {{- trim . | nindent 4 }}
{{- end }}
{{- end }}
