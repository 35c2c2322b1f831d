{{- /* Makes no object. It refuses what values.schema.json cannot: values that contradict each other. */}}
{{- $values := .Values }}
{{- $existing := $values.existing }}

{{- if not (regexMatch "^[a-z][-a-z0-9]{0,39}$" .Release.Name) }}
  {{- fail "the name of the release must begin with a letter, and have at most 40 letters, digits and hyphens" }}
{{- end }}
{{- if not (or $values.clusterId $values.clusterIdSecret) }}
  {{- fail "clusterId: is missing. Create one with `quorate storage random-uuid`, or give the id that your volumes have" }}
{{- end }}
{{- if and $values.clusterId $values.clusterIdSecret }}
  {{- fail "clusterId: is set together with clusterIdSecret; allowed: one of the two" }}
{{- end }}
{{- if and $values.nodes.replicas $values.controllers.replicas }}
  {{- fail "controllers.replicas: needs nodes.replicas=0, because nodes have controllers too" }}
{{- end }}
{{- if not (or $values.nodes.replicas $values.controllers.replicas) }}
  {{- fail "nodes.replicas: is 0, and so is controllers.replicas; one of them must have the voters" }}
{{- end }}
{{- if and $values.outside.type (not (or $values.nodes.replicas $values.brokers.replicas)) }}
  {{- fail "outside.type: needs brokers; set brokers.replicas" }}
{{- end }}
{{- if and $values.outside.domain (not $values.outside.type) }}
  {{- fail "outside.domain: needs outside.type" }}
{{- end }}
{{- if and $values.sasl.users (not $values.sasl.secret) }}
  {{- fail "sasl.users: needs sasl.secret, the Secret with their passwords" }}
{{- end }}
{{- if and $values.brokers.replicas (has "broker" $values.sasl.users) }}
  {{- fail "sasl.users: has broker, which is the user of the pool `brokers`. Give your application another name" }}
{{- end }}
{{- if and $values.sasl.secret (include "quorate.authorizer" .) (hasKey $values.config "super.users") }}
  {{- if not (regexMatch `(^|;)\s*User:node\s*(;|$)` (get $values.config "super.users" | toString)) }}
    {{- fail "config.super.users: lacks User:node, so the controllers would reject each other. Add it" }}
  {{- end }}
{{- end }}
{{- if and (include "quorate.authorizer" .) (eq (get $values.config "allow.everyone.if.no.acl.found" | toString | lower) "true") }}
  {{- if contains "acls add" (include "quorate.grants" .) }}
    {{- fail "config.allow.everyone.if.no.acl.found: the chart adds ACLs for the brokers or Prometheus, which would lock out every client that has none. Give your clients ACLs, and remove this key" }}
  {{- end }}
{{- end }}
{{- if and $values.tls.issuer (not $values.tls.secret) }}
  {{- fail "tls.issuer: needs tls.secret, the name of the Secret that cert-manager creates" }}
{{- end }}
{{- if and $values.tls.issuer $values.outside.type (not $values.outside.domain) }}
  {{- fail "outside.domain: is missing, so the certificate of tls.issuer cannot name the brokers' outside addresses" }}
{{- end }}
{{- if and $values.rackLabel (not $values.clusterObjects) (not (regexMatch "^topology.kubernetes.io/(zone|region)$" $values.rackLabel)) }}
  {{- fail "rackLabel: needs clusterObjects=true, because Kubernetes copies only the zone and the region to pods" }}
{{- end }}

{{- $own := dict
  "node.id" "the pod's name" "broker.id" "the pod's name" "process.roles" "nodes, controllers and brokers"
  "controller.quorum.voters" "the replicas" "controller.quorum.bootstrap.servers" "the replicas"
  "log.dir" "disks" "log.dirs" "disks" "metadata.log.dir" "disks" "broker.rack" "rackLabel"
  "listeners" "outside" "advertised.listeners" "outside" "inter.broker.listener.name" "sasl and tls"
  "controller.listener.names" "nodes and controllers" "listener.security.protocol.map" "sasl and tls"
  "quorate.http.listener" "its probes" "quorate.backup.dir" "backup.claim" }}
{{- range $key, $source := $own }}
  {{- if hasKey $values.config $key }}
    {{- fail (printf "config.%s: remove it, because the chart sets it from %s" $key $source) }}
  {{- end }}
{{- end }}

{{- if and $existing.adopt (not $existing.configSecret) }}
  {{- fail "existing.adopt: needs existing.configSecret, the server.properties that Kafka ran with" }}
{{- end }}
{{- if $existing.configSecret }}
  {{- $excluded := dict "controllers.replicas" $values.controllers.replicas "brokers.replicas" $values.brokers.replicas
    "sasl.secret" $values.sasl.secret "outside.type" $values.outside.type "nodes.disks" (gt (int $values.nodes.disks) 1) }}
  {{- range $key, $isSet := $excluded }}
    {{- if $isSet }}{{ fail (printf "%s: cannot be used with existing.configSecret, which has all settings" $key) }}{{ end }}
  {{- end }}
{{- end }}
