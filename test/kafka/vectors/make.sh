#!/usr/bin/env bash
# Regenerates vectors.txt, levels.txt, decisions.txt and names.txt with Kafka's own classes, which Maven fetches. Needs Java, Maven and Node; no test needs them.
#
#   test/kafka/vectors/make.sh [VERSION]
#
# NAMES_SEED and NAMES_COUNT draw other mapping rules, or more of them.
set -euo pipefail

version=${1:-4.4.0}
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
jars=$(mktemp -d)
trap 'rm -rf "$jars"' EXIT

# The classes of a release: fetch FOLDER KAFKA_VERSION
fetch() {
  for artifact in org.apache.kafka:{kafka-clients,kafka-metadata,kafka-server-common}:"$2" \
    org.slf4j:{slf4j-api,slf4j-nop}:1.7.36 org.pcollections:pcollections:4.0.2; do
    mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy "-Dartifact=$artifact" "-DoutputDirectory=$1" >&2
  done
}
fetch "$jars" "$version"
java -cp "$jars/*" "$here/MakeVectors.java" > "$jars/new.txt"
java -cp "$jars/*" "$here/MakeLevels.java" > "$jars/levels.txt"
java -cp "$jars/*" "$here/MakeDecisions.java" > "$jars/decisions.txt"
node "$here/draw-mapping-rules.ts" "${NAMES_SEED:-1}" "${NAMES_COUNT:-1500}" | java -cp "$jars/*" "$here/MakeNames.java" > "$jars/names.txt"

# Brokers of 3.9 pass on requests in versions that 4.0 dropped. Some of its classes and methods have other names. It stops at the first
# message that is in no version dropped since.
fetch "$jars/3.9" 3.9.2
sed -e 's/common\.record\.internal/common.record/; s/toVersionPrefixedBytes(\(.*\)));/toVersionPrefixedByteBuffer(\1).array());/' \
  -e 's/toByteBufferAccessor(message, version).buffer()/toByteBuffer(message, version)/; /fields\.fields()\.forEach/d' \
  -e 's/MetadataRecordType\.values()/new MetadataRecordType[0]/' "$here/MakeVectors.java" > "$jars/3.9/MakeVectors.java"
java -cp "$jars/3.9/*" "$jars/3.9/MakeVectors.java" > "$jars/3.9/all.txt" 2> /dev/null || true
awk 'NR == FNR { if (!(($1, $2) in lowest) || $3 < lowest[$1, $2]) lowest[$1, $2] = $3; next }
  $2 !~ /^(Fetch|AlterPartition|ListOffsets|DescribeLogDirs|AlterReplicaLogDirs)$/ && ($1, $2) in lowest && $3 < lowest[$1, $2]' "$jars/new.txt" "$jars/3.9/all.txt" > "$jars/old.txt"
[ -s "$jars/old.txt" ]
# One line for versions in a row whose bytes are the same, except for the version that a request names.
cat "$jars/old.txt" "$jars/new.txt" | awk '
  { bytes = $1 == "request" ? substr($5, 1, 4) substr($5, 9) : $5; key = $1 " " $2 " " $4 }
  bytes == before[key] { last[at[key]] = $3; next }
  { before[key] = bytes; at[key] = ++count; kind[count] = $1 " " $2; first[count] = last[count] = $3; rest[count] = $4 " " $5 }
  END { for (i = 1; i <= count; i++) print kind[i], first[i] (first[i] == last[i] ? "" : "-" last[i]), rest[i] }' > "$jars/vectors.txt"
mv "$jars/vectors.txt" "$jars/levels.txt" "$jars/decisions.txt" "$jars/names.txt" "$here"
wc -l "$here"/*.txt >&2
