/** Controllers and stand-ins with real ports, whose stores were changed as with `kafka-configs`. */
import { copyFileSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { SeededRandom } from '../../../../src/base/random.ts';
import { AdminClient } from '../../../../src/client/admin-client.ts';
import type { NodeConfig } from '../../../../src/config/config.ts';
import { loadConfig } from '../../../../src/config/load-config.ts';
import { nodeConfig } from '../../../../src/config/node-config.ts';
import { adoptNode } from '../../../../src/migration/adoption/adopt-node.ts';
import { localLayout } from '../../../../src/migration/adoption/node-layout.ts';
import { makeStandIn } from '../../../../src/migration/adoption/stand-in-files.ts';
import { startStandIn } from '../../../../src/migration/stand-in/start-stand-in.ts';
import { trustedIn } from '../../../../src/net/tls/tls-context.ts';
import { tlsMaterialInUse } from '../../../../src/net/tls/tls-source.ts';
import { checkNode } from '../../../../src/node/checks/check-node.ts';
import { loadConfiguration, nodeOf } from '../../../../src/node/configured-node.ts';
import type { NodeLogger } from '../../../../src/server/runtime/logger.ts';
import { type RunningController, startController } from '../../../../src/server/runtime/start-controller.ts';
import { type KafkaNodeShape, writeKafkaNode } from '../../../cli/migration/kafka-node.ts';
import { type Outcome, run } from '../../../cli/run-in-process.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { TIMEOUT_MS, until } from '../../../e2e/until.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { LEVEL } from '../../../migration/kafka-files/kafka-log-files.ts';
import { useFakeRelease } from '../../../node/supervisor/broker/fake-release.ts';
import { type AuthorityName, KEY_STORE, PemStores, TRUST_STORE, visit } from './pem-stores.ts';

type Values = Readonly<Record<string, string | null>>;

const dir = scratchForEachTest();
const stores = new PemStores(dir);
let ports: readonly number[];
let logged: { readonly id: number; readonly event: string; readonly text: string }[];

beforeEach(async () => {
  ports = await freePorts(3);
  logged = [];
});

/** A node of Kafka. `stored`: the configs of each node, which are only in the log after the snapshot. */
function kafkaNode(id: number, stored: readonly Values[], shape: Partial<KafkaNodeShape> = {}): NodeConfig {
  const configs = stored.flatMap((values, index) =>
    Object.entries(values).map(
      ([name, value]) =>
        ({ kind: 'Config', resourceType: 'BROKER', resourceName: `${index + 1}`, name, value }) as const,
    ),
  );
  const log = [LEVEL, ...configs].map((record) => ({ epoch: 4, record }));
  const all = { id, ports: ports.slice(0, stored.length), log, snapshotEnd: 1, lines: stores.nodeLines(), ...shape };
  return nodeConfig(loadConfig(writeKafkaNode(dir, all).file).config, id);
}

/** Adopts a node without the checks of the command, like a release that did not know of stored stores. */
function adopted(node: NodeConfig): NodeConfig {
  adoptNode(localLayout(node, null), {
    node,
    random: new SeededRandom(node.nodeId),
    wallMs: 1,
    checkStopped: () => {},
  });
  return node;
}

function loggerOf({ nodeId: id }: NodeConfig): NodeLogger {
  const log: NodeLogger['log'] = (_level, event, detail) =>
    void logged.push({ id, event, text: JSON.stringify(detail) });
  return { log, setEpochSource: () => {} };
}

async function start(config: NodeConfig): Promise<RunningController> {
  const controller = await startController({ config, logger: loggerOf(config) });
  onTestFinished(() => controller.stop('the test has ended'));
  return controller;
}

function untilReady(...controllers: readonly RunningController[]): Promise<void> {
  return until(() => controllers.every((controller) => controller.isReady()), 'a leader');
}

/** Stores configs of node 1 through whichever controller leads. */
async function store(controllers: readonly RunningController[], values: Values): Promise<void> {
  const configs = Object.entries(values).map(
    ([name, value]) => ({ name, value, operation: value === null ? 'DELETE' : 'SET' }) as const,
  );
  const resources = [{ resourceType: 'BROKER', resourceName: '1', configs }] as const;
  const isStoredBy = ({ service }: RunningController): Promise<boolean> =>
    new Promise((resolve) =>
      service.submit({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false }, ({ kind }) =>
        resolve(kind === 'reply'),
      ),
    );
  await until(async () => (await Promise.all(controllers.map(isStoredBy))).includes(true), 'the change');
}

const portOf = (id: number): number => must(ports[id - 1], 'there are three ports');
const verdictOn = async (issuer: AuthorityName, id = 1): Promise<string> => (await visit(portOf(id), issuer)).verdict;

function untilVerdict(issuer: AuthorityName, verdict: string): Promise<void> {
  return until(async () => (await verdictOn(issuer)) === verdict, `a client of ${issuer} to be ${verdict}`);
}

function linesOf(event: string, id = 1): readonly string[] {
  return logged.filter((line) => line.id === id && line.event === event).map(({ text }) => text);
}

function untilRefused(text: string, id = 1): Promise<void> {
  return until(() => linesOf('stored-stores-refused', id).some((line) => line.includes(text)), `a refusal: ${text}`);
}

function command(...args: readonly string[]): Promise<Outcome> {
  return run(args, { wallMs: Date.now, askVoters: async () => [] });
}

describe('a running controller', { timeout: TIMEOUT_MS }, () => {
  test('follows a stored trust store, its renewed file, and its deletion', async () => {
    const controller = await start(adopted(kafkaNode(1, [{}])));
    expect(await verdictOn('removed')).toBe('accepted');
    const path = stores.trustStore('current');
    await store([controller], { [TRUST_STORE]: path });
    await untilVerdict('removed', 'rejected');
    expect(await verdictOn('current')).toBe('accepted');
    copyFileSync(stores.trustStore('current', 'other'), path);
    await untilVerdict('other', 'accepted');
    await store([controller], { [TRUST_STORE]: null });
    await untilVerdict('removed', 'accepted');
    expect(await verdictOn('other')).toBe('rejected');
  });

  test('presents a stored key store, but none with another name', async () => {
    const controller = await start(adopted(kafkaNode(1, [{}])));
    await store([controller], { [KEY_STORE]: stores.keyStore('removed') });
    await until(async () => (await visit(portOf(1), 'current')).issuer === 'CN=removed', 'the new certificate');
    await store([controller], { [KEY_STORE]: stores.keyStore('current', { name: [[['CN', 'admin']]] }) });
    await untilRefused('has another name');
    expect(await visit(portOf(1), 'current')).toMatchObject({ verdict: 'accepted', issuer: 'CN=removed' });
  });

  test('keeps the store that was stored before, until the file of the next one is there', async () => {
    const config = adopted(kafkaNode(1, [{ [TRUST_STORE]: stores.trustStore('current') }]));
    const controller = await start(config);
    const openAdmin = async (): Promise<AdminClient> =>
      AdminClient.connect({ bootstrap: [`127.0.0.1:${portOf(1)}`], tls: config.security.listeners.QUORATE });
    const health = async (): Promise<string> =>
      (await run(['cluster', 'health', '-c', config.file], { openAdmin })).out;
    const path = join(dir, 'late.pem');
    await store([controller], { [TRUST_STORE]: path });
    await untilRefused('there is no such file');
    expect([await verdictOn('current'), await verdictOn('removed')]).toEqual(['accepted', 'rejected']);
    expect(await health()).toContain(`controller 1 does not obey a setting: ${TRUST_STORE}`);
    copyFileSync(stores.trustStore('current', 'other'), path);
    await untilVerdict('other', 'accepted');
    expect(await health()).not.toContain(TRUST_STORE);
    expect(linesOf('stored-stores-refused')).toEqual([expect.stringContaining(TRUST_STORE)]);
  });

  test("gives a stored store to the listener's own clients, and not to others with the same files", async () => {
    const config = adopted(kafkaNode(1, [{ [TRUST_STORE]: stores.trustStore('current') }]));
    await start(config);
    const files = config.security.listeners.QUORATE;
    const ofBroker = { ...files, java: structuredClone(files.java) };
    const counts = [files, ofBroker].map((each) => trustedIn(tlsMaterialInUse(each).context).split('BEGIN').length - 1);
    expect(counts).toEqual([1, 2]);
  });

  test('does not shut out a voter, also while that one restarts', async () => {
    const none = [{}, {}, {}];
    const ofRemoved = { lines: stores.nodeLines(stores.keyStore('removed')) };
    const third = adopted(kafkaNode(3, none, ofRemoved));
    const controllers = await Promise.all([adopted(kafkaNode(1, none)), adopted(kafkaNode(2, none)), third].map(start));
    await untilReady(...controllers);
    await store(controllers, { [TRUST_STORE]: stores.trustStore('current') });
    await untilRefused(`does not accept the controller at 127.0.0.1:${portOf(3)}`);
    await controllers[2]?.stop('a restart');
    await untilRefused(`127.0.0.1:${portOf(3)} has failed the last trial`);
    expect(await verdictOn('removed')).toBe('accepted');
    copyFileSync(stores.keyStore('current'), must(third.ports[0]?.security.certificateFile, 'it has a key store'));
    await untilReady(await start(third));
    await untilVerdict('removed', 'rejected');
  });
});

describe('a start', { timeout: TIMEOUT_MS }, () => {
  test.for(['controller', 'stand-in'])('of a %s keeps out a removed authority without any leader', async (kind) => {
    const config = kafkaNode(1, [{ [TRUST_STORE]: stores.trustStore('current') }, {}, {}]);
    if (kind === 'controller') await start(adopted(config));
    else {
      const layout = localLayout(config, null);
      makeStandIn(layout, () => {});
      const options = { config, layout, random: new SeededRandom(1), logger: loggerOf(config), onReady: () => {} };
      const standIn = await startStandIn(options);
      onTestFinished(() => standIn.stop('the test has ended'));
    }
    expect([await verdictOn('removed'), await verdictOn('current')]).toEqual(['rejected', 'accepted']);
  });

  test('needs no valid certificate in the file if one is stored', async () => {
    const lines = stores.nodeLines(stores.keyStore('current', { period: 'past' }));
    const config = kafkaNode(1, [{ [KEY_STORE]: stores.keyStore('removed') }], { lines });
    expect(await command('adopt', config.file)).toMatchObject({ exitCode: 0 });
    await start(config);
    expect(await visit(portOf(1), 'current')).toMatchObject({ verdict: 'accepted', issuer: 'CN=removed' });
  });

  test.for([
    ['is missing', () => ({ [TRUST_STORE]: join(dir, 'missing.pem') })],
    ['trusts no node', () => ({ [TRUST_STORE]: stores.trustStore('other') })],
    ['is of an authority that no voter trusts', () => ownAuthority('other')],
  ] as const)('joins the quorum although the stored store %s', async ([, valuesOf]) => {
    const stored = [valuesOf(), {}, {}];
    await untilReady(...(await Promise.all([1, 2].map((id) => start(adopted(kafkaNode(id, stored)))))));
    expect(linesOf('stored-stores-refused')).not.toEqual([]);
    expect(await verdictOn('current')).toBe('accepted');
  });

  test('of all voters finds a quorum although the stored stores of each shut out the others', async () => {
    const stored = [ownAuthority('current'), ownAuthority('removed'), ownAuthority('other')];
    await untilReady(...(await Promise.all([1, 2, 3].map((id) => start(adopted(kafkaNode(id, stored)))))));
  });

  function ownAuthority(name: AuthorityName): Values {
    return { [KEY_STORE]: stores.keyStore(name), [TRUST_STORE]: stores.trustStore(name) };
  }
});

describe('the checks of a node', { timeout: TIMEOUT_MS }, () => {
  test.for(['adopt', 'adopt --rolling'])('refuse %s with a stored store that cannot be used', async (words) => {
    const path = stores.keyStore('current', { period: 'past' });
    const { file, dir: home } = kafkaNode(1, [{ [KEY_STORE]: path }, {}, {}]);
    const { exitCode, err } = await command(...words.split(' '), file);
    expect(exitCode).not.toBe(0);
    expect(err).toContain(`Quorate cannot use the stored ${KEY_STORE} of node 1`);
    expect(existsSync(join(home, 'kafka'))).toBe(false);
  });

  test('give the date of the stored certificate, and only warn if it is gone', async () => {
    const untilMs = Date.UTC(new Date().getUTCFullYear() + 2, 0);
    const path = stores.keyStore('current', { period: { untilMs } });
    const { file } = adopted(kafkaNode(1, [{ [KEY_STORE]: path }]));
    const node = nodeOf(loadConfiguration({ config: file }), null);
    const findings = await checkNode({ err: () => {}, wallMs: Date.now }, node, 'doctor');
    expect(findings.map(({ message }) => message).join()).toContain(new Date(untilMs).toISOString());
    rmSync(path);
    const { exitCode, out } = await command('config', 'validate', '-c', file);
    expect([exitCode, out]).toEqual([0, expect.stringContaining(`Quorate cannot use the stored ${KEY_STORE}`)]);
  });

  test("do not let stored stores shut out the node's own broker", async () => {
    const values = { [KEY_STORE]: stores.keyStore('other'), [TRUST_STORE]: stores.trustStore('other') };
    useFakeRelease(dir);
    const { err } = await command('adopt', kafkaNode(1, [values], { hasBroker: true }).file);
    expect(err).toContain("the node's broker could not start");
  });
});
