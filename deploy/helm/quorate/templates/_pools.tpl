{{/* A pool is the pods of one StatefulSet. This is a JSON map of all three, also of those without replicas. */}}
{{- define "quorate.pools" -}}
{{- $name := .Release.Name }}
{{- $existing := .Values.existing }}
{{- $pools := dict
  "nodes" (dict "role" "node" "name" ($existing.statefulSet | default (print $name "-node")) "firstId" $existing.firstId
    "hasBroker" true "hasController" true)
  "controllers" (dict "role" "controller" "name" $name "firstId" 1 "hasBroker" false "hasController" true "disks" 1)
  "brokers" (dict "role" "broker" "name" (print $name "-broker") "firstId" 101 "hasBroker" true "hasController" false) }}
{{- range $key, $pool := $pools }}
  {{- range $field, $value := get $.Values $key }}{{ $_ := set $pool $field $value }}{{ end }}
  {{- $isNodes := eq $key "nodes" }}
  {{- $selector := and $isNodes $existing.selector | default (dict "app.kubernetes.io/name" $pool.name) }}
  {{- $_ := set $pool "key" $key }}
  {{- $_ := set $pool "service" (and $isNodes $existing.headlessService | default $pool.name) }}
  {{- $_ := set $pool "selector" $selector }}
  {{- $_ := set $pool "labels" (merge (dict) $selector (dict "app.kubernetes.io/name" $pool.name)) }}
{{- end }}
{{- toJson $pools }}
{{- end }}

{{/* The pool that has the voters, as JSON. Objects of the whole cluster have its name. */}}
{{- define "quorate.voters" -}}
{{- $pools := include "quorate.pools" . | fromJson }}
{{- toJson (ternary $pools.nodes $pools.controllers (gt (int .Values.nodes.replicas) 0)) }}
{{- end }}

{{- define "quorate.name" -}}
{{- (include "quorate.voters" . | fromJson).name }}
{{- end }}

{{/* The name of objects outside of the namespace. */}}
{{- define "quorate.globalName" -}}
{{ .Release.Name }}.{{ .Release.Namespace }}.quorate
{{- end }}

{{- define "quorate.protocol" -}}
{{ if .Values.sasl.secret }}SASL_{{ end }}{{ if .Values.tls.secret }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{/* The name of the listener for clients in Kubernetes, and for other brokers. */}}
{{- define "quorate.listener" -}}
{{ if or .Values.sasl.secret .Values.tls.secret }}CLIENT{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{/* Not empty if pods with a broker read the labels and addresses of their machines. */}}
{{- define "quorate.readsMachines" -}}
{{- $needsAddress := and (eq .Values.outside.type "NodePort") (not .Values.outside.domain) }}
{{- if and .Values.clusterObjects (not .Values.existing.configSecret) (or .Values.rackLabel $needsAddress) }}yes{{ end }}
{{- end }}

{{/* The name of the claim template of a disk, counted from 0. */}}
{{- define "quorate.disk" -}}
data{{ if . }}-{{ . }}{{ end }}
{{- end }}

{{/*
Takes (list $ POOL). The ordinals of the pods that the values leave out, although Kubernetes has them or their volumes,
as a JSON list. It is empty where Helm cannot look into the cluster.
*/}}
{{- define "quorate.leftOut" -}}
{{- $ := first . }}{{ $pool := last . }}
{{- $ordinals := list }}
{{- with lookup "apps/v1" "StatefulSet" $.Release.Namespace $pool.name }}
  {{- $ordinals = until (int .spec.replicas) }}
{{- end }}
{{- range (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace "").items }}
  {{- if regexMatch (printf "^data-%s-[0-9]+$" $pool.name) .metadata.name }}
    {{- $ordinals = append $ordinals (splitList "-" .metadata.name | last | atoi) }}
  {{- end }}
{{- end }}
{{- $leftOut := list }}
{{- range uniq $ordinals }}{{ if ge . (int $pool.replicas) }}{{ $leftOut = append $leftOut . }}{{ end }}{{ end }}
{{- toJson $leftOut }}
{{- end }}
