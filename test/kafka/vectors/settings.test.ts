/** Compares the controller's checks of settings with the results of Kafka's own checks. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  isTrue,
  itemsOf,
  parseBoolean,
  parseDouble,
  parseList,
  parseLong,
  wholeNumberOf,
} from '../../../src/base/settings/config-values.ts';
import { differingConfigs } from '../../../src/base/settings/differing-configs.ts';
import { topicMinimum } from '../../../src/controller/configs/known-minimums.ts';
import type { ConfigResource } from '../../../src/schema/commands/commands.ts';
import { startKafkaBroker } from '../../controller/requests.ts';
import { World } from '../../controller/world.ts';

const LINES = readFileSync(new URL('settings.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.split('\t').map(unescaped));
const TEXTS = (LINES[0]?.[1] ?? '').split('|');
type Type = ConfigResource['resourceType'];

function unescaped(text: string): string {
  return text.replace(/%([\da-f]{4})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

function world(hasTiers: boolean): World {
  const world = new World({ remoteStorageEnable: hasTiers });
  world.activate();
  startKafkaBroker(world, 1);
  const topic = { name: 'x', partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
  world.run({ kind: 'CreateTopics', validateOnly: false, topics: [topic] });
  return world;
}

/** 'ok', or why the resource cannot have exactly these settings. */
function outcome(world: World, resourceType: Type, settings: string, validateOnly: boolean): string {
  const configs =
    settings === ''
      ? []
      : settings.split(';').map((each) => {
          const [name = '', ...value] = each.split('=');
          return { name, value: value.join('=') };
        });
  const resources = [{ resourceType, resourceName: resourceType === 'BROKER' ? '' : 'x', configs }];
  const { reply } = world.run({ kind: 'AlterConfigs', resources, validateOnly });
  const [result] = (reply as { resources: { failure: { code: string; message: string } | null }[] }).resources;
  return result?.failure == null ? 'ok' : result.failure.message;
}

describe('the text of a config', () => {
  /** Each text with what Kafka reads from it. An empty result means that it reads nothing. */
  const readByKafka = (type: string): readonly (readonly [text: string, result: string])[] => {
    const results = LINES.find((line) => line[0] === 'parsed' && line[1] === type)?.[2]?.split('|') ?? [];
    expect(results).toHaveLength(TEXTS.length);
    return TEXTS.map((text, at) => [text, results[at] ?? '']);
  };

  test.each<[string, (text: string) => unknown, (result: string) => unknown]>([
    ['LONG', parseLong, (result) => (result === '' ? null : BigInt(result))],
    ['DOUBLE', parseDouble, (result) => (result === '' ? null : Number(result))],
    ['BOOLEAN', parseBoolean, (result) => (result === '' ? null : result === 'true')],
    ['LIST', parseList, (result) => result.split(';').slice(0, -1)],
  ])('has the same value of the type %s as in Kafka', (type, parse, valueIn) => {
    const rows = readByKafka(type);
    expect(rows.map(([text]) => [text, parse(text)])).toEqual(rows.map(([text, result]) => [text, valueIn(result)]));
  });

  test.each(['LONG', 'DOUBLE', 'BOOLEAN'])(
    'of the type %s does not differ from what a broker reports for it',
    (type) => {
      const differing = readByKafka(type).filter(([text, value]) => {
        const inUse = [{ name: 'x', value, type, isSensitive: false }];
        return value !== '' && differingConfigs(new Map([['x', text]]), inUse).length > 0;
      });
      expect(differing).toEqual([]);
    },
  );

  test.each(['+2', ' 002\n', '\u00012', '\uff12'])('%j counts as a min.insync.replicas of 2', (text) => {
    const one = world(false);
    expect(outcome(one, 'TOPIC', `min.insync.replicas=${text}`, false)).toBe('ok');
    expect(topicMinimum(one.state, 'x')).toBe(2);
  });

  test('keeps its meaning if an earlier release has stored it with a no-break space', () => {
    expect(wholeNumberOf('\u00a02')).toBe(2);
    expect(isTrue('true\u00a0')).toBe(true);
    expect(itemsOf('orders,\u00a0payments')).toEqual(['orders', 'payments']);
  });
});

describe('single settings', () => {
  const one = world(false);
  const rows = LINES.slice(1).flatMap(([type = '', names = '', accepted = '', ...more]) =>
    more.length > 0 || type === 'parsed' ? [] : names.split(',').map((name) => [type as Type, name, accepted] as const),
  );
  test.each(rows)('the %s config %s accepts the same values as in Kafka', (type, name, accepted) => {
    const taken = TEXTS.filter((text) => outcome(one, type, `${name}=${text}`, true) === 'ok');
    const theirs = accepted === 'all' ? TEXTS : accepted.split('|').slice(1);
    expect(taken).toEqual(theirs);
  });
});

test('rejects the same combinations of configs as Kafka', () => {
  const different = LINES.flatMap(([type = '', tiers = '', defaults = '', before = '', now = '', expected = '']) => {
    // The brokers themselves reject combinations of their configs, when they try a change.
    if (expected === '' || (type === 'BROKER' && expected !== 'ok')) return [];
    const one = world(tiers === 'tiers');
    const prepared = [outcome(one, 'BROKER', defaults, false)];
    if (before !== '') prepared.push(outcome(one, 'TOPIC', before, false));
    const found = prepared.every((each) => each === 'ok') ? outcome(one, type as Type, now, true) : prepared.join();
    if ((found === 'ok') === (expected === 'ok')) return [];
    return `${type} ${tiers} [${defaults}] [${before}] [${now}]: ${expected}, here ${found}`;
  });
  expect(different).toEqual([]);
});
