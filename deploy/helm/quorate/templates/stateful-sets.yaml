{{- range $pool := include "quorate.pools" . | fromJson }}
{{- if $pool.replicas }}
{{- $values := $.Values }}
{{- $args := list $ $pool }}
{{- $adopt := $values.existing.adopt }}
{{- $scheme := ternary "HTTPS" "HTTP" (and $pool.hasController (ne $values.tls.secret "")) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $pool.name }}
  labels: {{ toJson $pool.labels }}
  annotations:
    quorate/pool: {{ $pool.key }}
    quorate/protocol: {{ include "quorate.protocol" $ }}
    quorate/network-policy: "{{ $values.networkPolicy }}"
    {{- if $values.sasl.secret }}
    quorate/acls: "{{ ne (include "quorate.authorizer" $) "" }}"
    {{- if $values.brokers.replicas }}
    quorate/brokers-user: {{ ternary "node" "broker" $values.sasl.sharedUser }}
    {{- end }}
    {{- end }}
    {{- with $values.clusterId }}
    quorate/cluster-id: {{ quote . }}
    {{- end }}
    {{- if include "quorate.leftOut" $args | fromJsonArray }}
    {{- with lookup "apps/v1" "StatefulSet" $.Release.Namespace $pool.name }}
    # Helm applies this only after the job of scale-down.yaml has passed.
    quorate/scale-down-checked: "{{ int .metadata.generation }}"
    {{- end }}
    {{- end }}
spec:
  serviceName: {{ $pool.service }}
  replicas: {{ int $pool.replicas }}
  # A single voter never becomes ready, so the second must not wait for the first.
  podManagementPolicy: Parallel
  minReadySeconds: {{ int $values.dnsCacheSeconds }}
  {{- if $adopt }}
  updateStrategy: { type: OnDelete }
  {{- else }}
  {{- /* These are the defaults. Helm can later remove only what it has set itself. */}}
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
  {{- end }}
  selector:
    matchLabels: {{ toJson $pool.selector }}
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  template:
    metadata:
      labels: {{ merge (dict) $pool.labels ($pool.podLabels | default dict) | toJson }}
      annotations: {{ merge (dict) ($pool.podAnnotations | default dict) (dict "kubectl.kubernetes.io/default-container" $pool.role) | toJson }}
    spec:
      serviceAccountName: {{ include "quorate.name" $ }}
      {{- include "quorate.podSecurity" $args | nindent 6 }}
      {{- if eq $adopt "back" }}
      terminationGracePeriodSeconds: 1
      {{- else }}
      {{- $brokerStopMs := get $values.config "quorate.timers.brokerStopTimeoutMs" | default 600000 | int64 }}
      # The wait of the preStop hook, and then the time that the node needs to stop.
      terminationGracePeriodSeconds: {{ add $values.stopWaitSeconds (ternary (add (div $brokerStopMs 1000) 30) 60 $pool.hasBroker) }}
      {{- end }}
      {{- with $pool.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with $pool.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      {{- /* Another chart may have put two pods on one machine, to which their volumes now bind them. */}}
      {{- $isPlaced := and (eq $pool.key "nodes") (ne $values.existing.statefulSet "") }}
      topologySpreadConstraints:
        - maxSkew: 1
          {{- if not (or $values.singleMachine $isPlaced) }}
          # Without this line, a cluster of one or two machines would put a majority on one.
          minDomains: 3
          {{- end }}
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: {{ ternary "ScheduleAnyway" "DoNotSchedule" $isPlaced }}
          labelSelector:
            matchLabels: {{ toJson $pool.selector }}
        {{- if ne $values.rackLabel "kubernetes.io/hostname" }}
        - maxSkew: 1
          topologyKey: {{ $values.rackLabel | default "topology.kubernetes.io/zone" }}
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ toJson $pool.selector }}
        {{- end }}
      {{- with include "quorate.initContainers" $args }}
      initContainers: {{- trim . | nindent 8 }}
      {{- end }}
      containers:
        - name: {{ $pool.role }}
          {{- include "quorate.nodeContainer" (ternary (list $ "broker" $pool) $args $pool.hasBroker) | nindent 10 }}
          ports:
            {{- if $pool.hasBroker }}
            - { name: kafka, containerPort: 9092 }
            {{- end }}
            {{- if $pool.hasController }}
            - { name: quorate, containerPort: 9093 }
            {{- end }}
            {{- if and $pool.hasBroker $values.outside.type }}
            - { name: outside, containerPort: 9095 }
            {{- end }}
            - { name: http, containerPort: 9190 }
          {{- if eq $adopt "back" }}
          command: [sleep, infinity]
          {{- else }}
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            periodSeconds: 2
            failureThreshold: 150
          # Depends on neither the quorum nor the broker, so a long recovery of logs is not interrupted.
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http, scheme: {{ $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # Delays the stop until the quorum and all partitions can do without this node.
            preStop:
              exec:
                command:
                  - node
                  - /app/dist/program/main.js
                  - kubernetes
                  - pre-stop
                  - --stateful-set={{ $pool.name }}
                  - --lease={{ include "quorate.name" $ }}-stop
                  - --wait={{ int $values.stopWaitSeconds }}
                  - --unless-file=/tmp/stop-now
          {{- end }}
        {{- range $pool.sidecars }}
        - {{ toJson . }}
        {{- end }}
      volumes:
        # Java unpacks the libraries for compression here.
        - { name: tmp, emptyDir: {} }
        # Kubernetes does not renew the token of a pod that is stopping, so it lasts longer than usual.
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: { path: token, expirationSeconds: 259200 }
              - configMap: { name: kube-root-ca.crt, items: [{ key: ca.crt, path: ca.crt }] }
              - downwardAPI: { items: [{ path: namespace, fieldRef: { fieldPath: metadata.namespace } }] }
        {{- if include "quorate.hasOwnHosts" $args }}
        - { name: hosts, emptyDir: {} }
        {{- end }}
        {{- if include "quorate.isPrepared" $args }}
        - { name: config, emptyDir: {} }
        {{- end }}
        {{- if and $pool.hasController $values.backup.claim }}
        - { name: backups, persistentVolumeClaim: { claimName: {{ quote $values.backup.claim }} } }
        {{- end }}
        {{- with include "quorate.userVolumes" $args }}{{ trim . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    {{- range until (int $pool.disks) }}
    - metadata: { name: {{ include "quorate.disk" . }} }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $pool.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ $pool.diskSize }} } }
    {{- end }}
{{- end }}
{{- end }}
