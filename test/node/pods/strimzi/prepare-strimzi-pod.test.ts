import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../../../src/base/random.ts';
import { thisMachine } from '../../../../src/config/host-environment.ts';
import { openKafkaFile } from '../../../../src/config/kafka/kafka-input.ts';
import type { VoterResponse } from '../../../../src/migration/stand-in/ask-voters.ts';
import type { NodeHost } from '../../../../src/node/node-host.ts';
import { writePodFile } from '../../../../src/node/pods/strimzi/pod-file.ts';
import { prepareStrimziPod } from '../../../../src/node/pods/strimzi/prepare-strimzi-pod.ts';
import { KAFKA_CHECKPOINT, writeKafkaNode } from '../../../cli/migration/kafka-node.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { LEVEL } from '../../../migration/kafka-files/kafka-log-files.ts';
import { useFakeRelease } from '../../supervisor/broker/fake-release.ts';
import { FakeKubernetes } from '../kubernetes/fake-kubernetes.ts';

const dir = scratchForEachTest();
const JAVA_AUTHORIZER = 'authorizer.class.name=com.example.Authorizer\n';

describe.each([
  ['a combined node', true],
  ['a controller without a broker', false],
])('%s', (_name, hasBroker) => {
  async function newPod() {
    useFakeRelease(dir);
    const node = writeKafkaNode(dir, {
      id: 1,
      ports: await freePorts(3),
      log: [{ epoch: 4, record: LEVEL }],
      hasBroker,
    });
    const said: string[] = [];
    const start = (handsBack = false, others: readonly VoterResponse[] = []) => {
      const io: Partial<NodeHost> = {
        err: (text) => void said.push(text),
        random: new SeededRandom(1),
        wallMs: () => 1,
        monotonicMs: () => 1,
        askVoters: async () => others,
      };
      return prepareStrimziPod(io as NodeHost, new FakeKubernetes(), {
        file: node.file,
        into: join(dir, 'own'),
        clusterId: 'the-cluster',
        handsBack,
        supervisesBrokers: false,
      });
    };
    const canKafkaStart = (): boolean =>
      readFileSync(join(node.home, 'bootstrap.checkpoint'), 'utf8') === KAFKA_CHECKPOINT;
    return { ...node, said, start, canKafkaStart };
  }

  test('is adopted and handed back once, however often its pod starts', async () => {
    const { start, canKafkaStart } = await newPod();
    expect([await start(), await start(), canKafkaStart()]).toEqual(['quorate', 'quorate', false]);
    expect([await start(true), await start(true), canKafkaStart()]).toEqual(['kafka', 'strimzi', true]);
  });

  test('stays on Kafka with a Java authorizer that does not start, and says why', async () => {
    const { file, start, said, canKafkaStart } = await newPod();
    appendFileSync(file, JAVA_AUTHORIZER);
    expect([await start(), canKafkaStart()]).toEqual(['strimzi', true]);
    expect(said.join('')).toMatch(/stays on Kafka: .*the authorizer com\.example\.Authorizer/s);
  });

  test("keeps Strimzi's script from its files if a refused key comes after the adoption", async () => {
    const { file, start } = await newPod();
    await start();
    appendFileSync(file, 'client.quota.callback.class=com.example.Quotas\n');
    expect([await start(), await start(true)]).toEqual(['quorate', 'quorate']);
  });

  test("leaves a pod that has only a broker to Strimzi's script", async () => {
    const { file, start, said, canKafkaStart } = await newPod();
    appendFileSync(file, 'process.roles=broker\n');
    expect([await start(), said, canKafkaStart()]).toEqual(['strimzi', [], true]);
  });

  test('starts the program of the other controllers on an empty volume', async () => {
    const { home, start } = await newPod();
    rmSync(home, { recursive: true });
    expect(await start(false, [{ kind: 'accepted', leaderId: 2 }])).toBe('strimzi');
    expect(await start(false, [{ kind: 'quorate' }])).toBe('quorate');
  });
});

test.each([
  ['', false, 'quorate', ''],
  ['', true, 'strimzi', ''],
  ['node.id=one', false, 'strimzi', "stays on Strimzi's script: .*node.id"],
])(
  'on request, a broker with the line "%s" and the hand-back %s starts %s',
  async (line, handsBack, expected, warning) => {
    useFakeRelease(dir);
    const [port, voterPort] = await freePorts(2);
    const file = join(dir, 'broker.properties');
    const lines = [
      'process.roles=broker',
      'node.id=4',
      `log.dirs=${join(dir, 'data')}`,
      `listeners=PLAINTEXT://127.0.0.1:${port}`,
    ];
    const quorum = ['controller.listener.names=CONTROLLER', `controller.quorum.voters=1@127.0.0.1:${voterPort}`];
    writeFileSync(file, [...lines, ...quorum, line].join('\n'));
    let said = '';
    const io: Partial<NodeHost> = {
      err: (text) => {
        said += text;
      },
      wallMs: () => 1,
      monotonicMs: () => 1,
    };
    const pod = { file, into: join(dir, 'own'), clusterId: 'the-cluster', handsBack, supervisesBrokers: true };
    expect(await prepareStrimziPod(io as NodeHost, new FakeKubernetes(), pod)).toBe(expected);
    expect(said).toMatch(new RegExp(warning || '^$'));
  },
);

test('gives Quorate the value of a Secret without writing it into the file, and names a missing one', async () => {
  const api = new FakeKubernetes();
  const wanted = new Map([['ssl.keystore.key', `\${strimzisecrets:n/pod-0:pod-0.key}`]]);
  await expect(writePodFile(api, wanted, dir)).rejects.toThrow('needs pod-0.key of the Secret n/pod-0');
  api.objects.set('secrets/pod-0', { data: { 'pod-0.key': btoa('private-key') } });
  const name = await writePodFile(api, wanted, dir);
  const text = readFileSync(name, 'utf8');
  expect(text).not.toContain('private-key');
  expect(openKafkaFile({ name, text }, thisMachine).value('ssl.keystore.key')).toBe('private-key');
});
