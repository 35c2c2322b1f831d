# Three nodes that are broker and controller in one, as most people run Kafka.
#
#   docker build --target server -t quorate-server -f deploy/docker/Dockerfile .                            # from the root of the repository
#   echo "QUORATE_CLUSTER_ID=$(docker run --rm quorate-server storage random-uuid)" >deploy/compose/.env    # once
#   docker compose -f deploy/compose/nodes.yaml up --wait
#
# Kafka's clients on this machine: --bootstrap-server 127.0.0.1:29101,127.0.0.1:29102,127.0.0.1:29103. Those in containers of this
# network: node-1:9092. The consoles are at http://127.0.0.1:9191, :9192 and :9193.
#
# For clients on other machines set KAFKA_BIND=0.0.0.0, KAFKA_HOST to the name or address of this machine, and
# ACCEPT_NO_AUTHENTICATION=true. Everybody who reaches these ports may then do everything.
name: quorate-nodes

x-node: &node
  # Only a check: if the brokers are opened without accepting that, this is no boolean, and Compose fails with its text.
  # Compose 2 would demand a required variable here even if KAFKA_BIND is not set.
  stdin_open: ${ACCEPT_NO_AUTHENTICATION:-true${KAFKA_BIND:+, but KAFKA_BIND lets everybody do everything and needs ACCEPT_NO_AUTHENTICATION=true}${KAFKA_HOST:+, but KAFKA_HOST needs KAFKA_BIND and ACCEPT_NO_AUTHENTICATION=true}}
  image: ${QUORATE_SERVER_IMAGE:-quorate-server}
  restart: unless-stopped
  # The broker gives its partitions other leaders, and closes its logs. Longer than QUORATE_TIMERS_BROKER_STOP_TIMEOUT_MS.
  stop_grace_period: 630s
  read_only: true
  # Java unpacks the libraries for compression here, and loads them.
  tmpfs: ['/tmp:exec']
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']

x-environment: &environment
  CLUSTER_ID: ${QUORATE_CLUSTER_ID:?make one with "quorate storage random-uuid" and keep it in .env beside this file. Existing volumes need the id in their meta.properties}
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@node-1:9093,2@node-2:9093,3@node-3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,HOST://:29092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: PLAINTEXT
  KAFKA_LOG_DIRS: /var/lib/quorate
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
  QUORATE_HTTP_LISTENER: ':9190'
  # Docker forwards the console's port from another address. It is published only on 127.0.0.1.
  QUORATE_CONSOLE_ALLOW_ANONYMOUS: 'true'

services:
  node-1:
    <<: *node
    # Only this service builds the image. Three builds of one name at the same time can fail.
    build: { context: ../.., dockerfile: deploy/docker/Dockerfile, target: server }
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://node-1:9092,HOST://${KAFKA_HOST:-127.0.0.1}:29101
    ports: ['${KAFKA_BIND:-127.0.0.1}:29101:29092', '127.0.0.1:9191:9190']
    volumes: ['node-1:/var/lib/quorate']
  node-2:
    <<: *node
    pull_policy: never
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://node-2:9092,HOST://${KAFKA_HOST:-127.0.0.1}:29102
    ports: ['${KAFKA_BIND:-127.0.0.1}:29102:29092', '127.0.0.1:9192:9190']
    volumes: ['node-2:/var/lib/quorate']
  node-3:
    <<: *node
    pull_policy: never
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://node-3:9092,HOST://${KAFKA_HOST:-127.0.0.1}:29103
    ports: ['${KAFKA_BIND:-127.0.0.1}:29103:29092', '127.0.0.1:9193:9190']
    volumes: ['node-3:/var/lib/quorate']

volumes:
  node-1:
  node-2:
  node-3:
