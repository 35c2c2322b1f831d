# Images that only the tests use. bases.ts prepares the context of each stage.
ARG DEBIAN_IMAGE=debian:bookworm-slim
ARG KAFKA_IMAGE

# In place of Node's image.
FROM ${DEBIAN_IMAGE} AS node
COPY node /opt/node
COPY certificates.pem /etc/extra-certificates.pem
ENV NODE_EXTRA_CA_CERTS=/etc/extra-certificates.pem
RUN ln -s /opt/node/bin/node /opt/node/bin/npm /usr/local/bin/

# In place of Kafka's image.
FROM scratch AS kafka
COPY kafka /opt/kafka

FROM ${KAFKA_IMAGE} AS release

# A machine for the archive: it has systemd, Java and Kafka, but no Node.
FROM ${DEBIAN_IMAGE} AS machine
RUN apt-get update && apt-get install -y --no-install-recommends systemd openjdk-17-jre-headless
COPY --from=release /opt/kafka /opt/kafka
STOPSIGNAL SIGRTMIN+3
CMD ["/lib/systemd/systemd"]
