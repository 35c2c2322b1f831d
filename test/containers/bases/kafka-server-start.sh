#!/bin/sh
# Maven has Kafka's jars, but not its scripts. This one reads the same variables, and starts a small JVM.
exec java ${KAFKA_HEAP_OPTS:--Xmx512m} -XX:+UseSerialGC -XX:TieredStopAtLevel=1 $KAFKA_LOG4J_OPTS \
  -cp "${CLASSPATH:+$CLASSPATH:}$(dirname "$0")/../libs/*" $KAFKA_OPTS kafka.Kafka "$@"
