/** Which endpoints a leader records. */
import { expect, test } from 'vitest';
import { endpointsOf } from '../cluster.ts';
import { fetchOf, MOVED } from '../peer-messages.ts';
import { elected, leading, voterOf } from '../replica.ts';

const TWO_LISTENERS = [...endpointsOf(2), { name: 'CONTROLLER', host: 'node2', port: 1 }];
const NO_PORT = [{ name: 'QUORATE', host: 'node2', port: 0 }];

test.each([
  ['records another listener beside the same address', endpointsOf(2), TWO_LISTENERS, TWO_LISTENERS],
  ['records the first address of a voter', [], MOVED, MOVED],
  ['ignores a first address without a port', [], NO_PORT, []],
  ['ignores a new address without a port', endpointsOf(2), NO_PORT, endpointsOf(2)],
])('%s, and sends no probe', (_name, before, reported, recorded) => {
  const node = elected({ voters: [1, voterOf(2, { endpoints: before }), 3] })
    .flush()
    .fail(2, 'BeginQuorumEpoch');
  expect(node.receive(fetchOf(2, 6, { endpoints: reported })).status.voters[1]?.endpoints).toEqual(recorded);
  expect(node.sent('BeginQuorumEpoch', 2)).toHaveLength(1);
});

test('probes a new address at most every 200 ms, one request at a time', () => {
  const fetch = fetchOf(2, 6, { endpoints: MOVED });
  const node = leading().receive(fetch).fail(2, 'BeginQuorumEpoch');
  const probesUntil = (endMs: number) =>
    node
      .runTo(endMs, fetch)
      .sent('BeginQuorumEpoch')
      .filter(({ endpoints }) => endpoints === MOVED).length;
  expect([199, 200, 499].map(probesUntil)).toEqual([1, 2, 2]);
});

test.each([
  ['elsewhere:9999', MOVED],
  ['', MOVED],
  ['node1:9001', endpointsOf(1)],
])('after a fetch that was sent to "%s", a leader that has moved records %j', (sentTo, recorded) => {
  const node = elected({ options: { endpoints: MOVED } })
    .flush()
    .receive(fetchOf(2, 6, { sentTo }));
  expect(node.status.voters[0]?.endpoints).toEqual(recorded);
});
