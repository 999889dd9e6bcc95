{{- $name := include "rollcall.name" . -}}
{{- if .Values.dns.enabled }}
# The nodes' DNS for CoreDNS. docs/kubernetes.md has the settings.
apiVersion: v1
kind: Service
{{ include "rollcall.metadata" (dict "root" . "suffix" "-dns") }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
  ports:
    - { name: dns, port: {{ .Values.dns.port }}, protocol: UDP }
    - { name: dns-tcp, port: {{ .Values.dns.port }}, protocol: TCP }
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "rollcall.metadata" (dict "root" . "suffix" "-dns") }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        - namespaceSelector: {}
      ports:
        - { port: {{ .Values.dns.port }}, protocol: UDP }
        - { port: {{ .Values.dns.port }}, protocol: TCP }
{{- end }}
{{- end }}
