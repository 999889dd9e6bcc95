{{- /*
Renders the Secret of this revision's settings, and those that old pods may still mount. Kubernetes recreates a deleted pod with
its old revision, so the pod needs its Secret until the rollout ends. A wrong setting halts that rollout.

With `helm template`, lookup finds nothing. But `kubectl apply` deletes no Secret, and PruneLast makes Argo CD wait for the rollout.
*/}}
{{- $name := include "rollcall.name" . }}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $isObserved := eq (dig "status" "observedGeneration" 0 $installed) (dig "metadata" "generation" 0 $installed) }}
{{- $pods := max (dig "spec" "replicas" 0 $installed) (dig "status" "replicas" 0 $installed) }}
{{- $isRolling := or (not $isObserved) (lt (dig "status" "updatedReplicas" 0 $installed) $pods) }}
{{- $volumes := dig "spec" "template" "spec" "volumes" list $installed | toJson }}

{{- $secrets := dict }}
{{- if or $isRolling (contains "-settings-" $volumes) }}
{{- range (lookup "v1" "Secret" .Release.Namespace "").items }}
  {{- if and (eq (dig "labels" "rollcall/settings-of" "" .metadata) $name) (or $isRolling (contains .metadata.name $volumes)) }}
    {{- $_ := set $secrets .metadata.name (get .data "rollcall.yaml") }}
  {{- end }}
{{- end }}
{{- end }}
{{- with include "rollcall.settingsSecret" . }}
  {{- $_ := set $secrets . (include "rollcall.settings" $ | trim | printf "%s\n" | b64enc) }}
{{- end }}
{{- range $secret, $file := $secrets }}
---
apiVersion: v1
kind: Secret
{{ include "rollcall.metadata" (dict "root" $ "name" $secret "labels" (dict "rollcall/settings-of" $name) "annotations" (dict "argocd.argoproj.io/sync-options" "PruneLast=true")) }}
data:
  rollcall.yaml: {{ $file }}
{{- end }}
