/** Separate controllers and brokers with passwords and TLS. The clients connect by node ports. */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { beforeAll, expect, test } from 'vitest';
import { Authority } from '../../../src/net/tls/authority.ts';
import { allowLoad, ClientPod, plainLogin } from './client-pod.ts';
import { followManual } from './follow-manual.ts';
import { ROLLOUT } from './operator.ts';
import { POOL, VALUES } from './small-values.ts';

const DAY_MS = 86_400_000;
const [validFrom, validTo] = [new Date(Date.now() - DAY_MS), new Date(Date.now() + 90 * DAY_MS)];
const operator = followManual('docs/kubernetes.md');
const domain = `${operator.namespace}.svc`;
let authority: Authority;
let machines: readonly string[];
let clients: ClientPod;

/** Puts a new certificate into the Secret, and returns its fingerprint. */
async function issueCertificate(): Promise<string> {
  const names = ['quorate', 'quorate-broker'].flatMap((name) => [`${name}.${domain}`, `*.${name}.${domain}`]);
  const hosts = [...names, ...machines];
  const { certificate, key } = await authority.issue({ commonName: 'quorate', hosts, validFrom, validTo });
  operator.write('ca.crt', authority.own.certificate);
  operator.write('tls.crt', certificate);
  operator.write('tls.key', createPrivateKey(key).export({ type: 'pkcs8', format: 'pem' }).toString());
  const secret = 'kubectl create secret generic kafka-tls --from-file=ca.crt,tls.crt,tls.key --dry-run=client -o json';
  await operator.run(`${secret} | kubectl apply -f -`);
  return new X509Certificate(certificate).fingerprint256;
}

/** Asks inside the pod, because DNS may still have the address of its predecessor. */
function fingerprintAt(pod: string, port: number): string {
  const options = JSON.stringify({ host: '127.0.0.1', port, rejectUnauthorized: false });
  const script = `const socket = tls.connect(${options}, () => { console.log(socket.getPeerCertificate().fingerprint256); process.exit(); })`;
  return `kubectl exec ${pod} -- node -e '${script}'`;
}

beforeAll(async () => {
  authority = await Authority.create('test', validFrom, validTo);
  const addresses = `'{.items[*].status.addresses[?(@.type!="Hostname")].address}'`;
  machines = (await operator.run(`kubectl get nodes -o jsonpath=${addresses}`)).split(' ');
  await issueCertificate();
  await operator.follow('kubectl create secret generic kafka-passwords', '\n');
  operator.write('values.yaml', {
    ...VALUES,
    nodes: { replicas: 0 },
    controllers: { replicas: 3, resources: { requests: { cpu: '100m' } } },
    brokers: { ...POOL, replicas: 3 },
    sasl: { secret: 'kafka-passwords', users: ['app'] },
    tls: { secret: 'kafka-tls' },
    outside: { type: 'NodePort' },
  });
  await operator.follow('helm install quorate', 'helm test quorate');
  await allowLoad(operator, 'quorate-0', 'app');
  const ports = (await operator.run("kubectl get services -o jsonpath='{..nodePort}'")).split(' ');
  clients = await ClientPod.start(operator, ports.map((port) => `${machines[0]}:${port}`).join(), [
    'security.protocol=SASL_SSL',
    ...plainLogin('app', await operator.readSecret('kafka-passwords', 'app')),
    'ssl.truststore.type=PEM',
    `ssl.truststore.certificates=${authority.own.certificate.replace(/\r?\n/g, '\\n')}`,
  ]);
});

test("serves while the active controller's pod is replaced", async () => {
  const { leaderId } = JSON.parse(
    await operator.run('kubectl exec quorate-0 -- quorate quorum describe --status -o json'),
  );
  await clients.during('separate controllers', () =>
    operator.run(`kubectl delete pod quorate-${leaderId - 1}; helm test quorate`),
  );
});

test('shows a renewed certificate at every port after a restart of all pools', async () => {
  const fingerprint = await issueCertificate();
  await clients.during('renewed certificate', () =>
    operator.run(`kubectl rollout restart statefulset; ${ROLLOUT}; helm test quorate`),
  );
  for (const ordinal of [0, 1, 2]) {
    const controller = fingerprintAt(`quorate-${ordinal}`, 9093);
    const broker = fingerprintAt(`quorate-broker-${ordinal}`, 9095);
    expect(await operator.run(`${controller}; ${broker}`)).toBe(`${fingerprint}\n${fingerprint}\n`);
  }
});

test('has lost no message', () => clients.expectUnharmed());
