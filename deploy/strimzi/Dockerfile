# Strimzi's Kafka image with Quorate's controller. How it is built and used: docs/strimzi.md.
ARG STRIMZI_IMAGE=quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
ARG QUORATE_IMAGE=quorate

FROM ${QUORATE_IMAGE} AS quorate

FROM ${STRIMZI_IMAGE}
USER 0
COPY --from=quorate /usr/local/bin/node /usr/local/bin/node
COPY --from=quorate /app /opt/quorate
# Node needs this library, and Strimzi's image may lack it.
COPY --from=quorate /usr/lib/*-linux-gnu/libatomic.so.1 /opt/quorate/lib/
COPY --from=quorate /app/bin/config-agent.jar /opt/quorate/strimzi/
COPY exec-script.sh install.sh kafka_run.sh /opt/quorate/strimzi/
RUN bash /opt/quorate/strimzi/install.sh
# This fails if the agent does not fit this release of Kafka.
RUN java -cp '/opt/kafka/libs/*' -javaagent:/opt/quorate/strimzi/config-agent.jar=/dev/null quorate.ConfigAgent /dev/null
USER 1001
