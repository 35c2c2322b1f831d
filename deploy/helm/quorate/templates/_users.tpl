{{/* Who the pods are, and whose passwords they get, if sasl.secret is set. */}}

{{/* Takes (list $ POOL). The user as which these pods authenticate. */}}
{{- define "quorate.ownUser" -}}
{{ ternary "node" "broker" (or (last .).hasController (first .).Values.sasl.sharedUser) }}
{{- end }}

{{/* Takes (list $ POOL). The users of pods whose password these pods accept, as a JSON list. */}}
{{- define "quorate.podUsers" -}}
{{- $users := list (include "quorate.ownUser" .) }}
{{- if (first .).Values.brokers.replicas }}{{ $users = append $users "broker" }}{{ end }}
{{- uniq $users | toJson }}
{{- end }}

{{/* Takes (list $ POOL). The keys of sasl.secret that these pods get, as a JSON list. */}}
{{- define "quorate.passwords" -}}
{{- $values := (first .).Values }}{{ $pool := last . }}
{{- $users := include "quorate.podUsers" . | fromJsonArray }}
{{- if $pool.hasBroker }}{{ $users = concat $users $values.sasl.users }}{{ end }}
{{- if and $pool.hasController $values.monitoring.serviceMonitor }}{{ $users = append $users "prometheus" }}{{ end }}
{{- uniq $users | toJson }}
{{- end }}

{{- define "quorate.standardAuthorizer" -}}
org.apache.kafka.metadata.authorizer.StandardAuthorizer
{{- end }}

{{/* Takes $. The class of the authorizer; empty: there is none. */}}
{{- define "quorate.authorizer" -}}
{{- if hasKey .Values.config "authorizer.class.name" }}{{ get .Values.config "authorizer.class.name" }}
{{- else if and .Values.sasl.secret .Values.sasl.acls }}{{ include "quorate.standardAuthorizer" . }}
{{- end }}
{{- end }}

{{/* Takes $. The commands that prepare the users of the chart, as a JSON list. A custom authorizer has rules of its own. */}}
{{- define "quorate.grants" -}}
{{- $commands := list }}
{{- if .Values.sasl.secret }}
  {{- $hasAcls := has (include "quorate.authorizer" .) (list "" (include "quorate.standardAuthorizer" .)) }}
  {{- if .Values.brokers.replicas }}
    {{- $commands = append $commands "users add node --password-file /etc/quorate/sasl/node" }}
    {{- if $hasAcls }}{{ $commands = append $commands "acls add --allow-principal User:broker --broker" }}{{ end }}
  {{- end }}
  {{- if and .Values.monitoring.serviceMonitor $hasAcls }}
    {{- $commands = append $commands "acls add --allow-principal User:prometheus --operation Describe --cluster" }}
  {{- end }}
{{- end }}
{{- toJson $commands }}
{{- end }}
