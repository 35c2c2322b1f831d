{{- if .Values.networkPolicy }}
{{- $names := list }}
{{- range include "quorate.pools" . | fromJson }}{{ $names = append $names (get .labels "app.kubernetes.io/name") }}{{ end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: { app.kubernetes.io/name: {{ .Release.Name }} }
spec:
  podSelector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: {{ uniq $names | toJson }} }]
  policyTypes: [Ingress]
  # Probes of the kubelet always get through.
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: {{ uniq $names | toJson }} }]
    - from:
        - podSelector: { matchLabels: { quorate-client: 'true' } }
      ports: [{ port: quorate }, { port: kafka }]
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ quote .Values.monitoring.namespace }} } }
      ports: [{ port: http }]
    {{- if .Values.outside.type }}
    - ports: [{ port: outside }]
    {{- end }}
{{- end }}
