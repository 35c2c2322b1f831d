{{- if .Values.tls.issuer }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "quorate.name" . }}
  labels: {{ toJson (include "quorate.voters" . | fromJson).labels }}
spec:
  secretName: {{ quote .Values.tls.secret }}
  issuerRef: {{ toJson .Values.tls.issuer }}
  commonName: {{ include "quorate.name" . }}
  # Kafka reads no other encoding.
  privateKey: { algorithm: RSA, size: 2048, encoding: PKCS8 }
  usages: [digital signature, key encipherment, server auth, client auth]
  dnsNames:
    {{- /* Also for brokers that are added later, because a running broker keeps its certificate. */}}
    {{- $pools := include "quorate.pools" . | fromJson }}
    {{- range list (include "quorate.voters" . | fromJson) $pools.brokers }}
    - {{ .service }}.{{ $.Release.Namespace }}.svc
    - '*.{{ .service }}.{{ $.Release.Namespace }}.svc'
    {{- end }}
    {{- with .Values.outside.domain }}
    - '*.{{ . }}'
    {{- end }}
{{- end }}
