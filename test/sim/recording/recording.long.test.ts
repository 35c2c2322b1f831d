import { expect, test } from 'vitest';
import { generate } from '../generate/generate.ts';
import { run } from '../run.ts';
import { describeFault } from './describe-fault.ts';
import { recordRun } from './record-run.ts';
import { DOWN } from './recording.ts';
import { recordingText } from './recording-text.ts';

test('a recording has every election and fault of its run, and the commits of every node', () => {
  const outcome = run(generate('lite', 7));
  const { counters, timeline } = outcome.world;
  const { moments, faults, nodes, events, committed, broken } = recordRun(outcome);
  const struck = counters.entries().filter(([name]) => /^fault\.\w+$/.test(name));
  expect(faults).toHaveLength(struck.reduce((sum, [, count]) => sum + count, 0));
  expect(moments.filter(({ text }) => / leads epoch /.test(text))).toHaveLength(counters.get('elections'));
  expect([events, broken]).toEqual([timeline.trace.count, null]);
  expect(nodes.filter(({ commits }) => commits.length === 0)).toEqual([]);
  expect(Math.max(...nodes.map(({ commits }) => commits.at(-1)?.[1] ?? 0))).toBe(committed);
});

test('a controller that is killed is down from that moment until its restart', () => {
  const crash = { kind: 'crash', atMs: 900, node: 2, power: null, silent: false, downMs: 300 } as const;
  const faults = [{ ...crash, trigger: { kind: 'now' } }] as const;
  const { nodes, moments } = recordRun(run({ ...generate('lite', 7), faults }));
  const changes = nodes.find(({ id }) => id === 2)?.changes ?? [];
  const down = changes.findIndex(({ to }) => to === DOWN);
  expect(changes[down]?.wallMs).toBe(900);
  expect(changes[down + 1]?.wallMs).toBeGreaterThanOrEqual(1200);
  expect(moments.map(({ text }) => text).filter((text) => /^controller 2 (is|runs)/.test(text))).toEqual([
    'controller 2 is killed',
    'controller 2 is down',
    'controller 2 runs again',
  ]);
});

test('the text of a failed run fits on a screen, and ends with the step that broke the invariant', () => {
  const outcome = run(generate('lite', 100), { canary: true });
  const recording = recordRun(outcome);
  const [first] = recording.moments;
  const moments = [...Array.from({ length: 200 }, () => first ?? []).flat(), ...recording.moments];
  const lines = recordingText({ ...recording, moments }).split('\n');
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(lines.at(-4)).toMatch(
    new RegExp(`^ +1.000 s +${outcome.world.timeline.trace.count} .*✗ this step breaks CANARY`),
  );
});

test('every generated fault is described in words', () => {
  const faults = Array.from({ length: 300 }, (_, seed) => generate('lite', seed).faults).flat();
  const texts = faults.map((fault) => describeFault(fault, [1, 2, 3]).text);
  expect(new Set(faults.map(({ kind }) => kind)).size).toBeGreaterThan(20);
  expect(texts.filter((text) => /[{}"]|undefined|null|NaN|\.\d{3}/.test(text))).toEqual([]);
});
