/** A real API server of Kubernetes with its controllers, on this machine. There is no kubelet, so no pod runs. */
import { execFile, spawnSync } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellWord } from '../../../src/base/text/shell-word.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { Program } from '../../e2e/program.ts';
import { pause, until } from '../../e2e/until.ts';
import type { Kind, KubernetesObject } from '../objects.ts';
import { ACCOUNT, CLUSTER_ID } from '../pod.ts';

export const CHART = 'deploy/helm/quorate';
const PROGRAMS = ['helm', 'kubectl', 'etcd', 'kube-apiserver', 'kube-controller-manager'];
const CONTROLLERS = 'statefulset,serviceaccount,disruption,job,garbagecollector,pvc-protection';
const START_MS = 170_000;

/** Throws with the output if the program fails. It sees no Kubernetes but the one that `kubeconfig` names. */
export function execute(kubeconfig: string, [program = '', ...args]: readonly string[], input = ''): Promise<string> {
  const env = { PATH: process.env.PATH, HOME: join(kubeconfig, '..'), KUBECONFIG: kubeconfig };
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, { env, maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      error === null ? resolve(stdout) : reject(new Error(`${program} ${args.join(' ')}: ${stderr || error.message}`)),
    );
    // If it ends without reading, its output says why.
    child.stdin?.on('error', () => undefined).end(input);
  });
}

export class ApiServer {
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-kubernetes-'));
  port = 0;
  readonly #programs: Program[] = [];
  #namespaces = 0;

  async start(): Promise<void> {
    const missing = PROGRAMS.filter((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0);
    if (missing.length > 0) throw new Error(`missing: ${missing.join(', ')}; see test/kubernetes/README.md`);
    const [port = 0, client, peer] = await freePorts(3);
    this.port = port;
    const [etcd, server, token] = [`http://127.0.0.1:${client}`, `https://127.0.0.1:${port}`, randomUUID()];
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const key = this.#write('account.key', privateKey.export({ type: 'pkcs1', format: 'pem' }).toString());
    const kubeconfig = this.#write(
      'kubeconfig',
      JSON.stringify({
        clusters: [{ name: 'test', cluster: { server, 'certificate-authority': join(this.dir, 'apiserver.crt') } }],
        users: [{ name: 'test', user: { token } }],
        contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
        'current-context': 'test',
      }),
    );
    this.#spawn('etcd', {
      'data-dir': join(this.dir, 'etcd'),
      'listen-client-urls': etcd,
      'advertise-client-urls': etcd,
      'listen-peer-urls': `http://127.0.0.1:${peer}`,
    });
    const apiServer = this.#spawn('kube-apiserver', {
      'etcd-servers': etcd,
      'bind-address': '127.0.0.1',
      'advertise-address': '127.0.0.1',
      'endpoint-reconciler-type': 'none',
      'secure-port': port,
      'cert-dir': this.dir,
      'token-auth-file': this.#write('tokens.csv', `${token},test,test,system:masters\n`),
      'authorization-mode': 'RBAC',
      'service-account-key-file': key,
      'service-account-signing-key-file': key,
      'service-account-issuer': server,
      'service-cluster-ip-range': '10.96.0.0/20',
    });
    await apiServer.prints(/Serving securely/, START_MS);
    await eventually(async () => (await this.run(['kubectl', 'get', '--raw=/readyz'])) === 'ok', 'the API server');
    const flags = { kubeconfig, 'secure-port': 0, 'leader-elect': false, controllers: CONTROLLERS };
    this.#spawn('kube-controller-manager', flags);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.stop('SIGKILL')));
    rmSync(this.dir, { recursive: true, force: true });
  }

  run(line: readonly string[], input?: string): Promise<string> {
    return execute(join(this.dir, 'kubeconfig'), line, input);
  }

  /** A new namespace, which enforces the Pod Security level `restricted`. */
  async namespace(): Promise<Namespace> {
    const name = `test-${++this.#namespaces}`;
    const metadata = { name, labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } };
    const namespace = new Namespace(this, name);
    await namespace.apply({ apiVersion: 'v1', kind: 'Namespace', metadata });
    return namespace;
  }

  #write(name: string, text: string): string {
    writeFileSync(join(this.dir, name), text);
    return join(this.dir, name);
  }

  #spawn(name: string, flags: Readonly<Record<string, unknown>>): Program {
    const words = Object.entries(flags).map(([flag, value]) => shellWord(`--${flag}=${value}`));
    const program = Program.shell(['env -i', shellWord(`PATH=${process.env.PATH}`), name, ...words].join(' '));
    this.#programs.push(program);
    return program;
  }
}

/** Like `until`, for conditions that start a process. */
export function eventually(condition: () => Promise<boolean>, what: string): Promise<void> {
  return until(() => pause(100).then(condition), what);
}

export class Namespace {
  readonly server: ApiServer;
  readonly name: string;

  constructor(server: ApiServer, name: string) {
    this.server = server;
    this.name = name;
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.server.run(['kubectl', '-n', this.name, ...args]);
  }

  helm(...args: readonly string[]): Promise<string> {
    return this.server.run(['helm', '-n', this.name, ...args]);
  }

  /** Installs or upgrades the release `quorate`. */
  deploy(values: object = {}, ...flags: readonly string[]): Promise<string> {
    const line = ['helm', '-n', this.name, 'upgrade', '--install', 'quorate', CHART, '-f', '-', ...flags];
    return this.server.run(line, JSON.stringify({ clusterId: CLUSTER_ID, ...values }));
  }

  apply(object: object): Promise<string> {
    return this.server.run(['kubectl', '-n', this.name, 'apply', '-f', '-'], JSON.stringify(object));
  }

  async list<K extends Kind>(kind: K): Promise<readonly KubernetesObject<K>[]> {
    return JSON.parse(await this.kubectl('get', kind, '-o', 'json')).items;
  }

  async names(kind: Kind): Promise<readonly string[]> {
    return (await this.list(kind)).map(({ metadata }) => metadata.name);
  }

  /** The pods of jobs do not count. */
  async untilPods(count: number): Promise<readonly KubernetesObject<'Pod'>[]> {
    const pods = async () => (await this.list('Pod')).filter(({ metadata }) => !metadata.labels?.['job-name']);
    await eventually(async () => (await pods()).length === count, `${count} pods`);
    return pods();
  }

  setStatus(kind: string, name: string, status: object): Promise<string> {
    return this.kubectl('patch', kind, name, '--subresource=status', '--type=merge', '-p', JSON.stringify({ status }));
  }

  /** Writes the files of a service account below the root of a container. */
  async mountAccount(account: string, root: string): Promise<void> {
    const dir = join(root, ACCOUNT);
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'token'), await this.kubectl('create', 'token', account));
    writeFileSync(join(dir, 'namespace'), this.name);
    copyFileSync(join(this.server.dir, 'apiserver.crt'), join(dir, 'ca.crt'));
  }
}
