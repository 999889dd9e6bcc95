{{- $name := include "rollcall.name" . }}
{{- if (.Values.ingress).enabled }}
{{- $annotations := merge (dict) (.Values.ingress.annotations | default dict) (dict "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS") }}
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "rollcall.metadata" (dict "root" . "annotations" $annotations) }}
spec:
{{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
{{- end }}
{{- with .Values.ingress.tls }}
  tls:
    {{- toYaml . | nindent 4 }}
{{- end }}
  rules:
{{- range .Values.ingress.hosts }}
    - host: {{ quote .host }}
      http:
        paths:
{{- range .paths | default (list dict) }}
          - path: {{ .path | default "/" | quote }}
            pathType: {{ .pathType | default "Prefix" }}
            backend: { service: { name: {{ $name }}, port: { name: https } } }
{{- end }}
{{- else }}
{{- fail "ingress.hosts must name a host" }}
{{- end }}
{{- end }}
{{- if (.Values.httpRoute).enabled }}
{{- if not .Values.httpRoute.parentRefs }}{{ fail "httpRoute.parentRefs must name a Gateway" }}{{ end }}
{{- /* Spells out the defaults of the Gateway API, which Argo CD would show as drift. */}}
{{- $gateway := dict "group" "gateway.networking.k8s.io" "kind" "Gateway" }}
{{- $everyPath := dict "path" (dict "type" "PathPrefix" "value" "/") }}
{{- $backend := dict "group" "" "kind" "Service" "name" $name "port" (include "rollcall.servicePort" . | int) "weight" 1 }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
{{ include "rollcall.metadata" (dict "root" . "annotations" .Values.httpRoute.annotations) }}
spec:
  parentRefs:
{{- range .Values.httpRoute.parentRefs }}
    - {{ mergeOverwrite (dict) $gateway . | toJson }}
{{- end }}
{{- with .Values.httpRoute.hostnames }}
  hostnames: {{ toJson . }}
{{- end }}
  rules:
{{- range .Values.httpRoute.rules | default (list dict) }}
    - {{ merge (dict) . (dict "matches" (list $everyPath) "backendRefs" (list $backend)) | toJson }}
{{- end }}
{{- end }}
