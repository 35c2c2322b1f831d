# Three controllers on one machine, each in a container of its own.
#
#   docker build -t quorate -f deploy/docker/Dockerfile .                                            # from the root of the repository
#   echo "QUORATE_CLUSTER_ID=$(docker run --rm quorate storage random-uuid)" >deploy/compose/.env    # once
#   docker compose -f deploy/compose/compose.yaml up --wait
#   docker compose -f deploy/compose/compose.yaml exec controller-1 quorate cluster health
#
# The console is at http://127.0.0.1:9191. With `--profile monitoring` Prometheus is at :9090 and Grafana at :3000.
name: quorate

x-controller: &controller
  image: ${QUORATE_IMAGE:-quorate}
  restart: unless-stopped
  # Time to hand leadership over.
  stop_grace_period: 30s
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']

x-environment: &environment
  QUORATE_CLUSTER_ID: ${QUORATE_CLUSTER_ID:?make one with "quorate storage random-uuid" and keep it in .env beside this file}
  QUORATE_CONTROLLERS: 1@controller-1:9093,2@controller-2:9093,3@controller-3:9093
  QUORATE_CONTROLLERS_HTTP: ':9190'
  # Docker forwards the console's port from another address. It is published only on 127.0.0.1.
  QUORATE_CONSOLE_ALLOW_ANONYMOUS: 'true'
  QUORATE_DEFAULTS_REPLICATION_FACTOR: 3
  QUORATE_DEFAULTS_MIN_INSYNC_REPLICAS: 2

services:
  controller-1:
    <<: *controller
    environment: { <<: *environment, QUORATE_NODE_ID: 1 }
    ports: ['127.0.0.1:9191:9190']
    volumes: ['controller-1:/var/lib/quorate']
  controller-2:
    <<: *controller
    environment: { <<: *environment, QUORATE_NODE_ID: 2 }
    ports: ['127.0.0.1:9192:9190']
    volumes: ['controller-2:/var/lib/quorate']
  controller-3:
    <<: *controller
    environment: { <<: *environment, QUORATE_NODE_ID: 3 }
    ports: ['127.0.0.1:9193:9190']
    volumes: ['controller-3:/var/lib/quorate']

  prometheus:
    profiles: [monitoring]
    image: prom/prometheus:v3.5.0
    ports: ['127.0.0.1:9090:9090']
    configs: [{ source: prometheus, target: /etc/prometheus/prometheus.yml }]
    volumes:
      - ../prometheus/alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus:/prometheus
  grafana:
    profiles: [monitoring]
    image: grafana/grafana:12.2.0
    ports: ['127.0.0.1:3000:3000']
    environment: { GF_AUTH_ANONYMOUS_ENABLED: 'true' }
    configs:
      - { source: grafana-source, target: /etc/grafana/provisioning/datasources/prometheus.yaml }
      - { source: grafana-dashboards, target: /etc/grafana/provisioning/dashboards/quorate.yaml }
    volumes:
      - ../grafana/quorate.json:/var/lib/grafana/dashboards/quorate.json:ro
      - grafana:/var/lib/grafana

configs:
  prometheus:
    content: |
      global: { scrape_interval: 15s }
      rule_files: [alerts.yml]
      scrape_configs:
        - job_name: quorate
          static_configs:
            - targets: ['controller-1:9190', 'controller-2:9190', 'controller-3:9190']
  grafana-source:
    content: |
      apiVersion: 1
      datasources:
        - { name: Prometheus, type: prometheus, url: 'http://prometheus:9090', isDefault: true }
  grafana-dashboards:
    content: |
      apiVersion: 1
      providers:
        - { name: Quorate, options: { path: /var/lib/grafana/dashboards } }

volumes:
  controller-1:
  controller-2:
  controller-3:
  prometheus:
  grafana:
