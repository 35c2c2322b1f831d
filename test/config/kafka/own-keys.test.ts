/** The keys of a Kafka file that begin with `quorate.`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { HostEnvironment } from '../../../src/config/host-environment.ts';
import { OWN_SETTINGS } from '../../../src/config/kafka/kafka-keys.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { valueAt } from '../../../src/config/plain-data.ts';
import { settingKinds } from '../../../src/config/schema.ts';
import { ALL_SETTINGS, type Setting } from '../../../src/config/settings.ts';
import { loadConfiguration } from '../../../src/node/configured-node.ts';
import { run } from '../../cli/run-in-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { useFakeRelease } from '../../node/supervisor/broker/fake-release.ts';

const dir = scratchForEachTest();

const BOTH = [
  'process.roles=broker,controller',
  'node.id=1',
  'controller.quorum.voters=1@127.0.0.1:9093',
  'listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093',
  'controller.listener.names=CONTROLLER',
  'log.dirs=/nowhere',
];
const ONLY_BROKER = [...BOTH, 'process.roles=broker', 'node.id=4', 'listeners=PLAINTEXT://127.0.0.1:9092'];

function read(lines: readonly string[], host: Partial<HostEnvironment> = {}) {
  return parseConfig('server.properties', [...BOTH, ...lines].join('\n'), { hostname: 'c1', environment: {}, ...host });
}

function fileWith(lines: readonly string[]): string {
  const file = join(dir, 'server.properties');
  writeFileSync(file, lines.join('\n'));
  return file;
}

/** Values other than the default. Some do not fit the defaults of other settings. */
function otherValues(setting: Setting): readonly (number | boolean)[] {
  if (setting.unit === 'switch') return [!setting.default];
  return [setting.default + 1, setting.default - 1, setting.default * 2];
}

describe('settings as quorate.PATH', () => {
  test.each(ALL_SETTINGS)('reads $name of the section $section', ({ section, name, setting }) => {
    const outcomes = otherValues(setting).map((value) => {
      try {
        const { config, warnings } = read([`quorate.${section}.${name}=${value}`]);
        return valueAt(config, [section, name]) === value && warnings.length === 0 ? 'read' : 'ignored';
      } catch (thrown) {
        expect(String(thrown)).toContain('allowed');
        return 'rejected';
      }
    });
    expect(outcomes).toContain('read');
    expect(outcomes).not.toContain('ignored');
  });

  test("has a key for every setting, except for the sections that Kafka's own keys describe", () => {
    const others = [...settingKinds()].filter(
      ([path, kind]) => kind !== 'section' && !OWN_SETTINGS.has(`quorate.${path}`),
    );
    const sections = new Set(others.map(([path]) => path.split('.')[0]));
    expect(sections).toEqual(new Set(['clusterId', 'controllers', 'quorum', 'security']));
  });

  test('has a row for each key in the manual, before the part about cluster.yaml', () => {
    const [first = ''] = readFileSync('docs/settings.md', 'utf8').split('\n## In a cluster.yaml\n');
    const rows = [...first.matchAll(/^\| `(quorate\.[\w.]+)` \|/gm)].map(([, key]) => key);
    expect(rows.sort()).toEqual(['quorate.accepted.losses', 'quorate.http.listener', ...OWN_SETTINGS.keys()].sort());
  });

  test('makes the backup directory absolute, and rejects a path that only a shell would expand', () => {
    expect(read([]).config.backup.dir).toBeNull();
    expect(read(['quorate.backup.dir=saved/']).config.backup.dir).toBe(join(process.cwd(), 'saved'));
    expect(() => read(['quorate.backup.dir=~/saved'])).toThrow('has ~, which is not expanded here');
  });

  test('reads sizes, texts and lists', () => {
    const { config, warnings } = read([
      'quorate.healing.throttleBytesPerSecond=8 MiB',
      'quorate.healing.enabled=TRUE',
      'quorate.log.level=debug',
      'quorate.metrics.compat=strimzi',
      'quorate.policies.topicNamePattern=[a-z]+',
      'quorate.policies.fixedSettings=min.insync.replicas, retention.ms',
    ]);
    expect(warnings).toEqual([]);
    expect(config).toMatchObject({
      healing: { enabled: true, throttleBytesPerSecond: 8 * 2 ** 20 },
      log: { level: 'debug' },
      metrics: { compat: 'strimzi' },
      policies: { topicNamePattern: '[a-z]+', fixedSettings: ['min.insync.replicas', 'retention.ms'] },
    });
  });

  test('names the line of an invalid item of a list, and of a directory of its own', () => {
    expect(() => read(['quorate.policies.protectedTopics=a;b'])).toThrow(/:7:34 quorate\.policies\.protectedTopics: /);
    const shown = JSON.stringify(read(['quorate.backup.dir=.']).settings(1));
    expect(shown).toMatch(/"backup\.dir"[^}]*:7"/);
  });

  test('refuses a policy that can match nothing, and warns of one that probably does not', () => {
    expect(() => read(['quorate.policies.fixedSettings=retention.ms # ours'])).toThrow('a list of names of settings');
    expect(() => read(['quorate.policies.topicNamePattern=\\\\p{IsLatin}+'])).toThrow('topicNamePattern');
    expect(read(['quorate.policies.protectedTopics=payments-.*']).warnings).toEqual([
      expect.stringContaining("did you mean 'payments-*'?"),
    ]);
  });

  test('names the key and the line of an invalid value', () => {
    expect(() => read(['quorate.healing.enabled=yes'])).toThrow(/:7:25 quorate\.healing\.enabled: .*true or false/);
    expect(() => read(['quorate.healing.delayMs=30m'])).toThrow(/:7:25 quorate\.healing\.delayMs: .*from 100 to/);
    expect(() => read(['quorate.timers.fetchMaxWaitMs=300'])).toThrow(/:7:31 quorate\.timers\.fetchMaxWaitMs: is 300/);
  });

  test("prefers Quorate's key to Kafka's, which the broker reads too", () => {
    const loaded = read(['quorate.timers.fetchTimeoutMs=800', 'controller.quorum.fetch.timeout.ms=3000']);
    const shown = loaded.settings(1).find(({ name }) => name === 'timers.fetchTimeoutMs');
    expect(shown).toMatchObject({ value: 800, from: 'server.properties:7' });
  });

  test('lets a variable override the file, and --override both', () => {
    const environment = { QUORATE_HEALING_DELAY_MS: '2000' };
    const overrides = ['quorate.healing.delayMs=3000'];
    const file = ['quorate.healing.delayMs=1000'];
    expect(read(file, { environment }).config.healing.delayMs).toBe(2000);
    expect(read(file, { environment, overrides }).config.healing.delayMs).toBe(3000);
  });

  test('gives a broker without a controller its time to stop', () => {
    const load = (value: string) =>
      loadConfiguration({ config: fileWith([...ONLY_BROKER, `quorate.timers.brokerStopTimeoutMs=${value}`]) });
    expect(load('900000')).toMatchObject({ broker: { stopTimeoutMs: 900_000 }, warnings: [] });
    expect(() => load('15m')).toThrow(/:10:36 quorate\.timers\.brokerStopTimeoutMs: .*a whole number/);
  });
});

describe('unknown quorate.* keys', () => {
  test.each([
    ['quorate.healing.enable', 'quorate.healing.enabled'],
    ['quorate.healing.delay.ms', 'quorate.healing.delayMs'],
    ['quorate.fastFencing', 'quorate.timers.fastFencing'],
    ['quorate.http.listeners', 'quorate.http.listener'],
    ['Quorate.healing.enabled', 'quorate.healing.enabled'],
  ])('warns of %s, and suggests %s', (key, intended) => {
    expect(read([`${key}=1`]).warnings).toEqual([
      `server.properties:7:1 ${key}: is not a setting, and is ignored (did you mean ${intended}?)`,
    ]);
  });

  test('warns of each key, also if none is like it', () => {
    expect(read(['quorate.colour=blue', 'quorate.security.superUsers=User:a']).warnings).toEqual([
      'server.properties:7:1 quorate.colour: is not a setting, and is ignored',
      'server.properties:8:1 quorate.security.superUsers: is not a setting, and is ignored',
    ]);
  });

  test('does not suggest turning healing on to someone who wants to pause it', () => {
    const [warning] = read(['quorate.healing.paused=true']).warnings;
    expect(warning).toContain('quorate healing off');
  });

  test('names the command that sets the reserve of the disks', () => {
    const [warning] = read(['quorate.disk.reserve.percent=5']).warnings;
    expect(warning).toContain('quorate configs alter --broker-defaults --add-config quorate.disk.reserve.percent=');
  });

  test("says that a controller's setting has no effect on a node without one", () => {
    const { warnings } = loadConfiguration({ config: fileWith([...ONLY_BROKER, 'quorate.healing.enabled=true']) });
    expect(warnings).toEqual([expect.stringContaining('is ignored, because this node has no controller')]);
  });

  test.each([
    ['a broker and a controller', BOTH],
    ['only a broker', ONLY_BROKER],
  ])('warns in config validate and doctor on a node with %s', async (_, lines) => {
    useFakeRelease(dir);
    const [brokerPort, controllerPort] = await freePorts(2);
    const here = lines.map((line) =>
      line.replace(/:909([23])/g, (_, last) => `:${last === '2' ? brokerPort : controllerPort}`),
    );
    const file = fileWith([...here, `log.dirs=${join(dir, 'data')}`, 'quorate.http.listeners=:9190']);
    const warning = 'quorate.http.listeners: is not a setting, and is ignored (did you mean quorate.http.listener?)';
    const openAdmin = () => Promise.reject(new QuorateError('UNREACHABLE', 'no controller runs'));
    for (const command of [['config', 'validate'], ['doctor']])
      expect((await run([...command, '-c', file], { openAdmin })).out).toContain(warning);
  });
});
