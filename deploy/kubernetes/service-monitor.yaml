# Written by `npm run generate -- manifests` from deploy/helm/quorate. Digest: 4af738d77714e653
# For clusters with the Prometheus operator.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  selector:
    matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate, quorate-node ] } ]
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
