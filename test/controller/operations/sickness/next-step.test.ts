import { expect, test } from 'vitest';
import type { Dependents } from '../../../../src/controller/operations/sickness/dependents.ts';
import { nextStep, readsLeader, type Step } from '../../../../src/controller/operations/sickness/next-step.ts';
import type { Finding, Symptom } from '../../../../src/controller/operations/sickness/symptoms.ts';
import { beginComparison, comparisonAt, dependents, finding, LEADERSHIP, ONE_PARTITION, report } from './evidence.ts';
import { SickScene } from './scene.ts';

const NEEDED = { needing: ONE_PARTITION };
const LEADS = { leaderships: [LEADERSHIP] };

test.each<[string, Finding, Partial<Dependents>, Step]>([
  ['leaves a slow broker alone', finding('DISK_SLOW'), LEADS, 'rest'],
  [
    'leaves a paused machine alone, which cannot lock clients out',
    finding('LOST', { mandate: 'AFTER_LOCK_OUT' }),
    {},
    'rest',
  ],
  ['fences a mere follower without a comparison', finding('UNREACHABLE'), {}, 'fence'],
  [
    'fences a broker that is down whatever needs it',
    finding('FROZEN'),
    { ...NEEDED, lossless: ONE_PARTITION },
    'fence',
  ],
  ['fences no broker twice', finding('FROZEN'), { wasFenced: true }, 'rest'],
  ['fences no serving broker that is needed', finding('UNREACHABLE'), NEEDED, 'rest'],
  ['fences no serving broker that leads a lossless topic', finding('UNREACHABLE'), { lossless: ONE_PARTITION }, 'rest'],
  ['fences no broker that the other brokers may reach', finding('UNREACHABLE', { mayServeBrokers: true }), {}, 'rest'],
  ['cures the partitions that wait at a broken link', finding('LINK_BROKEN'), { curable: ONE_PARTITION }, 'cure'],
  ['fences nobody at a broken link', finding('LINK_BROKEN'), {}, 'rest'],
  ['locks no client out at a broken link', finding('LINK_BROKEN'), LEADS, 'rest'],
  [
    'cures nothing at a broken link while one end may only have paused',
    finding('LINK_BROKEN', { mandate: 'AFTER_LOCK_OUT' }),
    { curable: ONE_PARTITION },
    'rest',
  ],
  ['compares the logs of a hung leader', finding('FROZEN'), LEADS, 'compare'],
  ["compares the logs of a lost leader's followers", finding('LOST'), LEADS, 'compare'],
  [
    'compares nothing at a blocked port for clients',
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
    'compare',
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

test('does not count on the node of a lost broker', () => {
  const scene = new SickScene();
  expect(readsLeader(scene.decision, scene.sideline(finding('LOST')), dependents(LEADS))).toBe(false);
});

test.each<[Symptom, Step]>([
  ['FROZEN', 'rest'],
  ['UNREACHABLE', 'fence'],
])('if the lock-out for %s does not come in time, the step is "%s"', (symptom, step) => {
  const scene = new SickScene();
  const sick = scene.sideline(finding(symptom));
  beginComparison(sick, comparisonAt(scene.nowMs));
  expect(nextStep(scene.decision, sick, dependents(LEADS))).toBe('wait');
  scene.pass(2_000);
  expect(nextStep(scene.decision, sick, dependents(LEADS))).toBe(step);
});

test.each<[string, Finding, Partial<Dependents>, boolean]>([
  ['is about to be fenced', finding('UNREACHABLE'), {}, true],
  ['is fenced', finding('UNREACHABLE'), { ...NEEDED, wasFenced: true }, true],
  ['is needed', finding('UNREACHABLE'), NEEDED, false],
  ['leads a lossless topic', finding('UNREACHABLE'), { lossless: ONE_PARTITION }, false],
  ['the other brokers may reach', finding('UNREACHABLE', { mayServeBrokers: true }), {}, false],
])('locks clients out only for a fencing: a broker that %s', (_, found, counts, locksOut) => {
  const scene = new SickScene();
  expect(readsLeader(scene.decision, scene.sideline(found), dependents({ ...LEADS, ...counts }))).toBe(locksOut);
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
