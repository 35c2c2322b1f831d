/** Commands that read or write the files of a controller, and the kills and starts around them. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { newUuid } from '../../../src/embedded/new-uuid.ts';
import { about, type Case } from '../case.ts';
import { QUORATE } from '../cluster/controllers.ts';
import { ADMIN } from '../cluster/leader.ts';
import type { SizedCluster } from '../cluster/sized-cluster.ts';
import { type CommandDetails, command } from '../command.ts';
import { exchange, type Words } from '../interfaces.ts';
import { topicCount } from './counts.ts';

const quorate = (...args: readonly string[]): Promise<unknown> => promisify(execFile)(QUORATE, args);

/** The file that `snapshot save` has written. It is written now if that case has not run. */
async function savedFile({ controllers }: SizedCluster): Promise<string> {
  const file = join(controllers.dir, 'saved');
  if (!existsSync(file)) await quorate('snapshot', 'save', file, ...controllers.connectionOptions(ADMIN));
  return file;
}

/** As Kafka's `kafka-storage format` leaves it, apart from the first records. */
function formatForKafka({ controllers }: SizedCluster, name: string): string {
  const dir = join(controllers.dir, name);
  const meta = ['version=1', `cluster.id=${controllers.clusterId}`, 'node.id=1', `directory.id=${newUuid()}`];
  mkdirSync(dir);
  writeFileSync(join(dir, 'meta.properties'), `${meta.join('\n')}\n`);
  return dir;
}

async function exportedDirectory(cluster: SizedCluster): Promise<string> {
  const dir = join(cluster.controllers.dir, 'exported');
  if (!existsSync(dir))
    await quorate('snapshot', 'export', await savedFile(cluster), formatForKafka(cluster, 'exported'), '--yes');
  return dir;
}

function withSavedFile(more: (cluster: SizedCluster) => Words = () => ({})): CommandDetails {
  return { isOffline: true, words: async (cluster) => ({ file: await savedFile(cluster), ...more(cluster) }) };
}

const OF_STOPPED: CommandDetails = {
  from: 'stopped',
  isOffline: true,
  words: ({ controllers, leader }) => ({ config: controllers.writeConfig(leader.id) }),
};

function stoppedId({ controllers: { ids, runningIds } }: SizedCluster): number {
  return must(
    ids.find((id) => !runningIds.includes(id)),
    'a controller was killed',
  );
}

const ONE_CONTROLLER: readonly Case[] = [
  exchange(
    'node',
    'fail-over after kill -9, until a change is committed',
    { to: 'oneStopped', endsLeadership: true },
    (cluster) => {
      if (cluster.controllers.ids.length < 3) throw new Error('this needs three controllers');
      return async () => {
        await cluster.controllers.kill(cluster.leader.id);
        await cluster.untilWritable();
        return () => [cluster.leader.id];
      };
    },
  ),
  command('storage repair -c :config --dry-run', {
    from: 'oneStopped',
    isOffline: true,
    words: (cluster) => ({ config: cluster.controllers.writeConfig(stoppedId(cluster)) }),
  }),
  exchange(
    'node',
    'start of one controller, until it has caught up',
    { from: 'oneStopped', to: 'filled', startsController: true },
    (cluster) => async () => {
      const id = stoppedId(cluster);
      cluster.controllers.start(id);
      await cluster.untilCaughtUp();
      return () => [id];
    },
  ),
];

export const FILES: readonly Case[] = [
  command('snapshot save saved'),
  command('snapshot status :file', withSavedFile()),
  command(
    'snapshot export :file :dir --yes',
    withSavedFile((cluster) => ({ dir: formatForKafka(cluster, 'exported') })),
  ),
  command('snapshot import :dir imported', {
    isOffline: true,
    words: async (cluster) => ({ dir: await exportedDirectory(cluster) }),
  }),
  command('metadata shell ls /image/topics/byName', { prints: ['\n', topicCount] }),
  command('metadata shell --snapshot :file tree /image', { ...withSavedFile(), prints: ['\n', topicCount] }),
  ...about(['topics'], [command('metadata shell find /image/topics', { prints: ['\n', topicCount] })]),
  ...ONE_CONTROLLER,
  exchange(
    'node',
    'kill -9 of all controllers',
    { to: 'stopped', endsLeadership: true, isBeyondKafka: true },
    async (cluster) => {
      // A restore needs the file, and is refused while the quorum works.
      if (cluster.controllers.kind === 'quorate') await savedFile(cluster);
      return async () => {
        await cluster.closeClients();
        await Promise.all(cluster.controllers.ids.map((id) => cluster.controllers.kill(id)));
        return () => cluster.controllers.ids;
      };
    },
  ),
  command('snapshot restore :file -c :config', {
    ...withSavedFile(({ controllers }) => ({ config: controllers.writeConfig(1, 'restored') })),
    from: 'stopped',
  }),
  command('storage info -c :config', OF_STOPPED),
  command('log verify -c :config', OF_STOPPED),
  command('log dump -c :config', OF_STOPPED),
  command('log dump -c :config --unfold', OF_STOPPED),
  command('quorum recover -c :config --dry-run', OF_STOPPED),
  exchange(
    'node',
    'start of all after kill -9, until a change is committed',
    { from: 'stopped', to: 'filled', endsLeadership: true, startsController: true },
    (cluster) => async () => {
      for (const id of cluster.controllers.ids) cluster.controllers.start(id);
      await cluster.untilWritable();
      return () => cluster.controllers.ids;
    },
  ),
];
