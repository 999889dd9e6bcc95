{{/*
`helm upgrade --reuse-values` keeps the values.yaml of the installed chart, which may lack a value. Templates therefore
write (.Values.a).b, and hold the defaults of such values.
*/}}

{{/* The name of the objects, and the value of their selector. It ignores the release, because certificates contain it. */}}
{{- define "rollcall.name" -}}
{{ .Values.fullnameOverride | default .Values.nameOverride | default "rollcall" }}
{{- end }}

{{/* trial, shared (one file and one certificate for all pods), or init (one Secret of `rollcall init` for each pod). */}}
{{- define "rollcall.mode" -}}
{{ if .Values.trial }}trial{{ else if include "rollcall.tlsSecret" . }}shared{{ else }}init{{ end }}
{{- end }}

{{- define "rollcall.replicas" -}}
{{ if .Values.trial }}1{{ else }}{{ .Values.replicaCount | default .Values.replicas }}{{ end }}
{{- end }}

{{/* Also the name of the main port, from which service meshes infer its protocol. */}}
{{- define "rollcall.scheme" -}}
{{ if .Values.trial }}http{{ else }}https{{ end }}
{{- end }}

{{- define "rollcall.servicePort" -}}
{{ (.Values.service).port | default 8761 }}
{{- end }}

{{- define "rollcall.tlsSecret" -}}
{{ if (.Values.certManager).enabled }}{{ include "rollcall.name" . }}-tls{{ else }}{{ (.Values.tls).existingSecret | default "" }}{{ end }}
{{- end }}

{{- define "rollcall.raftSecret" -}}
{{- $own := and (.Values.certManager).issuerRef (printf "%s-raft-tls" (include "rollcall.name" .)) -}}
{{ (.Values.tls).raftSecret | default $own | default (include "rollcall.tlsSecret" .) }}
{{- end }}

{{- define "rollcall.serviceAccount" -}}
{{ (.Values.serviceAccount).name | default (and (.Values.serviceAccount).create (include "rollcall.name" .)) | default "" }}
{{- end }}

{{/* The DNS names of the pods, separated by blanks. */}}
{{- define "rollcall.hosts" -}}
{{- $name := include "rollcall.name" . }}
{{- range until (include "rollcall.replicas" . | int) }}
{{- if . }} {{ end }}{{ $name }}-{{ . }}.{{ $name }}-nodes.{{ $.Release.Namespace }}.svc
{{- end }}
{{- end }}

{{/* The labels of every object and pod. */}}
{{- define "rollcall.labels" -}}
{{- $labels := deepCopy (.Values.commonLabels | default dict) }}
{{- if .Values.trial }}{{ $_ := set $labels "app.kubernetes.io/component" "insecure-trial" }}{{ end }}
{{- toYaml $labels }}
{{- end }}

{{/*
Takes `root`, and optionally `suffix` or `name`, `namespace`, `labels` and `annotations`.
An object of the whole cluster has the namespace "*".
*/}}
{{- define "rollcall.metadata" -}}
metadata:
  name: {{ .name | default (print (include "rollcall.name" .root) (.suffix | default "")) }}
{{- $namespace := .namespace | default .root.Release.Namespace }}
{{- if ne $namespace "*" }}
  namespace: {{ quote $namespace }}
{{- end }}
{{- with merge (dict) (.labels | default dict) (include "rollcall.labels" .root | fromYaml) }}
  labels:
    {{- toYaml . | nindent 4 }}
{{- end }}
{{- with .annotations }}
  annotations:
{{- range $key, $value := . }}
    {{ quote $key }}: {{ include "rollcall.text" $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* A scalar as quoted text. `quote` alone writes a million as 1e+06. */}}
{{- define "rollcall.text" -}}
{{ if kindIs "string" . }}{{ quote . }}{{ else }}{{ toJson . | quote }}{{ end }}
{{- end }}

{{/* Takes a list of two maps. Each field of the second replaces that of the first, and null removes it. */}}
{{- define "rollcall.overlay" -}}
{{- $result := first . }}
{{- range $key, $value := last . }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $result $key }}{{ else }}{{ $_ := set $result $key $value }}{{ end }}
{{- end }}
{{- toYaml $result }}
{{- end }}
