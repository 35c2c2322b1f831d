/**
 * Runs in a container: `node producer-main.ts BROKERS TOPIC PARTITIONS`. It writes numbered messages, and prints how
 * many are acknowledged. On SIGTERM it reads the topic, and fails if one of them is missing.
 */
import { once } from 'node:events';
import { until } from '../e2e/until.ts';
import { readMessages } from '../kafka/real/messages.ts';
import { NumberedLoad } from '../kafka/real/numbered-load.ts';

const BATCH_SIZE = 250;
const REPORT_MS = 250;
const READ_TIMEOUT_MS = 60_000;

const [list = '', topic = '', partitions = ''] = process.argv.slice(2);
const brokers = list.split(',');
const load = new NumberedLoad(brokers, topic, Number(partitions), BATCH_SIZE);
const reports = setInterval(() => console.log(`acknowledged ${load.acknowledged().size}`), REPORT_MS);

await once(process, 'SIGTERM');
await load.stop();
clearInterval(reports);
await until(hasAll, 'all acknowledged messages', READ_TIMEOUT_MS);
console.log(`found ${load.acknowledged().size}`);

/** Each attempt has a new client. The library keeps asking a former leader, and leaders move back after a restart. */
async function hasAll(): Promise<boolean> {
  const found = await readMessages(brokers, [topic]);
  const missing = [...load.acknowledged()].filter((number) => !found.has(String(number)));
  if (missing.length > 0) throw new Error(`${missing.length} are missing: ${missing.slice(0, 20).join(', ')}`);
  return true;
}
