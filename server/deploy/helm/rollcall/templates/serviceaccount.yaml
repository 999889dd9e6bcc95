{{- if (.Values.serviceAccount).create }}
apiVersion: v1
kind: ServiceAccount
{{ include "rollcall.metadata" (dict "root" . "name" (include "rollcall.serviceAccount" .) "annotations" .Values.serviceAccount.annotations) }}
{{- end }}
