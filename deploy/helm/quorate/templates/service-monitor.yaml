{{- if .Values.monitoring.serviceMonitor }}
{{- $pools := include "quorate.pools" . | fromJson }}
{{- $voters := include "quorate.voters" . | fromJson }}
{{- $names := list (get $pools.controllers.labels "app.kubernetes.io/name") (get $pools.nodes.labels "app.kubernetes.io/name") }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ merge (dict "app.kubernetes.io/name" .Release.Name) .Values.monitoring.labels | toJson }}
spec:
  selector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: {{ uniq $names | toJson }} }]
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      {{- if not (contains "quorate" $voters.service) }}
      # The alerts look at every job with "quorate" in its name.
      relabelings: [{ action: replace, targetLabel: job, replacement: quorate-{{ $voters.name }} }]
      {{- end }}
      {{- with .Values.tls.secret }}
      scheme: https
      tlsConfig:
        serverName: {{ $voters.name }}-0.{{ $voters.service }}.{{ $.Release.Namespace }}.svc
        ca: { secret: { name: {{ quote . }}, key: ca.crt } }
      {{- end }}
      {{- with .Values.sasl.secret }}
      basicAuth:
        username: { name: {{ $.Release.Name }}-metrics-user, key: username }
        password: { name: {{ quote . }}, key: prometheus }
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $.Release.Name }}-metrics-user
  labels: { app.kubernetes.io/name: {{ $.Release.Name }} }
data: { username: {{ b64enc "prometheus" }} }
      {{- end }}
{{- end }}
