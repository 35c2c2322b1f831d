# Three nodes that are broker and controller in one. The cluster id is in a Secret that you create once, so that no upgrade can
# change it:
#
#   kubectl create secret generic quorate-node --from-literal=cluster-id="$(quorate storage random-uuid)"
#   kubectl apply -f deploy/kubernetes/nodes.yaml
#
# Kafka's clients in this cluster use quorate-node.NAMESPACE.svc:9092.
apiVersion: v1
kind: Service
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
spec:
  # Each pod has a name before it is ready, because the nodes must find each other to become ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate-node }
  ports:
    - { name: kafka, port: 9092 }
    - { name: quorate, port: 9093 }
    - { name: http, port: 9190 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: quorate-node } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-node
  labels: { app.kubernetes.io/name: quorate-node }
spec:
  serviceName: quorate-node
  replicas: 3
  # A single node never becomes ready, so the second must not wait for the first.
  podManagementPolicy: Parallel
  # A ready broker may still be copying messages. An update gives it this long before it stops the next one.
  minReadySeconds: 60
  selector: { matchLabels: { app.kubernetes.io/name: quorate-node } }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate-node }
    spec:
      automountServiceAccountToken: false
      # A service called kafka would add variables that look like settings of the broker.
      enableServiceLinks: false
      # The preStop hook waits up to five minutes. The broker then has QUORATE_TIMERS_BROKER_STOP_TIMEOUT_MS to stop, and the controller follows.
      terminationGracePeriodSeconds: 930
      topologySpreadConstraints:
        # One node on each machine. Without minDomains, a cluster of one or two machines would put a majority on one.
        # To try it on a single machine, remove that line.
        - maxSkew: 1
          minDomains: 3
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app.kubernetes.io/name: quorate-node } }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: quorate-node } }
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: node
          # Yours: built from deploy/docker/Dockerfile with --target server.
          image: quorate-server:0.3.0
          env:
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: CLUSTER_ID
              valueFrom: { secretKeyRef: { name: quorate-node, key: cluster-id } }
            # quorate-node-0 is node 1.
            - { name: QUORATE_NODE_ID_BASE, value: '1' }
            - { name: QUORATE_HTTP_LISTENER, value: ':9190' }
            - { name: KAFKA_PROCESS_ROLES, value: 'broker,controller' }
            - name: KAFKA_CONTROLLER_QUORUM_VOTERS
              value: >-
                1@quorate-node-0.quorate-node.$(NAMESPACE).svc:9093,
                2@quorate-node-1.quorate-node.$(NAMESPACE).svc:9093,
                3@quorate-node-2.quorate-node.$(NAMESPACE).svc:9093
            - { name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER }
            - { name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093' }
            - { name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://$(POD).quorate-node.$(NAMESPACE).svc:9092' }
            # Not the root of the volume: a broker does not start if it finds the folder lost+found.
            - { name: KAFKA_LOG_DIRS, value: /var/lib/quorate/data }
            - { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '3' }
            - { name: KAFKA_MIN_INSYNC_REPLICAS, value: '2' }
          ports:
            - { name: kafka, containerPort: 9092 }
            - { name: quorate, containerPort: 9093 }
            - { name: http, containerPort: 9190 }
          # With TLS on the controllers' listener, each probe needs `scheme: HTTPS`.
          startupProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            # Depends on neither the quorum nor the broker, so a long recovery of logs is not interrupted.
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            # The controller has caught up, and the broker serves.
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              # Delays the stop until all partitions and the quorum can do without this node. It does not wait for
              # topics that never have a replica to spare.
              exec:
                command:
                  - sh
                  - -c
                  - node /app/dist/program/main.js cluster ok-to-stop --id $((${POD##*-} + QUORATE_NODE_ID_BASE)) --accept-no-spare all --wait 300
          resources:
            # The broker's heap is 1 GiB, unless KAFKA_HEAP_OPTS says otherwise.
            requests: { cpu: '1', memory: 2Gi }
            limits: { memory: 4Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
            # Java unpacks the libraries for compression here.
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 100Gi } }
