{{- $name := include "rollcall.name" . -}}
{{- $scheme := include "rollcall.scheme" . -}}
# For clients. A client stays at its node, which then needs no other node to renew its lease.
apiVersion: v1
kind: Service
{{ include "rollcall.metadata" (dict "root" . "annotations" (.Values.service).annotations) }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
{{- if ne ((.Values.service).type | default "ClusterIP") "ClusterIP" }}
  type: {{ .Values.service.type }}
{{- end }}
  sessionAffinity: ClientIP
  ports:
    - name: {{ $scheme }}
      port: {{ include "rollcall.servicePort" . }}
      targetPort: 8761
{{- if .Values.nacos.enabled }}
    - { name: nacos, port: {{ .Values.nacos.port }} }
    - { name: nacos-grpc, port: {{ add .Values.nacos.port 1000 }} }
{{- end }}
---
# For the nodes: gives each pod a name that stays when its address changes.
apiVersion: v1
kind: Service
{{ include "rollcall.metadata" (dict "root" . "suffix" "-nodes" "labels" (dict "app.kubernetes.io/name" $name)) }}
spec:
  selector:
    app.kubernetes.io/name: {{ $name }}
  clusterIP: None
  # A node needs the others before it is ready.
  publishNotReadyAddresses: true
  ports:
    - name: {{ $scheme }}
      port: 8761
    - name: raft
      port: 9761
