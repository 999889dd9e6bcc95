{{- with include "rollcall.settings" . }}
apiVersion: v1
kind: ConfigMap
{{ include "rollcall.metadata" (dict "root" $) }}
data:
  rollcall.yaml: |
    {{- trim . | nindent 4 }}
{{- if eq (include "rollcall.mode" $) "shared" }}
  peers: |
{{- range include "rollcall.hosts" $ | splitList " " }}
    https://{{ . }}:8761
{{- end }}
{{- end }}
{{- end }}
