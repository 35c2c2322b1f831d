/** Compares how Quorate reads the configuration of a node with how Kafka's own classes do. No server runs. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import { isSecretConfig } from '../../../src/base/secret-configs.ts';
import { KEYS_OF_KAFKA } from '../../../src/base/settings/kafka/find-setting.ts';
import { isKnownKey } from '../../../src/base/settings/shown-value.ts';
import type { NodeConfig } from '../../../src/config/config.ts';
import { ENVIRONMENT } from '../../../src/config/environment/environment-source.ts';
import { type KafkaBroker, loadKafkaBroker, readKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { configOfEnvironment, loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { javaProgram, KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { PROVIDED, type RandomNode, randomNode } from './random-nodes.ts';

const COUNT = 200;

interface KafkaResult {
  readonly values?: Readonly<Record<string, string>>;
  readonly error?: string;
}

interface QuorateResult {
  readonly broker?: KafkaBroker;
  readonly controller?: NodeConfig;
  readonly error?: string;
}

interface Comparison {
  /** The configuration, for the message of a failure. */
  readonly text: string;
  readonly ours: QuorateResult;
  /** What Kafka reads in the configuration of the whole node. */
  readonly node: KafkaResult;
  /** What Kafka reads in the file that Quorate writes for the broker. */
  readonly derived: KafkaResult;
}

const root = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-node-files-')));
const workingDirectory = join(root, 'work');
let comparisons: readonly Comparison[] = [];

beforeAll(async () => {
  mkdirSync(workingDirectory);
  const cases = (await fc.sample(randomNode, { numRuns: COUNT })).map((node, index) => {
    const file = join(root, `${index}.${node.kind === 'file' ? 'properties' : 'json'}`);
    const content = node.kind === 'file' ? node.bytes : Buffer.from(JSON.stringify(node.variables, null, 1));
    writeFileSync(file, content);
    const ours = readWithQuorate(node, file);
    const derived = join(root, `${index}-broker.properties`);
    writeFileSync(derived, ours.broker?.properties ?? '');
    return { text: Buffer.from(content).toString('latin1'), ours, files: [file, derived] };
  });
  const results = await readWithKafka(cases.flatMap(({ files }) => files));
  expect(results).toHaveLength(2 * COUNT);
  comparisons = cases.map(({ text, ours }, index) => ({
    text,
    ours,
    node: results[2 * index] ?? {},
    derived: results[2 * index + 1] ?? {},
  }));
}, 300_000);

afterAll(() => rmSync(root, { recursive: true, force: true }));

function readWithQuorate(node: RandomNode, file: string): QuorateResult {
  const environment = { ...PROVIDED, ...(node.kind === 'variables' ? node.variables : {}) };
  const around = { hostname: 'node-1', environment, workingDirectory, imageRoot: root };
  try {
    const broker =
      node.kind === 'file'
        ? loadKafkaBroker(file, around)
        : readKafkaBroker(ENVIRONMENT, new Uint8Array(), null, around);
    if (broker === null) throw new Error('every generated node has a broker');
    if (!broker.hasController) return { broker };
    const { config } = node.kind === 'file' ? loadConfig(file, around) : configOfEnvironment(around);
    return { broker, controller: nodeConfig(config, null) };
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return { error: thrown.message };
  }
}

async function readWithKafka(files: readonly string[]): Promise<readonly KafkaResult[]> {
  const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.defaultLogLevel=off'];
  const program = ['-cp', await kafkaClassPath(KAFKA_VERSION), resolve('test/kafka/real/ReadNodeFiles.java')];
  const { stdout } = await promisify(execFile)(javaProgram(), [...flags, ...program, ...files], {
    cwd: workingDirectory,
    // Java needs this locale for non-ASCII paths.
    env: { ...process.env, ...PROVIDED, LC_ALL: 'C.UTF-8' },
    maxBuffer: 256 * 1024 * 1024,
  });
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as KafkaResult);
}

const accepted = (): readonly Comparison[] => comparisons.filter(({ node }) => node.values !== undefined);

test('generates many nodes that Kafka accepts, and many that it rejects', () => {
  expect(accepted().length).toBeGreaterThan(COUNT / 2);
  expect(COUNT - accepted().length).toBeGreaterThan(COUNT / 20);
});

test('accepts every node that Kafka accepts', () => {
  for (const { text, ours } of accepted()) expect(ours.error, text).toBeUndefined();
});

test("gives the broker a file in which Kafka reads the same values as in the node's", () => {
  for (const { text, node, derived } of accepted()) {
    expect(derived.error, text).toBeUndefined();
    // To Kafka, a byte order mark and the comment behind it are a key.
    const { '\u00ef\u00bb\u00bf#': _, ...values } = node.values ?? {};
    // None of the files sets the one key that has another default.
    expect(derived.values, text).toEqual({ ...values, 'replica.fetch.backoff.ms': '200' });
  }
});

test('uses the same directories and secrets as Kafka', () => {
  for (const { text, ours, node } of accepted()) {
    const { 'metadata.log.dir': home = '', 'log.dirs': dirs = '', ...values } = node.values ?? {};
    expect(ours.broker?.dirs, text).toEqual([...new Set([home, ...dirs.split(',')])]);
    if (ours.controller === undefined) continue;
    const { dir, security, kafkaListenerName } = ours.controller;
    expect(dirname(dir), text).toBe(home);
    expect(String(security.tokenSecretKey), text).toBe(values['delegation.token.secret.key']);
    const login = values[`listener.name.${kafkaListenerName.toLowerCase()}.plain.sasl.jaas.config`] ?? '';
    const password = /user_node="([^"\\]*)"/.exec(login)?.[1];
    if (password !== undefined)
      expect(security.listeners.QUORATE.sasl?.users, text).toContainEqual({ name: 'node', password });
  }
});

test('names the key or variable of a mistake, instead of writing a file that Kafka rejects', () => {
  for (const { text, ours, derived } of comparisons) {
    if (ours.error === undefined) expect(derived.error, text).toBeUndefined();
    else expect(ours.error, text).toMatch(/^(\S+\.properties:\d+:\d+ [\w.]+|KAFKA_\w+): /);
  }
});

/** The type and the name of each key that this release defines. */
async function keysOfKafka(version: string): Promise<readonly (readonly [type: string, key: string])[]> {
  const args = ['-cp', await kafkaClassPath(version), resolve('test/kafka/real/ListKeys.java')];
  const lines = (await promisify(execFile)(javaProgram(), args)).stdout.trim().split('\n');
  expect(lines.length).toBeGreaterThan(300);
  return lines.map((line) => line.split(' ')).map(([type = '', key = '']) => [type, key]);
}

test.each([KAFKA_VERSION, '3.9.2'])('has a row in the table of settings for each key of Kafka %s', async (version) => {
  const keys = (await keysOfKafka(version)).map(([, key]) => key);
  expect(keys.filter((key) => !KEYS_OF_KAFKA.has(key))).toEqual([]);
});

test('shows the values of the keys that Kafka defines, except its passwords', async () => {
  for (const [type, key] of await keysOfKafka(KAFKA_VERSION))
    expect(isKnownKey(key), key).toBe(type !== 'PASSWORD' && !isSecretConfig(key));
});
