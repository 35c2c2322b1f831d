{{/* The parts of a pod that several containers share. Each takes (list $ POOL). */}}

{{- define "quorate.image" -}}
{{- $ := first . }}{{ $image := $.Values.image -}}
{{ ternary $image.server $image.controller (last .).hasBroker }}:{{ $image.tag | default $.Chart.AppVersion }}
{{- end }}

{{- define "quorate.podEnv" -}}
- name: NAMESPACE
  valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
- name: POD
  valueFrom: { fieldRef: { fieldPath: metadata.name } }
{{- end }}

{{/* Everything but the node's id. */}}
{{- define "quorate.env" -}}
{{- $ := first . }}{{ $pool := last . }}{{ $values := $.Values -}}
{{ include "quorate.podEnv" . }}
- name: CLUSTER_ID
  {{- if $values.clusterIdSecret }}
  valueFrom: { secretKeyRef: { name: {{ quote $values.clusterIdSecret }}, key: cluster-id } }
  {{- else }}
  value: {{ quote $values.clusterId }}
  {{- end }}
{{- $settings := dict }}
{{- if not $values.existing.configSecret }}
{{- $settings = include "quorate.settings" . | fromJson }}
{{- if and $pool.hasBroker $values.rackLabel (not $values.clusterObjects) }}
# Kubernetes copies the zone of the machine to the pod from release 1.35 on. Before that, the broker has no rack.
- name: KAFKA_BROKER_RACK
  valueFrom: { fieldRef: { fieldPath: "metadata.labels['{{ $values.rackLabel }}']" } }
{{- end }}
{{- end }}
{{- $_ := set $settings "quorate.http.listener" ":9190" }}
{{- if and $pool.hasController $values.backup.claim }}{{ $_ := set $settings "quorate.backup.dir" "/var/backups/quorate" }}{{ end }}
{{- range $key, $value := $values.config }}{{ $_ := set $settings $key $value }}{{ end }}
{{- range $key, $value := $settings }}
- name: {{ include "quorate.variable" $key }}
  {{- /* Otherwise a large number would be printed with an exponent. */}}
  value: {{ ternary (toString $value) (toJson $value) (kindIs "string" $value) | quote }}
{{- end }}
{{- with $pool.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "quorate.podSecurity" -}}
{{- $ := first . }}{{ $user := int $.Values.existing.user -}}
automountServiceAccountToken: false
# A service called kafka would add variables that look like settings of the broker.
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: {{ $user }}
  runAsGroup: {{ $user }}
  fsGroup: {{ $user }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- with $.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with (last .).nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with (last .).tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "quorate.container" -}}
image: {{ include "quorate.image" . }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{/* The volumes with the user's Secrets, as a JSON list. Takes $. */}}
{{- define "quorate.secrets" -}}
{{- $secrets := list }}
{{- with .Values.tls.secret }}{{ $secrets = append $secrets (dict "name" "tls" "secret" . "path" "/etc/quorate/tls") }}{{ end }}
{{- with .Values.sasl.secret }}{{ $secrets = append $secrets (dict "name" "sasl" "secret" . "path" "/etc/quorate/sasl") }}{{ end }}
{{- with .Values.existing.configSecret }}{{ $secrets = append $secrets (dict "name" "config" "secret" . "path" "/mnt/shared/config") }}{{ end }}
{{- toJson $secrets }}
{{- end }}

{{- define "quorate.secretMounts" -}}
{{- range include "quorate.secrets" (first .) | fromJsonArray }}
- { name: {{ .name }}, mountPath: {{ .path }}, readOnly: true }
{{- end }}
{{- end }}

{{- define "quorate.secretVolumes" -}}
{{- range include "quorate.secrets" (first .) | fromJsonArray }}
- { name: {{ .name }}, secret: { secretName: {{ quote .secret }} } }
{{- end }}
{{- end }}

{{/* What a container needs to run the node or to work on its files. */}}
{{- define "quorate.nodeContainer" -}}
{{- $ := first . }}{{ $pool := last . -}}
{{ include "quorate.container" . }}
env:
  # {{ $pool.name }}-0 is node {{ $pool.firstId }}.
  - name: QUORATE_NODE_ID_BASE
    value: "{{ int $pool.firstId }}"
  {{- include "quorate.env" . | nindent 2 }}
resources: {{ toJson $pool.resources }}
volumeMounts:
  {{- range until (int $pool.disks) }}
  - { name: {{ include "quorate.disk" . }}, mountPath: {{ include "quorate.mountPath" (list $ .) }} }
  {{- end }}
  - { name: tmp, mountPath: /tmp }
  - { name: kubernetes, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
  {{- if include "quorate.isPrepared" . }}
  - { name: config, mountPath: /mnt/shared/config, readOnly: true }
  {{- end }}
  {{- if and $pool.hasController $.Values.backup.claim }}
  - { name: backups, mountPath: /var/backups/quorate }
  {{- end }}
  {{- with include "quorate.secretMounts" . }}{{ trim . | nindent 2 }}{{ end }}
{{- end }}

{{/* Not empty if an init container asks Kubernetes for some of the broker's settings. */}}
{{- define "quorate.isPrepared" -}}
{{- if and (last .).hasBroker (or (include "quorate.readsMachines" (first .)) (first .).Values.outside.type) }}yes{{ end }}
{{- end }}

{{- define "quorate.prepareContainer" -}}
{{- $ := first . }}{{ $values := $.Values -}}
name: prepare
{{ include "quorate.container" . }}
args:
  - kubernetes
  - prepare-pod
  - /mnt/shared/config/server.properties
  {{- if include "quorate.readsMachines" $ }}
  - --machine=$(MACHINE)
  {{- with $values.rackLabel }}
  - --rack-label={{ . }}
  {{- end }}
  {{- end }}
  {{- if $values.outside.type }}
  - --service=$(POD)-outside
  - --advertise={{ include "quorate.advertised" . }}
  {{- if $values.outside.domain }}
  - --host=$(POD).{{ $values.outside.domain }}
  {{- else if and (eq $values.outside.type "NodePort") (not $values.clusterObjects) }}
  - --host=$(MACHINE_IP)
  {{- end }}
  {{- end }}
env:
  {{- include "quorate.podEnv" . | nindent 2 }}
  - name: MACHINE
    valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
  - name: MACHINE_IP
    valueFrom: { fieldRef: { fieldPath: status.hostIP } }
resources: {{ toJson (last .).resources }}
volumeMounts:
  - { name: config, mountPath: /mnt/shared/config }
  - { name: kubernetes, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
{{- end }}
