import { expect, test } from 'vitest';
import { blamedIn } from './blame.ts';
import { parseOptions } from './options.ts';

const LOG = [1, 2, 3, 4, 5]
  .map((brokerId) => ({
    event: 'broker-sick',
    brokerId,
    symptom: 'FROZEN',
    stage: brokerId < 5 ? 'SIDELINED' : 'REPORTED',
  }))
  .map((line) => JSON.stringify(line))
  .join('\n');

test.each([
  ['busy-disks', [1, 2, 3, 4]],
  ['log-recovery', [2, 3, 4]],
  ['cut-link', [3, 4]],
  ['cut-rack', [2, 3]],
  ['zone-link', [3]],
  ['zone-lost', [2, 3]],
])('in the case %s of node 1, the brokers %j are sidelined without a cause', (name, ids) => {
  const target = { controllers: 'quorate', layout: 'six-brokers', node: 1, voter: 1, peer: 2 } as const;
  expect(parseOptions(['--cases', name]).cases.flatMap((one) => blamedIn(LOG, one, target))).toEqual(ids);
});
