/** Follows docs/production.md on six machines, and then what docs/security.md says about the permissions of brokers. */
import { expect, test } from 'vitest';
import type { BrokerDescription } from '../../src/schema/commands/commands.ts';
import { until } from '../e2e/until.ts';
import { expectNoRefusals, expectNoSuperUser, useEveryPermission } from './broker-permissions.ts';
import { addFirstClient, application, expectSound, FILE, findings, quorate, untilScraped } from './live-cluster.ts';
import { edited, ManualCluster, type Node, stepsOf } from './manual-cluster.ts';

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
const SECURITY = 'docs/security.md';
const TOPIC = '--bootstrap-server kafka-4:9092,kafka-5:9092,kafka-6:9092 --topic orders';
const LONG = { timeout: 1_500_000 };

test('the manual leads to a cluster in three zones, whose brokers are no super users', LONG, async () => {
  expect(SETUP.flatMap(({ commands }) => commands).length).toBeLessThanOrEqual(21);
  const cluster = await ManualCluster.bootWithOwnMachine([...NODES, NEW_BROKER].map(({ id }) => id));
  await cluster.follow(SETUP, NODES);
  await expectSound(cluster, [4, 5, 6]);
  await untilScraped(cluster);
  await addFirstClient(cluster);
  await startApplications(cluster);
  await untilMoreAreRead(cluster);

  await addBroker(cluster);
  await useEveryPermission(cluster);
  await untilMoreAreRead(cluster);
  const restart = await cluster.shell(1, quorate('cluster restart --by-rack --yes'));
  expect(restart).toMatch(/^Turn \d: +nodes 4, 7$/m);
  expect(restart).toContain('is complete: 7 of 7 nodes done.');
  await untilMoreAreRead(cluster);
  expect(await cluster.shell(1, quorate('cluster health --wait 60'))).not.toMatch(/^Remark/m);
  await expectSound(cluster, [4, 5, 6, 7]);
  expect(await cluster.queryPrometheus('ALERTS{alertstate="firing"}')).not.toContain('alertname');

  await hangBroker(cluster);
  await expectNoRefusals(cluster, [...NODES, NEW_BROKER]);
  await expectNoSuperUser(cluster);
  await shutOutBroker(cluster);
  await expectAllReadOnce(cluster);
});

test('a cluster of 0.8.0 follows the advice of doctor under load', LONG, async () => {
  const cluster = await ManualCluster.bootWithOwnMachine(NODES.map(({ id }) => id));
  const rule = 'ssl.principal.mapping.rules=RULE:^CN=broker-[0-9]+$/CN=broker/,DEFAULT';
  const asBefore = `sed -i 's/User:CN=admin/User:CN=broker;&/' ${FILE}; echo '${rule}' >>${FILE}`;
  const setup = edited(SETUP, (command) => {
    if (command.includes('acls add --broker')) return null;
    return command.includes('install.sh') ? `${command}; ${asBefore}` : command;
  });
  await cluster.follow(setup, NODES);
  expect(await findings(cluster)).toContainEqual(expect.stringMatching(/^super-users .*Take brokers out of super/));
  await addFirstClient(cluster);
  await startApplications(cluster);
  await untilMoreAreRead(cluster);

  await cluster.follow(stepsOf('Take brokers out of super.users', SECURITY), NODES);
  await untilMoreAreRead(cluster);
  await cluster.shell(1, quorate('cluster health --wait 60'));
  await expectSound(cluster, [4, 5, 6]);
  await expectNoRefusals(cluster, NODES);
  await expectNoSuperUser(cluster);
  await expectAllReadOnce(cluster);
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
  const steps = SETUP.flatMap((step) =>
    /^On each (node|broker)|for each node\./.test(step.where)
      ? step
      : edited([step], (line) => (line.startsWith('for id in') ? line.replace('4 5 6', `${NEW_BROKER.id}`) : null)),
  );
  await cluster.follow(steps, [NEW_BROKER]);
  expect(await cluster.shell(1, quorate('partitions rebalance --yes'))).toContain('is complete');
  expect(await cluster.shell(NEW_BROKER.id, 'ls /var/lib/quorate/data')).toContain('orders-');
}

async function describeBroker(cluster: ManualCluster, id: number): Promise<BrokerDescription> {
  return JSON.parse(await cluster.shell(1, quorate(`brokers describe ${id} --json`)));
}

/** Only the reports of the nodes show that a broker is sick. */
async function hangBroker(cluster: ManualCluster): Promise<void> {
  const signal = (name: string): Promise<string> =>
    cluster.shell(
      5,
      `kill -${name} $(journalctl -u quorate -o cat | grep kafka-broker-started | tail -n 1 | grep -oP '"pid":\\K\\d+')`,
    );
  await signal('STOP');
  const isSidelined = async (): Promise<boolean> =>
    (await cluster.tryShell(1, quorate('cluster health'))).stdout.includes('broker 5 is sick and sidelined');
  await until(isSidelined, 'broker 5 to be sidelined');
  await untilMoreAreRead(cluster);
  await signal('CONT');
  await cluster.shell(1, quorate('cluster health --wait 120'));
}

/** The broker goes on running until the others have taken over, as it would in the hands of a thief. */
async function shutOutBroker(cluster: ManualCluster): Promise<void> {
  const { id } = NEW_BROKER;
  await cluster.shell(1, quorate('partitions elect --election-type preferred --all-topic-partitions'));
  expect(await describeBroker(cluster, id)).toMatchObject({ fenced: false, leaderCount: expect.toSatisfy(Boolean) });
  await cluster.follow(stepsOf('Shut out a broker', SECURITY), []);
  const isOut = async (): Promise<boolean> => {
    const { fenced, leaderCount } = await describeBroker(cluster, id);
    return fenced && leaderCount === 0;
  };
  await until(isOut, 'the broker to be fenced');
  expect((await cluster.tryShell(id, quorate('brokers list'))).stderr).toContain('CLUSTER_AUTHORIZATION_FAILED');
  await cluster.shell(id, 'systemctl stop --no-block quorate; systemctl kill --signal=KILL quorate');
  await untilMoreAreRead(cluster);
  await cluster.shell(1, quorate(`cluster remove-node ${id} --yes`));
  await cluster.shell(1, quorate('cluster health --wait 60'));
  await expectSound(cluster, [4, 5, 6]);
}

async function expectAllReadOnce(cluster: ManualCluster): Promise<void> {
  await cluster.shell('clients', 'touch stop; until [ -e ended ]; do sleep 0.1; done');
  const sent = await numbersIn(cluster, 'sent');
  await untilRead(cluster, sent.length);
  expect((await numbersIn(cluster, 'read')).toSorted((one, other) => one - other)).toEqual(sent);
  const groups = `${application('consumer.group.ConsumerGroupCommand')} --bootstrap-server kafka-4:9092`;
  expect(await cluster.shell('clients', `${groups} --list --type`)).toMatch(/^app +Consumer/m);
}
