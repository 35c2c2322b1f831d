{{- if .Values.monitoring.alerts }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ merge (dict "app.kubernetes.io/name" .Release.Name) .Values.monitoring.labels | toJson }}
spec:
  {{- .Files.Get "files/alerts.yml" | nindent 2 }}
{{- end }}
