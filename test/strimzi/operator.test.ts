/** The steps of docs/strimzi.md, under Strimzi's own operator. The tests of one cluster build on each other. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { pause } from '../e2e/until.ts';
import { deleteLoad, expectNothingLost, longestWaitMs, startLoad } from './load.ts';
import {
  create,
  createCluster,
  createPool,
  deleteCluster,
  edit,
  eventually,
  incarnations,
  isReady,
  kubectl,
  NAME,
  nodePods,
  type Pool,
  quorate,
  untilReconciled,
  variable,
} from './strimzi-cluster.ts';

const IDLE_MINUTES = Number(process.env.STRIMZI_IDLE_MINUTES ?? 10);
const BOTH: Pool = { name: 'both', roles: ['broker', 'controller'], replicas: 3 };
const SEPARATE: readonly Pool[] = [
  { name: 'brokers', roles: ['broker'], replicas: 2 },
  { name: 'controllers', roles: ['controller'], replicas: 3 },
];

async function expectControllers(runs: 'kafka' | 'quorate'): Promise<void> {
  const status = await quorate('adopt', '--status', ...(runs === 'kafka' ? ['--back'] : []), '--wait', '--json');
  expect(JSON.parse(status).nodes).toMatchObject([{ runs }, { runs }, { runs }]);
}

function withVariables(...names: readonly string[]): object {
  return { kafka: { template: { kafkaContainer: { env: names.map((name) => ({ name, value: 'true' })) } } } };
}

describe.each([
  ['combined nodes', [BOTH], 3],
  ['separate pools', SEPARATE, 2],
])('%s', (_name, pools, replicas) => {
  let startedMs = 0;
  beforeAll(async () => {
    await createCluster(pools, {
      'num.partitions': 6,
      'default.replication.factor': replicas,
      'offsets.topic.replication.factor': replicas,
      'min.insync.replicas': replicas - 1,
      'group.initial.rebalance.delay.ms': 0,
    });
    await startLoad();
  });
  beforeEach(() => {
    startedMs = Date.now();
  });
  afterEach(async ({ task }) => console.log(`${task.name}: the longest wait was ${await longestWaitMs(startedMs)} ms`));
  afterAll(async () => {
    await deleteLoad();
    await deleteCluster();
  });

  test('rolls into Quorate when the image changes', async () => {
    await edit({ kafka: { image: variable('STRIMZI_QUORATE_IMAGE') } });
    await expectControllers('quorate');
  });

  test.runIf(pools === SEPARATE)('puts the brokers under quorate server on request', async () => {
    const hasRemark = async (): Promise<boolean> =>
      (await quorate('cluster', 'health', '--wait', '60')).includes('no quorate server reports for brokers');
    await eventually(hasRemark, 'health to name the brokers');
    await edit(withVariables('QUORATE_ON_BROKERS'));
    expect(await quorate('cluster', 'health', '--wait', '60')).not.toContain('no quorate server');
  });

  test('changes a dynamic setting without a restart', async () => {
    const before = await incarnations();
    await edit({ kafka: { config: { 'max.connections': 5000 } } });
    expect(await quorate('configs', 'describe', '--entity-type', 'brokers', '--entity-default')).toMatch(
      /max\.connections\W+5000/,
    );
    expect(await incarnations()).toEqual(before);
  });

  test('renews its CA', async () => {
    const { length } = await nodePods();
    await kubectl(['annotate', `secret/${NAME}-cluster-ca-cert`, 'strimzi.io/force-renew=true']);
    await eventually(async () => {
      const renewed = (await nodePods()).filter(
        ({ metadata }) => metadata.annotations['strimzi.io/cluster-ca-cert-generation'] === '1',
      );
      return renewed.filter(isReady).length === length;
    }, 'all pods to have the new certificate');
    await expectControllers('quorate');
  });

  test('adds a broker, creates a KafkaTopic that needs it, and removes both', async () => {
    await createPool({ name: 'more', roles: ['broker'], replicas: 1 });
    await edit({
      entityOperator: {
        topicOperator: { startupProbe: { initialDelaySeconds: 2, periodSeconds: 2, failureThreshold: 90 } },
      },
    });
    await create('KafkaTopic', 'orders', { partitions: 2, replicas: replicas + 1 });
    await untilReconciled('kafkatopic/orders');
    expect(await quorate('topics', 'list')).toContain('orders');
    await kubectl(['delete', 'kafkatopic/orders', 'kafkanodepool/more']);
    await edit({ entityOperator: null });
  });

  test('restarts no pod when it is left alone', async () => {
    await eventually(async () => (await nodePods('strimzi.io/pool-name=more')).length === 0, 'the added broker to end');
    const before = await incarnations();
    await pause(IDLE_MINUTES * 60_000);
    expect(await incarnations()).toEqual(before);
    await untilReconciled(`kafka/${NAME}`);
  });

  test('goes back to Kafka by two edits', async () => {
    await edit(withVariables('QUORATE_HAND_BACK', ...(pools === SEPARATE ? ['QUORATE_ON_BROKERS'] : [])));
    await expectControllers('kafka');
    await edit({ kafka: { image: variable('STRIMZI_IMAGE'), template: null } });
  });

  test('has lost no message, and failed no send', async () => {
    console.log(`${await expectNothingLost()} messages`);
  });
});

test('stays on Kafka and says why, if Quorate refuses the file', async () => {
  onTestFinished(deleteCluster);
  await createCluster([{ ...BOTH, replicas: 1 }], { 'quorate.sickBrokers.enabled': 'perhaps' });
  await edit({ kafka: { image: variable('STRIMZI_QUORATE_IMAGE') } });
  const log = await kubectl(['logs', `${NAME}-both-0`]);
  expect(log).toMatch(/this pod stays on Kafka: .*quorate\.sickBrokers\.enabled.*allowed: /);
  expect(log).toContain('[QuorumController id=0]');
});
