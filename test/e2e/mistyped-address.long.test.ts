import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AdminClient } from '../../src/client/admin-client.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { freePorts, quorate } from './cluster.ts';
import { Program } from './program.ts';
import { TIMEOUT_MS, until } from './until.ts';

const IDS = [1, 2, 3];
const dir = scratchForAllTests();

const fileOf = (id: number): string => join(dir, `${id}.properties`);
const addressOf = (port: number | undefined): string => `127.0.0.1:${port}`;

function writeFiles(bound: readonly number[], advertised: readonly number[]): void {
  for (const id of IDS) {
    const lines = [
      'process.roles=controller',
      `node.id=${id}`,
      `log.dirs=${join(dir, `${id}`)}`,
      'controller.listener.names=CONTROLLER',
      `controller.quorum.bootstrap.servers=${bound.map(addressOf)}`,
      `listeners=CONTROLLER://${addressOf(bound[id - 1])}`,
      `advertised.listeners=CONTROLLER://${addressOf(advertised[id - 1])}`,
    ];
    writeFileSync(fileOf(id), lines.join('\n'));
  }
}

/** Waits until a leader has recorded these ports, and all voters have its whole log. */
async function untilQuorumAt(ports: readonly number[]): Promise<void> {
  const admin = AdminClient.connect({ bootstrap: ports.map(addressOf) });
  await until(async () => {
    const configs = [{ name: 'log.retention.ms', value: `${Date.now()}` }];
    const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
    const before = (await admin.describeQuorum()).highWatermark ?? 0;
    await admin.execute({ kind: 'AlterConfigs', resources, validateOnly: false });
    const { voters } = await admin.describeQuorum();
    expect(voters.map(({ endpoints }) => endpoints[0]?.port)).toEqual(ports);
    return voters.every(({ logEndOffset }) => (logEndOffset ?? 0) > before);
  }, 'a working quorum').finally(() => admin.close());
}

async function leaderAt(ports: readonly number[]): Promise<number> {
  const admin = AdminClient.connect({
    bootstrap: ports.map(addressOf),
    timeoutMs: TIMEOUT_MS,
    unreachableAfterMs: TIMEOUT_MS,
  });
  const { leaderId } = await admin.describeQuorum().finally(() => admin.close());
  return Number(leaderId);
}

test('the quorum outlives a wrong advertised port on every voter, and follows a real move', async () => {
  const [first, second] = [await freePorts(3), await freePorts(3)];
  const uuid = async (): Promise<string> => (await quorate('storage', 'random-uuid')).trim();
  const voters = await Promise.all(IDS.map(async (id) => `${id}@${addressOf(first[id - 1])}:${await uuid()}`));
  const format = ['storage', 'format', '-t', await uuid(), '--initial-controllers', voters.join()];
  const running = new Map<number, Program>();
  const start = (id: number): void => void running.set(id, Program.quorate(['controller', '-c', fileOf(id)]));
  const stopAll = async (): Promise<void> =>
    void (await Promise.all([...running.values()].map((each) => each.crash())));
  onTestFinished(stopAll);
  writeFiles(first, first);
  for (const id of IDS) await quorate(...format, '-c', fileOf(id));
  for (const id of IDS) start(id);
  await untilQuorumAt(first);

  writeFiles(first, second);
  for (const id of IDS) {
    await running.get(id)?.stop();
    start(id);
    await untilQuorumAt(first);
  }

  // A follower starts last. Nobody calls it at its new address, so it must ask the bootstrap servers.
  const late = ((await leaderAt(first)) % IDS.length) + 1;
  await running.get(late)?.crash();
  await stopAll();
  writeFiles(second, second);
  for (const id of IDS) if (id !== late) start(id);
  await leaderAt(second);
  start(late);
  await untilQuorumAt(second);
});
