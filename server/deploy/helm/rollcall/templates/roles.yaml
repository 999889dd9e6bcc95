{{- $account := include "rollcall.serviceAccount" . }}
{{- /* Installations in several namespaces may read the same namespace. */}}
{{- $name := printf "%s.%s" (include "rollcall.name" .) .Release.Namespace }}
{{- range (.Values.kubernetesRemote).namespaces | default list | uniq }}
{{- if has $account (list "" "default") }}
{{- fail "kubernetesRemote would give rights to all pods of the account default: set serviceAccount.create, or another serviceAccount.name" }}
{{- end }}
{{- $kind := eq . "*" | ternary "ClusterRole" "Role" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
{{ include "rollcall.metadata" (dict "root" $ "name" $name "namespace" .) }}
rules:
  - { apiGroups: [""], resources: [services], verbs: [list] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
{{ include "rollcall.metadata" (dict "root" $ "name" $name "namespace" .) }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ $name }} }
subjects:
  - { kind: ServiceAccount, name: {{ quote $account }}, namespace: {{ quote $.Release.Namespace }} }
{{- end }}
