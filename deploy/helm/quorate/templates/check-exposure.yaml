{{- /* Makes no object. It refuses values that open the cluster to strangers, unless acceptedRisks names that risk. */}}
{{- $values := .Values }}
{{- $config := $values.config }}
{{- $accepted := $values.acceptedRisks }}

{{- /* The chart does not know the listeners of an existing server.properties. */}}
{{- if not (or $values.sasl.secret $values.existing.configSecret (has "no-authentication" $accepted)) }}
  {{- $open := dict }}
  {{- if $values.outside.type }}{{ $_ := set $open "outside" "outside.type" }}{{ end }}
  {{- if not $values.networkPolicy }}
    {{- $voters := include "quorate.voters" . | fromJson }}
    {{- $_ := set $open (ternary "controller" "quorate" $voters.hasBroker) "networkPolicy" }}
    {{- if or $voters.hasBroker $values.brokers.replicas }}{{ $_ := set $open "client" "networkPolicy" }}{{ end }}
  {{- end }}
  {{- range $listener, $value := $open }}
    {{- $certificates := get $config (printf "listener.name.%s.ssl.client.auth" $listener) | default (get $config "ssl.client.auth") }}
    {{- if not (and $values.tls.secret (eq (toString $certificates) "required")) }}
      {{- fail (printf "%s: lets everyone who reaches the pods read all messages and change the cluster. Set sasl.secret and tls.secret, or add no-authentication to acceptedRisks" $value) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- if and $values.outside.type $values.sasl.secret (not $values.tls.secret) (not (has "clear-text-passwords" $accepted)) }}
  {{- fail "outside.type: clients would send their passwords in clear text. Set tls.secret, or add clear-text-passwords to acceptedRisks" }}
{{- end }}
