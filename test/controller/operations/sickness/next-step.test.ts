import { expect, test } from 'vitest';
import type { Dependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import { nextStep, type Step } from '../../../../src/controller/operations/sickness/next-step.ts';
import type { Finding, Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { closedBy, dependents, finding, ONE_PARTITION, orderLockOut, report } from './evidence.ts';
import { SickScene } from './scene.ts';

const NEEDED = { needing: ONE_PARTITION };
const LEADS = { movable: 1 };
const CLOSED = closedBy('NOT_IDEMPOTENT');
const UNREAD = { ...closedBy('UNREAD'), toRead: new Map([[2, new Set(['t'])]]) };

test.each<[string, Finding, Partial<Dependents>, Step]>([
  ['leaves a slow broker alone', finding('DISK_SLOW'), LEADS, 'rest'],
  [
    'leaves a paused machine alone, which cannot lock clients out',
    finding('LOST', { mandate: 'AFTER_LOCK_OUT' }),
    {},
    'rest',
  ],
  ['fences a mere follower without a lock-out', finding('UNREACHABLE'), {}, 'fence'],
  ['fences a broker that is down whatever needs it', finding('FROZEN'), NEEDED, 'fence'],
  ['fences no broker twice', finding('FROZEN'), { wasFenced: true }, 'rest'],
  ['fences no serving broker that is needed', finding('UNREACHABLE'), NEEDED, 'rest'],
  ['fences no broker whose gate is closed', finding('FROZEN'), CLOSED, 'rest'],
  ['moves nothing from a lost broker whose gate is closed', finding('LOST'), { ...LEADS, ...CLOSED }, 'rest'],
  ['moves the other partitions while heartbeats go on', finding('UNREACHABLE'), { ...LEADS, ...CLOSED }, 'move'],
  ['has the logs read first', finding('FROZEN'), UNREAD, 'read'],
  ['has no log read for a slow broker', finding('DISK_SLOW'), UNREAD, 'rest'],
  ['fences no broker that the other brokers may reach', finding('UNREACHABLE', { mayServeBrokers: true }), {}, 'rest'],
  ['cures the partitions that wait at a broken link', finding('LINK_BROKEN'), { curable: 1 }, 'cure'],
  ['fences nobody at a broken link', finding('LINK_BROKEN'), {}, 'rest'],
  ['locks no client out at a broken link', finding('LINK_BROKEN'), LEADS, 'rest'],
  [
    'cures nothing at a broken link while one end may only have paused',
    finding('LINK_BROKEN', { mandate: 'AFTER_LOCK_OUT' }),
    { curable: 1 },
    'rest',
  ],
  ['locks the clients of a hung leader out', finding('FROZEN'), LEADS, 'lockOut'],
  ['does not count on the node of a lost broker', finding('LOST'), LEADS, 'fence'],
  [
    'locks no client out before a move from their blocked port',
    finding('UNREACHABLE', { blocked: 'CLIENTS' }),
    { ...LEADS, ...NEEDED },
    'move',
  ],
  [
    'takes nothing from a hung broker that cannot be fenced',
    finding('DISK_HUNG', { isDown: false }),
    { ...LEADS, ...NEEDED },
    'rest',
  ],
  [
    'acts on such a broker once it is fenced',
    finding('DISK_HUNG', { isDown: false }),
    { ...LEADS, ...NEEDED, wasFenced: true },
    'lockOut',
  ],
])('%s', (_, found, counts, step) => {
  const scene = new SickScene();
  expect(nextStep(scene.decision, scene.sideline(found), dependents(counts))).toBe(step);
});

test('takes no leadership from a hung broker whose node cannot lock clients out', () => {
  const scene = new SickScene();
  const sick = scene.sideline(finding('FROZEN'));
  scene.store(report(1, { canLockOut: false }));
  expect(nextStep(scene.decision, sick, dependents(LEADS))).toBe('rest');
});

test.each<[Symptom, Step]>([
  ['FROZEN', 'rest'],
  ['UNREACHABLE', 'fence'],
])('if the lock-out for %s does not come in time, the step is "%s"', (symptom, step) => {
  const scene = new SickScene();
  const sick = scene.sideline(finding(symptom));
  orderLockOut(sick, scene.nowMs);
  expect(nextStep(scene.decision, sick, dependents(LEADS))).toBe('wait');
  scene.pass(2_000);
  expect(nextStep(scene.decision, sick, dependents(LEADS))).toBe(step);
});

test('relies on a lock-out only until well before the lease of a silent node ends', () => {
  const scene = new SickScene();
  const sick = scene.sideline(finding('FROZEN'));
  orderLockOut(sick, scene.nowMs);
  sick.noteReport(report(1, { lockOutId: 1 }), scene.nowMs);
  const steps = [1_499, 1].map((ms) => {
    scene.pass(ms);
    return nextStep(scene.decision, sick, dependents(LEADS));
  });
  expect(steps).toEqual(['fence', 'rest']);
});

test.each<[string, Finding, Partial<Dependents>, boolean]>([
  ['is about to be fenced', finding('UNREACHABLE'), {}, true],
  ['is fenced', finding('UNREACHABLE'), { ...NEEDED, wasFenced: true }, true],
  ['is needed', finding('UNREACHABLE'), NEEDED, false],
  ['has a closed gate', finding('UNREACHABLE'), CLOSED, false],
  ['is fenced, but has a closed gate', finding('UNREACHABLE'), { ...CLOSED, wasFenced: true }, false],
  ['the other brokers may reach', finding('UNREACHABLE', { mayServeBrokers: true }), {}, false],
])('locks clients out only for a fencing: a broker that %s', (_, found, counts, locksOut) => {
  const scene = new SickScene();
  const step = nextStep(scene.decision, scene.sideline(found), dependents({ ...LEADS, ...counts }));
  expect(step).toBe(locksOut ? 'lockOut' : 'move');
});

test.each([
  ['CLIENTS', 599, 'wait'],
  ['CLIENTS', 600, 'fence'],
  ['REPLICAS', 0, 'fence'],
] as const)('at a blocked port for %s, the step %i ms after a change is "%s"', (blocked, ms, step) => {
  const scene = new SickScene();
  const sick = scene.sideline(finding('UNREACHABLE', { blocked }));
  sick.removal.noteChange(scene.nowMs - ms);
  expect(nextStep(scene.decision, sick, dependents())).toBe(step);
});
