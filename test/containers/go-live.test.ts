/** Follows docs/production.md on six machines, adds a broker, and restarts the cluster by rack under load. */
import { expect, test } from 'vitest';
import { addFirstClient, application, expectSound, quorate, untilScraped } from './live-cluster.ts';
import { ManualCluster, type Node, stepsOf } from './manual-cluster.ts';

const NODES: readonly Node[] = [
  { id: 1, role: 'controller', zone: 'a' },
  { id: 2, role: 'controller', zone: 'b' },
  { id: 3, role: 'controller', zone: 'c' },
  { id: 4, role: 'broker', zone: 'a' },
  { id: 5, role: 'broker', zone: 'b' },
  { id: 6, role: 'broker', zone: 'c' },
];
const NEW_BROKER: Node = { id: 7, role: 'broker', zone: 'a' };
const SETUP = stepsOf('From fresh machines');
const TOPIC = '--bootstrap-server kafka-4:9092,kafka-5:9092,kafka-6:9092 --topic orders';

test('the manual leads to a cluster in three zones, which grows and restarts', { timeout: 1_500_000 }, async () => {
  expect(SETUP.flatMap(({ commands }) => commands).length).toBeLessThanOrEqual(16);
  const cluster = await ManualCluster.boot([...NODES, NEW_BROKER].map(({ id }) => id));
  await cluster.follow(SETUP, NODES);
  await expectSound(cluster, [4, 5, 6]);
  await untilScraped(cluster);
  await addFirstClient(cluster);
  await startApplications(cluster);
  await untilMoreAreRead(cluster);

  await addBroker(cluster);
  await untilMoreAreRead(cluster);
  const restart = await cluster.shell(1, quorate('cluster restart --by-rack --yes'));
  expect(restart).toMatch(/^Turn \d: +nodes 4, 7$/m);
  expect(restart).toContain('is complete: 7 of 7 nodes done.');
  await untilMoreAreRead(cluster);

  await expectAllReadOnce(cluster);
  expect(await cluster.shell(1, quorate('cluster health --wait 60'))).not.toMatch(/^Remark/m);
  await expectSound(cluster, [4, 5, 6, 7]);
  expect(await cluster.queryPrometheus('ALERTS{alertstate="firing"}')).not.toContain('alertname');
});

/** The producer writes numbers until the file `stop` exists. The consumer uses the new protocol of groups. */
async function startApplications(cluster: ManualCluster): Promise<void> {
  const numbers = 'for ((n = 1; ; n++)); do [ ! -e stop ] || break; echo $n; sleep 0.05; done | tee sent';
  const producer = `${application('ConsoleProducer')} ${TOPIC} --sync --timeout 0 --message-send-max-retries 1000`;
  const consumer = `${application('consumer.ConsoleConsumer')} ${TOPIC} --from-beginning`;
  await cluster.shell('clients', `(${numbers} | ${producer}; touch ended) >producer.log 2>&1 &`);
  await cluster.shell('clients', `${consumer} --command-property group.protocol=consumer >read 2>consumer.log &`);
}

async function numbersIn(cluster: ManualCluster, file: 'sent' | 'read'): Promise<readonly number[]> {
  return ((await cluster.shell('clients', `cat ${file}`)).match(/^\d+$/gm) ?? []).map(Number);
}

async function untilMoreAreRead(cluster: ManualCluster): Promise<void> {
  await untilRead(cluster, (await numbersIn(cluster, 'read')).length + 100);
}

/** The machine polls by itself, because each command from outside takes much processor time. */
async function untilRead(cluster: ManualCluster, count: number): Promise<void> {
  const wait = `until [ $(wc -l <read) -ge ${count} ]; do sleep 0.2; done`;
  await cluster.shell('clients', `timeout 120 bash -c '${wait}' || { tail sent read *er.log; exit 1; }`);
}

async function addBroker(cluster: ManualCluster): Promise<void> {
  const issue = SETUP.flatMap(({ commands }) => commands).filter((command) => command.includes('certs issue broker'));
  await cluster.shell(1, issue.join('\n').replace('4 5 6', `${NEW_BROKER.id}`));
  const ofEachNode = SETUP.filter(({ where }) => where.startsWith('On each node'));
  await cluster.follow(ofEachNode, [NEW_BROKER]);
  expect(await cluster.shell(1, quorate('partitions rebalance --yes'))).toContain('is complete');
  expect(await cluster.shell(NEW_BROKER.id, 'ls /var/lib/quorate/data')).toContain('orders-');
}

async function expectAllReadOnce(cluster: ManualCluster): Promise<void> {
  await cluster.shell('clients', 'touch stop; until [ -e ended ]; do sleep 0.1; done');
  const sent = await numbersIn(cluster, 'sent');
  await untilRead(cluster, sent.length);
  expect((await numbersIn(cluster, 'read')).toSorted((one, other) => one - other)).toEqual(sent);
  const groups = `${application('consumer.group.ConsumerGroupCommand')} --bootstrap-server kafka-4:9092`;
  expect(await cluster.shell('clients', `${groups} --list --type`)).toMatch(/^app +Consumer/m);
}
