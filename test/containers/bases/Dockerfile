# Images that only the tests use. bases.ts prepares the context of each stage.
ARG DEBIAN_IMAGE=debian:trixie-slim
ARG KAFKA_IMAGE=scratch
ARG SERVER_IMAGE=scratch

# In place of Node's image.
FROM ${DEBIAN_IMAGE} AS node
COPY node /opt/node
COPY certificates.pem /etc/extra-certificates.pem
ENV NODE_EXTRA_CA_CERTS=/etc/extra-certificates.pem
RUN apt-get update \
  && apt-get install -y --no-install-recommends libatomic1 \
  && ln -s /opt/node/bin/node /opt/node/bin/npm /usr/local/bin/

# In place of Kafka's image.
FROM scratch AS kafka
COPY kafka /opt/kafka

# In place of Kafka's image where it runs a broker. As there, Kafka's own class reads the variables and formats.
FROM ${SERVER_IMAGE} AS broker
USER 0
RUN install -d -o 1000 /var/lib/kafka/data /etc/kafka/final \
  && touch /etc/kafka/server.properties \
  && echo 'Configuration: { Loggers: { Root: { level: INFO }, Logger: [] } }' | tee /etc/kafka/log4j2.yaml /etc/kafka/tools-log4j2.yaml
USER 1000
HEALTHCHECK NONE
ENTRYPOINT java -XX:TieredStopAtLevel=1 -cp '/opt/kafka/libs/*' kafka.docker.KafkaDockerWrapper setup \
  --default-configs-dir /etc/kafka --mounted-configs-dir /mnt/shared/config --final-configs-dir /etc/kafka/final \
  && exec /opt/kafka/bin/kafka-server-start.sh /etc/kafka/final/server.properties

FROM ${KAFKA_IMAGE} AS release

# A machine for the archive: it has systemd, Java and Kafka, but no Node. Root may log in to each other one by SSH.
FROM ${DEBIAN_IMAGE} AS machine
RUN apt-get update \
  && apt-get install -y --no-install-recommends systemd sudo libatomic1 openjdk-25-jre-headless openssh-server prometheus \
  && systemctl disable prometheus \
  && echo 'UsePAM no' >/etc/ssh/sshd_config.d/container.conf \
  && ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519 \
  && cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys \
  && echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts
COPY --from=release /opt/kafka /opt/kafka
STOPSIGNAL SIGRTMIN+3
CMD ["/lib/systemd/systemd"]
