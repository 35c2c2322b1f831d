/** The steps of docs/bitnami.md, with real Kafka in Bitnami's layout, while a producer writes. */
import { spawnSync } from 'node:child_process';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { MigrationStatus } from '../../../src/migration/status/migration-description.ts';
import { until } from '../../e2e/until.ts';
import { machinesProblem } from '../../machines/requirements.ts';
import { BITNAMI_KAFKA, BITNAMI_NAMES, BITNAMI_SELECTOR, type Mechanism } from './bitnami-node.ts';
import { BitnamiRelease, renderStatefulSet } from './bitnami-release.ts';
import { ORDINALS } from './pods.ts';

const TOOLS = 'org.apache.kafka.tools';
const TAIL_LINES = 25;

const noHelm = spawnSync('helm', ['version']).status === 0 ? null : 'there is no helm on the PATH';
const problem = noHelm ?? kafkaProblem(BITNAMI_KAFKA) ?? machinesProblem();
if (problem !== null) console.warn(`skipped: ${problem}`);

test.skipIf(noHelm !== null)("the chart keeps what Kubernetes cannot change in Bitnami's StatefulSet", () => {
  const set = renderStatefulSet('rolling');
  expect(set).toMatchObject({
    metadata: { name: BITNAMI_NAMES.statefulSet },
    spec: {
      serviceName: BITNAMI_NAMES.domain.split('.')[0],
      podManagementPolicy: 'Parallel',
      updateStrategy: { type: 'OnDelete' },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: { resources: { requests: { storage: '8Gi' } } } }],
    },
  });
  expect(set).toHaveProperty('spec.selector.matchLabels', BITNAMI_SELECTOR);
  expect(JSON.stringify(set)).toContain('"secretKeyRef":{"name":"kafka-kraft","key":"cluster-id"}');
});

describe.skipIf(problem !== null).each(['dynamic', 'static'] as const)('a release with a %s quorum', (quorum) => {
  let release: BitnamiRelease;
  const at = (): readonly string[] => ['--bootstrap-server', release.bootstrap];

  const acknowledged = (): readonly string[] =>
    [...release.log('client').matchAll(/"producer_send_success".*"value":"(\d+)"/g)].map(([, value = '']) => value);

  async function untilMoreAreWritten(): Promise<void> {
    const wanted = acknowledged().length + 200;
    await until(() => acknowledged().length >= wanted, 'more acknowledged messages', 60_000);
  }

  async function expectAllMessages(mechanism: Mechanism): Promise<void> {
    const wanted = acknowledged();
    const limits = ['--from-beginning', '--max-messages', `${wanted.length}`, '--timeout-ms', '30000'];
    const args = [...at(), '--topic', 'orders', ...limits, '--consumer.config'];
    const read = await release.tool(mechanism, `${TOOLS}.consumer.ConsoleConsumer`, ...args);
    expect(read.trim().split('\n').sort()).toEqual(wanted.toSorted());
    console.log(`${wanted.length} acknowledged messages were read by ${mechanism}`);
  }

  const status = async (...flags: string[]): Promise<MigrationStatus> =>
    JSON.parse(await release.status(...flags, '--output', 'json')) as MigrationStatus;

  beforeAll(async () => {
    release = await BitnamiRelease.create(quorum);
    await Promise.all(ORDINALS.map((pod) => release.startKafka(pod)));
    const topic = ['--topic', 'orders', '--partitions', '3', '--replication-factor', '3'];
    const create = [...at(), '--create', ...topic, '--config', 'min.insync.replicas=2', '--command-config'];
    await release.tool('PLAIN', `${TOOLS}.TopicCommand`, ...create);
    const load = ['--topic', 'orders', '--throughput', '100', '--producer.config'];
    release.startTool('PLAIN', `${TOOLS}.VerifiableProducer`, ...at(), ...load);
    await untilMoreAreWritten();
  }, 240_000);

  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const pod of ORDINALS) console.log(`pod ${pod}:`, release.log(pod).split('\n').slice(-TAIL_LINES).join('\n'));
  });

  afterAll(() => release?.destroy());

  test('is taken over pod by pod, and its clients get all messages with their old logins', async () => {
    const set = renderStatefulSet('rolling');
    for (const _ of ORDINALS) {
      const pod = must((await status()).nextId, 'a pod of Bitnami is left');
      await status('--id', `${pod}`, '--wait');
      await release.stop(pod);
      await release.startQuorate(pod, set);
      await untilMoreAreWritten();
    }
    expect(await status('--wait')).toMatchObject({ phase: 'done', isSettled: true });
    await release.quorateIn(1, set, 'cluster', 'health', '--wait');
    const configs = await release.quorateIn(1, set, 'configs', 'describe', '--topic', 'orders', '--all');
    expect(configs).toContain(`retention.ms=${900 * 3_600_000} `);
    await untilMoreAreWritten();
    await release.stop('client');
    expect(release.log('client')).not.toContain('producer_send_error');
    await expectAllMessages('SCRAM-SHA-512');
    // A pod that starts again runs its init container again.
    await release.stop(2);
    await release.startQuorate(2, set);
  });

  test("goes back to Bitnami's pods with all messages", async () => {
    const set = renderStatefulSet('back');
    await Promise.all(ORDINALS.map((pod) => release.stop(pod)));
    await Promise.all(ORDINALS.map((pod) => release.initialize(pod, set)));
    await Promise.all(ORDINALS.map((pod) => release.startKafka(pod)));
    await expectAllMessages('SCRAM-SHA-256');
  });
});
