/** The options, the choice of nodes, and the summaries of `npm run bench -- failures`. */
import { describe, expect, test } from 'vitest';
import { CASES, failureOf } from '../../bench/failures/cases.ts';
import { type Impact, summarize } from '../../bench/failures/impact.ts';
import { parseFailureOptions, seriesOf } from '../../bench/failures/options.ts';
import { stepsIn, summarizeSteps } from '../../bench/failures/steps.ts';
import { must } from '../../src/base/assert.ts';

describe('the options', () => {
  const parse = (line: string): unknown => parseFailureOptions(line.split(' '));

  test('compare both systems in five runs by default', () => {
    expect(parse('failures')).toMatchObject({
      controllers: ['quorate', 'kafka'],
      roles: ['follower'],
      runs: 5,
      lengthMs: 60_000,
      tunedSettings: ['request.timeout.ms=1500'],
    });
  });

  test('choose failures, systems, nodes and settings', () => {
    const line =
      'failures --cases full,port --controllers kafka --nodes active --release 3.9.2 --secure --producer a=1';
    expect(parse(line)).toMatchObject({
      cases: [{ name: 'port' }, { name: 'full' }],
      controllers: ['kafka'],
      roles: ['active'],
      release: '3.9.2',
      isSecured: true,
      tunedSettings: ['request.timeout.ms=1500', 'a=1'],
    });
  });

  test("give a variant its own cluster, and Kafka's controllers their own number of runs", () => {
    const line = 'failures --cases port --runs 3 --kafka-runs 1 --setting a=1 --variant b=2';
    expect(seriesOf(parseFailureOptions(line.split(' ')))).toMatchObject([
      { name: 'quorate', settings: ['a=1'], cases: [{ name: 'port' }], runs: 3 },
      { name: 'quorate-variant', settings: ['a=1', 'b=2'], cases: [{ name: 'hang' }, { name: 'freeze' }], runs: 3 },
      { name: 'kafka', settings: ['a=1'], cases: [{ name: 'port' }], runs: 1 },
    ]);
  });

  test.for([
    ['--cases port,fire', '--cases does not know "fire"'],
    ['--nodes leader', '--nodes does not know "leader"'],
    ['--runs 0', '--runs needs a whole number above 0, not 0'],
    ['--seconds 1m', '--seconds needs a whole number above 0, not 1m'],
    ['--release 3.9', '--release needs a version'],
    ['--setting fast', '--setting needs KEY=VALUE'],
    ['outage', 'failures runs alone: remove "outage"'],
  ])('reject %s', ([line, message]) => {
    expect(() => parse(`failures ${line}`)).toThrow(message);
  });
});

describe('a cut link', () => {
  const link = must(
    CASES.find(({ name }) => name === 'link'),
    'there is such a case',
  );

  test("on a follower's node spares the active controller, and hits the followers in turn", () => {
    expect([0, 1].map((run) => failureOf(link, 'follower', 2, run))).toMatchObject([
      { node: 1, peer: 3 },
      { node: 3, peer: 1 },
    ]);
  });

  test("on the active controller's node leads to a follower", () => {
    expect(failureOf(link, 'active', 2, 0)).toMatchObject({ node: 2, peer: 1 });
  });

  test('needs an active controller', () => {
    expect(() => failureOf(link, 'follower', -1, 0)).toThrow('the active controller -1 is none of the nodes');
  });
});

describe('a summary', () => {
  const run = (longestWaitMs: number, more: Partial<Impact> = {}): Impact => {
    return { longestWaitMs, lastedUntilMended: false, sent: 1000, delayed: 0, failed: 0, unread: 0, ...more };
  };
  const stuck = run(61_000, { lastedUntilMended: true });

  test('has the medians of waits and shares, and the sums of failed and unread messages', () => {
    const runs = [
      run(9000, { delayed: 500, failed: 2 }),
      run(2000, { unread: 1 }),
      run(3000, { delayed: 25, failed: 1 }),
    ];
    expect(summarize(runs, true)).toBe('3000 ms (2000 to 9000); 2.5 % waited over 1 s; 3 failed; 1 never read');
  });

  test.for([
    ['all', [stuck, stuck], 'until mended'],
    ['most', [stuck, run(2000), stuck], 'until mended in 2 of 3'],
    ['few', [stuck, run(2000), run(3000)], '3000 ms, but until mended in 1 of 3'],
  ] as const)('says so if %s of the waits lasted until the mend', ([, runs, text]) => {
    expect(summarize(runs, true).split(';')[0]).toBe(text);
  });

  test('has no share of delayed messages if the failures were mended early', () => {
    expect(summarize([run(2000, { delayed: 250 })], false)).toContain('; 250 messages waited over 1 s;');
  });

  test('counts a producer that could not send as delayed', () => {
    expect(summarize([{ ...stuck, sent: 0 }], true)).toContain('100.0 % waited');
  });
});

describe('the steps of a run', () => {
  const line = (event: string, atMs: number): string => JSON.stringify({ time: new Date(atMs).toISOString(), event });

  test('are the first line of each event between the failure and the mend', () => {
    const lines = [900, 2700, 2300].map((atMs) => line('broker-sick', atMs));
    const log = [...lines, 'a line of Kafka', line('kafka-broker-ended', 6100)].join('\n');
    expect(stepsIn(log, 1000, 6000)).toEqual({ 'broker-sick': 1300 });
  });

  test('say so if only some runs have an event', () => {
    expect(summarizeSteps([{ 'broker-sick': 1300, 'broker-fenced': 1400 }, { 'broker-sick': 1200 }])).toBe(
      'broker-sick 1300 ms (1200 to 1300); broker-fenced 1400 ms (1400 to 1400) in 1 of 2',
    );
  });
});
