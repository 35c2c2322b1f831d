#!/usr/bin/env bash
# Reads Strimzi's kafka_run.sh, and prints a script that sets up agents, JMX and the heap in the same way. But that script
# leaves the volumes alone, and runs its arguments. Only commands are matched, because Strimzi rewords its comments.
set -euo pipefail

script=$(sed -e '1!{/^ *#/d;}' \
  -e '/^[^ ]*kafka-storage\.sh.* format .*[^\\]$/d' \
  -e '/^echo "[^"]*K[Rr]aft storage[^"]*"$/d' \
  -e '/^[A-Z_]*KRAFT_METADATA_LOG_DIR=/d' \
  -e '/^if .*KRAFT_METADATA_LOG_DIR/,/^fi/d' \
  -e 's|^\(exec .* -- \).*kafka-server-start\.sh.*|\1"$@"|')
if grep -E 'kafka-storage|__cluster_metadata|KRAFT_METADATA_LOG_DIR' <<<"$script" >&2; then exit 1; fi
grep -q '^exec .*"$@"$' <<<"$script"
bash -n <<<"$script"
printf '%s\n' "$script"
