/** Separate controllers and brokers with passwords, from the chart and the images of the last release to these. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { unpackRelease } from '../../e2e/last-release.ts';
import { allowLoad, ClientPod, plainLogin } from './client-pod.ts';
import { followManual } from './follow-manual.ts';
import { IMAGES, POOL, VALUES } from './small-values.ts';

const operator = followManual('docs/kubernetes.md');
let clients: ClientPod;

const OWN_VALUES = {
  ...VALUES,
  nodes: { replicas: 0 },
  controllers: { replicas: 3, resources: { requests: { cpu: '100m' } } },
  brokers: { ...POOL, replicas: 3 },
  sasl: { secret: 'kafka-passwords', users: ['app'] },
  // An update waits for this long after each pod.
  dnsCacheSeconds: Number(process.env.QUORATE_TEST_DNS_CACHE_SECONDS ?? 60),
};
const UPGRADE = 'helm upgrade quorate ./deploy/helm/quorate -f values.yaml';
const inBroker = (command: string): Promise<string> => operator.run(`kubectl exec quorate-broker-0 -- ${command}`);

beforeAll(async () => {
  const released = join(operator.dir, 'released');
  mkdirSync(released);
  await unpackRelease(released);
  operator.write('values.yaml', OWN_VALUES);
  operator.write('images.yaml', { image: { ...IMAGES, tag: 'last-release' } });
  await operator.run(`kubectl create secret generic kafka-passwords --from-literal=node=of-node --from-literal=app=of-app
    helm install quorate released/deploy/helm/quorate -f values.yaml -f images.yaml --wait --timeout 8m`);
  const login = ['security.protocol=SASL_PLAINTEXT', ...plainLogin('app', 'of-app')];
  clients = await ClientPod.start(operator, `quorate-broker.${operator.namespace}.svc:9092`, login);
});

test('refuses to skip the steps, and names each value', async () => {
  const refusal = /lacks the key broker.*networkPolicy: .*sasl\.acls: .*sasl\.sharedUser: /s;
  await expect(operator.run(UPGRADE)).rejects.toThrow(refusal);
});

test('serves during the first upgrade', () =>
  clients.during('first upgrade', async () => {
    await operator.follow('kubectl patch secret kafka-passwords', '\n');
    await operator.follow(`${UPGRADE} --set sasl.acls=false`, 'kubectl rollout status statefulset\n');
  }));

test('serves during the second upgrade', async () => {
  await allowLoad(operator, 'quorate-0', 'app');
  await clients.during('second upgrade', () =>
    operator.follow(`${UPGRADE}\nkubectl rollout status statefulset\n`, 'helm test quorate'),
  );
});

test("leaves a broker without the super user's password, and without its permissions", async () => {
  expect(await inBroker('ls /etc/quorate/sasl')).toBe('app\nbroker\n');
  expect(await inBroker('quorate topics list')).toContain('orders');
  const change = inBroker('quorate acls add --allow-principal User:broker --operation Alter --cluster');
  await expect(change).rejects.toThrow('CLUSTER_AUTHORIZATION_FAILED: User:broker');
});

test('has lost no message', () => clients.expectUnharmed());
