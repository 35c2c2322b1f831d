# Values that take over a release of Bitnami's Kafka chart. docs/bitnami.md has the steps.
# The names are those of a release called `kafka`.
clusterIdSecret: kafka-kraft

nodes:
  # These three must be what the release has: controller.replicaCount, and the size and class of controller.persistence.
  replicas: 3
  diskSize: 8Gi
  storageClass: ''
  env:
    # All pods read the file of one of them, so each needs its own addresses.
    - name: QUORATE_ADVERTISED_LISTENERS
      value: >-
        CLIENT://$(POD).kafka-controller-headless.$(NAMESPACE).svc.cluster.local:9092,
        INTERNAL://$(POD).kafka-controller-headless.$(NAMESPACE).svc.cluster.local:9094

# The clients and the pods that check the migration have no label for it. Turn it on afterwards.
networkPolicy: false

existing:
  statefulSet: kafka-controller
  headlessService: kafka-controller-headless
  service: kafka
  selector:
    app.kubernetes.io/instance: kafka
    app.kubernetes.io/name: kafka
    app.kubernetes.io/component: controller-eligible
    app.kubernetes.io/part-of: kafka
  configSecret: kafka-server-properties
  adopt: rolling
  firstId: 0
  user: 1001
  mountPath: /bitnami/kafka
