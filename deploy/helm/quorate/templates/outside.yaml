{{- $outside := .Values.outside }}
{{- range $pool := include "quorate.pools" . | fromJson }}
{{- if and $outside.type $pool.hasBroker }}
{{- range until (int $pool.replicas) }}
{{- $pod := printf "%s-%d" $pool.name . }}
{{- $annotations := deepCopy $outside.annotations }}
{{- if and $outside.domain (eq $outside.type "LoadBalancer") }}
{{- $_ := set $annotations "external-dns.alpha.kubernetes.io/hostname" (print $pod "." $outside.domain) }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}-outside
  labels: {{ toJson $pool.labels }}
  annotations: {{ toJson $annotations }}
spec:
  type: {{ $outside.type }}
  # A broker leads partitions while its preStop hook waits.
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: {{ $pod }} }
  ports:
    - { name: outside, port: 9095, targetPort: 9095 }
{{- end }}
{{- end }}
{{- end }}
