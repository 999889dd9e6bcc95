{{- $name := include "rollcall.name" . -}}
{{- $scheme := include "rollcall.scheme" . -}}
{{- $mode := include "rollcall.mode" . -}}
{{- $settings := include "rollcall.settings" . -}}
{{- $replicas := include "rollcall.replicas" . | int -}}
{{- $defaults := include "rollcall.podDefaults" . | fromYaml -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "rollcall.metadata" (dict "root" .) }}
spec:
  serviceName: {{ $name }}-nodes
  replicas: {{ $replicas }}
  # The first start of the Raft group needs all its members.
  podManagementPolicy: Parallel
  # Time for clients to return to a new pod, before the next one stops.
  minReadySeconds: {{ if .Values.trial }}1{{ else }}{{ .Values.minReadySeconds }}{{ end }}
  updateStrategy:
    type: {{ .Values.updateStrategy }}
{{- if eq .Values.updateStrategy "OnDelete" }}
    rollingUpdate: null
{{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ $name }}
{{- with merge (dict) (.Values.podLabels | default dict) (include "rollcall.labels" . | fromYaml) }}
        {{- toYaml . | nindent 8 }}
{{- end }}
{{- $isAnnotated := and $settings (not (include "rollcall.settingsSecret" .)) }}
{{- if or $isAnnotated .Values.podAnnotations }}
      annotations:
{{- if $isAnnotated }}
        # The settings belong to the revision, so a wrong setting cannot stop the pods of the previous one.
        rollcall/settings: |
          {{- trim $settings | nindent 10 }}
{{- end }}
{{- range $key, $value := .Values.podAnnotations }}
        {{ quote $key }}: {{ include "rollcall.text" $value }}
{{- end }}
{{- end }}
    spec:
      # The pause of preStop, twice shutdown.grace, and 40 s for the log of persistent entries.
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds | default 70 }}
      automountServiceAccountToken: {{ include "rollcall.mountsToken" . }}
{{- with include "rollcall.serviceAccount" . }}
      serviceAccountName: {{ . }}
{{- end }}
      # Its variables for the Service rollcall look like settings.
      enableServiceLinks: false
      securityContext:
        {{- include "rollcall.overlay" (list $defaults.podSecurityContext .Values.podSecurityContext) | nindent 8 }}
{{- if not .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: {{ $name }} } }
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: {{ $name }} } }
{{- end }}
{{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" "initContainers" }}
{{- if $value }}
      {{- dict $key $value | toYaml | nindent 6 }}
{{- end }}
{{- end }}
      containers:
        - name: rollcall
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
{{- with .Values.image.pullPolicy }}
          imagePullPolicy: {{ . }}
{{- end }}
{{- if ne $mode "init" }}
          workingDir: /etc/rollcall
          command: [rollcall, serve, --config, rollcall.yaml]
{{- else if $settings }}
          # A node reads one file, so the settings of all nodes follow those of rollcall init.
          command:
            - bash
            - -c
            - >-
              cd "$HOSTNAME" && file=${TMPDIR:-/tmp}/rollcall.yaml &&
              awk 1 rollcall.yaml ../settings/rollcall.yaml >"$file" && exec rollcall serve --config "$file"
{{- else }}
          # Each pod runs in the directory that rollcall init has written for it.
          command: [bash, -c, 'cd "$HOSTNAME" && exec rollcall serve --config rollcall.yaml']
{{- end }}
          env:
{{- range $variable, $value := include "rollcall.env" . | fromYaml }}
            - name: {{ $variable }}
{{- if kindIs "map" $value }}
              {{- toYaml $value | nindent 14 }}
{{- else }}
              value: {{ include "rollcall.text" $value }}
{{- end }}
{{- end }}
{{- with .Values.envFrom }}
          envFrom:
            {{- toYaml . | nindent 12 }}
{{- end }}
          ports:
            - name: {{ $scheme }}
              containerPort: 8761
            - name: raft
              containerPort: 9761
{{- if .Values.nacos.enabled }}
            - { name: nacos, containerPort: {{ .Values.nacos.port }} }
            - { name: nacos-grpc, containerPort: {{ add .Values.nacos.port 1000 }} }
{{- end }}
{{- range $probe := list "startupProbe" "livenessProbe" "readinessProbe" }}
{{- $given := get $.Values $probe | default dict }}
{{- $default := get $defaults $probe }}
{{- if pick $given "exec" "tcpSocket" "grpc" }}{{ $default = omit $default "httpGet" }}{{ end }}
          {{ $probe }}:
            {{- include "rollcall.overlay" (list $default $given) | nindent 12 }}
{{- end }}
          lifecycle:
            preStop:
              # Meanwhile, the Services stop sending clients here.
              exec:
                command: [sleep, "10"]
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "rollcall.overlay" (list $defaults.securityContext .Values.securityContext) | nindent 12 }}
          volumeMounts:
            {{- include "rollcall.volumeMounts" . | nindent 12 }}
      volumes:
        {{- include "rollcall.volumes" . | nindent 8 }}
{{- if not .Values.trial }}
  volumeClaimTemplates:
    # The API server adds apiVersion and kind, which Argo CD would show as drift.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
{{- if .Values.storage.className }}
        storageClassName: {{ quote .Values.storage.className }}
{{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
{{- end }}
