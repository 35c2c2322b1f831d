# Who reaches the pods of nodes.yaml and quorate.yaml: each other, pods with the label quorate-client, and for metrics the
# namespace `monitoring`.
# Probes of the kubelet always get through.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  podSelector:
    matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [quorate, quorate-node] }]
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [quorate, quorate-node] }]
        - podSelector: { matchLabels: { quorate-client: 'true' } }
      ports: [{ port: quorate }, { port: kafka }]
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [{ port: http }]
