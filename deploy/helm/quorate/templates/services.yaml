{{- range $pool := include "quorate.pools" . | fromJson }}
{{- if $pool.replicas }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $pool.service }}
  labels: {{ toJson $pool.labels }}
spec:
  # Each pod has a name before it is ready and while it stops, because the other nodes must find it.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ toJson $pool.selector }}
  ports:
    {{- if $pool.hasBroker }}
    - { name: kafka, port: 9092, targetPort: 9092 }
    {{- end }}
    {{- if $pool.hasController }}
    - { name: quorate, port: 9093, targetPort: 9093 }
    - { name: http, port: 9190, targetPort: 9190 }
    {{- end }}
{{- with and (eq $pool.key "nodes") $.Values.existing.service }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ . }}
  labels: {{ toJson $pool.labels }}
spec:
  selector: {{ toJson $pool.selector }}
  ports:
    - { name: kafka, port: 9092, targetPort: 9092 }
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $pool.name }}
  labels: {{ toJson $pool.labels }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ toJson $pool.selector }}
{{- end }}
{{- end }}
