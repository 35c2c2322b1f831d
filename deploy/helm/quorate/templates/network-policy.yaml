{{- if .Values.networkPolicy }}
{{- $names := list }}
{{- range include "quorate.pools" . | fromJson }}
  {{- /* Brokers that an upgrade removes must reach the controllers until they have stopped. */}}
  {{- if or .replicas (eq .key "brokers") }}{{ $names = append $names (get .labels "app.kubernetes.io/name") }}{{ end }}
{{- end }}
{{- $hasBrokers := or .Values.nodes.replicas .Values.brokers.replicas }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "quorate.name" . }}
  labels: {{ toJson (include "quorate.voters" . | fromJson).labels }}
spec:
  podSelector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: {{ uniq $names | toJson }} }]
  policyTypes: [Ingress]
  # Probes of the kubelet always get through.
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: {{ uniq $names | toJson }} }]
        - podSelector: { matchLabels: {{ include "quorate.commandLabels" . }} }
    - from:
        - podSelector: { matchLabels: { quorate-client: 'true' } }
        {{- range .Values.allowedClients }}
        - {{ toJson . }}
        {{- end }}
      {{- if $hasBrokers }}
      ports: [{ port: 9092 }]
      {{- else }}
      # The brokers run elsewhere, and are the clients of these controllers.
      ports: [{ port: 9093 }]
      {{- end }}
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ quote .Values.monitoring.namespace }} } }
      ports: [{ port: 9190 }]
    {{- if .Values.outside.type }}
    - ports: [{ port: 9095 }]
    {{- end }}
{{- end }}
