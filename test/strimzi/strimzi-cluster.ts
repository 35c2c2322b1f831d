/** A Kafka resource in a Kubernetes with Strimzi's operator. Tests change it only as a user would. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { pause, until } from '../e2e/until.ts';

export const NAME = 'test';
const API = 'kafka.strimzi.io/v1';
const LABELS = { 'strimzi.io/cluster': NAME };
const NODES = `strimzi.io/name=${NAME}-kafka`;
const STEP_TIMEOUT_MS = 600_000;
const POLL_MS = 2_000;

export function variable(name: 'STRIMZI_NAMESPACE' | 'STRIMZI_IMAGE' | 'STRIMZI_QUORATE_IMAGE'): string {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is not set: see test/strimzi/README.md`);
  return value;
}

export async function kubectl(args: readonly string[], input = ''): Promise<string> {
  const running = promisify(execFile)('kubectl', ['-n', variable('STRIMZI_NAMESPACE'), ...args], {
    maxBuffer: 2 ** 28,
  });
  running.child.stdin?.end(input || undefined);
  return (await running).stdout;
}

export async function create(kind: string, name: string, spec: object): Promise<void> {
  const head =
    kind === 'Pod' ? { apiVersion: 'v1', metadata: { name } } : { apiVersion: API, metadata: { name, labels: LABELS } };
  await kubectl(['create', '-f', '-'], JSON.stringify({ ...head, kind, spec }));
}

/** Like `until`, but with pauses that spare the API server. */
export function eventually(condition: () => Promise<boolean>, what: string): Promise<void> {
  return until(() => pause(POLL_MS).then(condition), what, STEP_TIMEOUT_MS);
}

interface Resource {
  readonly metadata: { name: string; uid: string; generation: number; annotations: Record<string, string> };
  readonly status?: {
    observedGeneration?: number;
    conditions?: { type: string; status: string }[];
    containerStatuses?: { restartCount: number }[];
  };
}

export function isReady({ status }: Resource): boolean {
  return status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') === true;
}

export function untilReconciled(resource: string): Promise<void> {
  return eventually(async () => {
    const found: Resource = JSON.parse(await kubectl(['get', resource, '-o', 'json']));
    return isReady(found) && found.status?.observedGeneration === found.metadata.generation;
  }, `${resource} to be ready`);
}

export interface Pool {
  readonly name: string;
  readonly roles: readonly string[];
  readonly replicas: number;
}

export function createPool({ name, ...spec }: Pool): Promise<void> {
  const volumes = [{ id: 0, type: 'persistent-claim', size: '1Gi', deleteClaim: true }];
  return create('KafkaNodePool', name, { ...spec, storage: { type: 'jbod', volumes } });
}

/** Starts it with Strimzi's own image. */
export async function createCluster(pools: readonly Pool[], config: object): Promise<void> {
  for (const pool of pools) await createPool(pool);
  const kafka = {
    image: variable('STRIMZI_IMAGE'),
    listeners: [{ name: 'plain', port: 9092, type: 'internal', tls: false }],
    authorization: { type: 'simple', superUsers: ['ANONYMOUS'] },
    config: { 'log.cleaner.dedupe.buffer.size': 2_097_152, 'offsets.topic.num.partitions': 3, ...config },
    jvmOptions: { '-Xms': '128m', '-Xmx': '300m' },
    readinessProbe: { initialDelaySeconds: 2, periodSeconds: 2 },
  };
  await create('Kafka', NAME, { kafka });
  await untilReconciled(`kafka/${NAME}`);
}

/** Merges this into the resource's `spec`, and waits until the operator is done. */
export async function edit(spec: object): Promise<void> {
  await kubectl(['patch', `kafka/${NAME}`, '--type=merge', '-p', JSON.stringify({ spec })]);
  await untilReconciled(`kafka/${NAME}`);
}

export async function deleteCluster(): Promise<void> {
  await kubectl(['delete', `kafka/${NAME}`, '--ignore-not-found']);
  await kubectl([
    'delete',
    'kafkanodepool,strimzipodset,pod,pvc',
    '-l',
    `strimzi.io/cluster=${NAME}`,
    '--grace-period=1',
  ]);
}

export async function nodePods(selector?: string): Promise<readonly Resource[]> {
  return JSON.parse(await kubectl(['get', 'pod', '-l', selector ? `${NODES},${selector}` : NODES, '-o', 'json'])).items;
}

/** It changes whenever a pod is replaced or its container restarts. */
export async function incarnations(): Promise<readonly string[]> {
  return (await nodePods()).map(
    ({ metadata, status }) => `${metadata.uid} ${status?.containerStatuses?.[0]?.restartCount}`,
  );
}

/** Runs a command in the first controller's pod. Rejects unless its exit code is 0. */
export async function quorate(...args: readonly string[]): Promise<string> {
  const [pod] = await nodePods('strimzi.io/controller-role=true');
  return kubectl(['exec', `${pod?.metadata.name}`, '--', 'quorate', ...args, '-c', '/tmp/.quorate/server.properties']);
}
