# The controllers of compose.yaml, with three unmodified Apache Kafka brokers and a web interface for them.
#
#   docker compose -f deploy/compose/kafka.yaml up --wait
#
# Kafka's clients on this machine: --bootstrap-server 127.0.0.1:29101,127.0.0.1:29102,127.0.0.1:29103. Those in containers of this
# network: kafka-101:9092. Kafka UI: http://127.0.0.1:8080.
#
# For clients on other machines set KAFKA_BIND=0.0.0.0, KAFKA_HOST to the name or address of this machine, and
# ACCEPT_NO_AUTHENTICATION=true. Everybody who reaches these ports may then do everything.
name: quorate

include: [compose.yaml]

x-broker: &broker
  # Only a check: if the brokers are opened without accepting that, this is no boolean, and Compose fails with its text.
  # Compose 2 would demand a required variable here even if KAFKA_BIND is not set.
  stdin_open: ${ACCEPT_NO_AUTHENTICATION:-true${KAFKA_BIND:+, but KAFKA_BIND lets everybody do everything and needs ACCEPT_NO_AUTHENTICATION=true}}
  image: apache/kafka:4.4.0
  restart: unless-stopped
  stop_grace_period: 60s
  # Otherwise `up --wait` ends before the brokers serve. A broker opens its port when it is unfenced.
  healthcheck: { test: [CMD, bash, -c, ':</dev/tcp/127.0.0.1/9092'], interval: 5s, start_period: 10m }
  depends_on:
    controller-1: { condition: service_healthy }
    controller-2: { condition: service_healthy }
    controller-3: { condition: service_healthy }

x-environment: &environment
  # The image formats the broker's directory for this cluster.
  CLUSTER_ID: ${QUORATE_CLUSTER_ID}
  KAFKA_PROCESS_ROLES: broker
  KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: controller-1:9093,controller-2:9093,controller-3:9093
  # The name under which Quorate's controllers are looked up.
  KAFKA_CONTROLLER_LISTENER_NAMES: QUORATE
  KAFKA_LISTENERS: PLAINTEXT://:9092,HOST://:29092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: QUORATE:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2

services:
  kafka-101:
    <<: *broker
    environment:
      <<: *environment
      KAFKA_NODE_ID: 101
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-101:9092,HOST://${KAFKA_HOST:-127.0.0.1}:29101
    ports: ['${KAFKA_BIND:-127.0.0.1}:29101:29092']
    volumes: ['kafka-101:/var/lib/kafka/data']
  kafka-102:
    <<: *broker
    environment:
      <<: *environment
      KAFKA_NODE_ID: 102
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-102:9092,HOST://${KAFKA_HOST:-127.0.0.1}:29102
    ports: ['${KAFKA_BIND:-127.0.0.1}:29102:29092']
    volumes: ['kafka-102:/var/lib/kafka/data']
  kafka-103:
    <<: *broker
    environment:
      <<: *environment
      KAFKA_NODE_ID: 103
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-103:9092,HOST://${KAFKA_HOST:-127.0.0.1}:29103
    ports: ['${KAFKA_BIND:-127.0.0.1}:29103:29092']
    volumes: ['kafka-103:/var/lib/kafka/data']

  kafka-ui:
    image: ghcr.io/kafbat/kafka-ui:v1.5.0
    restart: unless-stopped
    depends_on: [kafka-101, kafka-102, kafka-103]
    environment:
      KAFKA_CLUSTERS_0_NAME: quorate
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka-101:9092,kafka-102:9092,kafka-103:9092
    ports: ['127.0.0.1:8080:8080']

volumes:
  kafka-101:
  kafka-102:
  kafka-103:
