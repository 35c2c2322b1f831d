# Written by `npm run generate -- manifests` from deploy/helm/quorate. Digest: b7b128787ccddf2e
# Three controllers without brokers. Brokers and clients use quorate.NAMESPACE.svc:9093.
# Nothing authenticates them, so the network policy admits only pods of this namespace with the label quorate-client=true.
# The cluster id is in a Secret that you create once, so that no upgrade can change it:
#
#   kubectl create secret generic quorate --from-literal=cluster-id="$(quorate storage random-uuid)"
#   kubectl apply -f deploy/kubernetes/quorate.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
---
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  # Each pod has a name before it is ready and while it stops, because the other nodes must find it.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports:
    - { name: quorate, port: 9093, targetPort: 9093 }
    - { name: http, port: 9190, targetPort: 9190 }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
rules:
  # Pods take this lease in turn before they stop.
  - apiGroups: [ coordination.k8s.io ]
    resources: [ leases ]
    resourceNames: [ quorate-stop ]
    verbs: [ get, create, update ]
  # They do not wait if their whole StatefulSet stops.
  - apiGroups: [ apps ]
    resources: [ statefulsets ]
    resourceNames: [ quorate ]
    verbs: [ get ]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate }
subjects:
  - { kind: ServiceAccount, name: quorate }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  podSelector:
    matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate-broker, quorate ] } ]
  policyTypes: [ Ingress ]
  # Probes of the kubelet always get through.
  ingress:
    - from:
        - podSelector:
            matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate-broker, quorate ] } ]
        - podSelector: { matchLabels: { quorate/command-of: quorate } }
    - from:
        - podSelector: { matchLabels: { quorate-client: 'true' } }
      # The brokers run elsewhere, and are the clients of these controllers.
      ports: [ { port: 9093 } ]
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [ { port: 9190 } ]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
  annotations:
    quorate/pool: controllers
    quorate/protocol: PLAINTEXT
    quorate/network-policy: 'true'
spec:
  serviceName: quorate
  replicas: 3
  # A single voter never becomes ready, so the second must not wait for the first.
  podManagementPolicy: Parallel
  minReadySeconds: 60
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
  selector:
    matchLabels: { app.kubernetes.io/name: quorate }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
      annotations: { kubectl.kubernetes.io/default-container: controller }
    spec:
      serviceAccountName: quorate
      automountServiceAccountToken: false
      # A service called kafka would add variables that look like settings of the broker.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      # The wait of the preStop hook, and then the time that the node needs to stop.
      terminationGracePeriodSeconds: 3660
      topologySpreadConstraints:
        - maxSkew: 1
          # Without this line, a cluster of one or two machines would put a majority on one.
          minDomains: 3
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate }
      containers:
        - name: controller
          image: quorate:0.9.0
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          env:
            # quorate-0 is node 1.
            - name: QUORATE_NODE_ID_BASE
              value: '1'
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: CLUSTER_ID
              valueFrom: { secretKeyRef: { name: quorate, key: cluster-id } }
            - name: KAFKA_CONTROLLER_LISTENER_NAMES
              value: QUORATE
            - name: KAFKA_CONTROLLER_QUORUM_AUTO_JOIN_ENABLE
              value: 'true'
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 1@quorate-0.quorate.$(NAMESPACE).svc:9093,2@quorate-1.quorate.$(NAMESPACE).svc:9093,3@quorate-2.quorate.$(NAMESPACE).svc:9093
            - name: KAFKA_DEFAULT_REPLICATION_FACTOR
              value: '3'
            - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
              value: QUORATE:PLAINTEXT
            - name: KAFKA_LISTENERS
              value: QUORATE://:9093
            - name: KAFKA_LOG_DIRS
              value: /var/lib/quorate
            - name: KAFKA_MIN_INSYNC_REPLICAS
              value: '2'
            - name: KAFKA_PROCESS_ROLES
              value: controller
            - name: QUORATE_HTTP_LISTENER
              value: :9190
            - name: QUORATE_POLICIES_PROTECTED_TOPICS
              value: __consumer_offsets,__remote_log_metadata,__share_group_state,__transaction_state
            - name: QUORATE_TIMERS_LEADER_RETURN_DELAY_MS
              value: '60000'
          resources: { limits: { memory: 1Gi }, requests: { cpu: 250m, memory: 256Mi } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: tmp, mountPath: /tmp }
            - { name: kubernetes, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
          ports:
            - { name: quorate, containerPort: 9093 }
            - { name: http, containerPort: 9190 }
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: HTTP }
            periodSeconds: 2
            failureThreshold: 150
          # Depends on neither the quorum nor the broker, so a long recovery of logs is not interrupted.
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: HTTP }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http, scheme: HTTP }
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            # Delays the stop until the quorum and all partitions can do without this node.
            preStop:
              exec:
                command:
                  - node
                  - /app/dist/program/main.js
                  - kubernetes
                  - pre-stop
                  - --stateful-set=quorate
                  - --lease=quorate-stop
                  - --wait=3600
                  - --unless-file=/tmp/stop-now
      volumes:
        # Java unpacks the libraries for compression here.
        - { name: tmp, emptyDir: {} }
        # Kubernetes does not renew the token of a pod that is stopping, so it lasts longer than usual.
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: { path: token, expirationSeconds: 259200 }
              - configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] }
              - downwardAPI: { items: [ { path: namespace, fieldRef: { fieldPath: metadata.namespace } } ] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ ReadWriteOnce ]
        resources: { requests: { storage: 10Gi } }
