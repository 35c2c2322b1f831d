/** Invariant 5 of topic-protection.ts, for random requests and brokers with different files. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PROTECTED_TOPICS, UNPROTECTED_TOPICS } from '../../../src/base/settings/protected-topics.ts';
import type { Command, ConfigResource } from '../../../src/schema/commands/commands.ts';
import { changeSettings, createTopics, startKafkaBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const TOPICS = ['orders', 'pay-cards', 'logs'];
const BROKERS = [1, 2];
const RETENTIONS = ['-1', '10', '20', '30'];
const VALUES = {
  'retention.ms': RETENTIONS,
  'retention.bytes': RETENTIONS,
  'cleanup.policy': ['delete', 'compact', 'compact,delete', 'delete,compact'],
};
type Name = keyof typeof VALUES;
type File = ReadonlyMap<string, string>;

const config = fc.oneof(
  ...Object.entries(VALUES).map(([name, values]) =>
    fc.record({ name: fc.constant(name), value: fc.constantFrom(...values) }),
  ),
);
const configs = fc.uniqueArray(config, { selector: ({ name }) => name, maxLength: 2 });
const ofBroker = configs.map((all) => all.map(({ name, value }) => ({ name: `log.${name}`, value })));
const file = ofBroker.map((all): File => new Map(all.map(({ name, value }) => [name, value])));

const resource = fc.oneof(
  fc.record({ resourceType: fc.constant('TOPIC' as const), resourceName: fc.constantFrom(...TOPICS), configs }),
  fc.record({
    resourceType: fc.constant('BROKER' as const),
    resourceName: fc.constantFrom('', '1', '2'),
    configs: ofBroker,
  }),
  fc.constantFrom('orders', 'logs').map((value) => ({
    resourceType: 'BROKER' as const,
    resourceName: '',
    configs: [{ name: UNPROTECTED_TOPICS, value }],
  })),
);
const operation = fc.constantFrom(...(['SET', 'SET', 'SET', 'DELETE', 'DELETE', 'APPEND', 'SUBTRACT'] as const));
const distinct = { selector: (each: ConfigResource) => each.resourceName, minLength: 1, maxLength: 4 };
const incremental = fc
  .tuple(resource, operation)
  .map(([each, operation]) => ({ ...each, configs: each.configs.map((one) => ({ ...one, operation })) }));

const request: fc.Arbitrary<Command> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc
      .uniqueArray(incremental, distinct)
      .map((resources) => ({ kind: 'IncrementalAlterConfigs', resources, validateOnly: false }) as const),
  },
  {
    weight: 3,
    arbitrary: fc
      .uniqueArray(resource, distinct)
      .map((resources) => ({ kind: 'AlterConfigs', resources, validateOnly: false }) as const),
  },
  {
    weight: 1,
    arbitrary: fc
      .subarray(TOPICS)
      .map((names) => ({ kind: 'DeleteTopics', topics: names.map((name) => ({ name })) }) as const),
  },
);

/** What a broker does with a topic, as Kafka's manual describes it. */
function valuesOn({ state }: World, files: readonly File[], brokerId: number, name: string) {
  const inForce = (key: Name, kafkas: string): string =>
    state.configs.valueOf('TOPIC', name, key) ??
    state.configs.valueOf('BROKER', `${brokerId}`, `log.${key}`) ??
    state.configs.valueOf('BROKER', '', `log.${key}`) ??
    files[brokerId - 1]?.get(`log.${key}`) ??
    kafkas;
  const limitOf = (text: string): number => (text === '-1' ? Number.POSITIVE_INFINITY : Number(text));
  const policy = inForce('cleanup.policy', 'delete').split(',').filter(Boolean).sort();
  const limits = [inForce('retention.ms', '604800000'), inForce('retention.bytes', '-1')];
  return { policy, limits: policy.includes('delete') ? limits.map(limitOf) : [] };
}

test('no sequence of requests deletes a protected topic, shortens its retention or changes its cleanup policy', async () => {
  let lengthened = 0;
  const start = fc.record({ files: fc.tuple(file, file), own: fc.tuple(configs, configs) });
  const property = fc.property(
    start,
    fc.array(request, { minLength: 10, maxLength: 20 }),
    ({ files, own }, requests) => {
      const world = activeWorld();
      world.fileDefaults = { get: ({ brokerId }) => files[brokerId - 1] ?? 'no such broker' };
      for (const id of BROKERS) startKafkaBroker(world, id);
      createTopics(
        world,
        TOPICS.map((name, at) => topic(name, { configs: own[at] ?? [] })),
      );
      changeSettings(world, { resourceType: 'BROKER', resourceName: '' }, { [PROTECTED_TOPICS]: 'orders,pay-*' });
      const { configs: stored, topics } = world.state;
      for (const command of requests) {
        const exceptions = stored.valueOf('BROKER', '', UNPROTECTED_TOPICS) ?? '';
        const watched = ['orders', 'pay-cards']
          .filter((name) => topics.byName(name) !== undefined && !exceptions.includes(name))
          .flatMap((name) => BROKERS.map((id) => ({ name, id, before: valuesOn(world, files, id, name) })));
        world.run(command);
        for (const { name, id, before } of watched) {
          const after = valuesOn(world, files, id, name);
          const changes = after.limits.map((limit, at) => Math.sign(limit - (before.limits[at] ?? 0)));
          const isKept =
            topics.byName(name) !== undefined && `${after.policy}` === `${before.policy}` && !changes.includes(-1);
          if (!isKept) expect.unreachable(`${name} on broker ${id}: ${JSON.stringify({ before, after })}`);
          if (changes.includes(1)) lengthened++;
        }
      }
    },
  );
  await fc.assert(property, { numRuns: 100 });
  // Refusing everything would keep the invariants too.
  expect(lengthened).toBeGreaterThan(10);
});
