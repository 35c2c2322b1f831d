{{/* The parts of a pod that several containers share. Each takes (list $ POOL). */}}

{{- define "quorate.image" -}}
{{- $ := first . }}{{ $image := $.Values.image -}}
{{ ternary $image.server $image.controller (or (last .).hasBroker (has "kafka" .)) }}:{{ $image.tag | default $.Chart.AppVersion }}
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
{{- if and $pool.hasController $values.dnsCacheSeconds }}
{{- $_ := set $settings "quorate.timers.leaderReturnDelayMs" (mul $values.dnsCacheSeconds 1000) }}
{{- end }}
{{- if and $pool.hasController (not $values.existing.configSecret) }}
{{- $_ := set $settings "quorate.policies.protectedTopics" "__consumer_offsets,__remote_log_metadata,__share_group_state,__transaction_state" }}
{{- end }}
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

{{/* The container that runs a broker passes (list $ "broker" POOL). One that only needs its image passes "kafka". */}}
{{- define "quorate.container" -}}
image: {{ include "quorate.image" . }}
{{- with (first .).Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL]{{ if and (has "broker" .) (first .).Values.allowPtrace }}, add: [SYS_PTRACE]{{ end }} }
{{- end }}

{{/* The volumes with the user's Secrets, as a JSON list. Takes $. */}}
{{- define "quorate.secrets" -}}
{{- $secrets := list }}
{{- with .Values.tls.secret }}{{ $secrets = append $secrets (dict "name" "tls" "secret" . "path" "/etc/quorate/tls") }}{{ end }}
{{- with .Values.sasl.secret }}{{ $secrets = append $secrets (dict "name" "sasl" "secret" . "path" "/etc/quorate/sasl") }}{{ end }}
{{- with .Values.existing.configSecret }}{{ $secrets = append $secrets (dict "name" "config" "secret" . "path" "/mnt/shared/config") }}{{ end }}
{{- toJson $secrets }}
{{- end }}

{{/* The user's Secrets and volumes. The settings may refer to files in both. */}}
{{- define "quorate.userMounts" -}}
{{- range (last .).volumeMounts }}
- {{ toJson . }}
{{- end }}
{{- range include "quorate.secrets" (first .) | fromJsonArray }}
- { name: {{ .name }}, mountPath: {{ .path }}, readOnly: true }
{{- end }}
{{- end }}

{{- define "quorate.userVolumes" -}}
{{- range (last .).volumes }}
- {{ toJson . }}
{{- end }}
{{- range include "quorate.secrets" (first .) | fromJsonArray }}
- name: {{ .name }}
  secret:
    secretName: {{ quote .secret }}
    {{- if eq .name "sasl" }}
    # Only the passwords that this pod needs. If one is missing, the pod does not start.
    items:
      {{- range include "quorate.passwords" $ | fromJsonArray }}
      - { key: {{ quote . }}, path: {{ quote . }} }
      {{- end }}
    {{- end }}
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
  {{- if include "quorate.hasOwnHosts" . }}
  - { name: hosts, mountPath: /etc/hosts, subPath: hosts, readOnly: true }
  {{- end }}
  {{- if include "quorate.isPrepared" . }}
  - { name: config, mountPath: /mnt/shared/config, readOnly: true }
  {{- end }}
  {{- if and $pool.hasController $.Values.backup.claim }}
  - { name: backups, mountPath: /var/backups/quorate }
  {{- end }}
  {{- with include "quorate.userMounts" . }}{{ trim . | nindent 2 }}{{ end }}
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

{{/* Not empty if the pod dials itself by a name that the kubelet does not write into /etc/hosts. */}}
{{- define "quorate.hasOwnHosts" -}}
{{- if and (last .).hasBroker (not (first .).Values.existing.configSecret) }}yes{{ end }}
{{- end }}

{{- define "quorate.initContainers" -}}
{{- $ := first . }}{{ $pool := last . }}
{{- range $pool.initContainers }}
- {{ toJson . }}
{{- end }}
{{- if include "quorate.hasOwnHosts" . }}
# For a while, the cluster's DNS still gives this pod's name the address of the former pod.
- name: hosts
  {{- include "quorate.container" . | nindent 2 }}
  command: [sh, -c, 'printf "\n%s %s\n" "$POD_IP" "$POD.{{ $pool.service }}.$NAMESPACE.svc" | cat /etc/hosts - >/mnt/hosts/hosts']
  env:
    {{- include "quorate.podEnv" . | nindent 4 }}
    - name: POD_IP
      valueFrom: { fieldRef: { fieldPath: status.podIP } }
  resources: {{ toJson $pool.resources }}
  volumeMounts:
    - { name: hosts, mountPath: /mnt/hosts }
{{- end }}
{{- if include "quorate.isPrepared" . }}
- {{ include "quorate.prepareContainer" . | indent 2 | trim }}
{{- else if $.Values.existing.adopt }}
- name: adopt
  args: [adopt, --{{ $.Values.existing.adopt }}, --yes]
  {{- include "quorate.nodeContainer" . | nindent 2 }}
{{- else if and (not $pool.hasBroker) $.Values.brokers.replicas }}
# A new cluster begins with the feature levels of its brokers, and only their image knows the release.
- name: format
  args: [storage, format, --ignore-formatted, --release-version=installed]
  {{- include "quorate.nodeContainer" (list $ "kafka" $pool) | nindent 2 }}
{{- end }}
{{- end }}

{{/* Takes $. The label by which the network policy knows the pods that run a command. */}}
{{- define "quorate.commandLabels" -}}
{{ dict "quorate/command-of" .Release.Name | toJson }}
{{- end }}

{{/* Takes (list $ ARGUMENTS) or (list $ SCRIPT). The spec of a pod that runs a command, and logs in as the first voter does. */}}
{{- define "quorate.commandPod" -}}
{{- $ := first . }}{{ $voters := include "quorate.voters" $ | fromJson }}{{ $args := list $ $voters -}}
restartPolicy: Never
{{ include "quorate.podSecurity" $args }}
containers:
  - name: check
    {{- include "quorate.container" $args | nindent 4 }}
    {{- if kindIs "string" (last .) }}
    command: [sh, -c, {{ last . | toJson }}]
    {{- else }}
    args: {{ toStrings (last .) | toJson }}
    {{- end }}
    env:
      - name: QUORATE_NODE_ID
        value: "{{ int $voters.firstId }}"
      {{- include "quorate.env" $args | nindent 6 }}
    resources:
      requests: { cpu: 100m, memory: 128Mi }
      limits: { memory: 1Gi }
    {{- with include "quorate.userMounts" $args }}
    volumeMounts: {{- trim . | nindent 6 }}
volumes: {{- include "quorate.userVolumes" $args | trim | nindent 2 }}
    {{- end }}
{{- end }}
