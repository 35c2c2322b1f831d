#!/usr/bin/env bash
# Regenerates settings.txt with Kafka's own checks, which Maven fetches. Needs Java and Maven; no test needs either.
#
#   test/kafka/vectors/make-settings.sh [VERSION]
set -euo pipefail

version=${1:-4.4.0}
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
jars=$(mktemp -d)
trap 'rm -rf "$jars"' EXIT

dependency() { echo "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>"; }
cat > "$jars/pom.xml" <<EOF
<project><modelVersion>4.0.0</modelVersion><groupId>vectors</groupId><artifactId>vectors</artifactId><version>1</version><dependencies>
$(dependency org.apache.kafka kafka_2.13 "$version") $(dependency org.slf4j slf4j-nop 1.7.36)
</dependencies></project>
EOF
mvn -q -B -f "$jars/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies "-DoutputDirectory=$jars" >&2
java -cp "$jars/*" "$here/MakeSettings.java" > "$jars/settings.txt"
mv "$jars/settings.txt" "$here"
