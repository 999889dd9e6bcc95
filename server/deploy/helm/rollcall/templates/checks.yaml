{{- /* Refuses values that do not fit together. Renders nothing. */}}
{{- $mode := include "rollcall.mode" . }}
{{- $env := include "rollcall.env" . | fromYaml }}
{{- $secrets := or (.Values.access).existingSecret (.Values.clusterSecret).existingSecret (.Values.tls).raftSecret }}

{{- if .Values.trial }}
  {{- if or (.Values.ingress).enabled (.Values.httpRoute).enabled (ne ((.Values.service).type | default "ClusterIP") "ClusterIP") }}
    {{- fail "a trial has no accounts, so it stays inside the cluster: remove ingress, httpRoute and service.type" }}
  {{- end }}
  {{- if or $secrets (include "rollcall.tlsSecret" .) }}
    {{- fail "a trial uses no Secrets: remove trial, or tls, certManager, access and clusterSecret" }}
  {{- end }}
  {{- if or (.Values.kubernetesIssuer).enabled (.Values.tls).clientCaSecret }}
    {{- fail "a trial has no accounts: remove trial, or kubernetesIssuer and tls.clientCaSecret" }}
  {{- end }}
  {{- if or (not (has (int .Values.replicas) (list 1 3))) (gt (int .Values.replicaCount) 1) }}
    {{- fail "a trial has one node: remove replicas" }}
  {{- end }}
  {{- if (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "rollcall.name" .) | dig "spec" "volumeClaimTemplates" list) }}
    {{- fail "a secured installation cannot become a trial: install the trial in another namespace" }}
  {{- end }}
{{- else if eq $mode "shared" }}
  {{- $_ := required "access.existingSecret must name a Secret with the access file" (.Values.access).existingSecret }}
  {{- $_ := required "clusterSecret.existingSecret must name a Secret with the cluster secret" (.Values.clusterSecret).existingSecret }}
  {{- if and (.Values.tls).existingSecret (.Values.certManager).enabled }}
    {{- fail "set either tls.existingSecret or certManager.enabled" }}
  {{- end }}
{{- else if $secrets }}
  {{- fail "access, clusterSecret and tls.raftSecret need tls.existingSecret or certManager.enabled" }}
{{- end }}
{{- if and (or (.Values.certManager).issuerRef (.Values.certManager).dnsNames) (not (.Values.certManager).enabled) }}
  {{- fail "certManager.issuerRef and certManager.dnsNames need certManager.enabled" }}
{{- end }}

{{- if (.Values.autoscaling).enabled }}
  {{- fail "autoscaling is not possible, because members of the Raft group change only by command: set replicas" }}
{{- end }}
{{- if and .Values.replicaCount (not (has (int .Values.replicas) (list 3 (int .Values.replicaCount)))) }}
  {{- fail "replicaCount is another name of replicas: set only one" }}
{{- end }}
{{- range $value, $labels := pick .Values "podLabels" "commonLabels" }}
  {{- if hasKey $labels "app.kubernetes.io/name" }}
    {{- fail (printf "%s cannot set app.kubernetes.io/name, because the selectors use it" $value) }}
  {{- end }}
{{- end }}
{{- range $value, $probe := pick .Values "startupProbe" "livenessProbe" "readinessProbe" }}
  {{- if and (not $.Values.trial) (eq (toString (($probe).httpGet).port) "http") }}
    {{- fail (printf "%s names the port http, but it is called https" $value) }}
  {{- end }}
{{- end }}

{{- $remote := .Values.kubernetesRemote | default dict }}
{{- if $remote.name }}
  {{- if not $remote.namespaces }}
    {{- fail "kubernetesRemote.namespaces must list the namespaces to read, or \"*\" for all" }}
  {{- end }}
  {{- if hasKey $env "ROLLCALL_REMOTES" }}
    {{- fail "the variable ROLLCALL_REMOTES would override kubernetesRemote: move its entries to settings.remotes" }}
  {{- end }}
  {{- if regexMatch (printf `(?i)(^| )remotes\.%s[. ]` $remote.name) (include "rollcall.keys" .Values.settings) }}
    {{- fail (printf "the chart sets remotes.%s from kubernetesRemote: remove it from settings" $remote.name) }}
  {{- end }}
  {{- if and $remote.nodeHosts (ne (toString $remote.addresses) "external") }}
    {{- fail "kubernetesRemote.nodeHosts needs kubernetesRemote.addresses=external" }}
  {{- end }}
{{- else if omit $remote "namespaces" | values | compact }}
  {{- fail "the options in kubernetesRemote apply only to a remote that the chart writes: set kubernetesRemote.name" }}
{{- end }}
{{- if and (has "*" $remote.namespaces) (without $remote.namespaces "*") }}
  {{- fail "\"*\" in kubernetesRemote.namespaces means all namespaces: remove it, or the other names" }}
{{- end }}
{{- $hasToken := or (eq (include "rollcall.mountsToken" .) "true") (contains "/run/secrets" (toJson .Values.volumeMounts)) }}
{{- if and (include "rollcall.namespacesInSettings" .) (not $hasToken) }}
  {{- fail "a Kubernetes remote needs a token and a Role: list its namespaces in kubernetesRemote.namespaces, or set serviceAccount.automount if you have your own Role" }}
{{- end }}

{{- $owned := concat (list "name" "bind" "port" "data-dir" "nacos.port" "dns.port") (include "rollcall.ownSettings" . | fromYaml | keys) }}
{{- if (.Values.kubernetesIssuer).enabled }}
  {{- $owned = concat $owned (list "issuers.kube" "issuers.kube.url" "issuers.kube.audience") }}
  {{- if hasKey $env "ROLLCALL_ISSUERS" }}
    {{- fail "the variable ROLLCALL_ISSUERS would override kubernetesIssuer: move its entries to settings.issuers" }}
  {{- end }}
{{- end }}
{{- if and (ne $mode "init") (.Values.env).ROLLCALL_NAME }}
  {{- fail "each node has the name of its pod: remove env.ROLLCALL_NAME" }}
{{- end }}
{{- range include "rollcall.keys" .Values.settings | splitList " " | compact }}
  {{- $variable := print "ROLLCALL_" (regexReplaceAll "[.-]" (upper .) "_") }}
  {{- if has . $owned }}
    {{- fail (printf "the chart sets %s from its own values: remove it from settings" .) }}
  {{- else if hasKey $env $variable }}
    {{- fail (printf "the variable %s would override settings.%s: remove one of them" $variable .) }}
  {{- end }}
{{- end }}
