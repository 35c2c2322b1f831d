/** A stand-in in this process, on Kafka's files and without a leader. */

import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { QuorateError } from '../../../src/base/error.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { LocalFiles } from '../../../src/directories/file-tree.ts';
import { lockDirectory } from '../../../src/engine/storage/directory-lock.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import { localLayout, STAGING_FOLDER } from '../../../src/migration/adoption/node-layout.ts';
import { isStandIn, makeStandIn } from '../../../src/migration/adoption/stand-in-files.ts';
import { askVoters, type VoterResponse } from '../../../src/migration/stand-in/ask-voters.ts';
import { type RunningNode, startStandIn } from '../../../src/migration/stand-in/start-stand-in.ts';
import { firstUsers } from '../../../src/node/maintenance/storage/first-users.ts';
import { type KafkaNodeShape, writeKafkaNode } from '../../cli/migration/kafka-node.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { TIMEOUT_MS, until } from '../../e2e/until.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { type Entry, LEVEL } from '../kafka-files/kafka-log-files.ts';

const dir = scratchForEachTest();
const otherDir = scratchForEachTest();
const logOf = (...records: readonly Entry['record'][]): Entry[] => records.map((record) => ({ epoch: 4, record }));

function configOf(shape: KafkaNodeShape, root: string = dir): NodeConfig {
  return nodeConfig(loadConfig(writeKafkaNode(root, shape).file).config, shape.id);
}

/** Calls a function whenever the conversion begins to write. */
class WatchedFiles extends LocalFiles {
  readonly #onConversion: () => void;

  constructor(onConversion: () => void) {
    super();
    this.#onConversion = onConversion;
  }

  override runSync(ops: readonly DiskOp[]): void {
    if (ops.some((op) => op.kind === 'write' && op.path.includes(`/${STAGING_FOLDER}/`))) this.#onConversion();
    super.runSync(ops);
  }
}

async function start(config: NodeConfig, events: string[] = [], files = new LocalFiles()): Promise<RunningNode> {
  const layout = { ...localLayout(config, null), files };
  makeStandIn(layout, () => {});
  const node = await startStandIn({
    config,
    layout,
    random: new SeededRandom(config.nodeId),
    logger: { log: (_level, event) => void events.push(event), setEpochSource: () => {} },
    onReady: () => events.push('ready'),
  });
  onTestFinished(() => node.stop('the test has ended'));
  return node;
}

function scramLines(user: string, password: string): readonly string[] {
  const login = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${user}" password="${password}";`;
  return [
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
    'sasl.mechanism.controller.protocol=SCRAM-SHA-256',
    'listener.name.controller.sasl.enabled.mechanisms=SCRAM-SHA-256',
    `listener.name.controller.scram-sha-256.sasl.jaas.config=${login}`,
    'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    `super.users=User:${user}`,
    'connection.failed.authentication.delay.ms=0',
  ];
}

test('knows the users after its snapshot before it has heard a leader', { timeout: TIMEOUT_MS }, async () => {
  const ports = await freePorts(3);
  const users = await firstUsers(['SCRAM-SHA-256=[name=two,password=b]', 'SCRAM-SHA-256=[name=guest,password=c]']);
  const acl = {
    ...({
      kind: 'AccessControlEntry',
      id: ONE_UUID,
      principal: 'User:two',
      host: '*',
      operation: 'CLUSTER_ACTION',
    } as const),
    ...({
      resourceType: 'CLUSTER',
      resourceName: 'kafka-cluster',
      patternType: 'LITERAL',
      permissionType: 'ALLOW',
    } as const),
  };
  const log = logOf(LEVEL, ...users, acl);
  await start(configOf({ id: 1, ports, log, snapshotEnd: 1, lines: scramLines('one', 'a') }));
  const responseTo = async (user: string, password: string): Promise<VoterResponse | undefined> => {
    const config = configOf({ id: 2, ports, log, lines: scramLines(user, password) });
    const addresses = [{ host: '127.0.0.1', port: must(ports[0], 'there are ports') }];
    return (await askVoters({ config, clusterId: 'the-cluster', addresses, timeoutMs: TIMEOUT_MS }))[0];
  };
  expect(await responseTo('two', 'b')).toEqual({ kind: 'accepted', leaderId: null, isStandIn: true });
  expect(await responseTo('two', 'wrong')).toMatchObject({
    kind: 'rejected',
    message: expect.stringContaining('the authentication failed'),
  });
  // The ACLs on its disk may be old, so it sends every user that has logged in to look for the leader.
  expect(await responseTo('guest', 'c')).toEqual(await responseTo('two', 'b'));
});

test('releases its directory if its port is in use', { timeout: TIMEOUT_MS }, async () => {
  const ports = await freePorts(3);
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(ports[0], '127.0.0.1', resolve));
  onTestFinished(() => void other.close());
  const config = configOf({ id: 1, ports, log: logOf(LEVEL) });
  await expect(start(config)).rejects.toThrow('the address is in use');
  lockDirectory(config.dir).release();
});

test('takes over once its disk has space again', { timeout: TIMEOUT_MS }, async () => {
  const ports = await freePorts(3);
  const [first, second] = [1, 2].map((id) => configOf({ id, ports, log: logOf(LEVEL) })) as [NodeConfig, NodeConfig];
  const events: string[] = [];
  const files = new WatchedFiles(() => {
    if (!events.includes('no-space')) throw new QuorateError('NO_SPACE', 'the disk is full');
  });
  const node = await start(first, events, files);
  expect([node.isReady(), events.includes('ready')]).toEqual([false, false]);
  await start(second);
  await until(() => node.isReady(), 'the first node to know a leader');
  expect(events).toEqual(expect.arrayContaining(['no-space', 'ready']));
});

test('ends with the reason, and remains a stand-in, if the conversion fails', { timeout: TIMEOUT_MS }, async () => {
  const ports = await freePorts(3);
  const [first, second] = [1, 2].map((id) => configOf({ id, ports, log: logOf(LEVEL) })) as [NodeConfig, NodeConfig];
  const problem = new QuorateError('KAFKA_STORAGE_ERROR', 'the disk has failed');
  const files = new WatchedFiles(() => {
    throw problem;
  });
  const node = await start(first, [], files);
  await start(second);
  expect(await node.stopped).toEqual({ exitCode: 1, problem });
  expect(isStandIn(localLayout(first, null))).toBe(true);
  lockDirectory(first.dir).release();
});

test('starts and serves with a record that it cannot use, but does not take over', {
  timeout: TIMEOUT_MS,
}, async () => {
  const ports = await freePorts(3);
  const log = logOf(LEVEL, { kind: 'FeatureLevel', name: 'metadata.version', level: 999 });
  const [first, second] = [1, 2].map((id) => configOf({ id, ports, log, snapshotEnd: 1 })) as [NodeConfig, NodeConfig];
  const events: string[] = [];
  await start(first, events);
  await start(second, events);
  // A stand-in logs that it has no leader well after the time at which it would have taken over.
  await until(() => events.includes('stand-in-has-no-leader'), 'a stand-in to miss its leader');
  expect(events).toContain('take-over-blocked');
  expect(events).not.toContain('take-over-started');
  const addresses = [{ host: '127.0.0.1', port: must(ports[0], 'there are ports') }];
  expect(await askVoters({ config: second, clusterId: 'the-cluster', addresses, timeoutMs: TIMEOUT_MS })).toEqual([
    { kind: 'accepted', leaderId: null, isStandIn: true },
  ]);
});

test.each(['fetch', 'request', 'election'])(
  'waits for a frozen Kafka controller as long as its %s timeout says',
  { timeout: TIMEOUT_MS },
  async (which) => {
    const ports = await freePorts(3);
    const frozen = createServer((socket) => socket.resume().on('error', () => socket.destroy()));
    await new Promise<void>((resolve) => frozen.listen(ports[2], '127.0.0.1', resolve));
    onTestFinished(() => void frozen.close());
    const lines = [`controller.quorum.${which}.timeout.ms=600000`];
    const waiting: string[] = [];
    for (const id of [1, 2]) await start(configOf({ id, ports, log: logOf(LEVEL), lines }), waiting);
    // These two begin later, and have the same frozen voter, but Kafka's default timeouts.
    const usualPorts = [...(await freePorts(2)), must(ports[2], 'there are ports')];
    const usual: string[] = [];
    for (const id of [1, 2]) await start(configOf({ id, ports: usualPorts, log: logOf(LEVEL) }, otherDir), usual);
    await until(() => usual.includes('ready'), 'the stand-ins with the default timeouts to take over');
    expect(waiting).not.toContain('take-over-started');
  },
);
