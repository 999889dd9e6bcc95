{{- $name := include "rollcall.name" . -}}
{{- $scheme := include "rollcall.scheme" . -}}
# Pods are evicted one after the other, by kubectl drain and by the script rollout.
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "rollcall.metadata" (dict "root" .) }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "rollcall.metadata" (dict "root" .) }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        {{- toYaml .Values.networkPolicy.clients | nindent 8 }}
      ports:
        - port: {{ $scheme }}
{{- if .Values.nacos.enabled }}
        - port: nacos
        - port: nacos-grpc
{{- end }}
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}
      ports:
        - port: {{ $scheme }}
        - port: raft
{{- end }}
