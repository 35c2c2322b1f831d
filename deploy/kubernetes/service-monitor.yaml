# For clusters with the Prometheus operator. The alerts of deploy/prometheus look at every job with "quorate" in its name.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  selector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [quorate, quorate-node] }]
  endpoints:
    - { port: http, path: /metrics, interval: 15s }
