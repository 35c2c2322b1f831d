# docs/kubernetes.md explains these values.

# Required. Create it once with `quorate storage random-uuid`, and never change it.
clusterId: ''
# Or the name of a Secret that has the id in its key cluster-id.
clusterIdSecret: ''

# Your images, built from deploy/docker/Dockerfile.
image:
  server: quorate-server
  controller: quorate
  # Default: the version of the chart.
  tag: ''
  pullPolicy: ''
  pullSecrets: []

# Pods that are broker and controller in one: RELEASE-node-0 is node 1.
nodes:
  replicas: 3
  disks: 1
  diskSize: 100Gi
  storageClass: ''
  # The broker's heap is 1 GiB, unless KAFKA_HEAP_OPTS in `env` says otherwise.
  resources:
    requests: { cpu: '1', memory: 2Gi }
    limits: { memory: 4Gi }
  env: []
  nodeSelector: {}
  tolerations: []
  # The other pools take these too. Each has the form that Kubernetes gives it.
  affinity: {}
  priorityClassName: ''
  podAnnotations: {}
  podLabels: {}
  # For plug-ins, agents or a keytab.
  volumes: []
  volumeMounts: []
  initContainers: []
  sidecars: []

# Controllers alone, instead of `nodes`: RELEASE-0 is node 1.
controllers:
  replicas: 0
  diskSize: 10Gi
  storageClass: ''
  resources:
    requests: { cpu: 250m, memory: 256Mi }
    limits: { memory: 1Gi }
  env: []
  nodeSelector: {}
  tolerations: []

# Brokers alone, with either of the two: RELEASE-broker-0 is node 101.
brokers:
  replicas: 0
  disks: 1
  diskSize: 100Gi
  storageClass: ''
  resources:
    requests: { cpu: '1', memory: 2Gi }
    limits: { memory: 4Gi }
  env: []
  nodeSelector: {}
  tolerations: []

# Keys of server.properties for all pods, such as log.retention.hours or quorate.healing.enabled.
config: {}

sasl:
  # Turns passwords on. The Secret has one key for each user, `node` for pods with a controller, and `broker` for `brokers`.
  secret: ''
  users: []
  # Users may do only what an ACL allows. With false, each of them may do everything, including Prometheus.
  acls: true
  # The pool `brokers` authenticates as the super user `node`. A running cluster needs this for one upgrade.
  sharedUser: false

tls:
  # Turns TLS on. The Secret has tls.crt, tls.key (PKCS #8) and ca.crt.
  secret: ''
  # An issuer of cert-manager that fills this Secret, such as { name: my-ca, kind: ClusterIssuer }.
  issuer: {}

# Access from outside of Kubernetes, through one Service for each broker.
outside:
  # NodePort or LoadBalancer.
  type: ''
  # Brokers advertise POD.DOMAIN, instead of the address of their machine or load balancer.
  domain: ''
  annotations: {}

# The label of a machine whose value is the rack of its brokers. '': no racks.
rackLabel: topology.kubernetes.io/zone

backup:
  # An existing claim that all controllers can mount. They save their backups there.
  claim: ''

# For the Prometheus operator.
monitoring:
  serviceMonitor: false
  alerts: false
  labels: {}
  # The namespace of Prometheus, for the network policy.
  namespace: monitoring

# Only the release's pods reach the controllers' port. Pods of this namespace with the label quorate-client: "true" reach
# the brokers, and Prometheus reaches the metrics. If the release has no brokers, its clients reach the controllers.
networkPolicy: true
# Further clients, as in `from` of a NetworkPolicy, such as { namespaceSelector: { matchLabels: { team: shop } } }.
allowedClients: []

# What the chart otherwise refuses: no-authentication, clear-text-passwords, lock-out.
acceptedRisks: []

# How long a pod delays its stop while the quorum or a partition needs it.
stopWaitSeconds: 3600

# How long clients may still dial the former address of a pod: 30 s for the cluster's DNS, and 30 s for Java.
# For this long, a new broker gets no leaderships back, and an update does not stop the next pod.
dnsCacheSeconds: 60

# Lets a node disconnect the clients of a frozen JVM. It adds the capability SYS_PTRACE to the brokers' containers, so that
# seccomp allows pidfd_getfd. The Pod Security levels baseline and restricted forbid that. See docs/kubernetes.md.
allowPtrace: false

serviceAccountAnnotations: {}

# Lets several pods share a machine even if there are fewer than three. Only for trials.
singleMachine: false

# Creates two things outside of the namespace: a role that reads machines, and a policy against unchecked scaling down.
clusterObjects: true

# Takes over the StatefulSet of another chart as `nodes`.
existing:
  statefulSet: ''
  headlessService: ''
  # The Service of its clients.
  service: ''
  selector: {}
  # A Secret with the key server.properties, which replaces the settings that this chart would make.
  configSecret: ''
  # rolling: a pod adopts its volume before it starts. back: it hands the volume back to Kafka, and then only waits.
  adopt: ''
  firstId: 1
  user: 1000
  mountPath: /var/lib/quorate
