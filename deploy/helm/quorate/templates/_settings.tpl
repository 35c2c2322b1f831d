{{/* Takes (list $ POOL). The keys of server.properties that the chart sets for a pod, as a JSON map. */}}
{{- define "quorate.settings" -}}
{{- $ := first . }}{{ $pool := last . }}
{{- $values := $.Values }}
{{- $voters := include "quorate.voters" $ | fromJson }}
{{- $protocol := include "quorate.protocol" $ }}
{{- $client := include "quorate.listener" $ }}
{{- /* Brokers outside of the chart know the listener of controllers alone by this name. */}}
{{- $controller := ternary "CONTROLLER" "QUORATE" $voters.hasBroker }}
{{- $s := dict "controller.listener.names" $controller }}
{{- $_ := set $s "process.roles" (get (dict "nodes" "broker,controller" "controllers" "controller" "brokers" "broker") $pool.key) }}

{{- if $pool.hasController }}
  {{- $list := list }}
  {{- range until (int $voters.replicas) }}
    {{- $list = append $list (printf "%d@%s-%d.%s.$(NAMESPACE).svc:9093" (add $voters.firstId .) $voters.name . $voters.service) }}
  {{- end }}
  {{- $_ := set $s "controller.quorum.voters" (join "," $list) }}
  {{- /* A new pod becomes a voter, also in place of itself after the loss of its volume. */}}
  {{- $_ := set $s "controller.quorum.auto.join.enable" true }}
{{- else }}
  {{- /* The first three are enough, so that brokers need no restart when the quorum grows. */}}
  {{- $list := list }}
  {{- range until (int (min 3 $voters.replicas)) }}
    {{- $list = append $list (printf "%s-%d.%s.$(NAMESPACE).svc:9093" $voters.name . $voters.service) }}
  {{- end }}
  {{- $_ := set $s "controller.quorum.bootstrap.servers" (join "," $list) }}
{{- end }}

{{- /* Commands in a controller's pod ask the brokers too, and need their login for that. */}}
{{- $asksBrokers := or $pool.hasBroker (and $values.brokers.replicas (ne $protocol "PLAINTEXT")) }}
{{- $names := list $controller }}
{{- if $asksBrokers }}{{ $names = append $names $client }}{{ end }}
{{- $listeners := list }}
{{- $dirs := list $values.existing.mountPath }}
{{- if $pool.hasBroker }}
  {{- $listeners = list (print $client "://:9092") }}
  {{- if $values.outside.type }}
    {{- $names = append $names "OUTSIDE" }}
    {{- $listeners = append $listeners "OUTSIDE://:9095" }}
  {{- else }}
    {{- $_ := set $s "advertised.listeners" (include "quorate.advertised" .) }}
  {{- end }}
  {{- /* Not the root of a volume: a broker does not start if it finds the folder lost+found. */}}
  {{- $dirs = list }}
  {{- range until (int $pool.disks) }}
    {{- $dirs = append $dirs (print (include "quorate.mountPath" (list $ .)) "/data") }}
  {{- end }}
{{- end }}
{{- if $pool.hasController }}{{ $listeners = append $listeners (print $controller "://:9093") }}{{ end }}
{{- $_ := set $s "listeners" (join "," $listeners) }}
{{- $_ := set $s "log.dirs" (join "," $dirs) }}

{{- $map := list }}
{{- range $names }}{{ $map = append $map (print . ":" $protocol) }}{{ end }}
{{- $_ := set $s "listener.security.protocol.map" (join "," $map) }}
{{- if $asksBrokers }}{{ $_ := set $s "inter.broker.listener.name" $client }}{{ end }}

{{- /* Without brokers in the chart, they run elsewhere. */}}
{{- $factor := add $values.nodes.replicas $values.brokers.replicas | default 3 | min 3 }}
{{- $minimum := ternary 2 1 (eq $factor 3) }}
{{- $_ := set $s "default.replication.factor" $factor }}
{{- $_ := set $s "min.insync.replicas" $minimum }}
{{- if and $pool.hasBroker (lt $factor 3) }}
  {{- $_ := set $s "offsets.topic.replication.factor" $factor }}
  {{- range list "transaction.state.log" "share.coordinator.state.topic" }}
    {{- $_ := set $s (print . ".replication.factor") $factor }}
    {{- $_ := set $s (print . ".min.isr") $minimum }}
  {{- end }}
{{- end }}

{{- if ne $protocol "PLAINTEXT" }}
  {{- $_ := set $s "config.providers" "dir" }}
  {{- $_ := set $s "config.providers.dir.class" "org.apache.kafka.common.config.provider.DirectoryConfigProvider" }}
{{- end }}
{{- if $values.tls.secret }}
  {{- $_ := set $s "ssl.keystore.type" "PEM" }}
  {{- $_ := set $s "ssl.keystore.key" "${dir:/etc/quorate/tls:tls.key}" }}
  {{- $_ := set $s "ssl.keystore.certificate.chain" "${dir:/etc/quorate/tls:tls.crt}" }}
  {{- $_ := set $s "ssl.truststore.type" "PEM" }}
  {{- $_ := set $s "ssl.truststore.location" "/etc/quorate/tls/ca.crt" }}
{{- end }}
{{- if $values.sasl.secret }}
  {{- $own := include "quorate.ownUser" . }}
  {{- $login := printf `username="%s" password="${dir:/etc/quorate/sasl:%s}"` $own $own }}
  {{- /* PLAIN would show the super user's password to the pool `brokers`. */}}
  {{- $toBrokers := ternary "SCRAM-SHA-512" "PLAIN" (and (eq $own "node") (gt (int $values.brokers.replicas) 0)) }}
  {{- $_ := set $s "super.users" "User:node" }}
  {{- with include "quorate.authorizer" $ }}{{ $_ := set $s "authorizer.class.name" . }}{{ end }}
  {{- $_ := set $s "sasl.mechanism.controller.protocol" "PLAIN" }}
  {{- if $asksBrokers }}{{ $_ := set $s "sasl.mechanism.inter.broker.protocol" $toBrokers }}{{ end }}
  {{- range $names }}
    {{- $prefix := printf "listener.name.%s." (lower .) }}
    {{- $users := include "quorate.podUsers" (list $ $pool) | fromJsonArray }}
    {{- $mechanisms := "PLAIN" }}
    {{- if ne . $controller }}
      {{- if $pool.hasBroker }}{{ $users = concat $users $values.sasl.users }}{{ end }}
      {{- $mechanisms = "PLAIN,SCRAM-SHA-512" }}
      {{- $scram := "org.apache.kafka.common.security.scram.ScramLoginModule required" }}
      {{- if and (eq . $client) (ne $toBrokers "PLAIN") }}{{ $scram = print $scram " " $login }}{{ end }}
      {{- $_ := set $s (print $prefix "scram-sha-512.sasl.jaas.config") (print $scram ";") }}
    {{- else if and $pool.hasController $values.monitoring.serviceMonitor }}
      {{- $users = append $users "prometheus" }}
    {{- end }}
    {{- $jaas := print "org.apache.kafka.common.security.plain.PlainLoginModule required " $login }}
    {{- range uniq $users }}{{ $jaas = printf `%s user_%s="${dir:/etc/quorate/sasl:%s}"` $jaas . . }}{{ end }}
    {{- $_ := set $s (print $prefix "plain.sasl.jaas.config") (print $jaas ";") }}
    {{- $_ := set $s (print $prefix "sasl.enabled.mechanisms") $mechanisms }}
  {{- end }}
  {{- /* Kafka looks for the mechanism of its brokers in the general key. */}}
  {{- $_ := set $s "sasl.enabled.mechanisms" (list "PLAIN" $toBrokers | uniq | join ",") }}
{{- end }}
{{- toJson $s }}
{{- end }}

{{/* Takes (list $ POOL). */}}
{{- define "quorate.advertised" -}}
{{ include "quorate.listener" (first .) }}://$(POD).{{ (last .).service }}.$(NAMESPACE).svc:9092
{{- end }}

{{/* Takes (list $ DISK). */}}
{{- define "quorate.mountPath" -}}
{{ (first .).Values.existing.mountPath }}{{ with last . }}-{{ . }}{{ end }}
{{- end }}

{{/* The environment variable for a key of server.properties. */}}
{{- define "quorate.variable" -}}
{{- if hasPrefix "quorate." . -}}
{{ regexReplaceAll "([a-z0-9])([A-Z])" . "${1}_${2}" | replace "." "_" | upper }}
{{- else -}}
KAFKA_{{ . | replace "_" "__" | replace "-" "___" | replace "." "_" | upper }}
{{- end }}
{{- end }}
