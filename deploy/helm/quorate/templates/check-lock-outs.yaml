{{- /*
Makes no object. It refuses an upgrade that would lock out pods, clients or operators. `helm template` cannot look into
Kubernetes, and refuses none of them.
*/}}
{{- $values := .Values }}
{{- $namespace := .Release.Namespace }}
{{- $pools := include "quorate.pools" . | fromJson }}
{{- $problems := list }}

{{- with and $values.sasl.secret (lookup "v1" "Secret" $namespace $values.sasl.secret) }}
  {{- $keys := .data | default dict }}
  {{- range $pool := $pools }}
    {{- range and $pool.replicas (include "quorate.passwords" (list $ $pool) | fromJsonArray) | default list }}
      {{- if not (get $keys .) }}
        {{- $problems = append $problems (printf "sasl.secret: %s lacks the key %s, so pods would not start. Add a password for that user" $values.sasl.secret .) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- with $voters := lookup "apps/v1" "StatefulSet" $namespace (include "quorate.name" .) }}
  {{- $notes := .metadata.annotations | default dict }}
  {{- if and $values.networkPolicy (ne (get $notes "quorate/network-policy") "true") (not (has "lock-out" $values.acceptedRisks)) }}
    {{- $problems = append $problems "networkPolicy: would lock out every client that lacks the label quorate-client=true and is not in allowedClients, a Prometheus outside of monitoring.namespace, and tools that connect to the controllers. Prepare them, and add lock-out to acceptedRisks for this upgrade" }}
  {{- end }}

  {{- /* check-changes.yaml refuses to turn passwords on. */}}
  {{- if and $values.sasl.secret (hasPrefix "SASL" (get $notes "quorate/protocol")) }}
    {{- $hadAuthorizer := false }}
    {{- range (first .spec.template.spec.containers).env }}
      {{- if and (eq .name "KAFKA_AUTHORIZER_CLASS_NAME") .value }}{{ $hadAuthorizer = true }}{{ end }}
    {{- end }}
    {{- /* Without the note, the release has never had the value, so nobody has chosen to turn it on. */}}
    {{- if and $values.sasl.acls (not (or $hadAuthorizer (hasKey $notes "quorate/acls") (hasKey $values.config "authorizer.class.name"))) }}
      {{- $problems = append $problems "sasl.acls: would lock out every user that has no ACLs. Upgrade with sasl.acls=false first, add the ACLs of your clients, and then remove that value" }}
    {{- end }}

    {{- $user := get $notes "quorate/brokers-user" }}
    {{- if and $values.brokers.replicas (not $values.sasl.sharedUser) (ne $user "broker") }}
      {{- if not $user }}
        {{- $problems = append $problems "sasl.sharedUser: the running pods do not know the user broker, and would reject the new ones. Upgrade with sasl.sharedUser=true first, and remove that value when all pods are replaced" }}
      {{- else }}
        {{- $unfinished := list }}
        {{- range $set := list $voters (lookup "apps/v1" "StatefulSet" $namespace $pools.brokers.name) | compact }}
          {{- $isObserved := eq (int $set.status.observedGeneration) (int $set.metadata.generation) }}
          {{- if not (and $isObserved (eq (int $set.status.updatedReplicas) (int $set.spec.replicas))) }}
            {{- $unfinished = append $unfinished (print "statefulset/" $set.metadata.name) }}
          {{- end }}
        {{- end }}
        {{- range (lookup "batch/v1" "Job" $namespace "").items }}
          {{- if and (hasPrefix (print $.Release.Name "-grants-") .metadata.name) (not .status.succeeded) }}
            {{- $unfinished = append $unfinished (print "job/" .metadata.name) }}
          {{- end }}
        {{- end }}
        {{- with $unfinished }}
          {{- $problems = append $problems (printf "sasl.sharedUser: must stay true until the last upgrade is complete. Wait for %s" (join ", " .)) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- with $problems }}{{ fail (uniq . | join "\n") }}{{ end }}
