{{- /* Makes no object. It checks the form of single values. A pattern in the schema could not say what to write instead. */}}
{{- $values := .Values }}
{{- $name := list `^([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?$` "lower-case letters and digits, with hyphens or dots between them" }}
{{- $size := list `^[0-9]+(\.[0-9]+)?[MGTP]i?$` "a size such as 100Gi or 2Ti" }}
{{- $image := list `^([^\s:@/]+(:[0-9]+)?/)?[^\s:@]+$` "the name of an image alone. Put its tag into image.tag" }}
{{- $forms := dict
  "clusterId" (list `^[A-Za-z0-9_-]*$` "letters, digits, - and _, as from `quorate storage random-uuid`. If your volumes have this id, give it by clusterIdSecret")
  "image.server" $image "image.controller" $image
  "image.tag" (list `^[A-Za-z0-9_.@:-]*$` "a tag, such as 1.2 or 1.2@sha256:DIGEST")
  "nodes.diskSize" $size "controllers.diskSize" $size "brokers.diskSize" $size
  "sasl.users" (list `^[A-Za-z0-9_-]+$` "letters, digits, - and _. Add other users with `quorate users add`")
  "rackLabel" (list `^[A-Za-z0-9_./-]*$` "the key of a label, such as topology.kubernetes.io/zone")
  "existing.mountPath" (list `^(/[A-Za-z0-9_.-]+)+$` "an absolute path without blanks, and without a slash at its end") }}
{{- range list "clusterIdSecret" "image.pullSecrets" "nodes.storageClass" "controllers.storageClass" "brokers.storageClass"
  "sasl.secret" "tls.secret" "tls.issuer.name" "tls.issuer.group" "outside.domain" "backup.claim" "monitoring.namespace"
  "existing.statefulSet" "existing.headlessService" "existing.service" "existing.configSecret" }}
  {{- $_ := set $forms . $name }}
{{- end }}

{{- range $key, $form := $forms }}
  {{- $value := $values }}
  {{- range splitList "." $key }}{{ $value = get $value . }}{{ end }}
  {{- range ternary $value (list $value) (kindIs "slice" $value) }}
    {{- if not (regexMatch (first $form) .) }}{{ fail (printf "%s: is %q; allowed: %s" $key . (last $form)) }}{{ end }}
  {{- end }}
{{- end }}

{{- range $key, $value := $values.config }}
  {{- if kindIs "map" $value }}
    {{- fail (printf `config.%s: is a map. Write each key whole, as in "log.retention.hours: 1". With --set, write its dots as \.` $key) }}
  {{- else if not (regexMatch `^(listeners|quorate(\.[A-Za-z0-9]+)+|[a-z][a-z0-9_-]*(\.[a-z0-9_-]+)+)$` $key) }}
    {{- fail (printf "config.%s: is no key of server.properties, such as log.retention.hours. Variables belong in the env of a pool" $key) }}
  {{- else if or (kindIs "slice" $value) (kindIs "invalid" $value) }}
    {{- fail (printf "config.%s: needs one value. Write a list as text with commas, and an empty value as ''" $key) }}
  {{- else if and (kindIs "float64" $value) (ge (maxf $value (mulf $value -1)) 9007199254740992.0) }}
    {{- fail (printf "config.%s: is so large that Helm rounds it. Put the number in quotes" $key) }}
  {{- end }}
{{- end }}

{{- range $pool := include "quorate.pools" . | fromJson }}
  {{- $volumes := list "tmp" }}
  {{- range until (int $pool.disks) }}{{ $volumes = append $volumes (include "quorate.disk" .) }}{{ end }}
  {{- $volumes = concat $volumes (list "kubernetes" "hosts" "config" "backups" "tls" "sasl") }}
  {{- range $pool.volumes }}
    {{- if has .name $volumes }}{{ fail (printf "%s.volumes: the name %s is taken. Choose another one" $pool.key .name) }}{{ end }}
    {{- $volumes = append $volumes .name }}
  {{- end }}
  {{- /* Kubernetes would notice this only after it has stopped the first pod. */}}
  {{- range concat (list $pool) ($pool.initContainers | default list) ($pool.sidecars | default list) }}
    {{- range .volumeMounts }}
      {{- if not (has .name $volumes) }}{{ fail (printf "%s.volumes: lacks %s, which is mounted. Add it" $pool.key .name) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- range $label, $_ := $pool.podLabels }}
    {{- if hasKey $pool.labels $label }}{{ fail (printf "%s.podLabels: remove %s, by which the chart finds its pods" $pool.key $label) }}{{ end }}
  {{- end }}
{{- end }}
