/** Compares the controller's checks of settings with the results of Kafka's own checks. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { ConfigResource } from '../../../src/schema/commands/commands.ts';
import { startKafkaBroker } from '../../controller/requests.ts';
import { World } from '../../controller/world.ts';

const LINES = readFileSync(new URL('settings.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => line.split('\t'));
const TEXTS = (LINES[0]?.[1] ?? '').split('|');
type Type = ConfigResource['resourceType'];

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

describe('single settings', () => {
  const one = world(false);
  const rows = LINES.slice(1).flatMap(([type = '', names = '', accepted = '', ...more]) =>
    more.length > 0 ? [] : names.split(',').map((name) => [type as Type, name, accepted] as const),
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
