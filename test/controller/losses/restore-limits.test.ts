import { expect, test } from 'vitest';
import type { DeleteTopicsReply } from '../../../src/schema/commands/commands.ts';
import type { ListKeptTopicsReply } from '../../../src/schema/commands/kept-topics.ts';
import type { PreviewChangeReply } from '../../../src/schema/commands/previews.ts';
import { KeptCluster } from '../operations/kept/kept-cluster.ts';
import { createTopics, topic } from '../requests.ts';

const TIERED = [{ name: 'remote.storage.enable', value: 'true' }];

/** Deletes the topic `events`, and returns what its preview, its reply and the list say beyond the deletion itself. */
function limitsOfDeletion(cluster: KeptCluster): readonly (readonly string[])[] {
  const { world } = cluster;
  const change = { kind: 'DeleteTopics', topics: [{ name: 'events' }] } as const;
  const { losses } = world.run({ kind: 'PreviewChange', change }).reply as PreviewChangeReply;
  const { notKept = [] } = world.run(change).reply as DeleteTopicsReply;
  cluster.pass(2_000);
  const { topics } = world.run({ kind: 'ListKeptTopics' }).reply as ListKeptTopicsReply;
  const listed = topics.find(({ name }) => name === 'events');
  expect(listed).toBeDefined();
  return [losses.slice(1).map(({ text }) => text), notKept, listed?.notKept ?? []];
}

test('an ordinary topic comes back whole', () => {
  const cluster = new KeptCluster();
  cluster.create('events', [[1]]);
  for (const limits of limitsOfDeletion(cluster)) expect(limits).toEqual([]);
});

test('the preview, the reply and the list all say that tiered messages do not come back', () => {
  const cluster = new KeptCluster([[1, 2, 3]], { options: { remoteStorageEnable: true } });
  createTopics(cluster.world, [topic('events', { replicationFactor: 1, configs: TIERED })]);
  for (const limits of limitsOfDeletion(cluster))
    expect(limits).toEqual([expect.stringContaining('the messages of events that are only in tiered storage')]);
});

test('they name the command that resets a share group, once the cluster has had one', () => {
  const cluster = new KeptCluster();
  for (const name of ['events', '__share_group_state']) cluster.create(name, [[1]]);
  for (const limits of limitsOfDeletion(cluster))
    expect(limits).toEqual([expect.stringContaining('kafka-share-groups.sh --reset-offsets')]);
});
