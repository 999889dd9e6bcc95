{{/* The settings that the chart owns. Relative paths begin at /etc/rollcall, the working directory of the image. */}}
{{- define "rollcall.ownSettings" -}}
{{- if .Values.trial -}}
insecure: true
{{- else if eq (include "rollcall.mode" .) "shared" -}}
access.file: access
cluster-secret-file: cluster-secret
tls.key-file: key.pem
tls.certificates-file: certificate.pem
tls.trusted-file: trusted.pem
# Running nodes read this file again, so they replicate with a new pod before they restart.
peers: file:peers
raft.members:
{{- range include "rollcall.hosts" . | splitList " " }}
  - {{ splitList "." . | first }}@{{ . }}:9761
{{- end }}
raft.bind: 0.0.0.0
raft.tls-key-file: raft-key.pem
raft.tls-certificates-file: raft-certificate.pem
raft.tls-trusted-file: raft-trusted.pem
{{- end }}
{{- if (.Values.tls).clientCaSecret }}
tls.client-trusted-file: {{ if eq (include "rollcall.mode" .) "init" }}../settings/{{ end }}client-trusted.pem
{{- end }}
{{- end }}

{{/* Renders the issuer kube. Its keys come from the API server, even if the issuer's URL points elsewhere. */}}
{{- define "rollcall.kubernetesIssuer" -}}
url: {{ .url | default "https://kubernetes.default.svc.cluster.local" | quote }}
audience: {{ .audience | default "rollcall" | quote }}
keys: https://kubernetes.default.svc/openid/v1/jwks
trusted-file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
token-file: /var/run/secrets/kubernetes.io/serviceaccount/token
{{- with .grace }}
grace: {{ . }}
{{- end }}
{{- end }}

{{/* The keys of nested settings in their dotted form, each followed by a blank. */}}
{{- define "rollcall.keys" -}}
{{- range $key, $value := . }}
{{- print $key " " }}
{{- if kindIs "map" $value }}
{{- range include "rollcall.keys" $value | splitList " " | compact }}{{ print $key "." . " " }}{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Adds the entry `name` to the setting `key` in `settings`. The template with the name of `value` renders its options. */}}
{{- define "rollcall.addEntry" -}}
{{- $options := include (print "rollcall." .value) (get .root.Values .value) | fromYaml }}
{{- /* A node refuses a file that has its entries both nested and as dotted keys. */}}
{{- if not (hasKey .settings .key) }}
{{- range $option, $value := $options }}{{ $_ := set $.settings (list $.key $.name $option | join ".") $value }}{{ end }}
{{- else if kindIs "map" (get .settings .key) }}
{{- $_ := set (get .settings .key) .name $options }}
{{- else }}
{{- fail (printf "%s adds an entry to settings.%s: write that setting as a map by name" .value .key) }}
{{- end }}
{{- end }}

{{/* The file rollcall.yaml; empty if the Secrets of `rollcall init` have all settings. */}}
{{- define "rollcall.settings" -}}
{{- include "rollcall.ownSettings" . }}
{{- $keys := include "rollcall.keys" .Values.settings | splitList " " }}
{{- if and (eq (include "rollcall.mode" .) "shared") (not (has "access.strict-vips" $keys)) }}
access.strict-vips: true
{{- end }}
{{- $settings := deepCopy (.Values.settings | default dict) }}
{{- if (.Values.kubernetesIssuer).enabled }}
{{- include "rollcall.addEntry" (dict "root" . "settings" $settings "key" "issuers" "name" "kube" "value" "kubernetesIssuer") }}
{{- end }}
{{- with (.Values.kubernetesRemote).name }}
{{- include "rollcall.addEntry" (dict "root" $ "settings" $settings "key" "remotes" "name" . "value" "kubernetesRemote") }}
{{- end }}
{{- with $settings }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/*
The name of a Secret with the settings of this revision; empty if an annotation of the pods holds them. Log collectors
copy annotations, so these must have no login, query or header. Kubernetes also limits their size.
*/}}
{{- define "rollcall.settingsSecret" -}}
{{- /* These settings name applications, such as PAY@@ORDERS and TOKEN-DB. */}}
{{- $others := omit (.Values.settings | default dict) "fallback-except" "outages" "outages.required" "outages.optional" }}
{{- $given := regexReplaceAll "[a-z]+-file" (toYaml $others | lower) "" }}
{{- if or (regexMatch "[@?]|header|passw|secret|token|credential" $given) (gt (toYaml .Values.settings | len) 65536) }}
{{- include "rollcall.name" . }}-settings-{{ include "rollcall.settings" . | sha256sum | trunc 10 }}
{{- end }}
{{- end }}

{{/* The variables of the container, as a map, before the chart lowers the heap. */}}
{{- define "rollcall.givenEnv" -}}
{{- $env := deepCopy (.Values.env | default dict) }}
{{- $keys := include "rollcall.keys" .Values.settings | splitList " " }}
{{- if and (has "sync.timeout" $keys) (eq (toString $env.ROLLCALL_SYNC_TIMEOUT) "40s") }}
{{- /* The default of values.yaml would override the setting. */}}
{{- $_ := unset $env "ROLLCALL_SYNC_TIMEOUT" }}
{{- end }}
{{- $isInit := eq (include "rollcall.mode" .) "init" }}
{{- $podName := dict "valueFrom" (dict "fieldRef" (dict "apiVersion" "v1" "fieldPath" "metadata.name")) }}
{{- if not $isInit }}
{{- $_ := set $env "ROLLCALL_NAME" $podName }}
{{- end }}
{{- if not .Values.trial }}
{{- /* Commands in the pod use these. Kubernetes expands only variables that come earlier, and Helm sorts them. */}}
{{- $at := printf "https://$(HOSTNAME).%s-nodes.$(POD_NAMESPACE).svc:8761" (include "rollcall.name" .) }}
{{- $namespace := dict "valueFrom" (dict "fieldRef" (dict "apiVersion" "v1" "fieldPath" "metadata.namespace")) }}
{{- $trusted := printf "/etc/rollcall/%strusted.pem" (ternary "$(HOSTNAME)/" "" $isInit) }}
{{- range $variable, $value := dict "HOSTNAME" $podName "POD_NAMESPACE" $namespace "ROLLCALL_AT" $at "ROLLCALL_TRUSTED_FILE" $trusted }}
{{- if not (hasKey $env $variable) }}{{ $_ := set $env $variable $value }}{{ end }}
{{- end }}
{{- end }}
{{- with .Values.heap }}
{{- $_ := set $env "ROLLCALL_JAVA_OPTS" (printf "-Xmx%s %s" . (get $env "ROLLCALL_JAVA_OPTS") | trim) }}
{{- end }}
{{- if .Values.nacos.enabled }}
{{- $_ := set $env "ROLLCALL_NACOS_PORT" .Values.nacos.port }}
{{- end }}
{{- if .Values.dns.enabled }}
{{- $_ := set $env "ROLLCALL_DNS_PORT" .Values.dns.port }}
{{- $_ := set $env "ROLLCALL_DNS_BIND" "0.0.0.0" }}
{{- $_ := set $env "ROLLCALL_DNS_ALLOW" (required "dns.allow must name the network of the pods, such as 10.244.0.0/16" .Values.dns.allow) }}
{{- end }}
{{- toYaml $env }}
{{- end }}
