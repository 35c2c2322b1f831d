import { type FileName, manualLines } from '../real/production/manual-files.ts';
import type { LineChange } from './line-change.ts';

/** Ordinary changes, which a restart must accept without a further option. */
export const CORRECT_CHANGES: readonly LineChange[] = [
  added('server.properties', 'log.retention.hours=72'),
  edited('environment', 'KAFKA_HEAP_OPTS', () => '-Xms128m -Xmx320m'),
  edited('server.properties', 'super.users', (users) => `${users};User:CN=operator`),
  added('server.properties', 'broker.rack=zone-@ID@'),
  added('environment', 'KAFKA_OPTS=-Djava.net.preferIPv4Stack=true'),
  added('server.properties', 'connections.max.reauth.ms=3600000'),
  added('server.properties', 'message.max.bytes=4194304'),
  added('server.properties', 'auto.create.topics.enable=false'),
  added('server.properties', 'num.replica.fetchers=2'),
  added('server.properties', 'quorate.backup.keep=48'),
];

function added(file: FileName, after: string): LineChange {
  return { file, before: null, after };
}

function edited(file: FileName, key: string, change: (value: string) => string): LineChange {
  const before = manualLines(file).find((line) => line.startsWith(`${key}=`));
  if (before === undefined) throw new Error(`${file} has no ${key}`);
  return { file, before, after: `${key}=${change(before.slice(key.length + 1))}` };
}
