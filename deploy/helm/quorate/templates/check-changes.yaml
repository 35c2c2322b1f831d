{{- /*
Makes no object. It refuses changes that would take the cluster down or lose data. `helm template` cannot look into
Kubernetes, and refuses none of them.
*/}}
{{- $values := .Values }}
{{- $namespace := .Release.Namespace }}
{{- $pools := include "quorate.pools" . | fromJson }}
{{- $voters := include "quorate.voters" . | fromJson }}
{{- $protocol := include "quorate.protocol" . }}

{{- range $pool := list $voters $pools.brokers }}
  {{- $leftOut := include "quorate.leftOut" (list $ $pool) | fromJsonArray }}
  {{- /* Only a running quorum of Quorate can say that these nodes are not needed. */}}
  {{- if and $leftOut (or $.Release.IsInstall $values.existing.adopt) }}
    {{- $last := 0 }}
    {{- range $leftOut }}{{ $last = int (max $last .) }}{{ end }}
    {{- fail (printf "%s.replicas: leaves out the volume data-%s-%d. Set it to %d, or delete the claims of nodes that you have removed" $pool.key $pool.name $last (add1 $last)) }}
  {{- end }}
  {{- $unused := printf "%s-%s-0" (include "quorate.disk" (int $pool.disks)) $pool.name }}
  {{- if and $pool.replicas (lookup "v1" "PersistentVolumeClaim" $namespace $unused) }}
    {{- fail (printf "%s.disks: leaves out the volume %s, which may have replicas. Keep the number of disks" $pool.key $unused) }}
  {{- end }}
{{- end }}

{{- range (lookup "apps/v1" "StatefulSet" $namespace "").items }}
  {{- $notes := .metadata.annotations | default dict }}
  {{- $pool := get $pools (get $notes "quorate/pool") }}
  {{- if and $pool (eq (get $notes "meta.helm.sh/release-name") $.Release.Name) }}
    {{- if ne .metadata.name $pool.name }}
      {{- fail (printf "existing.statefulSet: must stay %s, whose volumes have the data" .metadata.name) }}
    {{- end }}
    {{- if and $pool.hasController (not $pool.replicas) }}
      {{- fail (printf "%s.replicas: cannot become 0, because these pods are the voters. For other voters, install another release" $pool.key) }}
    {{- end }}
    {{- $id := get $notes "quorate/cluster-id" }}
    {{- if and $id $values.clusterId (ne $id $values.clusterId) }}
      {{- fail (printf "clusterId: must stay %s. If that was never the id of the volumes, run `helm uninstall`, which keeps them, and install again" $id) }}
    {{- end }}
    {{- if ne (get $notes "quorate/protocol") $protocol }}
      {{- fail (printf "sasl.secret, tls.secret: pods with %s cannot talk to those with %s, so all must stop. Run `helm uninstall`, which keeps the volumes, and install again" $protocol (get $notes "quorate/protocol")) }}
    {{- end }}
    {{- $limit := mul 2 .spec.replicas }}
    {{- if and $pool.hasController $limit (gt (int $pool.replicas) $limit) }}
      {{- fail (printf "%s.replicas: the new, empty voters could elect a leader of their own. Grow to %d first" $pool.key $limit) }}
    {{- end }}
    {{- $claim := (first .spec.volumeClaimTemplates).spec }}
    {{- if and $pool.replicas (or (ne (len .spec.volumeClaimTemplates) (int $pool.disks)) (ne ($claim.storageClassName | default "") $pool.storageClass)) }}
      {{- fail (printf "%s.disks, %s.storageClass: Kubernetes cannot change them. Follow the steps for volumes in docs/kubernetes.md" $pool.key $pool.key) }}
    {{- end }}
  {{- end }}
{{- end }}
