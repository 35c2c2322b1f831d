import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { loadConfig, parseConfig } from '../../src/config/load-config.ts';
import { nodeConfig } from '../../src/config/node-config.ts';
import { settingKinds } from '../../src/config/schema.ts';
import { KAFKA_SYNONYMS, SETTINGS } from '../../src/config/settings.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

const ONE = 'controllers: [{id: 1, dir: d, listeners: {QUORATE: "127.0.0.1:19091"}}]\n';

test('cluster.yaml: an id of digits alone: is a text, as it stands there', () => {
  const text = 'clusterId: 0123\ncontrollers:\n  - {id: 1, dir: d, listeners: {QUORATE: "127.0.0.1:9093"}}\n';
  expect(parseConfig('cluster.yaml', text).config.clusterId).toBe('0123');
});

describe('the cluster.yaml of this repository', () => {
  const text = readFileSync('cluster.yaml', 'utf8');

  test('cluster.yaml: as it stands: loads without warnings', () => {
    const { config, warnings } = loadConfig('cluster.yaml');
    expect(warnings).toEqual([]);
    expect(config.controllers.map((controller) => controller.endpoints[0]?.port)).toEqual([19091, 19092, 19093]);
    expect(config.controllers[0]?.dir).toBe(resolve('data/controller-1'));
  });

  test.each([...settingKinds().keys()])('cluster.yaml: key %s: is written or commented there', (key) => {
    expect(text).toMatch(new RegExp(`^[ #-]*${key.split('.').at(-1)}:`, 'm'));
  });

  test('docs/settings.md: every key is there', () => {
    const page = readFileSync('docs/settings.md', 'utf8');
    const missing = [...settingKinds().keys()].filter(
      (key) => !new RegExp(`\`(\\S+\\.)?${key.split('.').at(-1)}[\`.]`).test(page),
    );
    // Sections with a table of their own.
    expect(missing.filter((key) => !page.includes(`## ${key}`))).toEqual([]);
  });

  test('cluster.yaml: Kafka names: every synonym is told', () => {
    for (const key of KAFKA_SYNONYMS.keys()) expect(text).toContain(`[${key}]`);
  });

  test('cluster.yaml: values called default: are the defaults', () => {
    const written = loadConfig('cluster.yaml').config;
    const { config } = parseConfig('cluster.yaml', ONE);
    for (const section of ['timers', 'limits', 'log', 'metrics', 'security'] as const)
      expect(written[section]).toEqual(config[section]);
  });
});

describe('parseConfig', () => {
  test('defaults: nothing given: those of the settings table', () => {
    const { config } = parseConfig('cluster.yaml', ONE);
    for (const [section, settings] of Object.entries(SETTINGS)) {
      for (const [name, setting] of Object.entries(settings)) {
        const values = config[section as keyof typeof SETTINGS] as unknown as Record<string, number>;
        expect([name, values[name]]).toEqual([name, setting.default]);
      }
    }
  });

  test('defaults: shorter timers: those that follow them shrink', () => {
    const { config } = parseConfig('cluster.yaml', `${ONE}timers: {fetchTimeoutMs: 100, brokerSessionTimeoutMs: 300}`);
    expect(config.timers).toMatchObject({ fetchMaxWaitMs: 25, electionTimeoutMs: 100, brokerHeartbeatIntervalMs: 100 });
  });

  test('sizes: texts with units: bytes', () => {
    const { config } = parseConfig('cluster.yaml', `${ONE}limits: {maxBatchBytes: 512 KiB, maxRequestBytes: 32MiB}`);
    expect(config.limits).toMatchObject({ maxBatchBytes: 524_288, maxRequestBytes: 33_554_432 });
  });

  test('Kafka names: in their sections: mean our settings, seconds become milliseconds', () => {
    const timers = 'timers: {controller.quorum.fetch.timeout.ms: 2000, leader.imbalance.check.interval.seconds: 60}';
    const { config } = parseConfig('cluster.yaml', ONE + timers);
    expect(config.timers).toMatchObject({ fetchTimeoutMs: 2000, leaderImbalanceCheckIntervalMs: 60_000 });
  });

  test('config: loaded: frozen through and through', () => {
    const { config } = parseConfig('cluster.yaml', ONE);
    expect(Object.isFrozen(config) && Object.isFrozen(config.timers) && Object.isFrozen(config.controllers[0])).toBe(
      true,
    );
  });

  test('server.properties: a controller of three: its addresses and directory', () => {
    const { config } = parseConfig(
      'server.properties',
      [
        'process.roles=controller',
        'node.id=2',
        'controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093',
        'listeners=QUORATE://:9093',
        'log.dirs=/var/lib/a,/var/lib/b',
        'metadata.log.dir=/var/lib/b',
        'controller.quorum.fetch.timeout.ms=2000',
        'auto.leader.rebalance.enable=false',
        'group.consumer.min.session.timeout.ms=10000',
      ].join('\n'),
    );
    const node = nodeConfig(config, null);
    expect(node).toMatchObject({
      nodeId: 2,
      dir: '/var/lib/b',
      ports: [{ names: ['QUORATE'], host: '', port: 9093 }],
      kafkaListenerName: 'QUORATE',
      endpoints: [{ name: 'QUORATE', host: 'c2', port: 9093 }],
      timers: { fetchTimeoutMs: 2000, leaderImbalanceCheckIntervalMs: 0 },
      groups: { consumerMinSessionTimeoutMs: 10_000, consumerMaxSessionTimeoutMs: 60_000 },
    });
    expect(node.controllers.map(({ id }) => id)).toEqual([1, 2, 3]);
  });
});

describe('loadConfig and nodeConfig', () => {
  test('loadConfig: no such file: says so and how to name one', () => {
    expect(() => loadConfig('/nowhere/cluster.yaml')).toThrow(
      'cannot read the configuration /nowhere/cluster.yaml: there is no such file; name one with -c',
    );
  });

  const KAFKA = [
    'process.roles=controller',
    'node.id=1',
    'listeners=CONTROLLER://127.0.0.1:9093',
    'controller.listener.names=CONTROLLER',
    'log.dirs=/gr\\u00f6\\u00dfe',
  ].join('\r\n');
  const YAML = 'controllers: [{id: 1, dir: /größe, listeners: {QUORATE: "127.0.0.1:19091"}}]\r\n';

  /** The directory of the one controller of a file with these bytes. */
  function dirIn(name: string, bytes: Uint8Array): string | null | undefined {
    writeFileSync(join(dir, name), bytes);
    return loadConfig(join(dir, name)).config.controllers[0]?.dir;
  }
  const utf16 = (text: string, mark = ''): Buffer => Buffer.from(mark + text, 'utf16le');

  test.each([
    ['UTF-8', Buffer.from],
    ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\uFEFF${text}`)],
    ['UTF-16 as PowerShell writes it', (text: string) => utf16(text, '\uFEFF')],
    ['UTF-16 without a byte order mark', (text: string) => utf16(text)],
    ['UTF-16, the other end first', (text: string) => utf16(text, '\uFEFF').swap16()],
  ])('loadConfig: a file in %s: is read', (_name, encode) => {
    expect(dirIn('cluster.yaml', encode(YAML))).toBe('/größe');
    expect(dirIn('controller.properties', encode(KAFKA))).toBe('/größe');
  });

  test("loadConfig: Latin-1: is what Kafka's files are written in, and nothing that YAML can be", () => {
    expect(dirIn('controller.properties', Buffer.from(`${KAFKA}\nlog.dirs=/größe`, 'latin1'))).toBe('/größe');
    expect(() => dirIn('cluster.yaml', Buffer.from(YAML, 'latin1'))).toThrow('it is no text in UTF-8');
  });

  test.each(['controller.conf', 'controller.properties.bak', 'kafka'])(
    "loadConfig: a file of Kafka's called %s: is told by what it says",
    (name) => expect(dirIn(name, Buffer.from(KAFKA))).toBe('/größe'),
  );

  test('nodeConfig: foreign id: names the ids there are', () => {
    const { config } = loadConfig('cluster.yaml');
    expect(() => nodeConfig(config, 7)).toThrow('cluster.yaml has no controller with id 7; it has 1, 2, 3');
    expect(() => nodeConfig(config, null)).toThrow(QuorateError);
  });
});
