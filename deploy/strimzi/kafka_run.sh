#!/usr/bin/env bash
# What the operator starts in each pod. install.sh makes the two scripts strimzi_*.sh.
set -euo pipefail
cd /opt/kafka

# /tmp is in memory. Strimzi's scripts empty it, except for hidden files.
own=/tmp/.quorate
wanted=$own/operator.properties
cluster=--cluster-id=$(cat custom-config/cluster.id)

options=()
# Takes the name of a variable, and the option that it turns on.
choose() {
  case ${!1:-false} in
    true) options+=("$2") ;;
    false) ;;
    *)
      echo "error: $1 is '${!1}'; allowed: true or false" >&2
      exit 2
      ;;
  esac
}
choose QUORATE_HAND_BACK --back
choose QUORATE_ON_BROKERS --brokers

# The operator's file changes while the pod runs. The node must go on describing the one that it started with.
mkdir -p $own
cat custom-config/server.config >$wanted

start=$(LOG_DIR=/tmp quorate kubernetes prepare-strimzi $wanted --into $own "$cluster" "${options[@]}")
case $start in
  strimzi) exec ./strimzi_run.sh ;;
  kafka) exec ./strimzi_exec.sh bin/kafka-server-start.sh /tmp/strimzi.properties ;;
  quorate)
    # The operator restarts pods for new certificates, and would take the plug-in's configs for a change.
    export BROKER_TLS_RELOAD=false
    # Strimzi sets a LOG_DIR that cannot be written.
    export CONTROLLER_LOG_FILES=false
    export KAFKA_OPTS="${KAFKA_OPTS:-} -javaagent:/opt/quorate/strimzi/config-agent.jar=$wanted"
    exec ./strimzi_exec.sh quorate server $own/server.properties --format-if-empty "$cluster"
    ;;
esac
echo "error: prepare-strimzi has printed '$start'" >&2
exit 1
