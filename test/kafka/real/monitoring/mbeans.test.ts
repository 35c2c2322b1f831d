import { expect, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { scratchForEachTest } from '../../../fixtures/scratch.ts';
import { adoptAndCompare } from './compare-mbeans.ts';

const dir = scratchForEachTest();

test.skipIf(kafkaProblem() !== null)("a combined node has the MBeans of Kafka's controller", async () => {
  const { ofKafka, ofQuorate } = await adoptAndCompare(dir, {});
  expect(ofQuorate).toEqual(ofKafka);
});
