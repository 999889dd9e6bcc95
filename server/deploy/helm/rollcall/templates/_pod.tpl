{{/* The values with these names replace single fields. The port answers the paths of the probes without TLS, too. */}}
{{- define "rollcall.podDefaults" -}}
{{- $port := include "rollcall.scheme" . -}}
podSecurityContext:
  runAsNonRoot: true
{{- if not .Values.openshift }}
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
{{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
startupProbe:
  httpGet: { path: /health/live, port: {{ $port }} }
  periodSeconds: 2
  failureThreshold: 60
livenessProbe:
  httpGet: { path: /health/live, port: {{ $port }} }
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: { path: /health/ready, port: {{ $port }} }
  periodSeconds: 5
  timeoutSeconds: 5
{{- end }}

{{/* No mount has a subPath, because the kubelet does not update such files. */}}
{{- define "rollcall.volumeMounts" -}}
{{- $isInit := eq (include "rollcall.mode" .) "init" -}}
- { name: data, mountPath: /var/lib/rollcall }
- { name: tmp, mountPath: /tmp }
{{- if $isInit }}
{{- range until (include "rollcall.replicas" . | int) }}
- { name: rollcall-{{ . }}, mountPath: /etc/rollcall/{{ include "rollcall.name" $ }}-{{ . }}, readOnly: true }
{{- end }}
{{- end }}
{{- if include "rollcall.settings" . }}
- { name: rollcall-settings, mountPath: /etc/rollcall{{ if $isInit }}/settings{{ end }}, readOnly: true }
{{- end }}
{{- with .Values.volumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "rollcall.volumes" -}}
{{- $mode := include "rollcall.mode" . -}}
- name: tmp
  emptyDir: {}
{{- if .Values.trial }}
- name: data
  emptyDir: {}
{{- else if eq $mode "init" }}
{{- range until (include "rollcall.replicas" . | int) }}
- name: rollcall-{{ . }}
  secret: { secretName: {{ $.Values.secretPrefix }}{{ . }}, defaultMode: 0440 }
{{- end }}
{{- end }}
{{- if include "rollcall.settings" . }}
- name: rollcall-settings
  projected:
    defaultMode: 0440
    sources:
{{- with include "rollcall.settingsSecret" . }}
      - secret: { name: {{ . }} }
{{- else }}
      - downwardAPI:
          items:
            - path: rollcall.yaml
              fieldRef: { apiVersion: v1, fieldPath: "metadata.annotations['rollcall/settings']" }
{{- end }}
{{- with (.Values.tls).clientCaSecret }}
      - secret:
          name: {{ quote . }}
          items:
            - { key: ca.crt, path: client-trusted.pem }
{{- end }}
{{- if eq $mode "shared" }}
      - configMap: { name: {{ include "rollcall.name" . }}-peers }
{{- range $file, $source := dict "access" .Values.access "cluster-secret" .Values.clusterSecret }}
      - secret:
          name: {{ ($source).existingSecret | quote }}
          items:
            - { key: {{ ($source).key | default $file | quote }}, path: {{ $file }} }
{{- end }}
{{- range $prefix, $secret := dict "" (include "rollcall.tlsSecret" .) "raft-" (include "rollcall.raftSecret" .) }}
      - secret:
          name: {{ quote $secret }}
          items:
            - { key: tls.key, path: {{ $prefix }}key.pem }
            - { key: tls.crt, path: {{ $prefix }}certificate.pem }
            - { key: ca.crt, path: {{ $prefix }}trusted.pem }
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.volumes }}
{{ toYaml . }}
{{- end }}
{{- end }}
