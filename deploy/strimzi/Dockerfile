# Strimzi's Kafka image with Quorate's controller. How it is built and used: docs/strimzi.md.
ARG STRIMZI_IMAGE=quay.io/strimzi/kafka:1.2.0-kafka-4.3.1
ARG QUORATE_IMAGE=quorate
ARG JDK_IMAGE=eclipse-temurin:21-jdk

FROM ${QUORATE_IMAGE} AS quorate
FROM ${STRIMZI_IMAGE} AS strimzi

FROM ${JDK_IMAGE} AS agent
COPY --from=strimzi /opt/kafka/libs /libs
WORKDIR /tmp
COPY ConfigAgent.java .
# The last command fails if the agent does not fit this release of Kafka.
RUN javac --release 17 -proc:none -cp '/libs/*' -d classes ConfigAgent.java \
  && echo 'Premain-Class: quorate.ConfigAgent' >manifest \
  && jar --create --file config-agent.jar --manifest manifest -C classes . \
  && java -cp '/libs/*' -javaagent:config-agent.jar=/dev/null quorate.ConfigAgent /dev/null

FROM strimzi
USER 0
COPY --from=quorate /usr/local/bin/node /usr/local/bin/node
COPY --from=quorate /app /opt/quorate
COPY --from=agent /tmp/config-agent.jar /opt/quorate/strimzi/
COPY install.sh kafka_run.sh /opt/quorate/strimzi/
RUN bash /opt/quorate/strimzi/install.sh
USER 1001
