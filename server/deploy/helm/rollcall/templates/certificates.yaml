{{- if (.Values.certManager).enabled }}
{{- $name := include "rollcall.name" . }}
{{- $own := dict "kind" "Issuer" "name" (print $name "-ca") }}
{{- $issuer := .Values.certManager.issuerRef }}
{{- $issuers := dict "-tls" ($issuer | default $own) }}
{{- if not (and $issuer (.Values.tls).raftSecret) }}
{{- if $issuer }}{{ $_ := set $issuers "-raft-tls" $own }}{{ end }}
# This installation has a CA of its own, because a shared issuer may give others a certificate for the nodes' names.
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "rollcall.metadata" (dict "root" . "suffix" "-self-signed") }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "rollcall.metadata" (dict "root" . "suffix" "-ca") }}
spec:
  secretName: {{ $name }}-ca
  commonName: {{ $name }} CA
  isCA: true
  duration: 87600h0m0s
  # With the same key, old and new certificates are valid together.
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Never }
  issuerRef: { kind: Issuer, name: {{ $name }}-self-signed }
---
apiVersion: cert-manager.io/v1
kind: Issuer
{{ include "rollcall.metadata" (dict "root" . "suffix" "-ca") }}
spec:
  ca: { secretName: {{ $name }}-ca }
{{- end }}
{{- range $suffix, $signer := $issuers }}
{{- $service := printf "%s.%s.svc" $name $.Release.Namespace }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "rollcall.metadata" (dict "root" $ "suffix" $suffix) }}
spec:
  secretName: {{ $name }}{{ $suffix }}
{{- if le (len $service) 64 }}
  commonName: {{ $service }}
{{- end }}
  dnsNames:
    - {{ $service }}
    - {{ $service }}.cluster.local
    - "*.{{ $name }}-nodes.{{ $.Release.Namespace }}.svc"
{{- range $.Values.certManager.dnsNames }}
    - {{ quote . }}
{{- end }}
  usages: [digital signature, server auth, client auth]
  privateKey: { algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always }
  issuerRef:
    {{- toYaml $signer | nindent 4 }}
{{- end }}
{{- end }}
