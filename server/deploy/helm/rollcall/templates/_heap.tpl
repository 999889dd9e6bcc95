{{- define "rollcall.heapFlag" -}}
-X(mx|X:MaxHeapSize=)[0-9]+[kKmMgGtT]?
{{- end }}

{{/*
The flag that replaces a heap that leaves too little of the memory limit; otherwise empty. A heap may take 60 % of the limit.
A larger one must leave 160 MiB for the JVM, and a third of its own size for TLS connections. It may take 80 % if 1.5 GiB remain,
which holds the default of limits.connections. The last -Xmx counts. The JVM's units are binary; those of Kubernetes only with an i.
*/}}
{{- define "rollcall.loweredHeap" -}}
{{- $env := include "rollcall.givenEnv" . | fromYaml }}
{{- $options := cat $env.JAVA_TOOL_OPTIONS $env.JDK_JAVA_OPTIONS $env.ROLLCALL_JAVA_OPTS $env._JAVA_OPTIONS }}
{{- $heap := regexFindAll (include "rollcall.heapFlag" .) $options -1 | last }}
{{- $limit := ((.Values.resources).limits).memory }}
{{- $units := dict "" 1 "i" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 }}
{{- $unit := regexFind "[A-Za-z]*$" (toString $limit) }}
{{- if and $heap $limit (hasKey $units $unit) }}
  {{- $heapMib := divf (mulf (regexFind "[0-9]+" $heap) (get $units (print (regexFind "[KMGT]?$" (upper $heap)) "i"))) $units.Mi }}
  {{- $limitMib := divf (mulf (trimSuffix $unit (toString $limit)) (get $units $unit)) $units.Mi }}
  {{- $mostMib := maxf (mulf $limitMib 0.6) (mulf (subf $limitMib 160) 0.75) (minf (mulf $limitMib 0.8) (subf $limitMib 1536)) }}
  {{- if gt $heapMib $limitMib }}
    {{- fail (printf "the heap (%s) is above resources.limits.memory (%v), so the kernel would kill the node: use about 60 %% of the limit" $heap $limit) }}
  {{- else if gt $heapMib $mostMib }}
    {{- /* The JVM would round the size up to whole regions. */}}
    {{- printf "-Xmx%dm" (div (int $mostMib) 16 | mul 16) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The variables of the container, as a map. */}}
{{- define "rollcall.env" -}}
{{- $env := include "rollcall.givenEnv" . | fromYaml }}
{{- $lowered := include "rollcall.loweredHeap" . }}
{{- range $variable, $value := pick $env "JAVA_TOOL_OPTIONS" "JDK_JAVA_OPTIONS" "ROLLCALL_JAVA_OPTS" "_JAVA_OPTIONS" }}
  {{- if and $lowered (kindIs "string" $value) }}
    {{- $_ := set $env $variable (regexReplaceAll (include "rollcall.heapFlag" $) $value $lowered) }}
  {{- end }}
{{- end }}
{{- toYaml $env }}
{{- end }}
