{{/* The options of the remote that kubernetesRemote describes. */}}
{{- define "rollcall.kubernetesRemote" -}}
kind: kubernetes
{{- range $option, $value := dict "namespace" (.namespaces | default list | uniq) "label" .labels "shared" .shared "addresses" .addresses "node-host" .nodeHosts }}
{{- if $value }}
{{ $option }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "rollcall.mountsToken" -}}
{{ or (.Values.serviceAccount).automount (.Values.kubernetesIssuer).enabled (.Values.kubernetesRemote).namespaces | empty | not }}
{{- end }}

{{/* The Kubernetes namespaces that the remotes in settings and env read with the pod's token, each followed by a blank. */}}
{{- define "rollcall.namespacesInSettings" -}}
{{- $entries := dict "" (toJson (.Values.env).ROLLCALL_REMOTES) }}
{{- range $key, $value := .Values.settings }}
  {{- if hasPrefix "remotes." $key }}
    {{- $remote := index (splitList "." $key) 1 }}
    {{- $_ := set $entries $remote (print (get $entries $remote) (dict $key $value | toJson)) }}
  {{- else if eq $key "remotes" }}
    {{- range $remote, $entry := kindIs "string" $value | ternary (list $value) $value }}
      {{- $_ := set $entries (toString $remote) (toJson $entry) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range values $entries | sortAlpha | join ";" | lower | splitList ";" }}
  {{- /* Only a Kubernetes remote may lack a URL. A variable may hold one. */}}
  {{- if not (regexMatch `://|token-file|\$` .) }}
    {{- range regexFindAll `namespace(=|":"?)(\[[^]]*|[\w*-]+)` . -1 }}
      {{- range regexFindAll `[\w*-]+` . -1 | rest }}{{ print . " " }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
