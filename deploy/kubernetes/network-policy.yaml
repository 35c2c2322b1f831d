# Written by `npm run generate -- manifests` from deploy/helm/quorate. Digest: 2898474c1065da5f
# Who reaches the pods: each other, pods with the label quorate-client, and for metrics the namespace `monitoring`.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  podSelector:
    matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate-broker, quorate, quorate-node ] } ]
  policyTypes: [ Ingress ]
  # Probes of the kubelet always get through.
  ingress:
    - from:
        - podSelector:
            matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate-broker, quorate, quorate-node ] } ]
    - from:
        - podSelector: { matchLabels: { quorate-client: 'true' } }
      ports: [ { port: quorate }, { port: kafka } ]
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [ { port: http } ]
