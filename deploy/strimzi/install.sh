#!/usr/bin/env bash
# Puts kafka_run.sh in the place of Strimzi's script, while the image is built.
set -euo pipefail
cd /opt/kafka

unknown() {
  echo "error: $1. Set STRIMZI_IMAGE to a release that docs/strimzi.md names." >&2
  exit 1
}

mv kafka_run.sh strimzi_run.sh
install -m 755 /opt/quorate/strimzi/kafka_run.sh kafka_run.sh
ln -s /opt/quorate/bin/quorate /usr/local/bin/quorate

# This copy sets up agents, JMX and the heap like Strimzi's script. But it leaves the volumes alone, and runs its arguments.
sed -e '/^# Format the KRaft storage/,/^# Generate the Kafka Agent configuration/d' \
  -e 's|^\(exec .* -- \).*kafka-server-start\.sh.*|\1"$@"|' strimzi_run.sh >strimzi_exec.sh
chmod 755 strimzi_exec.sh
if grep -qE 'kafka-storage|__cluster_metadata' strimzi_exec.sh || ! grep -q '^exec .*"$@"$' strimzi_exec.sh; then
  unknown "Strimzi's kafka_run.sh has other steps than expected"
fi
./kafka_liveness.sh || unknown "Strimzi's liveness probe would end a controller, because it has no Java process"
quorate --version
