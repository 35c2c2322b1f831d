# Three controllers without brokers; nodes.yaml has both in one. The cluster id is in a Secret that you create once, so that no
# upgrade can change it:
#
#   kubectl create secret generic quorate --from-literal=cluster-id="$(quorate storage random-uuid)"
#   kubectl apply -f deploy/kubernetes/quorate.yaml
#
# Brokers and clients in this cluster find the controllers at quorate.NAMESPACE.svc:9093.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  # Each pod has a name of its own, before it is ready too: controllers have to find each other to become ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: quorate }
  ports:
    - { name: quorate, port: 9093 }
    - { name: http, port: 9190 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app.kubernetes.io/name: quorate } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels: { app.kubernetes.io/name: quorate }
spec:
  serviceName: quorate
  replicas: 3
  # One alone never becomes ready, so the second must not wait for the first.
  podManagementPolicy: Parallel
  selector: { matchLabels: { app.kubernetes.io/name: quorate } }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Retain, whenScaled: Retain }
  template:
    metadata:
      labels: { app.kubernetes.io/name: quorate }
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        # One controller on each machine. Without minDomains, a cluster of one or two machines would put a majority on one.
        # To try it on a single machine, remove that line.
        - maxSkew: 1
          minDomains: 3
          nodeTaintsPolicy: Honor
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app.kubernetes.io/name: quorate } }
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: quorate } }
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: controller
          # Yours: built from deploy/docker/Dockerfile.
          image: quorate:0.3.0
          env:
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: QUORATE_CLUSTER_ID
              valueFrom: { secretKeyRef: { name: quorate, key: cluster-id } }
            # quorate-0 is controller 1.
            - { name: QUORATE_NODE_ID_BASE, value: '1' }
            - name: QUORATE_CONTROLLERS
              value: >-
                1@quorate-0.quorate.$(NAMESPACE).svc:9093,
                2@quorate-1.quorate.$(NAMESPACE).svc:9093,
                3@quorate-2.quorate.$(NAMESPACE).svc:9093
            - { name: QUORATE_CONTROLLERS_HTTP, value: ':9190' }
            - { name: QUORATE_DEFAULTS_REPLICATION_FACTOR, value: '3' }
            - { name: QUORATE_DEFAULTS_MIN_INSYNC_REPLICAS, value: '2' }
          ports:
            - { name: quorate, containerPort: 9093 }
            - { name: http, containerPort: 9190 }
          # With tls or mtls on the listener QUORATE each probe needs `scheme: HTTPS`.
          startupProbe:
            # It answers once it has read its log.
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            # Never asks for a quorum: a cluster without one would be killed where it stands.
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: { cpu: 250m, memory: 256Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/quorate }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 10Gi } }
