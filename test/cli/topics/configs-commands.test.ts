/** Tests the requests and the output of `quorate configs …`. */

import { describe, expect, test } from 'vitest';
import { parseConfigs } from '../../../src/cli/topics/config-list.ts';
import { changeSettings } from '../../controller/requests.ts';
import { runOn } from '../fake-admin.ts';
import { createTopic, WorldAdmin, worldWith } from '../world-admin.ts';

test('parses settings whose values contain lists, spaces and =', () => {
  expect(parseConfigs(' a = 1 , b=[x,y],c=k=v,d=')).toEqual([
    { name: 'a', value: '1' },
    { name: 'b', value: 'x,y' },
    { name: 'c', value: 'k=v' },
    { name: 'd', value: '' },
  ]);
});

describe('the configs commands against the real controller logic', () => {
  test('describe --documentation explains a config and its valid values', async () => {
    const world = worldWith([null]);
    createTopic(world, 't', [[1]]);
    changeSettings(world, { resourceType: 'TOPIC', resourceName: 't' }, { preallocate: 'true' });
    const { out } = await runOn(new WorldAdmin(world), 'configs describe --topic t --documentation');
    expect(out).toBe(
      'Dynamic configs for topic t are:\n' +
        '  preallocate=true sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:preallocate=true, DEFAULT_CONFIG:log.preallocate=false}\n' +
        '      Whether the disk space of a new segment is preallocated. It takes true or false.\n',
    );
  });

  test('describe --entity-type without a name lists all entities that have configs, sorted by name', async () => {
    const admin = new WorldAdmin(worldWith([null]));
    for (const name of ['late', 'early'])
      await runOn(admin, `configs alter --group ${name} --add-config consumer.session.timeout.ms=50000`);
    await runOn(admin, 'configs alter --client-metrics m --add-config interval.ms=1000');
    const { out } = await runOn(admin, 'configs describe --entity-type groups');
    const [early, late] = [out.indexOf('group early are'), out.indexOf('group late are')];
    expect(early).toBeGreaterThan(0);
    expect(late).toBeGreaterThan(early);
    expect(out).not.toContain('interval.ms');
    expect((await runOn(admin, 'configs describe --entity-type client-metrics')).out).toContain('interval.ms=1000');
  });

  test('sets a secret config, and never shows its value', async () => {
    const admin = new WorldAdmin(worldWith([null]));
    const typed = 'listener.name.a.ssl.keystore.password=hunter2,my.api.token=hunter2';
    const altered = await runOn(admin, 'configs alter --broker 1 --add-config', typed, '--json');
    const described = await runOn(admin, 'configs describe --broker 1 --json');
    expect(admin.world.state.configs.valueOf('BROKER', '1', 'my.api.token')).toBe('hunter2');
    expect([altered.exitCode, described.exitCode]).toEqual([0, 0]);
    expect(described.out).toContain('"my.api.token"');
    expect(JSON.stringify([altered, described])).not.toContain('hunter2');
  });
});
