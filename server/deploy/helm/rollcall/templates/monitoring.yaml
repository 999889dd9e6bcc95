{{- $name := include "rollcall.name" . -}}
{{- $scheme := include "rollcall.scheme" . -}}
{{- if .Values.serviceMonitor.enabled }}
# Prometheus scrapes each node. The Secret has the name and the secret of a caller with the role read@*.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{ include "rollcall.metadata" (dict "root" . "labels" .Values.serviceMonitor.labels) }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  endpoints:
    - port: {{ $scheme }}
      scheme: {{ $scheme }}
      path: /metrics
{{- if or (.Values.prometheusRule).enabled (ne $name "rollcall") }}
      # The alerts need one job for each cluster, with rollcall in its name.
      relabelings:
        - { action: replace, targetLabel: job, replacement: rollcall/{{ .Release.Namespace }}/{{ $name }} }
{{- end }}
{{- if not .Values.trial }}
      tlsConfig:
        # Prometheus calls the addresses of the pods, which no certificate contains.
        serverName: {{ $name }}.{{ .Release.Namespace }}.svc
{{- with include "rollcall.tlsSecret" . }}
        ca: { secret: { name: {{ . }}, key: ca.crt } }
{{- else }}
        ca: { secret: { name: {{ .Values.secretPrefix }}0, key: trusted.pem } }
{{- end }}
      basicAuth:
        username: { name: {{ .Values.serviceMonitor.secret }}, key: username }
        password: { name: {{ .Values.serviceMonitor.secret }}, key: password }
{{- end }}
{{- end }}
