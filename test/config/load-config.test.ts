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

test('keeps an all-digit cluster id in cluster.yaml as a string', () => {
  const text = 'clusterId: 0123\ncontrollers:\n  - {id: 1, dir: d, listeners: {QUORATE: "127.0.0.1:9093"}}\n';
  expect(parseConfig('cluster.yaml', text).config.clusterId).toBe('0123');
});

test('reads YAML whose lines end with a carriage return alone, and counts those lines', () => {
  const parse = (text: string) => parseConfig('cluster.yaml', text.replaceAll('\n', '\r'));
  expect(parse(`# A comment\n${ONE}`).config.controllers).toHaveLength(1);
  expect(() => parse(`# A comment\n${ONE}unknown: 1\n`)).toThrow('cluster.yaml:3:1');
});

describe('the cluster.yaml of this repository', () => {
  const text = readFileSync('cluster.yaml', 'utf8');

  test('loads without warnings', () => {
    const { config, warnings } = loadConfig('cluster.yaml');
    expect(warnings).toEqual([]);
    expect(config.controllers.map((controller) => controller.endpoints[0]?.port)).toEqual([19091, 19092, 19093]);
    expect(config.controllers[0]?.dir).toBe(resolve('data/controller-1'));
  });

  test.each(text.match(/(?<=^ *)# [a-z]\w*:.*/gm) ?? ['none'])('takes its example %s', (example) => {
    const { config, warnings } = parseConfig('cluster.yaml', text.replace(example, example.slice(2)));
    expect(warnings).toEqual([]);
    expect(JSON.stringify(config)).not.toBe(JSON.stringify(parseConfig('cluster.yaml', text).config));
  });
});

describe('docs/settings.md', () => {
  const page = readFileSync('docs/settings.md', 'utf8');

  test('has every key of a cluster.yaml', () => {
    const missing = [...settingKinds().keys()].filter(
      (key) => !new RegExp(`\`(\\S+\\.)?${key.split('.').at(-1)}[\`.]`).test(page),
    );
    // Sections with a table of their own.
    expect(missing.filter((key) => !page.includes(`## ${key}`))).toEqual([]);
  });

  test('mentions every Kafka synonym', () => {
    expect([...KAFKA_SYNONYMS.keys()].filter((key) => !page.includes(`\`${key}\``))).toEqual([]);
  });
});

describe('parseConfig', () => {
  test('uses the defaults of the settings table', () => {
    const { config } = parseConfig('cluster.yaml', ONE);
    for (const [section, settings] of Object.entries(SETTINGS)) {
      for (const [name, setting] of Object.entries(settings)) {
        const values = config[section as keyof typeof SETTINGS] as unknown as Record<string, number>;
        expect([name, values[name]]).toEqual([name, setting.default]);
      }
    }
  });

  test('shortens dependent timers when a timeout is shortened', () => {
    const { config } = parseConfig('cluster.yaml', `${ONE}timers: {fetchTimeoutMs: 100, brokerSessionTimeoutMs: 300}`);
    expect(config.timers).toMatchObject({ fetchMaxWaitMs: 25, electionTimeoutMs: 100, brokerHeartbeatIntervalMs: 100 });
  });

  test('converts sizes with units to bytes', () => {
    const { config } = parseConfig('cluster.yaml', `${ONE}limits: {maxBatchBytes: 512 KiB, maxRequestBytes: 32MiB}`);
    expect(config.limits).toMatchObject({ maxBatchBytes: 524_288, maxRequestBytes: 33_554_432 });
  });

  test("accepts Kafka's names for settings, and converts seconds to milliseconds", () => {
    const timers = 'timers: {controller.quorum.fetch.timeout.ms: 2000, leader.imbalance.check.interval.seconds: 60}';
    const { config } = parseConfig('cluster.yaml', ONE + timers);
    expect(config.timers).toMatchObject({ fetchTimeoutMs: 2000, leaderImbalanceCheckIntervalMs: 60_000 });
  });

  test('returns a deeply frozen configuration', () => {
    const { config } = parseConfig('cluster.yaml', ONE);
    expect(Object.isFrozen(config) && Object.isFrozen(config.timers) && Object.isFrozen(config.controllers[0])).toBe(
      true,
    );
  });

  test('reads the addresses and the directory of a controller from server.properties', () => {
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
  test('loadConfig reports a missing file, and says how to name one', () => {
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
    ['big-endian UTF-16', (text: string) => utf16(text, '\uFEFF').swap16()],
  ])('loadConfig reads a file in %s', (_name, encode) => {
    expect(dirIn('cluster.yaml', encode(YAML))).toBe('/größe');
    expect(dirIn('controller.properties', encode(KAFKA))).toBe('/größe');
  });

  test("loadConfig accepts Latin-1 in Kafka's files but not in YAML", () => {
    expect(dirIn('controller.properties', Buffer.from(`${KAFKA}\nlog.dirs=/größe`, 'latin1'))).toBe('/größe');
    expect(() => dirIn('cluster.yaml', Buffer.from(YAML, 'latin1'))).toThrow('it is not valid UTF-8');
  });

  test.each(['controller.conf', 'controller.properties.bak', 'kafka'])(
    'loadConfig recognises a Kafka file called %s by its content',
    (name) => expect(dirIn(name, Buffer.from(KAFKA))).toBe('/größe'),
  );

  test('nodeConfig lists the known ids if it is given an unknown one', () => {
    const { config } = loadConfig('cluster.yaml');
    expect(() => nodeConfig(config, 7)).toThrow('cluster.yaml has no controller with id 7; it has 1, 2, 3');
    expect(() => nodeConfig(config, null)).toThrow(QuorateError);
  });
});
