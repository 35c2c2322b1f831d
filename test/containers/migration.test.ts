/** An ordinary user follows docs/migrate.md on three machines with systemd, while a producer writes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { shellWord } from '../../src/base/text/shell-word.ts';
import { KAFKA_VERSION } from '../../src/jvm/kafka-release.ts';
import { NODE_IDS, type NodeId } from '../machines/addresses.ts';
import { VERSION } from './images.ts';
import { ManualCluster } from './manual-cluster.ts';
import { PARTITIONS, Producer, TOPIC } from './producer.ts';

const PAGE = readFileSync('docs/migrate.md', 'utf8');
const FILE = '/opt/kafka/config/server.properties';
const JAVA = 'java -XX:TieredStopAtLevel=1 -cp "/opt/kafka/libs/*"';
const BROKERS = NODE_IDS.map((id) => `kafka-${id}:9092`);
const MESSAGES = 500;
const WAIT_FOR_KAFKA = 'quorate adopt server.properties --back --status --wait';

/** The first block of commands that has this text. */
function blockWith(text: string): string {
  const blocks = [...PAGE.matchAll(/^```sh\n(.*?)^```/gms)].map(([, block = '']) => block);
  return must(
    blocks.find((block) => block.includes(text)),
    `the page has ${text}`,
  );
}

function commandOf(example: string): string {
  return must(new RegExp(`example: ${example} -->\\s+\`\`\`console\\n\\$ (.*)`).exec(PAGE)?.[1], 'the page has it');
}

function installKafka(id: NodeId): string {
  const write = (path: string, lines: readonly string[]): string =>
    `printf '%s\\n' ${lines.map(shellWord).join(' ')} >${path}`;
  return [
    `tar -xzf kafka_2.13-${KAFKA_VERSION}.tgz -C /opt; mkdir -p /opt/kafka/config`,
    'useradd --system --shell /usr/sbin/nologin kafka; install -d -m 750 -o kafka -g kafka /var/lib/kafka /opt/kafka/logs',
    "useradd --create-home alice; echo 'alice ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/alice",
    'cp quorate-*.tar.gz /home/alice',
    write(FILE, [
      ...[`node.id=${id}`, 'process.roles=broker,controller', 'log.dirs=/var/lib/kafka/data'],
      `listeners=PLAINTEXT://kafka-${id}:9092,CONTROLLER://kafka-${id}:9093`,
      `controller.quorum.voters=${NODE_IDS.map((each) => `${each}@kafka-${each}:9093`).join()}`,
      ...['controller.listener.names=CONTROLLER', 'log.cleaner.dedupe.buffer.size=2097152'],
      ...['default.replication.factor=3', 'min.insync.replicas=2', 'auto.create.topics.enable=false'],
    ]),
    write('/etc/systemd/system/kafka.service', [
      ...['[Service]', 'User=kafka', `ExecStart=/opt/kafka/bin/kafka-server-start.sh ${FILE}`],
      ...['SuccessExitStatus=143', '[Install]', 'WantedBy=multi-user.target'],
    ]),
    `runuser -u kafka -- ${JAVA} kafka.tools.StorageTool format -t vPeOCWypqUOSepEvx0cbog -c ${FILE}`,
    'systemctl enable --now kafka',
  ].join('\n');
}

test('the manual leads from Kafka to Quorate and back, and no message is lost', { timeout: 1_200_000 }, async () => {
  const cluster = await ManualCluster.boot();
  const asUser = (id: NodeId, script: string): Promise<string> =>
    cluster.shell(id, `runuser --login alice --shell /bin/bash -c ${shellWord(`set -e\n${script}`)}`);
  const type = (id: NodeId, commands: string): Promise<string> =>
    asUser(id, blockWith('quorate() {') + commands.replace('--id 1', `--id ${id}`));

  await Promise.all(NODE_IDS.map((id) => cluster.shell(id, installKafka(id))));
  // This fails until all three brokers have registered.
  await cluster.shell(
    1,
    `until ${JAVA} org.apache.kafka.tools.TopicCommand --bootstrap-server ${BROKERS[0]} --create --if-not-exists --topic ${TOPIC} --partitions ${PARTITIONS}; do :; done`,
  );
  const producer = new Producer(cluster.hosts, BROKERS, null);
  await producer.goesOn(MESSAGES);

  for (const id of NODE_IDS)
    await asUser(
      id,
      blockWith('quorate.service.d').replaceAll('VERSION-linux-x64', `${VERSION}-linux-${process.arch}`),
    );
  expect(await type(1, commandOf('shadow'))).toMatch(/Can move: +yes/);
  for (const id of NODE_IDS) expect(await type(id, commandOf('dry run'))).toContain('would become a stand-in');
  const migrateNext = async (): Promise<NodeId> => {
    const { nextId } = JSON.parse(await type(1, 'quorate adopt server.properties --status --wait --json'));
    await type(nextId, blockWith('disable --now kafka'));
    await producer.goesOn(MESSAGES);
    return nextId;
  };
  // The user gives up after the first node, and then begins again.
  await type(await migrateNext(), blockWith('disable --now quorate'));
  expect(await type(1, WAIT_FOR_KAFKA)).toContain('All nodes run Kafka');
  for (const _ of NODE_IDS) await migrateNext();
  expect(await type(1, commandOf('done'))).toContain('The migration is done');

  expect(await type(1, commandOf('way back'))).toContain('The hand-back has not begun');
  for (const id of NODE_IDS) {
    await type(id, blockWith('disable --now quorate'));
    await producer.goesOn(MESSAGES);
  }
  expect(await type(1, WAIT_FOR_KAFKA)).toContain('All nodes run Kafka');
  expect(producer.stopAndCheck()).toBeGreaterThanOrEqual(7 * MESSAGES);
});
