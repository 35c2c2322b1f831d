/** A controller's directory is copied, and the copy is started beside the original. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { Cluster, freePorts, STEADY_LEADER } from './cluster.ts';
import { type Outcome, run } from './program.ts';
import { hasCaughtUp } from './start-cluster.ts';
import { until } from './until.ts';

/** The copy needs these too. It exits only after rejections with no pause longer than its fetch timeout. */
const TIMERS = `timers:\n${STEADY_LEADER}`;

let cluster: Cluster;
let admin: AdminClient;

beforeAll(async () => {
  cluster = await Cluster.create({ controllers: 3, yaml: TIMERS });
  cluster.startAll();
  admin = cluster.admin();
  await untilAllCaughtUp();
});
afterAll(() => cluster.destroy());

test('a controller on a copied directory exits with 5, while the original keeps running and can restart', async () => {
  const leaderId = await leader();
  const id = (leaderId % 3) + 1;
  const outcome = await runCopy(id);
  expect(outcome.stderr).toContain(`error: another process is running as node ${id} with the same directory`);
  expect(outcome.stderr).toContain(`leader ${leaderId} has served that process`);
  expect(outcome.code).toBe(5);

  expect(cluster.isRunning(id)).toBe(true);
  await untilAllCaughtUp();
  await cluster.kill(id);
  cluster.start(id);
  await untilAllCaughtUp();
});

test("a controller on a copy of the leader's directory exits, and the leader keeps running", async () => {
  const leaderId = await leader();
  const outcome = await runCopy(leaderId);
  expect(outcome.stderr, outcome.stdout.slice(-4_000)).toContain(
    `error: another process is running as node ${leaderId} with the same directory`,
  );
  expect(outcome.stderr).toContain('that process is the leader, and the other nodes have rejected this one');
  expect(outcome.code).toBe(5);
  expect(await leader()).toBe(leaderId);
  await untilAllCaughtUp();
});

/** Waits until every voter has a new record. Older fetches may be those of a process that has ended since. */
async function untilAllCaughtUp(): Promise<void> {
  await until(() => admin.checkHealth().then(() => true), 'a new record');
  for (const id of cluster.ids) await until(() => hasCaughtUp(admin, id), `controller ${id} to catch up`);
}

const leader = (): Promise<number> => cluster.activeController(admin);

/** Starts a copy of this controller's directory at another address, and waits until it ends. */
async function runCopy(id: number): Promise<Outcome> {
  const copy = join(cluster.dir, `copy-${id}`);
  cpSync(cluster.controllerDir(id), copy, { recursive: true });
  const [port = 0] = await freePorts(1);
  const controllers = cluster.ids.map((each) => {
    const [dir, at] = each === id ? [copy, port] : [cluster.controllerDir(each), cluster.ports[each - 1] ?? 0];
    return `  - { id: ${each}, dir: ${dir}, listeners: { QUORATE: "127.0.0.1:${at}" } }\n`;
  });
  const config = join(cluster.dir, 'copy.yaml');
  writeFileSync(config, `controllers:\n${controllers.join('')}${TIMERS}`);

  return run(['controller', '-c', config, '--node-id', `${id}`]);
}
