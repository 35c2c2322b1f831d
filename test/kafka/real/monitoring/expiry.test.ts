import { describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { adoptAndCompare, expectExpiry } from './compare-mbeans.ts';

const dir = scratchForEachTest();

describe.skipIf(kafkaProblem() !== null)("the MBeans are Kafka's, and expire while the controller hangs", () => {
  test('on a node without a broker', async () => {
    const voter = await adoptAndCompare(dir, { separateBrokers: 1 });
    expect(voter.ofQuorate).toEqual(voter.ofKafka);
    await expectExpiry(voter);
  });

  test('on a combined node of Kafka 3.9, which has other types', async () => {
    await expectExpiry(await adoptAndCompare(dir, { version: '3.9.2' }));
  });
});
