import { describe, expect, test } from 'vitest';
import { stepsIn, summarizeSteps } from './steps.ts';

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
