{{- if eq (include "rollcall.mode" .) "shared" }}
apiVersion: v1
kind: ConfigMap
{{ include "rollcall.metadata" (dict "root" . "suffix" "-peers") }}
data:
  peers: |
{{- range include "rollcall.hosts" . | splitList " " }}
    https://{{ . }}:8761
{{- end }}
{{- end }}
