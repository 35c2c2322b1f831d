import { describe, expect, test } from 'vitest';
import { brokerHeartbeat } from '../../../src/controller/brokers/broker-heartbeat.ts';
import { CORDONED_LOG_DIRS } from '../../../src/metadata/configs.ts';
import { heartbeat, named } from '../requests.ts';
import { BareTerm } from './bare-term.ts';

const [A, B, C] = [named('a'), named('b'), named('c')];
const STOP = { wantShutDown: true };
const WAITS = { shouldShutDown: false };

/** Broker 1 has the directories A and B. It leads one partition in each. */
function leading(): BareTerm {
  const term = new BareTerm([2, 3]);
  term.register(1, [A, B]);
  term.create(
    't',
    [A, B].map((directory) => ({ replicas: [1, 2], directories: [directory, named('disk of 2')] })),
  );
  return term;
}

test('unfences a broker once it has applied its own registration', () => {
  const term = leading();
  term.fence(1);
  const { brokerEpoch } = term.broker(1);
  expect(term.beat(1, { metadataEndOffset: brokerEpoch })).toMatchObject({ isFenced: true, isCaughtUp: false });
  expect(term.beat(1, { metadataEndOffset: brokerEpoch + 1 })).toMatchObject({ isFenced: false, isCaughtUp: true });
});

test('lets a fenced leader give up the partitions of a failed directory before it is unfenced', () => {
  const term = leading();
  term.fence(1);
  expect(term.beat(1, { offlineLogDirs: [A] })).toMatchObject({ isFenced: true });
  expect(term.partitionsOf('t')).toMatchObject([
    { leader: 2, isr: [2] },
    { leader: 1, isr: [1, 2] },
  ]);
  expect(term.beat(1, { offlineLogDirs: [A] })).toMatchObject({ isFenced: false });
});

test('unfences a broker with a failed directory at once if it leads nothing', () => {
  const term = leading();
  term.beat(1, { wantFence: true });
  term.beat(1, { offlineLogDirs: [A] });
  expect(term.broker(1)).toMatchObject({ fenced: false, logDirs: [B] });
});

test('never unfences a broker that was fenced during its shutdown, and lets it stop without a record', () => {
  const term = new BareTerm();
  term.change(1, { fenced: true, inControlledShutdown: true });
  const { endOffset } = term;
  expect(term.beat(1)).toMatchObject({ isFenced: true });
  expect(term.beat(1, STOP)).toMatchObject({ shouldShutDown: true });
  expect(term.endOffset).toBe(endOffset);
});

test('neither unfences a broker nor lets it stop during the head start of its departure', () => {
  const term = new BareTerm([1, 2]);
  term.fence(1);
  term.change(2, { inControlledShutdown: true });
  for (const brokerId of [1, 2]) term.context.departures.add(brokerId, term.nowMs + 500, 'headStart');
  expect([term.beat(1), term.beat(2, STOP)]).toMatchObject([{ isFenced: true }, WAITS]);
});

test('lets a broker stop when every other one has applied its departure, although the log has grown since', () => {
  const term = leading();
  term.beat(1, STOP);
  const metadataEndOffset = term.endOffset;
  term.write({ kind: 'NoOp' });
  term.beat(2, { metadataEndOffset });
  term.beat(3, { metadataEndOffset: metadataEndOffset - 1 });
  expect(term.beat(1, { ...STOP, offlineLogDirs: [A] })).toMatchObject(WAITS);
  term.beat(3, { metadataEndOffset });
  expect(term.beat(1, STOP)).toMatchObject({ shouldShutDown: true });
});

test('waits for the end of a departure that needs a transaction', () => {
  const term = new BareTerm([1, 2], { maxBatchOffsets: 3 });
  term.create('t', new Array(3).fill({ replicas: [1, 2] }));
  term.beat(1, STOP);
  term.beat(2, { metadataEndOffset: term.endOffset - 1 });
  expect(term.beat(1, STOP)).toMatchObject(WAITS);
  term.beat(2);
  expect(term.beat(1, STOP)).toMatchObject({ shouldShutDown: true });
});

test('notes why it has fenced a broker, and nothing about one that serves', () => {
  const term = leading();
  term.beat(1);
  expect(term.context.sessions.get(1)?.fencing).toBeNull();
  term.beat(1, { offlineLogDirs: [A, B] });
  expect(term.context.sessions.get(1)?.fencing?.reason).toContain('all of its log directories are offline');
});

test('reports each heartbeat and each arrival to the watch for sick brokers', () => {
  const term = new BareTerm();
  const events: string[] = [];
  term.fence(2);
  const view = term.view({
    noteHeartbeat: ({ brokerId }) => events.push(`heartbeat ${brokerId}`),
    noteArrival: (brokerId) => events.push(`arrival ${brokerId}`),
  });
  for (const brokerId of [1, 2]) brokerHeartbeat(view, heartbeat(term, brokerId));
  expect(events).toEqual(['heartbeat 1', 'heartbeat 2', 'arrival 2']);
});

test('stores the cordoned directories from metadata.version 30 on, and keeps them if a heartbeat names none', () => {
  const term = new BareTerm([]);
  term.register(1, [A, B, C]);
  term.write({ kind: 'FeatureLevel', name: 'metadata.version', level: 30 });
  term.beat(1, { cordonedLogDirs: [A, B] });
  term.beat(1, { cordonedLogDirs: [A, C] });
  term.beat(1);
  expect(term.broker(1).cordonedLogDirs).toEqual([A, C]);
});

test('writes the loss of a directory in a batch of its own if the partitions have filled one', () => {
  const term = new BareTerm([], { maxBatchOffsets: 3 });
  term.register(1, [A, B]);
  term.create('t', new Array(3).fill({ replicas: [1], directories: [A] }));
  term.beat(1, { offlineLogDirs: [A] });
  expect([term.state.partitions.leadsOf(1), term.broker(1).logDirs]).toEqual([0, [B]]);
});

describe('a stored cordon', () => {
  const cordonOf = (term: BareTerm): string | null => term.state.configs.valueOf('BROKER', '1', CORDONED_LOG_DIRS);

  test('gets another text with the same directories each time that its broker is unfenced', () => {
    const term = leading();
    term.configure(CORDONED_LOG_DIRS, '/a,/b', '1');
    const texts = [cordonOf(term)];
    for (let start = 0; start < 9; start++) {
      term.fence(1);
      term.beat(1);
      // A broker that lags may see several renewals as one change.
      expect(texts.slice(-3)).not.toContain(cordonOf(term));
      texts.push(cordonOf(term));
    }
    for (const text of texts) expect(text).toMatch(/^\/a,\/b {0,3}$/);
  });

  test('stays as it is while its broker loads its configs, and while it runs', () => {
    const term = leading();
    term.configure(CORDONED_LOG_DIRS, '/a', '1');
    term.beat(1);
    term.fence(1);
    term.beat(1, { wantFence: true });
    expect(cordonOf(term)).toBe('/a');
  });

  test.for([null, '', 'x'.repeat(32_767)])(
    'is not written if it is missing, empty or at the size limit (%#)',
    (value) => {
      const term = leading();
      if (value !== null) term.configure(CORDONED_LOG_DIRS, value, '1');
      term.fence(1);
      term.beat(1);
      expect([term.broker(1).fenced, cordonOf(term)]).toEqual([false, value]);
    },
  );
});
