import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { QuorateError } from '../../../../src/base/error.ts';
import type { Admin } from '../../../../src/client/admin.ts';
import type { PeerProgram } from '../../../../src/net/kafka/peer-program.ts';
import { RegistrationWatch } from '../../../../src/node/supervisor/broker/registration-watch.ts';
import { brokerDescription } from '../../../fixtures/descriptions.ts';
import { SILENT } from '../../../server/runtime/formatted-node.ts';

let programs: readonly PeerProgram[];
let hasActiveController: boolean;
let watch: RegistrationWatch;

beforeEach(async () => {
  vi.useFakeTimers();
  [programs, hasActiveController] = [['quorate', 'quorate', 'quorate'], true];
  const admin = {
    execute: async () => {
      if (!hasActiveController) throw new QuorateError('UNREACHABLE', 'no controller responds');
      return { brokers: [brokerDescription({ brokerId: 7 })] };
    },
    close: async () => {},
  } as unknown as Admin;
  watch = new RegistrationWatch(7, SILENT, { open: async () => admin, findPrograms: async () => programs });
  await vi.advanceTimersByTimeAsync(0);
});
afterEach(async () => {
  await watch.close();
  vi.useRealTimers();
});

async function kindWith(running: readonly PeerProgram[], isActive: boolean): Promise<string> {
  [programs, hasActiveController] = [running, isActive];
  await vi.advanceTimersByTimeAsync(3_000);
  return watch.registration.kind;
}

test("stops waiting for Quorate's controllers when Kafka's are back, and watches again after the next migration", async () => {
  expect(watch.registration.kind).toBe('registered');
  expect(await kindWith([], false)).toBe('unavailable');
  expect(await kindWith(['kafka', 'kafka', 'kafka'], false)).toBe('unknown');
  expect(await kindWith(['quorate', 'quorate', 'quorate'], true)).toBe('registered');
});

test.each<[readonly PeerProgram[]]>([[['quorate']], [['quorate', 'kafka']], [['standIn', 'kafka']]])(
  'takes %j without a leader for an outage',
  async (running) => expect(await kindWith(running, false)).toBe('unavailable'),
);

test('stays ready if it leaves a silent controller, and asks the others', async () => {
  const opened: (readonly string[])[] = [];
  let isSilent = false;
  const open = async (silent: readonly string[]): Promise<Admin> => {
    opened.push(silent);
    let close = (): void => {};
    const hang = (): Promise<never> =>
      new Promise((_, reject) => {
        close = () => reject(new QuorateError('SHUTTING_DOWN', 'closed'));
      });
    const execute = async () =>
      isSilent && silent.length === 0 ? hang() : { brokers: [brokerDescription({ brokerId: 7, fenced: isSilent })] };
    return { execute, close: async () => close() } as unknown as Admin;
  };
  await watch.close();
  watch = new RegistrationWatch(7, SILENT, { open, findPrograms: async () => programs });
  await vi.advanceTimersByTimeAsync(0);
  isSilent = true;
  await vi.advanceTimersByTimeAsync(1_000);
  watch.leave(['a:1']);
  await vi.advanceTimersByTimeAsync(0);
  expect(watch.registration).toMatchObject({ kind: 'registered', fenced: false });
  await vi.advanceTimersByTimeAsync(1_000);
  expect([watch.registration, opened]).toMatchObject([{ fenced: true }, [[], ['a:1']]]);
});
