import { expect, test } from 'vitest';
import { allocateProducerIds } from '../../../src/controller/brokers/allocate-producer-ids.ts';
import { BareTerm } from './bare-term.ts';

test('allocates the last block that ends at a safe integer, and then fails', () => {
  const term = new BareTerm();
  const sender = { brokerId: 1, brokerEpoch: term.broker(1).brokerEpoch };
  const producerIdStart = Number.MAX_SAFE_INTEGER - 1_000;
  term.write({ kind: 'ProducerIds', ...sender, nextProducerId: producerIdStart });
  const allocate = () => term.perform(allocateProducerIds(term.decision, { kind: 'AllocateProducerIds', ...sender }));
  expect([allocate(), allocate()]).toMatchObject([{ producerIdStart }, { code: 'UNKNOWN_SERVER_ERROR' }]);
});
