/** Lays out a fetched release like a download of Kafka, for KAFKA_HOME. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { kafkaClassPath } from '../../../src/jvm/kafka-release.ts';

/** `jvmFlags`: those with which the start script runs Kafka. `wrapper`: the command under which it does. */
export async function installKafka(
  home: string,
  version: string,
  jvmFlags: readonly string[],
  wrapper: readonly string[] = [],
): Promise<void> {
  const libs = join(home, 'libs');
  mkdirSync(dirname(startScriptIn(home)), { recursive: true });
  symlinkSync(dirname(await kafkaClassPath(version)), libs);
  const script = `#!/bin/sh\nexec ${[...wrapper, 'java', ...jvmFlags].join(' ')} -cp "\${CLASSPATH:+$CLASSPATH:}"'${libs}/*' kafka.Kafka "$@"\n`;
  writeFileSync(startScriptIn(home), script, { mode: 0o755 });
}

export function startScriptIn(home: string): string {
  return join(home, 'bin', 'kafka-server-start.sh');
}
