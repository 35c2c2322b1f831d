/** The steps of docs/bitnami.md, on a release of Bitnami's chart. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { shellWord } from '../../../src/base/text/shell-word.ts';
import type { MigrationStatus } from '../../../src/migration/status/migration-description.ts';
import { ClientPod, plainLogin } from './client-pod.ts';
import { followManual } from './follow-manual.ts';
import { ROLLOUT } from './operator.ts';
import { CONFIG, HEAP, IMAGES, RESOURCES, SERVER_IMAGE } from './small-values.ts';

const CHART = process.env.QUORATE_TEST_BITNAMI_CHART ?? '';
if (CHART === '') console.warn('skipped: QUORATE_TEST_BITNAMI_CHART is not set');

describe.skipIf(CHART === '')("a release of Bitnami's chart", () => {
  const operator = followManual('docs/bitnami.md', 'baseline');
  let clients: ClientPod;

  const withMigration = (script: string): Promise<string> =>
    operator.run(`${operator.quote('migration() {', '\n}\n').replace('YOUR_IMAGE', SERVER_IMAGE)}${script}`);

  /** They lack `singleMachine`, because Bitnami's pods may share a machine. */
  function writeValues(adopt: string): void {
    const { nodes, existing, ...values } = parse(readFileSync('deploy/helm/bitnami.yaml', 'utf8'));
    const small = { ...nodes, resources: RESOURCES, env: [...nodes.env, HEAP] };
    operator.write('values.yaml', { ...values, image: IMAGES, nodes: small, existing: { ...existing, adopt } });
  }

  beforeAll(async () => {
    operator.write('bitnami.json', {
      controller: { resources: RESOURCES, heapOpts: HEAP.value },
      overrideConfiguration: Object.fromEntries(Object.entries(CONFIG).map(([key, value]) => [key, `${value}`])),
    });
    await operator.run(`helm install kafka ${shellWord(CHART)} -f bitnami.json --wait`);
    await operator.until(
      'test "$(kubectl logs -l app.kubernetes.io/name=kafka --tail=-1 | grep -c "Server started")" = 3',
    );
    const password = await operator.readSecret('kafka-user-passwords', 'client-passwords');
    const settings = ['security.protocol=SASL_PLAINTEXT', ...plainLogin('user1', password)];
    clients = await ClientPod.start(operator, 'kafka:9092', settings);
  });

  test('is taken over pod by pod, also where its pods share a machine', async () => {
    writeValues('rolling');
    await operator.follow('(umask 077', 'helm history kafka');
    expect(await withMigration('migration')).toMatch(/Can move: +yes/);
    await clients.during("take-over of Bitnami's chart", async () => {
      await operator.follow('helm upgrade kafka', '\n');
      for (let replaced = 0; replaced < 3; replaced++) {
        const { nextId }: MigrationStatus = JSON.parse(await withMigration('migration --wait -o json 2>/dev/null'));
        await withMigration(operator.quote('migration --id 1', '\n').replace(/\b1\b/g, `${nextId}`));
        await operator.untilReady(`kafka-controller-${nextId}`);
      }
      await withMigration(operator.quote('migration --wait\n', 'cluster health --wait'));
    });
  });

  test('is updated by Kubernetes afterwards', async () => {
    writeValues('');
    await clients.during('first update', async () => {
      await operator.follow('helm upgrade kafka', '\n');
      await operator.run(`${ROLLOUT}; helm test kafka`);
    });
  });

  test("goes back to Bitnami's pods", async () => {
    const steps = operator.quote('pods="', 'helm rollback kafka REVISION\nkubectl delete pod $pods');
    await clients.during('way back', async () => {
      await operator.run(steps.replace('REVISION', '1'));
      for (const id of [0, 1, 2]) await operator.untilReady(`kafka-controller-${id}`);
    });
    expect(
      await operator.run("kubectl get pods -l app.kubernetes.io/name=kafka -o jsonpath='{..containers[*].name}'"),
    ).toBe('kafka kafka kafka');
  });

  test('has lost no message', () => clients.expectUnharmed());
});
