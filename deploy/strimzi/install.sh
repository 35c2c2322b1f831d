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
echo /opt/quorate/lib >/etc/ld.so.conf.d/quorate.conf
ldconfig

bash /opt/quorate/strimzi/exec-script.sh <strimzi_run.sh >strimzi_exec.sh ||
  unknown "Strimzi's kafka_run.sh has other steps than expected"
chmod 755 strimzi_exec.sh
./kafka_liveness.sh || unknown "Strimzi's liveness probe would end a controller, because it has no Java process"
quorate --version
