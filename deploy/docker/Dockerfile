# The image of a controller. Build it from the root of the repository, for one platform or for several:
#
#   docker build -t quorate -f deploy/docker/Dockerfile .
#   docker buildx build --platform linux/amd64,linux/arm64 -t quorate -f deploy/docker/Dockerfile .
#
# With `--target server` it also has Java and Kafka, for nodes that are broker and controller in one.
#
# Only Node and one dependency are compiled for a processor, so the first stage runs on the platform that builds.
# How it is used: docs/deploy.md.
ARG NODE_IMAGE=node:26-trixie-slim
ARG KAFKA_IMAGE=apache/kafka:4.4.0

FROM --platform=$BUILDPLATFORM ${NODE_IMAGE} AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
# The image contains the same files as the package. Packing builds them.
RUN npm pack --pack-destination /tmp \
  && mkdir /app \
  && tar -xzf /tmp/quorate-*.tgz -C /app --strip-components=1

FROM ${NODE_IMAGE} AS dependencies
WORKDIR /app
COPY package.json package-lock.json ./
RUN npm ci --omit=dev --ignore-scripts --no-audit --no-fund

FROM ${NODE_IMAGE} AS controller
# As bin/quorate sets it: names are looked up beside the flushing of files.
ENV NODE_ENV=production UV_THREADPOOL_SIZE=16
COPY --from=dependencies /app/node_modules /app/node_modules
COPY --from=build /app /app
# A container that is given only a user id runs in group 0. So any user can write to a new volume.
RUN ln -s /app/bin/quorate /usr/local/bin/quorate \
  && install -d -o 1000 -g 0 -m 775 /var/lib/quorate \
  && install -d -o 1000 -g 1000 /etc/quorate
# A cluster.yaml that is mounted here is found without -c. Without one the environment says it all.
WORKDIR /etc/quorate
USER 1000:1000
VOLUME /var/lib/quorate
EXPOSE 9093 9190
HEALTHCHECK --interval=10s --timeout=10s --start-period=60s CMD ["node", "/app/dist/program/main.js", "ready"]
# No shell: the signal to stop reaches the controller itself.
ENTRYPOINT ["node", "--v8-pool-size=0", "/app/dist/program/main.js"]
CMD ["controller", "--format-if-empty"]

FROM ${KAFKA_IMAGE} AS kafka

FROM controller AS server
USER 0
# Debian keeps only the newest build of a package, so a pinned version would break the build.
# hadolint ignore=DL3008
RUN apt-get update \
  && apt-get install -y --no-install-recommends openjdk-25-jre-headless \
  && rm -rf /var/lib/apt/lists/*
COPY --from=kafka /opt/kafka /opt/kafka
# The node logs to standard output alone, and no garbage collections.
COPY deploy/docker/log4j2.yaml /opt/kafka/config/console.yaml
ENV KAFKA_HOME=/opt/kafka EXTRA_ARGS="-name kafkaServer" LOG_DIR=/tmp CONTROLLER_LOG_FILES=false \
  KAFKA_LOG4J_OPTS=-Dlog4j2.configurationFile=/opt/kafka/config/console.yaml
USER 1000:1000
EXPOSE 9092
# The node is ready when its broker serves. After a crash, a broker first checks its logs, which can take minutes.
HEALTHCHECK --interval=10s --timeout=10s --start-period=10m CMD ["node", "/app/dist/program/main.js", "ready"]
CMD ["server", "--format-if-empty"]

# What is built without --target.
FROM controller
