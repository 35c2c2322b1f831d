import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { buildShim, ShimSide } from '../faults/shim/shim.ts';
import type { Cluster } from './cluster.ts';
import { createTopicOnce } from './paper-broker.ts';
import { hasCaughtUp, startCluster } from './start-cluster.ts';
import { until } from './until.ts';

const scratch = mkdtempSync(join(tmpdir(), 'quorate-full-'));
const shim = buildShim(scratch);
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/**
 * On some disks, reserved space is no guarantee (btrfs, ZFS, thin volumes, quotas over NFS). There, every write fails.
 */
describe.skipIf('reason' in shim).each([false, true])('a full disk (overwriting needs space: %s)', (overwriting) => {
  /** The log reserves small pieces, so that it needs space often. The test is not about slow flushes. */
  const yaml = '  flushBoundMs: 20000\nlog:\n  preallocateBytes: 64 KiB\n';

  async function start(controllers: number) {
    const sides = new Map<number, ShimSide>();
    const prepare = async (id: number, dir: string): Promise<readonly string[]> => {
      const side = new ShimSide('library' in shim ? shim.library : '', dir, mkdtempSync(join(scratch, 'side-')));
      sides.set(id, side);
      return ['env', ...Object.entries(side.env).map(([name, value]) => `${name}=${value}`)];
    };
    return { ...(await startCluster({ controllers, brokers: 3, yaml, prepare })), sides };
  }

  const saysNoSpace = (running: Cluster, id: number): boolean =>
    readFileSync(running.logFile(id), 'utf8').includes('"event":"no-space"');

  /** Creates topics until one is rejected. Returns the acknowledged names. */
  async function createUntilRefused(admin: AdminClient): Promise<readonly string[]> {
    for (let i = 0; ; i++) {
      try {
        await createTopicOnce(admin, `full-${i}`, 2_000, 3);
      } catch (thrown) {
        expect(thrown).toBeInstanceOf(QuorateError);
        return Array.from({ length: i }, (_, made) => `full-${made}`);
      }
    }
  }

  async function expectToServe(running: Cluster, names: readonly string[]): Promise<void> {
    await until(async () => {
      await createTopicOnce(running.admin(3_000), `after-${Date.now()}`, 3, 3);
      return true;
    }, 'writes after there is space again');
    const present = (await running.admin().listTopics()).topics.map(({ name }) => name);
    expect(present).toEqual(expect.arrayContaining([...names]));
    expect(running.ids.filter((id) => !running.isRunning(id))).toEqual([]);
  }

  test.each([1, 3])(
    'on all %d controllers rejects writes, but stops no controller and loses nothing',
    async (count) => {
      const { running, admin, sides } = await start(count);
      await createTopicOnce(admin, 'before', 3, 3);
      for (const side of sides.values()) side.takeSpace({ overwriting });
      const acknowledged = await createUntilRefused(running.admin(3_000));
      await until(() => running.ids.some((id) => saysNoSpace(running, id)), 'a full disk to be noticed');
      expect(running.ids.filter((id) => !running.isRunning(id))).toEqual([]);
      await running.kill(1);
      running.start(1);
      for (const side of sides.values()) side.giveSpace();
      await expectToServe(running, ['before', ...acknowledged]);
    },
  );

  test('on the active controller moves leadership, and the controller catches up once there is space', async () => {
    const { running, admin, sides } = await start(3);
    const full = await running.activeController(admin);
    sides.get(full)?.takeSpace({ overwriting });
    const acknowledged: string[] = [];
    await until(async () => {
      // The outcome of a command may be unknown if leadership moves meanwhile. The next one has an outcome.
      const name = `t-${Date.now()}`;
      await createTopicOnce(admin, name, 2_000, 3);
      acknowledged.push(name);
      return (await running.activeController(admin)) !== full;
    }, 'leadership to move away from the full disk');
    expect([running.isRunning(full), saysNoSpace(running, full)]).toEqual([true, true]);
    sides.get(full)?.giveSpace();
    await until(() => hasCaughtUp(admin, full), 'the one whose disk was full to have caught up');
    await expectToServe(running, acknowledged);
  });
});
