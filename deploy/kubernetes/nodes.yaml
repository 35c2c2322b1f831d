# Written by `npm run generate -- manifests` from deploy/helm/quorate. Digest: 6e09d57aaefc7b3b
# Three nodes that are broker and controller in one. Clients use quorate-node.NAMESPACE.svc:9092.
# Nothing authenticates them, so the network policy admits only pods of this namespace with the label quorate-client=true.
# The cluster id is in a Secret that you create once, so that no upgrade can change it:
#
#   kubectl create secret generic quorate-node --from-literal=cluster-id="$(quorate storage random-uuid)"
#   kubectl apply -f deploy/kubernetes/nodes.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: quorate-node }
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
spec:
  # Each pod has a name before it is ready and while it stops, because the other nodes must find it.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate-node }
  ports:
    - { name: kafka, port: 9092, targetPort: 9092 }
    - { name: quorate, port: 9093, targetPort: 9093 }
    - { name: http, port: 9190, targetPort: 9190 }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
rules:
  # Pods take this lease in turn before they stop.
  - apiGroups: [ coordination.k8s.io ]
    resources: [ leases ]
    resourceNames: [ quorate-node-stop ]
    verbs: [ get, create, update ]
  # They do not wait if their whole StatefulSet stops.
  - apiGroups: [ apps ]
    resources: [ statefulsets ]
    resourceNames: [ quorate-node ]
    verbs: [ get ]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: quorate-node }
subjects:
  - { kind: ServiceAccount, name: quorate-node }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
spec:
  podSelector:
    matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate-broker, quorate-node ] } ]
  policyTypes: [ Ingress ]
  # Probes of the kubelet always get through.
  ingress:
    - from:
        - podSelector:
            matchExpressions: [ { key: app.kubernetes.io/name, operator: In, values: [ quorate-broker, quorate-node ] } ]
        - podSelector: { matchLabels: { quorate/command-of: quorate } }
    - from:
        - podSelector: { matchLabels: { quorate-client: 'true' } }
      ports: [ { port: 9092 } ]
    - from:
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: monitoring } }
      ports: [ { port: 9190 } ]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
  annotations:
    quorate/pool: nodes
    quorate/protocol: PLAINTEXT
    quorate/network-policy: 'true'
spec:
  serviceName: quorate-node
  replicas: 3
  # A single voter never becomes ready, so the second must not wait for the first.
  podManagementPolicy: Parallel
  minReadySeconds: 60
  updateStrategy: { type: RollingUpdate, rollingUpdate: { partition: 0 } }
  selector:
    matchLabels: { app.kubernetes.io/name: quorate-node }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate-node }
      annotations: { kubectl.kubernetes.io/default-container: node }
    spec:
      serviceAccountName: quorate-node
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
      terminationGracePeriodSeconds: 4230
      topologySpreadConstraints:
        - maxSkew: 1
          # Without this line, a cluster of one or two machines would put a majority on one.
          minDomains: 3
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate-node }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app.kubernetes.io/name: quorate-node }
      initContainers:
        # For a while, the cluster's DNS still gives this pod's name the address of the former pod.
        - name: hosts
          image: quorate-server:0.9.0
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          command: [ sh, -c, 'printf "\n%s %s\n" "$POD_IP" "$POD.quorate-node.$NAMESPACE.svc" | cat /etc/hosts - >/mnt/hosts/hosts' ]
          env:
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: POD_IP
              valueFrom: { fieldRef: { fieldPath: status.podIP } }
          resources: { limits: { memory: 4Gi }, requests: { cpu: '1', memory: 2Gi } }
          volumeMounts:
            - { name: hosts, mountPath: /mnt/hosts }
      containers:
        - name: node
          image: quorate-server:0.9.0
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ ALL ] }
          env:
            # quorate-node-0 is node 1.
            - name: QUORATE_NODE_ID_BASE
              value: '1'
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: CLUSTER_ID
              valueFrom: { secretKeyRef: { name: quorate-node, key: cluster-id } }
            # Kubernetes copies the zone of the machine to the pod from release 1.35 on. Before that, the broker has no rack.
            - name: KAFKA_BROKER_RACK
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } }
            - name: KAFKA_ADVERTISED_LISTENERS
              value: PLAINTEXT://$(POD).quorate-node.$(NAMESPACE).svc:9092
            - name: KAFKA_CONTROLLER_LISTENER_NAMES
              value: CONTROLLER
            - name: KAFKA_CONTROLLER_QUORUM_AUTO_JOIN_ENABLE
              value: 'true'
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: 1@quorate-node-0.quorate-node.$(NAMESPACE).svc:9093,2@quorate-node-1.quorate-node.$(NAMESPACE).svc:9093,3@quorate-node-2.quorate-node.$(NAMESPACE).svc:9093
            - name: KAFKA_DEFAULT_REPLICATION_FACTOR
              value: '3'
            - name: KAFKA_INTER_BROKER_LISTENER_NAME
              value: PLAINTEXT
            - name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP
              value: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
            - name: KAFKA_LISTENERS
              value: PLAINTEXT://:9092,CONTROLLER://:9093
            - name: KAFKA_LOG_DIRS
              value: /var/lib/quorate/data
            - name: KAFKA_MIN_INSYNC_REPLICAS
              value: '2'
            - name: KAFKA_PROCESS_ROLES
              value: broker,controller
            - name: QUORATE_HTTP_LISTENER
              value: :9190
            - name: QUORATE_POLICIES_PROTECTED_TOPICS
              value: __consumer_offsets,__remote_log_metadata,__share_group_state,__transaction_state
            - name: QUORATE_TIMERS_LEADER_RETURN_DELAY_MS
              value: '60000'
          resources: { limits: { memory: 4Gi }, requests: { cpu: '1', memory: 2Gi } }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            - { name: tmp, mountPath: /tmp }
            - { name: kubernetes, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
            - { name: hosts, mountPath: /etc/hosts, subPath: hosts, readOnly: true }
          ports:
            - { name: kafka, containerPort: 9092 }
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
                  - --stateful-set=quorate-node
                  - --lease=quorate-node-stop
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
        - { name: hosts, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ ReadWriteOnce ]
        resources: { requests: { storage: 100Gi } }
